// What is written beside the results, for people and for other programs: a page with figures, the same figures as SVG,
// and tables as CSV.
#pragma once

#include <filesystem>
#include <string>

#include <tl/expected.hpp>

#include "base/text/shell_word.h"
#include "study/experiment/analysis/summary.h"
#include "study/experiment/experiment.h"
#include "study/experiment/storage/store.h"

namespace orrery::experiment {

inline constexpr const char* kReportFile = "report.html";
inline constexpr const char* kSeriesFile = "series.csv";
inline constexpr const char* kHistogramsFile = "histograms.csv";

// Writes report.html, figure-N.svg and the data files into the folder. `command` is the one that
// does all of it again. The error is one line.
tl::expected<void, std::string> write_report(const std::filesystem::path& folder, const Experiment& experiment,
                                             const Summary& summary, const Store& store, const std::string& command);

// A word as a shell takes it for one.
using orrery::shell_word;

// The command that repeats one run from what is kept.
std::string rerun_command(const std::filesystem::path& folder, const Experiment& experiment, std::size_t level,
                          std::uint64_t seed);

}  // namespace orrery::experiment
