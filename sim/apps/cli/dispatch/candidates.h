// What completion offers for the values that several commands take. Each function is a Complete (command.h).
#pragma once

#include "apps/cli/dispatch/command.h"

namespace orrery::cli {

// These three look at the scenario that the line names, and offer nothing if it does not load.
Words variant_candidates(const Words& line);
Words setting_candidates(const Words& line);
Words invariant_candidates(const Words& line);

// The names of the shipped files of these kinds.
Words shipped_candidates(const FileKinds& kinds);

}  // namespace orrery::cli
