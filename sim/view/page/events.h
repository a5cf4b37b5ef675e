// The events of a run as Base64 of LEB128 numbers, which player/events.js decodes. For each event: its index in
// `kinds`; the time since the previous event; its node and peer, from 1; how many events earlier its cause is, or 0;
// for traffic, its duration; its index in `texts`, from 1, or 0. The kind 0 stands for omitted events, and is followed
// only by their number.
#pragma once

#include "view/page/source.h"
#include "view/page/tables.h"

namespace orrery::page {

// Returns an object with `kinds`, `texts`, `count`, `passages` and `tickSteps`.
Json write_events(const Source& source, const TextOutput& out);

}  // namespace orrery::page
