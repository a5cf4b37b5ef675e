#include "tools/batch_text.h"

#include <algorithm>
#include <numeric>

#include <fmt/format.h>

#include "experiment/analysis/capacity.h"
#include "experiment/report/report.h"
#include "frontend/console.h"
#include "run/text_table.h"

namespace orrery::cli {

namespace {

using experiment::BrokenRun;
using experiment::Experiment;
using experiment::Summary;

// The second parts of cells get a line of their own if the table is wider than the page.
std::string terminal_table(const experiment::TextTable& table) {
  if (table.empty()) return {};
  TableRows wide = table;
  for (std::vector<std::string>& row : wide)
    for (std::string& cell : row) std::ranges::replace(cell, '\n', ' ');
  if (table_width(wide) <= page().width) return table_text(wide) + "\n";
  TableRows narrow;
  for (std::vector<std::string> row : table) {
    std::vector<std::string> below;
    for (std::size_t i = 0; i < row.size(); ++i)
      if (const std::size_t split = row[i].find('\n'); split != std::string::npos) {
        below.resize(i);
        below.push_back(row[i].substr(split + 1));
        row[i].resize(split);
      }
    narrow.push_back(std::move(row));
    if (!below.empty()) narrow.push_back(std::move(below));
  }
  return table_text(narrow) + "\n";
}

std::string measure_table(const Experiment& experiment, const Summary& summary, std::size_t measure,
                          const Paint& paint) {
  return fmt::format("{}\n{}{}{}", paint.bold(experiment.measures[measure].name),
                     terminal_table(experiment::level_table(experiment, summary, measure, false)),
                     terminal_table(experiment::effect_table(experiment, summary, measure)),
                     terminal_table(experiment::percentile_table(experiment, summary, measure)));
}

std::string published_table(const Experiment& experiment, const Summary& summary, const Paint& paint) {
  if (experiment.published.empty()) return {};
  return fmt::format("{}\n{}\n", paint.bold("Comparison with published values"),
                     experiment::comparison_table(experiment, summary));
}

// What did not go as it should, each with how to see it again.
std::string runs_text(const Experiment& experiment, const Summary& summary, const std::filesystem::path& folder) {
  constexpr std::size_t kShown = 3;
  std::string text;
  const auto list = [&](const std::vector<BrokenRun>& runs) {
    for (std::size_t i = 0; i < std::min(runs.size(), kShown); ++i) {
      text += wrapped(
          fmt::format("{}, seed {}: {}", experiment.levels[runs[i].level].label(), runs[i].run.seed, runs[i].run.why),
          page().width, "  ");
      text += fmt::format("  reproduce: {}\n",
                          experiment::rerun_command(folder, experiment, runs[i].level, runs[i].run.seed));
    }
  };
  if (!summary.broken.empty())
    text += fmt::format("{} of {} runs were aborted and have no measurements\n", summary.broken.size(), summary.runs);
  list(summary.broken);
  if (!experiment.is_judged) {
    list(summary.failed);  // only a program can fail here
    return text;
  }
  const std::size_t held = std::accumulate(summary.held.begin(), summary.held.end(), std::size_t{0});
  const auto has_expectations = [](const auto& level) { return !level.scenario.expectations.empty(); };
  if (experiment.recorded_by.empty() && std::ranges::none_of(experiment.levels, has_expectations))
    text += fmt::format("{} of {} runs met all invariants; nothing else was expected\n", held, summary.runs);
  else
    text += fmt::format("{} of {} runs met all expectations and invariants\n", held, summary.runs);
  list(summary.failed);
  return text;
}

}  // namespace

std::string batch_heading(const Experiment& experiment, const Paint& paint) {
  std::string varied;
  for (const std::string& path : experiment.paths) varied += (varied.empty() ? "" : ", ") + path;
  return fmt::format(
      "{}  {}\n", paint.bold(experiment.title),
      paint.faint(fmt::format(
          "{}, seeds {}{}", experiment.levels.front().scenario.name, experiment::seeds_text(experiment.seeds),
          varied.empty() ? "" : fmt::format(", {} levels of {}", experiment.levels.size(), varied))));
}

std::string batch_text(const Experiment& experiment, const Summary& summary, const std::filesystem::path& folder,
                       bool is_short, const Paint& paint) {
  std::string text;
  const auto say = [&](const std::string& sentences) {
    if (!sentences.empty()) text += wrapped(sentences, page().width, "");
  };
  say(experiment::target_text(experiment, summary));
  // The levels of a search were not chosen to be compared.
  for (std::size_t i = 0; i < experiment.scalar_measures() && experiment.find.empty(); ++i)
    say(experiment::answer_text(experiment, summary, i));
  say(experiment::caveats_text(experiment, summary));
  if (!is_short) {
    text += "\n" + terminal_table(experiment::target_table(experiment, summary));
    for (std::size_t i = 0; i < experiment.scalar_measures(); ++i) text += measure_table(experiment, summary, i, paint);
    text += published_table(experiment, summary, paint);
  }
  text += runs_text(experiment, summary, folder);
  if (!experiment.series.empty()) text += fmt::format("Time series  {}\n", (folder / experiment::kSeriesFile).string());
  if (!summary.histograms.empty())
    text += fmt::format("Histograms   {}\n", (folder / experiment::kHistogramsFile).string());
  return text + fmt::format("Report       {}\n", (folder / experiment::kReportFile).string());
}

std::string level_warnings(const experiment::Experiment& experiment) {
  constexpr std::size_t kMost = 10;  // a warning may quote a value that differs at every level
  std::vector<Diagnostic> warnings;
  for (const experiment::Level& level : experiment.levels)
    for (const Diagnostic& warning : level.scenario.warnings)
      if (warnings.size() < kMost && std::ranges::count(warnings, warning) == 0) warnings.push_back(warning);
  return Diagnostics(std::move(warnings)).str();
}

}  // namespace orrery::cli
