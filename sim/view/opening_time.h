// The moment at which a run opens if the user wants its result, and not its story.
#pragma once

#include <span>

#include "run/findings/finding.h"
#include "view/claim/chapters.h"

namespace orrery::scene {

// Shortly after the first harm has begun, so that it is visible. Without harm, the same for the first fault, or else
// the middle of the run. Harm during the start-up does not count, unless it lasts to the end.
Instant opening_time(std::span<const RunFinding> findings, std::span<const FaultBar> faults, Instant end);
// Throws SqliteError if the file is damaged.
Instant opening_time(const run_file::RunFile& file, const view::Marks& marks);

}  // namespace orrery::scene
