#include "study/experiment/analysis/summary.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "base/core/statistic.h"
#include "study/experiment/planning/levels.h"
#include "study/experiment/program_inputs.h"

namespace orrery::experiment {

namespace {

using Sample = std::vector<Observation>;  // in the order of the seeds

// `ended` are the seeds of the runs that reached their end.
Sample sample_of(const std::vector<SeedFigure>& figures, const std::vector<std::uint64_t>& ended) {
  Sample sample;
  sample.reserve(ended.size());
  auto figure = figures.begin();
  for (const std::uint64_t seed : ended) {
    while (figure != figures.end() && figure->seed < seed) ++figure;
    sample.push_back({seed});
    if (figure != figures.end() && figure->seed == seed) sample.back().value = figure->figure;
  }
  return sample;
}

// Student's interval ignores that a value cannot be negative, or a share above 100%. `sorted` is not empty.
Estimate bounded_mean(std::span<const double> sorted, MetricUnit unit) {
  Estimate mean = mean_of(sorted);
  if (!mean.interval) return mean;
  if (sorted.front() >= 0) mean.interval->low = std::max(mean.interval->low, 0.0);
  if (unit == MetricUnit::percent && sorted.back() <= 1) mean.interval->high = std::min(mean.interval->high, 1.0);
  return mean;
}

LevelFigures figures_of_level(const Sample& sample, MetricUnit unit) {
  LevelFigures figures;
  std::vector<double> values;
  std::vector<std::uint64_t> seeds;
  for (const Observation& one : sample) {
    (one.value && std::isfinite(*one.value) ? figures.finite_seeds : figures.other_seeds).push_back(one.seed);
    if (!one.value) continue;
    values.push_back(*one.value);
    seeds.push_back(one.seed);
  }
  figures.runs = values.size();
  figures.missing = sample.size() - values.size();
  if (values.empty()) return figures;
  figures.mean = mean_of(values);
  for (const std::size_t far : outliers_of(values)) figures.outliers.push_back({seeds[far], values[far]});
  std::vector<double> sorted = values;
  std::ranges::sort(sorted);
  figures.median = quantile_of(sorted, 0.5);
  figures.p90 = quantile_of(sorted, 0.9);
  figures.p99 = quantile_of(sorted, 0.99);
  figures.sorted = sorted;
  figures.least = sorted.front();
  figures.most = sorted.back();
  figures.never = std::erase_if(sorted, [](double value) { return std::isinf(value); });
  figures.finite = sorted.size();
  if (!sorted.empty()) figures.finite_mean = bounded_mean(sorted, unit);
  figures.is_constant =
      sample.size() > 1 && figures.finite == sample.size() && is_same_value(figures.least, figures.most);
  figures.median_seed =
      seeds[static_cast<std::size_t>(std::ranges::find(values, figures.median.value) - values.begin())];
  return figures;
}

// By the share of "never", then by the mean times `sign`.
std::vector<std::size_t> levels_by_mean(std::span<const LevelFigures> levels, int sign) {
  std::vector<std::size_t> ranked;
  for (std::size_t level = 0; level < levels.size(); ++level)
    if (levels[level].runs > 0) ranked.push_back(level);
  std::ranges::stable_sort(ranked, {}, [&](std::size_t index) {
    const LevelFigures& level = levels[index];
    return std::pair(static_cast<double>(level.never) / static_cast<double>(level.runs),
                     sign * level.finite_mean.value);
  });
  return ranked;
}

// Pairs without the baseline, as (later level, earlier level).
std::set<std::pair<std::size_t, std::size_t>> other_pairs(const std::vector<LevelFigures>& levels,
                                                          std::size_t baseline) {
  std::set<std::pair<std::size_t, std::size_t>> pairs;
  const auto add = [&](std::size_t a, std::size_t b) {
    if (a != b && a != baseline && b != baseline) pairs.emplace(std::max(a, b), std::min(a, b));
  };
  if (levels.size() <= kMaxLevelsForAllPairs) {
    for (std::size_t a = 0; a < levels.size(); ++a)
      for (std::size_t b = 0; b < a; ++b) add(a, b);
    return pairs;
  }
  const std::vector<std::size_t> ranked = ranked_levels(levels);
  for (std::size_t rank = 1; rank < ranked.size(); ++rank)
    for (const std::size_t other : {ranked.front(), ranked[rank - 1], ranked.back()}) add(ranked[rank], other);
  return pairs;
}

// Counts all pairs even if only some are compared, because the data choose those.
double pair_count(std::size_t levels) { return static_cast<double>(levels) * static_cast<double>(levels - 1) / 2; }

bool is_varied(const Dimension& factor) { return factor.values.size() > 1; }
bool has_main_effects(const Experiment& experiment) { return std::ranges::count_if(experiment.factors, is_varied) > 1; }

std::vector<LevelFigures> analyse(const std::vector<Sample>& samples, std::size_t baseline, MetricUnit unit,
                                  double comparisons) {
  std::vector<LevelFigures> levels;
  levels.reserve(samples.size());
  for (const Sample& sample : samples) levels.push_back(figures_of_level(sample, unit));
  const double alpha = (1 - kConfidence) / std::max(1.0, comparisons);
  const auto add = [&](std::size_t level, std::size_t other) {
    LevelComparison& added =
        levels[level].comparisons.emplace_back(compare_levels(samples[level], samples[other], alpha));
    added.other = other;
    auto& difference = added.difference;
    added.is_small =
        difference && !added.never_differs && !added.missing_differs &&
        are_practically_equal(added.other_mean + difference->value, added.other_mean, unit == MetricUnit::percent);
    const bool is_of_shares =
        unit == MetricUnit::percent && std::max(levels[level].most, levels[other].most) <= 1 + 1e-9;
    if (is_of_shares && difference && difference->interval)
      difference->interval = {std::max(difference->interval->low, -1.0), std::min(difference->interval->high, 1.0)};
  };
  for (std::size_t level = 0; level < levels.size(); ++level) {
    if (level == baseline) continue;
    add(level, baseline);
    levels[level].difference = levels[level].comparisons.front().difference;
  }
  for (const auto& [level, other] : other_pairs(levels, baseline)) add(level, other);
  return levels;
}

factorial::Grid factorial_grid(const Experiment& experiment, const std::vector<Sample>& samples) {
  factorial::Grid grid;
  for (const Dimension& factor : experiment.factors) grid.sizes.push_back(factor.values.size());
  // An interrupted batch may have reached only a few of its seeds.
  std::map<std::uint64_t, std::size_t> columns;
  for (const Sample& sample : samples)
    for (const Observation& one : sample) columns.try_emplace(one.seed, columns.size());
  for (const Sample& sample : samples) {
    factorial::Row& row = grid.rows.emplace_back(std::max<std::size_t>(columns.size(), 1), NAN);
    for (const Observation& one : sample) row[columns[one.seed]] = one.value.value_or(NAN);
  }
  return grid;
}

WindowFigures figures_of_window(const std::vector<SeedFigure>& figures, std::size_t ended, MetricUnit unit) {
  std::vector<double> sorted;
  for (const SeedFigure& one : figures)
    if (std::isfinite(one.figure)) sorted.push_back(one.figure);
  WindowFigures window{sorted.size(), figures.size() - sorted.size(), ended - std::min(ended, figures.size())};
  if (sorted.empty()) return window;
  std::ranges::sort(sorted);
  window.mean = bounded_mean(sorted, unit);
  window.p10 = quantile_of(sorted, 0.1).value;
  window.median = quantile_of(sorted, 0.5).value;
  window.p90 = quantile_of(sorted, 0.9).value;
  return window;
}

void add_aborted(LevelFigures& figures, const std::vector<std::uint64_t>& seeds) {
  figures.aborted = seeds.size();
  figures.other_seeds.insert(figures.other_seeds.end(), seeds.begin(), seeds.end());
  std::ranges::sort(figures.other_seeds);
}

void count_outcomes(Summary& summary, std::size_t level, const std::vector<KeptRun>& runs) {
  summary.runs += runs.size();
  std::size_t held = 0;
  for (const KeptRun& run : runs) {
    summary.verdicts.add(run.outcome);
    if (run.outcome == Trial::Outcome::held) ++held;
    if (passes(outcome_verdict(run.outcome))) continue;
    if (!has_ended(run.outcome))
      summary.broken.push_back({level, run});
    else if (is_program_failure(run.why) && (summary.failed.empty() || !is_program_failure(summary.failed[0].run.why)))
      summary.failed.insert(summary.failed.begin(), {level, run});  // however many others have failed
    else if (summary.failed.size() < kFailedRunsKept)
      summary.failed.push_back({level, run});
  }
  summary.held.push_back(held);
}

NamedGroup most_named(const std::vector<Diagnosis>& diagnoses, std::string_view kind) {
  std::map<std::string, NamedGroup> groups;
  for (const Diagnosis& one : diagnoses) {
    if (one.kind != kind) continue;
    NamedGroup& named = groups[one.subject];
    named.group = one.subject;
    named.mean += (one.value - named.mean) / static_cast<double>(++named.runs);
  }
  NamedGroup most;
  for (const auto& [name, named] : groups)
    if (std::pair(named.runs, named.mean) > std::pair(most.runs, most.mean)) most = named;
  return most;
}

void add_diagnoses(Summary& summary, const Experiment& experiment, const Store& store, std::size_t level) {
  const std::vector<Diagnosis> diagnoses = store.diagnoses(level, experiment.seeds);
  NamedGroup group = most_named(diagnoses, Diagnosis::kUtilisation);
  const NamedGroup cpu = most_named(diagnoses, Diagnosis::kCpuUtilisation);
  if (cpu.group == group.group && 2 * cpu.runs > group.runs) group.group += "'s CPU";
  NamedGroup link = most_named(diagnoses, Diagnosis::kLinkUtilisation);
  link.group.insert(0, "link ");
  const auto runs_with_link = std::ranges::count(diagnoses, Diagnosis::kLinkUtilisation, &Diagnosis::kind);
  summary.bottlenecks.push_back(2 * static_cast<std::size_t>(runs_with_link) > group.runs ? link : group);
  for (const Diagnosis& one : diagnoses)
    if (one.kind == Diagnosis::kUnmodelled) ++summary.unmodelled[one.subject];
  summary.steadiness.push_back(steadiness_of(experiment, summary, level, diagnoses));
  summary.invariants.push_back(tally_invariants(diagnoses));
  summary.damage.push_back(unaccepted_damage(diagnoses));
  summary.growing_queues.push_back(most_named(diagnoses, Diagnosis::kQueueGrowth));
  for (std::size_t measure = 0; measure < summary.figures.size(); ++measure) {
    LevelFigures& figures = summary.figures[measure][level];
    for (const Diagnosis& one : diagnoses) {
      if (one.subject != experiment.measures[measure].text || figures.runs == 0) continue;
      const double share = one.value / static_cast<double>(figures.runs);
      if (one.kind == Diagnosis::kLeftOut) figures.left_out += share;
      if (one.kind == Diagnosis::kUnansweredLow) figures.unanswered_low += share;
      if (one.kind == Diagnosis::kUnansweredHigh) figures.unanswered_high += share;
      if (one.kind == Diagnosis::kFailuresLow) figures.failures_low += share;
      if (one.kind == Diagnosis::kFailuresHigh) figures.failures_high += share;
    }
  }
}

double deviation_of_runs(const LevelFigures& figures) {
  if (figures.never > 0) return figures.most;
  double squares = 0;
  for (const double value : figures.sorted) squares += (value - figures.mean.value) * (value - figures.mean.value);
  return figures.runs < 2 ? 0 : std::sqrt(squares / static_cast<double>(figures.runs - 1));
}

double statistic_of(const LevelFigures& figures, const std::string& name) {
  if (figures.runs == 0 || name.empty()) return figures.mean.value;
  const Statistic statistic = statistic_named(name);
  switch (statistic.kind) {
    case Statistic::Kind::mean: return figures.mean.value;
    case Statistic::Kind::stddev: return deviation_of_runs(figures);
    case Statistic::Kind::min: return figures.least;
    case Statistic::Kind::max: return figures.most;
    case Statistic::Kind::percentile: break;
  }
  return quantile_of(figures.sorted, statistic.share().value_or(0)).value;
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
    all.back().scale = divisor;
    if (figures.runs > 0 && divisor != 0) all.back().ours = statistic_of(figures, published.statistic) / divisor;
  }
  return all;
}

double comparison_count(const Experiment& experiment) {
  double pairs = pair_count(experiment.levels.size());
  if (has_main_effects(experiment))
    for (const Dimension& factor : experiment.factors) pairs += pair_count(factor.values.size());
  return pairs * static_cast<double>(experiment.scalar_measures());
}

std::vector<LevelFigures> figures_of(const std::vector<std::vector<SeedFigure>>& levels, std::size_t baseline) {
  std::vector<Sample> samples(levels.size());
  for (std::size_t level = 0; level < levels.size(); ++level)
    for (const SeedFigure& one : levels[level]) samples[level].push_back({one.seed, one.figure});
  return analyse(samples, baseline, MetricUnit::ratio, pair_count(levels.size()));
}

std::vector<std::size_t> ranked_levels(std::span<const LevelFigures> levels) { return levels_by_mean(levels, 1); }

std::vector<std::size_t> best_levels(const Measure& measure, std::span<const LevelFigures> levels) {
  const int better = factorial::better_sign(measure);
  std::vector<std::size_t> ranked = levels_by_mean(levels, -better);
  if (better == 0) std::ranges::sort(ranked);
  return ranked;
}

Summary summarise(const Experiment& experiment, const Store& store) {
  Summary summary;
  const std::size_t levels = experiment.levels.size();
  std::vector<std::vector<std::uint64_t>> ended(levels), aborted(levels);
  for (std::size_t level = 0; level < levels; ++level) {
    const std::vector<KeptRun> runs = store.runs(level, experiment.seeds);
    count_outcomes(summary, level, runs);
    for (const KeptRun& run : runs) (has_ended(run.outcome) ? ended : aborted)[level].push_back(run.seed);
  }
  summary.is_partial = summary.runs < levels * experiment.seeds.count();
  for (std::size_t measure = 0; measure < experiment.scalar_measures(); ++measure) {
    const MetricUnit unit = experiment.measures[measure].unit;
    std::vector<Sample> samples;
    samples.reserve(levels);
    for (std::size_t level = 0; level < levels; ++level)
      samples.push_back(sample_of(store.figures(level, measure, experiment.seeds), ended[level]));
    std::vector<LevelFigures>& figures =
        summary.figures.emplace_back(analyse(samples, experiment.baseline, unit, comparison_count(experiment)));
    for (std::size_t level = 0; level < levels; ++level) add_aborted(figures[level], aborted[level]);
    if (factorial::is_factorial(experiment))
      summary.effects.push_back(
          factorial::effects_of(factorial_grid(experiment, samples), factorial::design_of(experiment, measure)));
    for (std::size_t level = 0; level < levels && experiment.measures[measure].has_histogram(); ++level)
      summary.histograms[measure].push_back(store.histogram(level, measure, experiment.seeds));
  }
  for (std::size_t level = 0; level < levels; ++level) add_diagnoses(summary, experiment, store, level);
  for (const TimeSeries& series : experiment.series) {
    auto& by_level = summary.series.emplace_back(levels);
    for (std::size_t level = 0; level < levels; ++level)
      for (std::size_t i = 0; i < series.windows.size(); ++i)
        by_level[level].push_back(figures_of_window(store.figures(level, series.first + i, experiment.seeds),
                                                    ended[level].size(), experiment.measures[series.first].unit));
  }
  summary.harms.add(experiment, store);
  summary.tuning = tuning_result(experiment, summary, store);
  return summary;
}

}  // namespace orrery::experiment
