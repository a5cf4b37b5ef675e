// Tells a node which of its log entries no other node can ever ask for, so that it may compact them
// (base/core/log_compaction.h). This is the simulator's knowledge of the whole run, so it must never influence a
// Record.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <span>
#include <utility>

#include "base/core/context.h"

namespace orrery {

class LogHolds {
 public:
  // What can make a node read a log from its start again.
  using Hazards = unsigned;
  static constexpr Hazards kRestart = 1, kDiskLoss = 2, kCommand = 4, kAnyHazard = kRestart | kDiskLoss | kCommand;

  using Log = std::pair<NodeId, std::int64_t>;  // the first node of its group, and the partition
  struct Hold {
    std::int64_t position = 0;  // the holder needs nothing before it
    std::int64_t branch = 0;    // of a replica: its latest timeline or leader epoch
  };

  virtual ~LogHolds() = default;
  // A delayed request can ask for entries that its sender no longer holds.
  virtual void for_each_undelivered(const std::function<void(NodeId to, const Envelope&)>& visit) const = 0;

  // Before the run.
  void expect(NodeId node, Hazards hazards) { hazards_[node] |= hazards; }
  void expect_everywhere(Hazards hazards) { common_hazards_ |= hazards; }

  // A node holds the whole log until it calls this, and for good if one of `unless` is expected for it.
  void hold(Log log, NodeId holder, Hold hold, Hazards unless) {
    if (((common_hazards_ | hazards_[holder]) & unless) == 0) holds_[{log, holder}] = hold;
  }
  // The lowest position that one of the nodes holds. A replica on another branch may diverge anywhere.
  std::int64_t lowest(Log log, std::span<const NodeId> holders, std::int64_t branch = 0) const {
    std::int64_t lowest = std::numeric_limits<std::int64_t>::max();
    for (const NodeId holder : holders) {
      const auto found = holds_.find({log, holder});
      if (found == holds_.end() || found->second.branch != branch) return 0;
      lowest = std::min(lowest, found->second.position);
    }
    return lowest;
  }

 private:
  Hazards common_hazards_ = 0;
  std::map<NodeId, Hazards> hazards_;
  std::map<std::pair<Log, NodeId>, Hold> holds_;
};

class ContextWithHolds : public Context {
 public:
  virtual LogHolds& holds() = 0;
  // The one number of a node that outlives its disk (parts/data/feed_numbers.h).
  virtual std::int64_t& feed_mark(NodeId node) = 0;
};

// nullptr outside the engine.
inline LogHolds* log_holds(Context& ctx) {
  auto* own = dynamic_cast<ContextWithHolds*>(&ctx);
  return own == nullptr ? nullptr : &own->holds();
}

}  // namespace orrery
