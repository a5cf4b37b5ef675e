// The second phase of a fuzzing run: a series of outages that last just less or more than one of the system's timeouts.
//
// An outage hits a node just after it does something new: the first event of its kind since the node changed its role
// or restarted, or since the last outage. Novelty is judged within the run, so a run still depends on its seed alone.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <vector>

#include "study/fuzz/live_nemesis.h"

namespace orrery::fuzz {

// A duration setting: a timeout, lease, retention period or interval.
struct Timeout {
  std::size_t group = 0;  // that has it; of a call policy, the group that is called
  Duration length = {};
  bool is_default = false;
};
// Those that a run can outlast at a bearable cost, given the usual number of Records per second.
std::vector<Timeout> timeouts_of(const Scenario& scenario, double usual_rate);

class Outages {
 public:
  // The phase starts at `begin`. The references must outlive it.
  Outages(const Scenario& scenario, const Swarm& swarm, LiveNemesis& nemesis, const std::vector<Timeout>& timeouts,
          double usual_rate, Duration begin, std::uint64_t seed);

  // All outages are over by then. It equals `begin` in a run without this phase.
  Duration end() const { return end_; }
  // From the start of the run.
  void on_record(const Record& record);

 private:
  struct NodeState {
    bool is_in_charge = false;
    Duration down_until = {};
    std::set<std::uint64_t> seen = {};  // kinds of event
  };

  Timeout draw_timeout();
  Duration draw_length();
  void choose_victims(Duration from);
  void strike(const Record& record);

  const Scenario& scenario_;
  const Swarm& swarm_;
  LiveNemesis& nemesis_;
  const std::vector<Timeout>& timeouts_;
  const EventKinds kinds_;
  RandomStream random_;
  Timeout timeout_;
  bool is_chase_ = false;  // each successor is hit in turn, without time to recover
  Duration end_, next_;    // the next outage is not before `next_`
  std::size_t group_ = 0;  // of the next victim
  bool wants_leader_ = false;
  std::int64_t left_ = 0;
  std::vector<NodeState> nodes_;
};

}  // namespace orrery::fuzz
