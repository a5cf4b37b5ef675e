// How far a remedy holds over the family of the user's fault.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "study/explain/effect.h"
#include "study/explain/explain.h"

namespace orrery::explain {

// A remedy in one relative of the fault, beside the design as it is.
struct Meeting {
  enum class Kind : std::uint8_t {
    scripted,     // the user's own fault
    chance,       // another seed and moment, or another instance
    aimed,        // a moment at which a write is at risk
    stronger,     // a stronger slowdown
    overlapping,  // several faults that last longer, each from its own start
    longer,       // a longer fault
    heavier,      // a longer fault and more load
    loaded,       // more load, where no fault has an end
    slowdown,     // another sort of fault, which only the price tells
  };

  Kind kind = Kind::scripted;
  std::string text = {};  // "with a pause of 8 s"
  // `first` is the design in the first step of the trial, which all remedies share. The other two are equally long.
  Effect first = {}, before = {}, after = {};
  // The harm that the remedy is meant for, in those three.
  double harm_first = 0, harm_before = 0, harm_after = 0;
  Decision decision = {};
  bool recovers = true;                    // with the remedy
  Overrides untreated = {}, treated = {};  // the runs that show `before` and `after`
  std::uint64_t seed = 1;                  // of those runs
  std::string set_aside = {};              // the words of a finding on such work, if the remedy has more of it

  bool is_harder() const { return kind >= Kind::stronger && kind <= Kind::loaded; }
  double left() const { return harm_before > 0 ? harm_after / harm_before : 0; }
};

// Whether the design has enough of the harm there to test a remedy. The first meeting is the scripted one.
bool has_harm(const Meeting& meeting, std::span<const Meeting> all, Cost cost);

struct Standing {
  Holding holding = Holding::cures;
  std::size_t witness = 0;  // the position of the meeting that shows it
};
// `cost` is that of the harm. The first meeting is the scripted one.
Standing standing_of(std::span<const Meeting> meetings, Cost cost);
// One sentence.
std::string holding_text(std::span<const Meeting> meetings, Cost cost);

// Half is the mean over the faults like the user's, and half is the mean over the harder ones. `scripted` stands in for
// those that have not been met.
Steps family_steps(const Steps& scripted, std::span<const Meeting> meetings, Cost cost);

}  // namespace orrery::explain
