// One metric over the whole of two runs.
#pragma once

#include <functional>

#include "presentation/claim/claim.h"

namespace orrery::gui {

struct ComparisonChart {
  scene::Claim before, after;  // without values if the run lacks the measured nodes
};

// Replays the run. `like` is the other line, whose trailing window this one shares. It may throw SqliteError.
scene::Claim measureLine(const run_file::RunFile& file, const Scenario& scenario, const Expectation& figure,
                         const scene::Claim* like, const std::function<bool()>& goesOn);

// The line before the change is dashed. The diagram has no shapes if nothing was measured.
picture::Diagram drawComparisonChart(const ComparisonChart& chart, double width, double height);

}  // namespace orrery::gui
