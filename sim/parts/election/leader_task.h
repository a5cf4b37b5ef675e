// The part of a node whose work can be restricted to one elected instance of its group. See elected_node.h.
#pragma once

#include <cstdint>
#include <vector>

#include "base/core/node.h"

namespace orrery {

namespace election {
class Candidate;
}  // namespace election

class LeaderTask {
 public:
  virtual ~LeaderTask() = default;

  // Before on_start, if the group has an election. The candidate outlives the task.
  void attach(election::Candidate& candidate) { candidate_ = &candidate; }
  // token() has changed. Never called from within another handler of the task.
  virtual void on_leadership_changed(Context&) {}

 protected:
  // nullptr without an election.
  election::Candidate* candidate() const { return candidate_; }
  // Without an election, every instance is active.
  bool is_active() const { return candidate_ == nullptr || token() != 0; }
  std::int64_t token() const;
  // For each partition, the later of `own` and the position that the previous leaders have saved.
  std::vector<std::int64_t> resume_from(std::vector<std::int64_t> own) const;
  // Leaves the positions for the next leader. Does nothing unless this instance leads.
  void hand_down(Context& ctx, const std::vector<std::int64_t>& positions);

 private:
  election::Candidate* candidate_ = nullptr;
};

}  // namespace orrery
