// The run of a design in one stage.
#pragma once

#include "run/result.h"
#include "teaching/challenge/design.h"

namespace orrery::challenge {

// A whole scenario: the design's system, with the stage's load, faults, goals, accepted harms and first seed. Check
// and Watch both run it. If it does not load, the design does not fit the stage and fails it.
ScenarioText stage_text(const Challenge& challenge, const Stage& stage, const Design& design);

// Whether the run of a stage, also of an exercise, earns its points. It must have held, and not for lack of a check.
bool earns_points(const RunResult& result);
// The reason of a run that passes, but earns no points.
inline constexpr const char* kNothingChecked = "The stage checked nothing in this run, so it gives no points";

// One line for each goal: "Successful bookings: at least 99%".
std::vector<std::string> goals_of(const Stage& stage, const Design& design);
// Of the goal at this position among them: "Successful bookings".
std::string label_of(const Stage& stage, const Design& design, std::size_t goal);
// Reports why the stage does not load with the design, at the places of the challenge's file.
void check_stage(const Challenge& challenge, const Stage& stage, const Design& design, Reporter& reporter);

// One line about a run of that scenario: the first goal that it missed, its first damage, or its first two figures.
// "Successful bookings: 71%; the goal is at least 99%"
std::string summary_of(const Stage& stage, const Design& design, const Scenario& scenario, const RunResult& result);

}  // namespace orrery::challenge
