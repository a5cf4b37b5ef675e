#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "core/check.h"
#include "core/time.h"
#include "experiment/summary.h"
#include "run/metrics.h"
#include "run/text_table.h"

namespace orrery::experiment {

namespace {

// Three significant digits, without an exponent.
std::string three_digits(double value) {
  const double size = std::fabs(value);
  const int whole = size < 1 ? 0 : static_cast<int>(std::floor(std::log10(size))) + 1;
  const int leading = size > 0 && size < 1 ? static_cast<int>(-std::floor(std::log10(size))) - 1 : 0;
  return fmt::format("{:.{}f}", value, std::max(0, size < 1 ? std::min(3 + leading, 9) : 3 - whole));
}

std::string size_text(MetricUnit unit, double size) {
  switch (unit) {
    case MetricUnit::count:
    case MetricUnit::ratio: return size == 0 ? "0" : three_digits(size);
    case MetricUnit::percent: return size == 0 ? "0%" : three_digits(100 * size) + "%";
    case MetricUnit::rate: return (size == 0 ? "0" : three_digits(size)) + "/s";
    case MetricUnit::duration:
    case MetricUnit::bytes: return figure_text(unit, size);
  }
  check_failed("a unit of metrics", __FILE__, __LINE__);
}

// What a greater figure of the unit is called.
std::string_view greater_word(MetricUnit unit) { return unit == MetricUnit::duration ? "longer" : "higher"; }
std::string_view less_word(MetricUnit unit) { return unit == MetricUnit::duration ? "shorter" : "lower"; }

std::string published_text(const Experiment& experiment, const Published& published) {
  constexpr std::pair<std::string_view, std::string_view> kWords[] = {{"p50", "median"},
                                                                      {"p90", "90th percentile"},
                                                                      {"p99", "99th percentile"},
                                                                      {"min", "minimum"},
                                                                      {"max", "maximum"}};
  std::string text = published.statistic;
  for (const auto& [statistic, word] : kWords)
    if (text == statistic) text = word;
  return experiment.measures.size() == 1 ? text
                                         : fmt::format("{}, {}", text, experiment.measures[published.measure].name);
}

}  // namespace

std::string mean_text(MetricUnit unit, double mean, bool is_signed) {
  if (!std::isfinite(mean)) return std::string(kNever);
  const std::string_view sign = mean < 0 ? "-" : is_signed && mean > 0 ? "+" : "";
  std::string text = fmt::format("{}{}", sign, size_text(unit, std::fabs(mean)));
  // A difference of shares is in points: 2% more of 50% would be 51%.
  if (is_signed && unit == MetricUnit::percent) text.replace(text.size() - 1, 1, " points");
  return text;
}

std::string interval_text(MetricUnit unit, const std::optional<Interval>& interval, bool is_signed) {
  if (!interval) return "-";
  return fmt::format("{} to {}", mean_text(unit, interval->low, is_signed), mean_text(unit, interval->high, is_signed));
}

ComparedText compared_text(const Experiment& experiment, const Compared& compared) {
  const Published& published = *compared.published;
  const auto text = [&](double value) {
    if (!published.baseline) return mean_text(experiment.measures[published.measure].unit, value);
    return fmt::format("{} times {}", mean_text(MetricUnit::ratio, value),
                       experiment.levels[*published.baseline].label());
  };
  return {.level = experiment.levels[published.level].label(),
          .statistic = published_text(experiment, published),
          .published = fmt::format("{}{}", relation_prefix(published.relation), text(published.value)),
          .simulated = compared.ours ? text(*compared.ours) : "-",
          .tolerance = published.relation == Published::Relation::equal ? text(published.tolerance) : "-",
          .result = compared.holds() ? "met" : "missed"};
}

std::string comparison_table(const Experiment& experiment, const Summary& summary) {
  TableRows rows{{"", "published", "simulated", "tolerance", ""}};
  for (const Compared& one : compare(experiment, summary)) {
    const ComparedText row = compared_text(experiment, one);
    const bool is_known_miss = !one.holds() && !one.published->because.empty();
    rows.push_back({fmt::format("{}: {}", row.level, row.statistic), row.published, row.simulated, row.tolerance,
                    row.result + (is_known_miss ? " (known)" : "")});
  }
  return table_text(rows);
}

std::string answer_text(const Experiment& experiment, const Summary& summary, std::size_t measure) {
  const std::vector<LevelFigures>& levels = summary.figures[measure];
  const auto& [asked, unit, is_quotient, name] = experiment.measures[measure];
  if (std::any_of(levels.begin(), levels.end(), [](const LevelFigures& level) { return level.runs == 0; }))
    return fmt::format("The {} could not be measured at one or more levels.", name);
  if (levels.size() == 1)
    return fmt::format("The {} is {} on average{}.", name, mean_text(unit, levels[0].mean.value),
                       levels[0].mean.interval
                           ? fmt::format(" (95% interval: {})", interval_text(unit, levels[0].mean.interval))
                           : "");
  const auto by_mean = [](const LevelFigures& a, const LevelFigures& b) { return a.mean.value < b.mean.value; };
  const auto [least, most] = std::minmax_element(levels.begin(), levels.end(), by_mean);
  const auto name_of = [&](auto level) {
    return experiment.levels[static_cast<std::size_t>(level - levels.begin())].name;
  };
  if (std::none_of(levels.begin(), levels.end(), [](const LevelFigures& level) { return level.differs(); }))
    return fmt::format("The {} does not differ significantly from the first level (seeds {}).", name,
                       seeds_text(experiment.seeds));
  if (levels.size() == 2) {
    const Estimate& by = *levels[1].difference;
    return fmt::format("The {} is {} {} with {} than with {} (95% interval: {}).", name,
                       mean_text(unit, std::fabs(by.value)), by.value > 0 ? greater_word(unit) : less_word(unit),
                       experiment.levels[1].name, experiment.levels[0].name, interval_text(unit, by.interval, true));
  }
  return fmt::format("The {} is lowest with {} ({}) and highest with {} ({}).", name, name_of(least),
                     mean_text(unit, least->mean.value), name_of(most), mean_text(unit, most->mean.value));
}

}  // namespace orrery::experiment
