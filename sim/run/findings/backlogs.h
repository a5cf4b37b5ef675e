// How much work waited at each group in each step of the run. It remembers no single event, so its memory is bounded.
#pragma once

#include <map>
#include <vector>

#include "base/core/load_sample.h"
#include "parts/kit/system_graph.h"
#include "run/findings/polls.h"

namespace orrery::findings {

// The peaks of one step.
struct Backlog {
  Instant time;             // the end of the step
  std::int64_t length = 0;  // over all nodes of the group
  std::int64_t least = 0;   // the lowest length
};

// The node of a consumer group whose workers were the busiest.
struct BusiestNode {
  double utilisation = 0;
  std::int64_t workers = 0;
};

class BacklogLog {
 public:
  BacklogLog(const SystemGraph& system, Polls polls, Duration run_for = {});

  void add(const LoadSample& sample);
  void finish(Instant end);
  // Empty if nothing ever waited there.
  std::span<const Backlog> of(const GroupSpec* group) const;
  // Over the second half of the run.
  BusiestNode busiest_of(const GroupSpec& group) const;

 private:
  struct Group {
    std::int64_t length = 0;
    std::vector<Backlog> steps;
  };

  struct Workers {
    bool is_of_consumer = false;
    std::int64_t busy = 0, all = 0;
    Instant since = {};
    double seconds = 0;  // of work, in the second half of the run
  };

  void add_work(Workers& workers, Instant now) const;
  // Returns the step that includes `now`.
  Backlog& advance(Group& group, Instant now) const;

  const SystemGraph& system_;
  Polls polls_;
  Instant middle_, end_;
  std::vector<Workers> workers_;                 // by node
  std::vector<std::int64_t> requests_, events_;  // that wait, by node
  std::map<const GroupSpec*, Group> groups_;
};

}  // namespace orrery::findings
