// The phases of a supervised instance, and the events that begin them.
//
//   vacant --> pending --> starting --> ready <--> not_ready         any phase --> terminating --> vacant
//                             ^           |            |
//                             +------ backing_off <----+
#pragma once

#include <algorithm>
#include <cstdint>

#include "parts/deployment/deployment_events.h"

namespace orrery::deployment {

enum class Phase : std::uint8_t { vacant, pending, starting, ready, not_ready, backing_off, terminating };

// In the order of Phase.
inline constexpr Name kPhaseEvents[] = {kVacant, kPending, kStarting, kReady, kNotReady, kBackingOff, kTerminating};

inline bool begins_phase(NameId event) { return std::ranges::count(kPhaseEvents, event, &Name::id) > 0; }
// The node gets an instance, or loses it.
inline bool changes_vacancy(NameId event) { return event == kVacant.id() || event == kPending.id(); }

}  // namespace orrery::deployment
