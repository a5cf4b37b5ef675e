// What the window shows of a batch.
#pragma once

#include <filesystem>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "scenario/loader.h"
#include "study/experiment/report/report_charts.h"

namespace orrery::gui {

// In place of the figure of a run that measured nothing or was aborted.
inline constexpr double kNoValue = std::numeric_limits<double>::quiet_NaN();

struct BatchResults {
  experiment::Experiment experiment;
  std::vector<std::vector<std::vector<experiment::SeedFigure>>> runs;  // by measure, then by level
  std::optional<experiment::Summary> summary;                          // none while the batch runs
  std::vector<std::vector<experiment::ReportChart>> charts = {};       // by measure, as in the report

  // A tuned batch has none until it has finished.
  bool hasFinalists() const { return summary && !summary->tuning.finalists.empty(); }
};

// The level's variant, and those of its overrides that the batch varies. Nothing if the batch varies the scenario.
std::optional<LoadOptions> variedSettings(const experiment::Experiment& experiment, std::size_t level);

// A copy for display, with "1 s to 2 s" in place of "1s..2s", and the titles of variants in place of their ids.
experiment::Experiment inWords(experiment::Experiment experiment);

// From a results folder or its database, which stays unchanged. The error is one line.
tl::expected<BatchResults, std::string> readResults(const std::filesystem::path& path);

}  // namespace orrery::gui
