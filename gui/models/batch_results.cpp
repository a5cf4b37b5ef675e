#include "models/batch_results.h"

#include <algorithm>

#include <fmt/format.h>

#include "experiment/storage/stored_results.h"
#include "models/qt_text.h"
#include "run/fault_names.h"

namespace orrery::gui {

namespace {

// Both are in the same order of seeds.
std::vector<experiment::SeedFigure> withMissing(const std::vector<experiment::KeptRun>& runs,
                                                const std::vector<experiment::SeedFigure>& figures) {
  std::vector<experiment::SeedFigure> all;
  all.reserve(runs.size());
  auto figure = figures.begin();
  for (const experiment::KeptRun& run : runs) {
    const bool hasFigure = figure != figures.end() && figure->seed == run.seed;
    all.push_back(hasFigure ? *figure++ : experiment::SeedFigure{run.seed, kNoValue});
  }
  return all;
}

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

tl::expected<BatchResults, std::string> readResults(const std::filesystem::path& path) try {
  auto stored = experiment::open_results(path);
  if (!stored) return tl::unexpected(stored.error());
  BatchResults results{std::move(stored->experiment), {}, {}};
  const experiment::Experiment& experiment = results.experiment;
  results.summary = experiment::summarise(experiment, stored->store);
  results.runs.resize(experiment.scalar_measures());
  for (std::size_t measure = 0; measure < results.runs.size(); ++measure)
    results.charts.push_back(experiment::charts_of(inWords(experiment), *results.summary, stored->store, measure));
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    const std::vector<experiment::KeptRun> runs = stored->store.runs(level, experiment.seeds);
    for (std::size_t measure = 0; measure < results.runs.size(); ++measure)
      results.runs[measure].push_back(withMissing(runs, stored->store.figures(level, measure, experiment.seeds)));
  }
  return results;
} catch (const SqliteError& error) {
  return tl::unexpected(fmt::format("{}: {}", path.string(), error.what()));
}

}  // namespace orrery::gui
