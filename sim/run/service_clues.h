// The clues (kit/pattern.h) that belong to no pattern: those of the network, calls, servers and databases.
#pragma once

#include <vector>

#include "kit/pattern.h"

namespace orrery {

// Clues that no single event is.
inline constexpr Name kCalledDown{"called-down"}, kCalledPaused{"called-paused"}, kCallTimedOut{"call-timed-out"},
    kCallReset{"call-reset"}, kCallRefused{"call-refused"}, kSlowWork{"slow-work"}, kNodeBack{"node-back"},
    kSlowSync{"slow-sync"}, kSlowMessage{"slow-message"}, kLostMessage{"lost-message"}, kNoMajority{"no-majority"};

inline bool is_absence(const Clue& clue) { return clue.event == kCalledDown || clue.event == kCalledPaused; }

// It only tells how a fault was survived.
inline bool is_protection(const Clue& clue) { return clue.explains == harms::of(Harm::mechanism); }

std::vector<Clue> service_clues();

}  // namespace orrery
