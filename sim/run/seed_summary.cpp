#include "run/seed_summary.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/input/input_report.h"
#include "run/phases.h"
#include "run/quantile.h"

namespace orrery {

namespace {

std::optional<SeedSpread> spread_over_seeds(std::vector<double> values) {
  if (values.empty()) return std::nullopt;
  std::ranges::sort(values);
  return SeedSpread{values.front(), nearest_rank(values, 0.5), values.back(), values.size()};
}

}  // namespace

void SeedSummary::Figure::add(const MetricFinding& metric) {
  ORRERY_CHECK(metric.name == what.name, "the same figures at every seed");
  if (!metric.figure) return;
  values.push_back(*metric.figure);
  left_out.push_back(metric.left_out);
}

MetricFinding SeedSummary::Figure::median() const {
  MetricFinding metric{what.name, what.statistic, what.of, {}};
  if (const auto spread = spread_over_seeds(values)) metric.figure = spread->median;
  if (const auto spread = spread_over_seeds(left_out)) metric.left_out = spread->median;
  return metric;
}

void SeedSummary::add(Figures& figures, const std::vector<MetricFinding>& metrics) {
  for (std::size_t i = 0; i < metrics.size(); ++i) {
    if (i == figures.size()) figures.push_back({metrics[i]});
    figures[i].add(metrics[i]);
  }
}

std::vector<MetricFinding> SeedSummary::median_figures(const Figures& figures) {
  std::vector<MetricFinding> metrics;
  metrics.reserve(figures.size());
  for (const Figure& figure : figures) metrics.push_back(figure.median());
  return metrics;
}

void SeedSummary::add(const RunResult& result) {
  if (result.program_failure) return;
  if (seeds_++ == 0) first_ = result;
  add(told_, result.told);
  for (const MetricFinding& metric : result.metrics)
    metrics_.try_emplace({metric.name, metric.statistic, metric.of}, Figure{metric}).first->second.add(metric);
  std::map<std::string, std::size_t> occurrences;
  for (const PhaseFinding& phase : result.topics) {
    PhaseFigures& own =
        phases_.try_emplace({phase.name, occurrences[phase.name]++}, PhaseFigures{{}, phase.begin, phase.end})
            .first->second;
    own.begins.push_back(static_cast<double>(phase.begin.nanoseconds()));
    own.has_fixed_times = own.has_fixed_times && phase.begin == own.begin && phase.end == own.end;
    add(own.figures, phase.metrics);
  }
}

std::optional<SeedSpread> SeedSummary::told(std::size_t figure) const {
  return figure < told_.size() ? spread_over_seeds(told_[figure].values) : std::nullopt;
}

RunResult SeedSummary::medians(const FaultNames& faults) const {
  ORRERY_CHECK(seeds_ > 0, "a seed to take the medians of");
  RunResult result = first_;
  result.told = median_figures(told_);
  result.metrics.clear();
  for (const auto& [name, figure] : metrics_) result.metrics.push_back(figure.median());
  result.topics.clear();
  for (const auto& [key, own] : phases_) {
    PhaseFinding phase{key.first, own.begin, own.end, median_figures(own.figures), faults.phase(key.first)};
    if (const auto begins = spread_over_seeds(own.begins); begins && !own.has_fixed_times)
      phase.begin = phase.end = Instant::nanoseconds(std::llround(begins->median));
    if (own.begins.size() < seeds_) phase.label += fmt::format(" ({})", counted_noun(own.begins.size(), "seed"));
    result.topics.push_back(std::move(phase));
  }
  std::ranges::stable_sort(result.topics, {},
                           [](const PhaseFinding& phase) { return std::pair(phase.name == kWholeRun, phase.begin); });
  return result;
}

}  // namespace orrery
