// The figure on which a run ends, and its period.
#pragma once

#include <optional>
#include <string>

#include "run/outcome.h"
#include "view/claim/claim.h"

namespace orrery::scene {

std::string moment_text(Instant time);  // "700 ms"
// By the metric's direction and the claim's goal.
picture::Ink ink_of_value(const Claim& claim, double value, Instant time);

// The first figure of `result` with the claim's metric. It is the one in the closing headline of an unchanged run.
std::optional<ClosingFigure> told_figure(const Claim& claim, const run_file::RunFile& file, const Scenario& scenario,
                                         const RunResult& result);
// `value` covers the run from `from` to its end. The caption of a success rate has the same counts as the badge.
ClosingFigure overall_figure(const Claim& claim, double value, Instant from, const RunOutcome& outcome);

}  // namespace orrery::scene
