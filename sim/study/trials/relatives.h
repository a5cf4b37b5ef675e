// The user's faults are one sample of a family. Their relatives strike at another moment or another instance, last
// longer, or meet more load.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "study/trials/moments.h"
#include "study/trials/trial.h"

namespace orrery::trials {

// The default is the scenario itself.
struct Relative {
  std::uint64_t seed_offset = 0;
  Duration shift = {};       // of all faults and commands
  double length = 1;         // a factor for all time in which a fault is active; 0 switches the faults off
  double load = 1;           // a factor
  double strength = 1;       // a factor for that of each slowdown
  int instance_offset = 0;   // each named instance gives way to a later one of its group
  bool overlaps = false;     // with a `length`: each fault keeps its start, and so can reach into the next
  bool is_slowdown = false;  // the nodes that would stop or fail are only slow
  // The fault with this id strikes at the moment instead. If it hits one instance, that is the moment's node.
  std::string aimed_fault = {};
  Moment moment = {};

  bool operator==(const Relative&) const = default;
};
inline constexpr int kRelativeSlowdown = 5;

// What a scenario's faults allow to vary.
struct Script {
  Duration begin = {};            // of the first fault
  std::vector<Duration> periods;  // the lengths of the periods with a fault that ends
  std::string noun = {};          // of the faults in those periods, or else of all: "pause"; "fault" if they differ
  bool can_overlap = false;       // a fault strikes after another has begun that has an end
  int faults = 0;                 // without those that only end another
  bool has_slowdown = false;
  bool stops_nodes = false;  // or makes them fail
};
// `seed` decides the times that are drawn.
Script script_of(const Scenario& scenario, std::uint64_t seed);

// Up to two values of Relative::instance_offset: to the next instance, and to the first, which often leads.
// `changed` is `original` with a remedy. Both get the same instances, unless only the remedy gives a group several.
std::vector<int> instance_offsets(const Scenario& changed, const Scenario& original);

struct Setup {
  Overrides overrides;  // without those for the length of the run
  Timing timing;        // the first step of its trial. It has at least the scenario's own aftermath
};
// `seed` is without the relative's offset.
Setup setup_of(const Relative& relative, const Scenario& changed, const Scenario& original, std::uint64_t seed);

// "a pause of 8 s", "faults 4 times as long". The script must have a period.
std::string length_text(const Script& script, double length);
// "200/s", "16 users"; empty if no load can be scaled.
std::string load_text(const Scenario& scenario, double load);
// A phrase that begins a sentence: "with a pause of 8 s at 200/s", "with the fault 12 s later and seed 3".
std::string relative_text(const Relative& relative, const Scenario& scenario, std::uint64_t seed);

}  // namespace orrery::trials
