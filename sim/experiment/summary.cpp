#include "experiment/summary.h"

#include <algorithm>
#include <cmath>

namespace orrery::experiment {

namespace {

// Of the seeds that have both.
std::vector<double> differences(const std::vector<SeedFigure>& figures, const std::vector<SeedFigure>& others) {
  std::vector<double> differences;
  auto other = others.begin();
  for (const SeedFigure& one : figures) {
    while (other != others.end() && other->seed < one.seed) ++other;
    if (other == others.end()) break;
    if (other->seed == one.seed) differences.push_back(one.figure - other->figure);
  }
  std::erase_if(differences, [](double difference) { return !std::isfinite(difference); });
  return differences;
}

LevelFigures figures_of_level(const std::vector<SeedFigure>& sample) {
  LevelFigures figures;
  figures.runs = sample.size();
  if (sample.empty()) return figures;
  std::vector<double> values;
  for (const SeedFigure& one : sample) values.push_back(one.figure);
  figures.mean = mean_of(values);
  for (const std::size_t far : outliers_of(values)) figures.outliers.push_back({sample[far].seed, values[far]});
  std::sort(values.begin(), values.end());
  figures.median = quantile_of(values, 0.5);
  figures.p90 = quantile_of(values, 0.9);
  figures.p99 = quantile_of(values, 0.99);
  figures.least = values.front();
  figures.most = values.back();
  figures.never = static_cast<std::size_t>(
      std::count_if(values.begin(), values.end(), [](double figure) { return std::isinf(figure); }));
  figures.median_seed = std::find_if(sample.begin(), sample.end(), [&](const SeedFigure& one) {
                          return one.figure == figures.median.value;
                        })->seed;
  return figures;
}

void count_outcomes(Summary& summary, std::size_t level, const std::vector<KeptRun>& runs) {
  summary.runs += runs.size();
  std::size_t held = 0;
  for (const KeptRun& run : runs) {
    if (run.outcome == Trial::Outcome::held)
      ++held;
    else if (!has_ended(run.outcome))
      summary.broken.push_back({level, run});
    else if (summary.failed.size() < kFailedRunsKept)
      summary.failed.push_back({level, run});
  }
  summary.held.push_back(held);
}

double statistic_of(const LevelFigures& figures, const std::string& statistic) {
  if (statistic == "p50") return figures.median.value;
  if (statistic == "p90") return figures.p90.value;
  if (statistic == "p99") return figures.p99.value;
  if (statistic == "min") return figures.least;
  return statistic == "max" ? figures.most : figures.mean.value;
}

}  // namespace

bool Compared::holds() const {
  // What was published has as many digits as it has: equal to the twelfth is equal.
  const double slack = 1e-12 * std::fabs(published->value);
  if (!ours) return false;
  if (published->relation == Published::Relation::at_most) return *ours <= published->value + slack;
  if (published->relation == Published::Relation::at_least) return *ours >= published->value - slack;
  return std::fabs(*ours - published->value) <= published->tolerance + slack;
}

std::vector<Compared> compare(const Experiment& experiment, const Summary& summary) {
  std::vector<Compared> all;
  for (const Published& published : experiment.published) {
    const LevelFigures& figures = summary.figures[published.measure][published.level];
    all.push_back({&published, {}});
    const double divisor =
        published.baseline ? statistic_of(summary.figures[published.measure][*published.baseline], published.statistic)
                           : 1;
    if (figures.runs > 0 && divisor != 0) all.back().ours = statistic_of(figures, published.statistic) / divisor;
  }
  return all;
}

std::vector<LevelFigures> figures_of(const std::vector<std::vector<SeedFigure>>& levels) {
  std::vector<LevelFigures> all;
  const double comparisons = static_cast<double>(levels.size()) - 1;
  for (const std::vector<SeedFigure>& sample : levels) {
    all.push_back(figures_of_level(sample));
    if (all.size() == 1) continue;
    if (const std::vector<double> by = differences(sample, levels.front()); !by.empty())
      all.back().difference = mean_of(by, 1 - (1 - kConfidence) / comparisons);
  }
  return all;
}

Summary summarise(const Experiment& experiment, const Store& store) {
  Summary summary;
  for (std::size_t level = 0; level < experiment.levels.size(); ++level)
    count_outcomes(summary, level, store.runs(level, experiment.seeds));
  for (std::size_t measure = 0; measure < experiment.measures.size(); ++measure) {
    std::vector<std::vector<SeedFigure>> levels;
    for (std::size_t level = 0; level < experiment.levels.size(); ++level)
      levels.push_back(store.figures(level, measure, experiment.seeds));
    summary.figures.push_back(figures_of(levels));
  }
  return summary;
}

}  // namespace orrery::experiment
