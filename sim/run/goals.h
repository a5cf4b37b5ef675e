// A goal is an expectation that the owner of a system wants to hold. The other expectations are demonstrations: they
// pin the story of an example. Exit codes judge both, but colours and headlines follow only the goals.
#pragma once

#include "run/result.h"
#include "scenario/scenario.h"

namespace orrery {

// Unless the file says it, a goal is an invariant that must hold, or a bound that only asks for a good value.
bool is_goal(const Expectation& expectation);
// It requires a violation, or keeps a metric from its best value.
bool demonstrates_harm(const Expectation& expectation);

// The share of failed requests that every client's goal for the whole run allows. The goals of all variants count, so
// that the variants have one standard.
double accepted_failures(const Scenario& scenario);

// Whether it has overrides, or is an edited copy of a scenario of the library.
bool is_changed(const Scenario& scenario);

// The result without the demonstrations and their findings. An inferred goal of one variant goes too: it would make
// that variant look worse than one that does worse and lacks it. A program must meet all expectations, so its run keeps
// them.
RunResult without_demonstrations(const Scenario& scenario, RunResult result);
// The same if the scenario is changed, and otherwise the whole result.
RunResult as_judged(const Scenario& scenario, RunResult result);

}  // namespace orrery
