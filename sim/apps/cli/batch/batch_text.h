// How a batch is told in the terminal.
#pragma once

#include <filesystem>
#include <string>

#include "run/terminal.h"
#include "study/experiment/analysis/summary.h"
#include "study/experiment/experiment.h"

namespace orrery::cli {

// What is run, on one line.
std::string batch_heading(const experiment::Experiment& experiment, const Paint& paint);
// The answers and, unless it is to be short, the figures that they rest on; what did not go as it should, each run with
// how to see it again. An unfinished batch has no report, and gives an empty `folder`.
std::string batch_text(const experiment::Experiment& experiment, const experiment::Summary& summary,
                       const std::filesystem::path& folder, bool is_short, const Paint& paint);

// Only the violated invariants, the damage and the failed requests.
std::string batch_harms_text(const experiment::BatchHarms& harms, const Paint& paint);

// The warnings about the levels' scenarios, each once, as text to show.
std::string level_warnings(const experiment::Experiment& experiment);

}  // namespace orrery::cli
