#include "cli/batch_text.h"

#include <algorithm>
#include <numeric>

#include <fmt/format.h>

#include "cli/console.h"
#include "experiment/report.h"
#include "run/text_table.h"

namespace orrery::cli {

namespace {

using experiment::BrokenRun;
using experiment::Experiment;
using experiment::LevelFigures;
using experiment::Summary;

std::string measure_table(const Experiment& experiment, const Summary& summary, std::size_t measure,
                          const Paint& paint) {
  const auto& [asked, unit, is_quotient, name] = experiment.measures[measure];
  const std::vector<LevelFigures>& levels = summary.figures[measure];
  const bool compares = levels.size() > 1;
  TableRows rows{{"", "mean", "95% interval", "median", "p90"}};
  if (compares) rows.front().push_back("difference from " + experiment.levels.front().name);
  for (std::size_t i = 0; i < levels.size(); ++i) {
    const LevelFigures& level = levels[i];
    std::vector<std::string>& row = rows.emplace_back(std::vector<std::string>{experiment.levels[i].label()});
    if (level.runs == 0) {
      row.push_back("-");
      continue;
    }
    row.insert(row.end(),
               {experiment::mean_text(unit, level.mean.value), experiment::interval_text(unit, level.mean.interval),
                experiment::mean_text(unit, level.median.value), experiment::mean_text(unit, level.p90.value)});
    if (!level.difference) continue;
    row.push_back(fmt::format("{} ({}){}", experiment::mean_text(unit, level.difference->value, true),
                              experiment::interval_text(unit, level.difference->interval, true),
                              level.differs() ? "  significant" : ""));
  }
  return fmt::format("{}\n{}", paint.bold(name), table_text(rows));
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
  if (!experiment.is_judged) return text;
  const std::size_t held = std::accumulate(summary.held.begin(), summary.held.end(), std::size_t{0});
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
  for (std::size_t i = 0; i < experiment.measures.size(); ++i)
    text += wrapped(experiment::answer_text(experiment, summary, i), page().width, "");
  if (!is_short) {
    text += "\n";
    for (std::size_t i = 0; i < experiment.measures.size(); ++i)
      text += measure_table(experiment, summary, i, paint) + "\n";
    text += published_table(experiment, summary, paint);
  }
  return text + runs_text(experiment, summary, folder) +
         fmt::format("Report       {}\n", (folder / experiment::kReportFile).string());
}

}  // namespace orrery::cli
