// The faults of a run: whom each one hit, and for how long.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "faults/fault.h"
#include "findings/paths.h"
#include "kit/measure.h"

namespace orrery::findings {

// One occurrence of a fault.
struct Strike {
  std::string id;
  const FaultVerb* verb = nullptr;
  Instant begin, end = Instant::max();  // the effect of an admin command never ends
  FaultVictims victims = {};            // each list is sorted; `nodes` includes both sides of a link
  GroupSet groups = {};                 // of the victims

  bool hits(NodeId node) const;
  bool hits_any(const GroupSet& others) const;
  // It acts on the link between the two, or on just one of them.
  bool separates(NodeId one, NodeId other) const;
  bool overlaps(Instant from, Instant to) const { return begin <= to && from < end; }
};

// A period in which a node did not run.
struct Absence {
  Instant begin, end = Instant::max();
  bool is_pause = false;
  Strike* strike = nullptr;  // nullptr if the node stopped by itself
};

class FaultLog {
 public:
  void begin(Strike strike);
  void end(std::string_view id, Instant time);
  void stop(NodeId node, Instant time, bool is_pause);
  // Returns whether the node had been absent.
  bool resume(NodeId node, Instant time);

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
