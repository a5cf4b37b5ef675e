// Limits on what a scenario adds up to. Each is checked from the counts, before anything of that size is built.
// docs/look-up/troubleshooting.md lists them.
#pragma once

#include <cstdint>
#include <vector>

#include "scenario/language/fields.h"
#include "scenario/language/references.h"
#include "scenario/scenario.h"

namespace orrery {

inline constexpr std::int64_t kNodesMax = 200'000;

// Of nodes, groups, hosts and zones. Reports and returns false if one is exceeded.
bool check_system_totals(LoadContext& load, const YamlNode& root);

// Of the faults that the nemesis draws and of the occurrences of repeating faults. Expects valid fault times.
void check_fault_totals(LoadContext& load, const Fields& fields, const References& references,
                        const Scenario& scenario);

}  // namespace orrery
