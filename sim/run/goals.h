// A goal is an expectation that the owner of a system wants to hold. The other expectations are demonstrations: they
// pin the story of an example. The verdict judges both. view/comparison/changed_example.h takes demonstrations out of a
// text.
#pragma once

#include "scenario/scenario.h"

namespace orrery {

// Unless the file says it, a goal is an invariant that must hold, or a bound that only asks for a good value.
bool is_goal(const Expectation& expectation);
// It requires a violation, or keeps a metric from its best value.
bool demonstrates_harm(const Expectation& expectation);

// The share of failed requests that every client's goal for the whole run allows. The goals of all variants count, so
// that the variants have one standard.
double accepted_failures(const Scenario& scenario);

// A demonstration, or an inferred goal of one variant. After a change, such a goal would make its variant look worse
// than one that does worse and lacks it.
bool describes_only_original(const Expectation& expectation);
// The lines of the goals of single variants on which accepted_failures() rests, given the expectations of all variants.
std::vector<int> common_success_goals(const std::vector<Expectation>& expectations);

// Whether it has overrides, is an edited copy of a scenario of the library, or has a `result` without words.
bool is_changed(const Scenario& scenario);

}  // namespace orrery
