// The ways to make a failing scenario smaller. Each step goes as far as it can, and returns whether it got anywhere.
// The draft's faults have absolute times (pin_times).
#pragma once

#include "study/fuzz/trials.h"

namespace orrery::fuzz {

// Replaces each fault with `every` by its occurrences.
bool unroll_faults(Trials& trials);
bool remove_faults(Trials& trials);
// Removes a fault that only makes the failure show sooner or sets its timing. The others get a longer run, more
// time to act, or a new moment.
bool replace_fault(Trials& trials);
// Fewer nodes in a selector, and default options.
bool simplify_faults(Trials& trials);
// Removes clients. Every other group belongs to the design, and its size can decide its rules.
bool reduce_system(Trials& trials);
// Moves the faults towards the start of the run.
bool advance_faults(Trials& trials);
// Tries the candidate with its faults moved, so that the first one follows the same kind of event as in the best draft,
// by the same delay, but at one of the event's first occurrences.
bool adopt_retimed(Trials& trials, const Draft& candidate);
// Ends the run soon after the failure.
bool cut_run(Trials& trials);
bool round_times(Trials& trials);
// Sorts the faults by time, and removes `optional` and generated ids where they make no difference.
void tidy_faults(Trials& trials);

}  // namespace orrery::fuzz
