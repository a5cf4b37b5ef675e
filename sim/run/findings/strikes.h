// The faults of a run: whom each one hit, and for how long.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/faults/fault.h"
#include "parts/kit/measure.h"
#include "run/findings/paths.h"

namespace orrery::findings {

// One occurrence of a fault.
struct Strike {
  std::string id;
  const FaultVerb* verb = nullptr;
  Instant begin, end = Instant::max();  // the effect of an admin command never ends
  FaultVictims victims = {};            // each list is sorted; `nodes` includes both sides of a link
  GroupSet groups = {};                 // of the victims
  // Its strength, where the scenario gives one.
  std::optional<double> factor = {};
  std::optional<double> delay = {};  // the mean of a round trip, in seconds; it can be infinite
  // By pair of nodes, the lower first: when the last message arrived that it held back beyond its end.
  std::map<std::pair<NodeId, NodeId>, Instant> released = {};
  bool is_temporary = true;  // it has a planned end, which may lie after that of the run
  bool has_version = false;  // it rolls out changed settings, which stay after its end
  bool is_idle = false;      // no strike of its fault has met anything; known when the run is over
  double rate = 1;           // the share of its victims' requests that it acts on
  // The calls that it stopped, cut off or slowed, and their total time until the next step of their requests.
  std::int64_t calls = 0;
  Duration waited = {};

  // It stops its victims one after another, so it need not have stopped a given one.
  bool is_rolling() const;
  bool hits(NodeId node) const;
  bool hits_any(const GroupSet& others) const;
  bool hits_all(const Strike& other) const;  // of the other's victims
  // It acts on the link between the two, or on just one of them.
  bool separates(NodeId one, NodeId other) const;
  // It acts on the callee, or on the link to it.
  bool acts_on_call(NodeId caller, NodeId called) const {
    return hits(called) && (verb->target != FaultTarget::link || separates(caller, called));
  }
  bool overlaps(Instant from, Instant to) const { return begin <= to && from < end; }
  // What a fault has piled up can take as long again to go away.
  bool is_long_over(Instant time) const { return time > end && time - end > end - begin; }
  // It acts on the messages between the two in that period, or they wait behind one that it has held back.
  bool holds(NodeId one, NodeId other, Instant from, Instant to) const;
};

// A period in which one fault kept a node from running.
struct Absence {
  Instant begin, end = Instant::max();
  bool is_pause = false;
  Strike* strike = nullptr;  // nullptr if the node stopped by itself
};

class FaultLog {
 public:
  void begin(Strike strike);
  // If a victim stays absent because another fault has struck it too, its absence counts for that fault from then on.
  void end(std::string_view id, Instant time);
  void stop(NodeId node, Instant time, bool is_pause);
  // Returns whether the node had been absent.
  bool resume(NodeId node, Instant time);
  // For a message that was on its way when a fault ended.
  void release(NodeId sender, NodeId receiver, Instant sent, Instant delivered);
  // For a call that met an obstacle when it began at `from`. Its request had the next step at `to`.
  void time_call(NodeId caller, NodeId called, Instant from, Instant to);

  void mark_idle(std::string_view id);

  const std::deque<Strike>& strikes() const { return strikes_; }
  // The first one that overlaps the period; nullptr if there is none.
  const Absence* absence(NodeId node, Instant from, Instant to) const;
  // When a fault first hit one of the groups; Instant::max() if none did.
  Instant first_strike(const GroupSet& groups) const;

 private:
  std::deque<Strike> strikes_;
  std::map<NodeId, std::vector<Absence>> absences_;  // in order
};

}  // namespace orrery::findings
