#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "base/core/statistic.h"
#include "base/input/input_report.h"
#include "base/text/percent.h"
#include "run/metrics.h"
#include "run/text_table.h"
#include "study/experiment/analysis/summary.h"
#include "study/experiment/analysis/wording/phrases.h"

namespace orrery::experiment {

namespace {

// "40", or "5 of 40" and what became of the others.
std::string runs_cell(const LevelFigures& level) {
  if (level.finite == level.total()) return fmt::format("{}", level.finite);
  std::vector<std::string> others;
  for (const auto& [count, what] :
       {std::pair{level.never, "never"}, {level.missing, "no value"}, {level.aborted, "aborted"}})
    if (count > 0) others.push_back(fmt::format("{} {}", count, what));
  return fmt::format("{} of {}\n({})", level.finite, level.total(), fmt::join(others, ", "));
}

// The mean and its interval.
void add_mean_cells(std::vector<std::string>& row, MetricUnit unit, const LevelFigures& level) {
  row.push_back(level.finite > 0  ? estimate_text(unit, level.finite_mean)
                : level.never > 0 ? std::string(kNever)
                                  : "-");
  row.back() += failed_note(level);
  row.push_back(level.is_constant ? "same at every seed" : interval_text(unit, level.finite_mean));
}

// The difference and the result of the tests.
void add_comparison_cells(std::vector<std::string>& row, MetricUnit unit, std::span<const LevelFigures> levels,
                          std::size_t level, const LevelComparison& comparison) {
  std::string difference = "-";
  if (comparison.difference) {
    const NumberFormat format(unit, *comparison.difference);
    difference = format.difference(comparison.difference->value);
    // It is then not the difference of the two means.
    if (comparison.finite_seeds < std::max(levels[level].finite, levels[comparison.other].finite))
      difference += " at " + counted_noun(comparison.finite_seeds, "seed");
    if (format.has_interval()) difference += fmt::format("\n({})", interval_text(unit, *comparison.difference, true));
  }
  row.push_back(std::move(difference));
  // More seeds do not help a level at which no run has a value.
  const bool has_values = levels[level].runs > 0 && levels[comparison.other].runs > 0;
  if (comparison.differs())
    row.emplace_back(comparison.is_small ? kNegligibleText : result_text(comparison.result));
  else
    row.emplace_back(has_values ? result_text(comparison.result) : "no value");
  if (comparison.result == LevelComparison::Result::significant && !comparison.mean_differs)
    row.back() += comparison.never_differs ? "\n(count of never)" : "\n(count of no value)";
}

std::string published_text(const Experiment& experiment, const Published& published) {
  const std::string text = read_statistic(published.statistic).value_or(Statistic()).in_words();
  return experiment.measures.size() == 1 ? text
                                         : fmt::format("{}, {}", text, experiment.measures[published.measure].name);
}

}  // namespace

ComparedText compared_text(const Experiment& experiment, const Compared& compared) {
  const Published& published = *compared.published;
  const auto text = [&](double value) {
    if (!published.baseline) return mean_text(experiment.measures[published.measure].unit, value);
    return fmt::format("{} times {}", mean_text(MetricUnit::ratio, value),
                       experiment.levels[*published.baseline].label());
  };
  const bool is_points = !published.baseline && experiment.measures[published.measure].unit == MetricUnit::percent;
  std::string tolerance = text(published.tolerance);
  if (is_points) tolerance.replace(tolerance.size() - 1, 1, " points");
  return {.level = experiment.levels[published.level].label(),
          .statistic = published_text(experiment, published),
          .published = fmt::format("{}{}", relation_prefix(published.relation), text(published.value)),
          .simulated = compared.ours ? text(*compared.ours) : "-",
          .tolerance = published.relation == Published::Relation::equal ? tolerance : "-",
          .result = compared.holds() ? "met" : "missed"};
}

std::string missed_values_text(const Experiment& experiment, const Summary& summary) {
  std::vector<Compared> missed = compare(experiment, summary);
  std::erase_if(missed, [](const Compared& one) { return one.holds(); });
  if (missed.empty()) return {};
  const auto is_new = [](const Compared& one) { return one.published->because.empty(); };
  const auto known = static_cast<std::size_t>(std::ranges::stable_partition(missed, is_new).size());
  const Published& first = *missed.front().published;
  const ComparedText row = compared_text(experiment, missed.front());
  const std::size_t total = experiment.published.size();
  std::string text = total == 1 ? "The model misses the published value"
                                : fmt::format("The model misses {} of {} published values", missed.size(), total);
  if (known > 0)
    text += known == missed.size() ? ", for a known reason" : fmt::format(", {} for a known reason", known);
  text += missed.size() > 1 ? ": for example, " : ": ";
  if (experiment.levels.size() > 1) text += fmt::format("with {}, ", wording::level_phrase(experiment, first.level));
  const std::string statistic = read_statistic(first.statistic).value_or(Statistic()).in_words();
  return fmt::format("{}the {} {} ({} of the runs), where {} was published.", text,
                     wording::singular_name(experiment.measures[first.measure]),
                     missed.front().ours ? "is " + row.simulated : "has no value", statistic, row.published);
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

std::string_view result_text(LevelComparison::Result result) {
  switch (result) {
    case LevelComparison::Result::too_few_runs: return "too few runs";
    case LevelComparison::Result::not_detected: return "not detected";
    case LevelComparison::Result::identical: return "identical";
    case LevelComparison::Result::constant: return "constant";
    case LevelComparison::Result::significant: return "significant";
  }
  return "?";
}

TextTable level_table(const Experiment& experiment, const Summary& summary, std::size_t measure, bool has_p99) {
  const MetricUnit unit = experiment.measures[measure].unit;
  const std::vector<LevelFigures>& levels = summary.figures[measure];
  if (ranked_levels(levels).empty()) return {};
  TextTable table{{"", "mean", "95% interval", "median", "p90"}};
  if (has_p99) table.front().emplace_back("p99");
  table.front().emplace_back("runs");
  if (levels.size() > 1)
    table.front().insert(table.front().end(),
                         {"difference from\n" + experiment.levels[experiment.baseline].label(), ""});
  for (std::size_t i = 0; i < levels.size(); ++i) {
    const LevelFigures& level = levels[i];
    std::vector<std::string>& row = table.emplace_back(1, experiment.levels[i].label());
    add_mean_cells(row, unit, level);
    const auto add_quantile = [&](const Estimate& quantile) {
      // A quantile is a single run's value, so it gets the digits of the mean unless it is far smaller.
      const bool is_like_mean = quantile.value >= 0.1 * level.finite_mean.value;
      row.push_back(level.runs == 0 ? "-"
                    : is_like_mean  ? NumberFormat(unit, level.finite_mean).value(quantile.value)
                                    : mean_text(unit, quantile.value));
    };
    add_quantile(level.median);
    add_quantile(level.p90);
    if (has_p99) add_quantile(level.p99);
    row.push_back(runs_cell(level));
    if (i != experiment.baseline)
      add_comparison_cells(row, unit, levels, i, level.comparisons.front());
    else if (levels.size() > 1)
      row.insert(row.end(), {"", "baseline"});
  }
  return table;
}

TextTable pair_table(const Experiment& experiment, const Summary& summary, std::size_t measure) {
  if (ranked_levels(summary.figures[measure]).empty()) return {};
  TextTable table{{"level", "compared with", "difference", ""}};
  for (std::size_t level = 0; level < experiment.levels.size(); ++level)
    for (const LevelComparison& comparison : summary.figures[measure][level].comparisons) {
      table.push_back({experiment.levels[level].label(), experiment.levels[comparison.other].label()});
      add_comparison_cells(table.back(), experiment.measures[measure].unit, summary.figures[measure], level,
                           comparison);
    }
  return table;
}

TextTable percentile_table(const Experiment& experiment, const Summary& summary, std::size_t measure) {
  if (!summary.histograms.contains(measure)) return {};
  const Measure& own = experiment.measures[measure];
  TextTable table{{own.histogram_label + ", all runs pooled", "samples", "p50", "p90", "p99", "p99.9", "max"}};
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    const Histogram& histogram = summary.histograms.at(measure)[level];
    table.push_back({experiment.levels[level].label(), std::to_string(histogram.count())});
    for (const std::string& statistic : std::span(table.front()).subspan(2)) {
      const auto value = orrery::statistic_of(histogram, statistic);
      table.back().push_back(value ? mean_text(own.unit, *value) : "-");
    }
  }
  return table;
}

std::string verdicts_text(const Experiment& experiment, const Summary& summary) {
  const VerdictCounts& counts = summary.verdicts;
  const std::string runs = counted_noun(summary.runs, "run");
  std::string others;
  for (const auto& [count, verdict] : {std::pair{counts.failed, Verdict::failed},
                                       {counts.undecided, Verdict::undecided},
                                       {experiment.is_judged ? counts.unchecked : 0, Verdict::unchecked}})
    if (count > 0) others += fmt::format("{} {} {}", others.empty() ? ";" : ",", count, verdict_text(verdict));
  if (!experiment.is_judged) return "Invariants, failed requests and damage were not checked (judged: false)" + others;
  if (counts.unchecked == summary.runs) return runs + " unchecked";
  return fmt::format("{} of {} held{}{}", counts.held, runs, summary.harms.names().accepted_clause(), others);
}

std::string aborted_text(const Experiment& experiment, const Summary& summary) {
  constexpr std::size_t kReasons = 2;
  if (summary.broken.empty()) return {};
  std::map<std::string, std::vector<const BrokenRun*>> by_reason;
  for (const BrokenRun& one : summary.broken) by_reason[one.run.why].push_back(&one);
  std::vector<std::vector<const BrokenRun*>> groups;
  groups.reserve(by_reason.size());
  for (auto& [why, runs] : by_reason) groups.push_back(std::move(runs));
  std::ranges::stable_sort(groups, std::greater(), [](const auto& runs) { return runs.size(); });
  std::string text =
      fmt::format("{} of {} runs were aborted and have no measurements.", summary.broken.size(), summary.runs);
  for (const auto& runs : std::span(groups).first(std::min(groups.size(), kReasons))) {
    const bool names_level = experiment.levels.size() > 1 && runs.front()->level == runs.back()->level;
    text += fmt::format(" The reason in {}{}: {}.", counted_noun(runs.size(), "run"),
                        names_level ? " with " + experiment.levels[runs.front()->level].label() : "",
                        runs.front()->run.why);
  }
  return groups.size() > kReasons ? text + " The others have other reasons." : text;
}

std::string failed_note(const LevelFigures& level) {
  if (level.left_out < kNoticeableShare) return {};
  return fmt::format("\n({} failed)", rounded_percent(level.left_out));
}

}  // namespace orrery::experiment
