// The states of the circuit breakers in a run. Metrics, the report and the pictures read this decoder; the checkers
// have their own. A period ends with a breaker's own event, or when its node discards it:
//
//   crash               all breakers of the node, until it restarts
//   policy update       all breakers of the node
//   endpoint's removal  the node's own breaker for that endpoint
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/core/sink.h"
#include "parts/calls/breaker/breaker_state.h"
#include "parts/calls/breaker/reached_rates.h"

namespace orrery {

// A time in which one breaker keeps its state. A discarded breaker counts as closed, as its replacement will be.
struct BreakerPeriod {
  enum class Cause : std::uint8_t { start, rule, order, crash, restart, update, removal };

  NodeId node = kNoNode;
  NodeId callee = kNoNode;  // the target in the breaker's events; kNoNode if several groups share it
  bool is_per_endpoint = false;
  BreakerState state = BreakerState::closed;
  Cause cause = Cause::start;  // of its beginning
  Record began = {};           // empty for Cause::start
  Instant to = Instant::max();
  std::string why = {};        // "the failure rate, 62%, reached the threshold, 50%"; may be empty
  std::int64_t probings = 0;   // the half-open periods since it last admitted all calls, including this one
  RecordId window_began = {};  // an open breaker keeps the window that opened it

  Instant from() const { return began.time; }
  bool is_open() const { return state == BreakerState::open || state == BreakerState::forced_open; }
  bool is_tripped() const { return is_open() || state == BreakerState::half_open; }
  // Whether its window holds the probes of the latest half-open period.
  bool counts_probes() const { return probings > 0 && state != BreakerState::forced_open; }
  // The name of the called group or endpoint; empty if several groups share the breaker.
  std::string target(std::span<const RunInfo::NodeInfo> nodes) const;
};

// Keeps only the current period of each breaker, so its memory does not grow with the run.
class BreakerHistory {
 public:
  using Key = std::pair<NodeId, NodeId>;  // node and callee
  struct Transition {
    BreakerPeriod ended, begun;

    bool is_trip() const { return is_by_rule(BreakerState::closed, BreakerState::open); }
    bool is_reopening() const { return is_by_rule(BreakerState::half_open, BreakerState::open); }
    bool is_recovery() const { return is_by_rule(BreakerState::half_open, BreakerState::closed); }

   private:
    bool is_by_rule(BreakerState from, BreakerState to) const {
      return begun.cause == BreakerPeriod::Cause::rule && ended.state == from && begun.state == to;
    }
  };

  // It needs these events, crashes and restarts.
  static std::vector<Name> events();
  // Takes any Record, in order. Returns one transition for each breaker that it affects.
  std::vector<Transition> follow(const Record& record);
  // A breaker is known from its first change of state. This adds one earlier, if the reader has seen its calls.
  BreakerPeriod& add(Key breaker);

  const std::map<Key, BreakerPeriod>& current() const { return current_; }

 private:
  Transition begin(BreakerPeriod& period, BreakerState state, BreakerPeriod::Cause cause, const Record& record) const;

  ReachedRates reached_rates_;
  std::map<Key, BreakerPeriod> current_;
};

}  // namespace orrery
