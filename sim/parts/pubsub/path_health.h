// Whether faults or configured delays explain why a change has stopped moving along an event path.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "base/core/record.h"
#include "parts/pubsub/event_path.h"

namespace orrery {

class PathHealth {
 public:
  enum class State : std::uint8_t {
    disturbed,   // a fault or backpressure is in force, or has only just ended
    recovering,  // the faults are over, but a timeout that they caused may still be running
    healthy,
  };

  // `consumer` and `nodes` are those of the group at the end of the path.
  PathHealth(const EventPath& path, const ParameterValues& consumer, const std::vector<NodeId>& nodes);

  // The groups on the path, and those that they depend on, such as controllers and directories.
  std::vector<NodeId> nodes() const { return {nodes_.begin(), nodes_.end()}; }
  void follow(const Record& record);
  // The longest that a change has taken without a fault.
  void allow_for(Duration delay) { longest_ = delay; }

  // The longest that a change rests on a healthy path.
  Duration patience() const { return delay_ + longest_ + longest_; }
  // The longest pause before a failed event is delivered again.
  Duration backoff() const { return backoff_; }
  Duration timeout() const { return timeout_; }
  State state(Instant now) const;
  // A read-committed reader waits at an open transaction, so what was stored from this time on may be held back.
  Instant held_back_since(Instant now) const;

 private:
  void add_delays(const ParameterValues& values);
  void add_timeouts(const ParameterValues& values);
  void follow_fault(const Record& record);
  void follow_event(const Record& event);
  void disturb_until(Instant time);

  std::set<NodeId> nodes_;
  Duration delay_ = Duration::seconds(1);                    // plus the configured intervals and delays
  Duration failover_;                                        // allowed for elections and reconnects after a fault
  Duration timeout_;                                         // the longest that is configured
  Duration backoff_;                                         // the longest that is configured
  Duration longest_;                                         // latency of a change that met no fault
  std::multimap<NameId, Instant> faults_;                    // in force, with their start
  std::set<NodeId> down_;                                    // or paused, or not started yet
  std::set<NodeId> blocking_;                                // topics that block their publishers
  std::map<std::pair<NodeId, std::int64_t>, Instant> open_;  // start of a transaction, by producer and partition
  std::deque<std::pair<Instant, Instant>> ended_;            // start and end of the recent transactions
  bool was_disturbed_ = false;
  Instant calm_since_;
};

}  // namespace orrery
