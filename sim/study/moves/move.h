// A move applies a pattern at a place. Each is declared in the file `moves.cpp` beside the code of its pattern.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenario/document/yaml_tree.h"
#include "scenario/editing/overrides.h"
#include "study/moves/figures.h"

namespace orrery::moves {

// Evidence about one group in a run, which suggests moves.
enum class Sign : std::uint8_t {
  failing,        // it is slow, down or failing, itself or through what it calls, and so its callers wait or fail
  instance_lost,  // a fault hit some or all of its own instances
  overloaded,     // its workers are all busy, or its queue grows
  deadlocked,     // its workers wait for callbacks that also need one of them
  behind,         // it lags behind the events or the data that it follows, or it serves stale reads
  lost_writes,    // data that passes through it is lost, or is left half written
  repeated_work,  // it repeats effects, or two of its instances act as the only one
  moving,         // it directs a copy or a cutover while the harm occurs
  restarted,      // its probes fail, or its process keeps ending
  at_limit,       // it runs out of CPU or memory
  misscaled,      // its autoscaler gives it too few instances, or too many
  replaced,       // the harm comes from adding or removing its instances
};

// Where a move may go: a group, or one of its calls.
struct Site {
  const YamlNode& root;  // the text's tree, with the variant and all earlier overrides
  const GroupSpec& group;
  const Link* call;  // nullptr for the group itself
  const Figures& figures;
};

// One way to make a move at a site.
struct Change {
  Overrides overrides;  // the pattern's own setting first
  std::string detail;   // with its place and values: "a timeout of 150 ms on eta → maps"
};

struct Move {
  // At an equal outcome, an earlier type is preferred.
  enum class Type : std::uint8_t { pattern, setting, capacity };
  enum class Place : std::uint8_t { call, group };

  std::string_view id;            // "circuit-breaker"
  std::string_view name;          // "Circuit breaker"
  std::string_view purpose = {};  // a few words for a tile: "Stop calling what fails"
  Type type = Type::pattern;
  Place place = Place::call;
  std::vector<Sign> signs = {};    // any of them suggests it: at the group, or at the target of the call
  std::string_view needs = {};     // completes "It does not fit here. It needs"
  std::string_view drawback = {};  // a clause of at most ten words: "calls are rejected while it is open"
  std::string_view lesson = {};    // in the library: a lesson, or else a scenario that teaches it
  // The likeliest change first, and none where the move does not fit or is already made. Each change is complete: it
  // also sets what the pattern needs, such as the timeout without which a breaker sees no failure.
  std::vector<Change> (*changes)(const Site& site) = nullptr;
};

}  // namespace orrery::moves
