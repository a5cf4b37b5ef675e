#include "models/batch_results.h"

#include <algorithm>

#include <fmt/format.h>

#include "models/qt_text.h"
#include "run/fault_names.h"
#include "study/experiment/report/runs_chart.h"
#include "study/experiment/report/tuning_charts.h"
#include "study/experiment/storage/stored_results.h"

namespace orrery::gui {

namespace {

// "latency during leader-dies..10s" becomes "latency from the crash to 10 s".
void rewordWindows(experiment::Experiment& experiment) {
  const FaultNames faults({&experiment.levels.at(0).scenario, 1});
  for (experiment::Measure& measure : experiment.measures) {
    std::string& name = measure.name;
    const std::size_t during = name.find(" during "), dots = name.find("..", during);
    if (dots == std::string::npos) continue;
    name = faults.claim(in_prose(name.replace(dots, 2, " to ").replace(during, 8, " from ")));
  }
}

}  // namespace

experiment::Experiment inWords(experiment::Experiment experiment) {
  for (experiment::Level& level : experiment.levels) {
    if (level.name.find("..") != std::string::npos) level.name = valueInWords(level.name).toStdString();
    const auto variant = std::ranges::find(level.scenario.variants, level.name, &Variant::id);
    if (variant != level.scenario.variants.end() && !variant->title.empty()) level.name = variant->title;
  }
  if (!experiment.levels.empty()) rewordWindows(experiment);
  return experiment;
}

std::optional<LoadOptions> variedSettings(const experiment::Experiment& experiment, std::size_t level) {
  const auto isVaried = [&](const std::string& path) { return std::ranges::count(experiment.paths, path) > 0; };
  if (isVaried("scenario")) return std::nullopt;
  const Scenario& scenario = experiment.levels.at(level).scenario;
  LoadOptions options{scenario.variant, scenario.overrides};
  std::erase_if(options.overrides, [&](const auto& setting) { return !isVaried(setting.first); });
  return options;
}

tl::expected<BatchResults, std::string> readResults(const std::filesystem::path& path) try {
  auto stored = experiment::open_results(path);
  if (!stored) return tl::unexpected(stored.error());
  BatchResults results{std::move(stored->experiment), {}, {}};
  const experiment::Experiment& experiment = results.experiment;
  const experiment::Summary& summary = results.summary.emplace(experiment::summarise(experiment, stored->store));
  if (experiment.is_tuned() && !results.hasFinalists()) return results;
  results.runs.resize(experiment.scalar_measures());
  const experiment::Experiment worded = inWords(experiment);
  results.charts.resize(results.runs.size(), experiment::tuning_charts(worded, summary));
  for (std::size_t measure = 0; measure < results.runs.size(); ++measure)
    for (experiment::ReportChart& chart : experiment::charts_of(worded, summary, stored->store, measure))
      results.charts[measure].push_back(std::move(chart));
  for (std::size_t measure = 0; measure < results.runs.size(); ++measure)
    results.runs[measure] = experiment::stored_runs(experiment, stored->store, measure);
  return results;
} catch (const SqliteError& error) {
  return tl::unexpected(fmt::format("{}: {}", path.string(), error.what()));
}

}  // namespace orrery::gui
