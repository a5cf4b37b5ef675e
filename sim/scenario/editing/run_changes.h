// What was changed between two runs, in words.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenario/scenario.h"

namespace orrery::editing {

// The beginning of the line about `run_for`.
inline constexpr const char* kRunLengthWords = "Length of the run:";

// One line for each change, in this order: scenario, variant, seed, groups, calls, faults and settings. Variants and
// overrides are applied first. Examples: "backend: workers 4 → 8", "Added: crash of server-2 at 3 s".
std::vector<std::string> changesInWords(const Scenario& before, std::uint64_t seedBefore, const Scenario& after,
                                        std::uint64_t seedAfter);

}  // namespace orrery::editing
