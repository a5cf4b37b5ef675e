// The groups to which an expectation limits an invariant.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "parts/kit/system_graph.h"
#include "scenario/scenario.h"

namespace orrery {

// Whether a group's checks count. An empty function stands for the whole run.
using InvariantScope = std::function<bool(const GroupSpec&)>;

// "no-lost-writes of db", or the name alone.
std::string scoped_name(const Expectation& expectation);
bool is_in_scope(const Expectation& expectation, const GroupSpec& group);
// Whether the expectation is on invariants, and applies to the scenario's variant.
bool is_on_invariants(const Expectation& expectation, const Scenario& scenario);

// Whether the scenario names the invariant for the whole run; with `is_violated`, as one that is violated.
bool expects_invariant(const Scenario& scenario, std::string_view invariant, bool is_violated);
// Whether the scenario expects a violation at this group, or anywhere.
bool expects_violation_at(const Scenario& scenario, std::string_view invariant, const GroupSpec& group);

}  // namespace orrery
