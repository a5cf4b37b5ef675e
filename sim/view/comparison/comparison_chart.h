// One metric over the whole of two runs.
#pragma once

#include <functional>

#include "view/claim/claim.h"

namespace orrery::view {

struct ComparisonChart {
  scene::Claim before, after;  // without values if the run lacks the measured nodes
  bool isAfterSolid = true;    // The other line is dashed. A view sets this to match its timeline.
};

// Replays the run for the wanted figure, or else for its claim.
// `like` is the other line, whose trailing window this one shares. It may throw SqliteError.
scene::Claim measureLine(const run_file::RunFile& file, const std::optional<Expectation>& wanted,
                         const scene::Claim* like, const std::function<bool()>& goesOn);

// The diagram has no shapes if nothing was measured.
picture::Diagram drawComparisonChart(const ComparisonChart& chart, double width, double height);

}  // namespace orrery::view
