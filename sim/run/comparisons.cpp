#include "run/comparisons.h"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/text/percent.h"
#include "patterns/registry.h"
#include "run/bounds.h"
#include "run/expectation_text.h"

namespace orrery {

namespace {

const RunResult* find_variant(std::span<const RunResult> results, const std::string& variant) {
  const auto found =
      std::find_if(results.begin(), results.end(), [&](const RunResult& result) { return result.variant == variant; });
  return found == results.end() ? nullptr : &*found;
}

const ComparedFigure* find_figure(const RunResult* result, int line) {
  if (result == nullptr) return nullptr;
  const auto found = std::find_if(result->compared.begin(), result->compared.end(),
                                  [&](const ComparedFigure& compared) { return compared.line == line; });
  return found == result->compared.end() ? nullptr : &*found;
}

Verdict judge_multiple(const Expectation& expectation, const FigureRange& figure, const FigureRange& other) {
  const auto multiple = [&](const std::optional<std::string>& text) -> std::optional<FigureRange> {
    if (!text) return std::nullopt;
    const double factor = read_bound(MetricUnit::ratio, *text);
    return FigureRange{factor * other.low, factor * other.high};
  };
  // Two latencies that failures make endless have no ratio.
  if (figure.failed > 0 && std::isinf(figure.low) && std::isinf(other.low)) return Verdict::undecided;
  return judge_bounds(figure, multiple(expectation.at_least), multiple(expectation.at_most));
}

// The lowest and the highest ratio that two ranges allow.
FigureRange ratio_range(const FigureRange& figure, const FigureRange& other) {
  const double low = figure.low / other.high, high = figure.high / other.low;
  return {std::isfinite(low) ? low : 0, std::isnan(high) ? HUGE_VAL : high, figure.unanswered + other.unanswered,
          figure.failed + other.failed};
}

Finding judge(const Expectation& expectation, const RunResult* result, const RunResult* other) {
  const ComparedFigure* ours = find_figure(result, expectation.line);
  const ComparedFigure* theirs = find_figure(other, expectation.line);
  const std::string bounds = bounds_text(expectation);
  const MetricUnit unit = find_metric(expectation.subject)->unit;
  JudgedValue numbers = bound_numbers(MetricUnit::ratio, expectation);
  numbers.operands = JudgedValue::Operands{unit, ours != nullptr ? ours->figure : std::nullopt,
                                           theirs != nullptr ? theirs->figure : std::nullopt};
  if (ours == nullptr || theirs == nullptr)
    return {Verdict::undecided, fmt::format("needs both variants ({})", bounds), numbers};
  std::string text = fmt::format("{} against {}", ours->text, theirs->text);
  if (!ours->figure || !theirs->figure || (*ours->figure == 0 && *theirs->figure == 0))
    return {Verdict::undecided, fmt::format("{} ({})", text, bounds), numbers};
  const double times = *ours->figure / *theirs->figure;
  if (!std::isnan(times)) numbers.value = times;
  if (std::isfinite(times))
    text += times < 1 ? fmt::format(", {} of that", rounded_percent(times, 1))
                      : fmt::format(", {:.1f} times as much", times);
  const FigureRange own = exactly(*ours->figure), others = exactly(*theirs->figure);
  const Verdict verdict = judge_multiple(expectation, ours->range.value_or(own), theirs->range.value_or(others));
  if (verdict != judge_multiple(expectation, own, others)) {
    numbers.range = ratio_range(ours->range.value_or(own), theirs->range.value_or(others));
    if (ours->range) text += fmt::format("; {} has {}", expectation.variant, range_text(unit, *ours->range));
    if (theirs->range) text += fmt::format("; {} has {}", expectation.than, range_text(unit, *theirs->range));
  }
  return {verdict, fmt::format("{} ({})", text, bounds), numbers};
}

}  // namespace

std::vector<ExpectationFinding> find_comparisons(std::span<const Scenario> scenarios,
                                                 std::span<const RunResult> results) {
  std::map<int, ExpectationFinding> found;  // by line
  for (const Scenario& scenario : scenarios)
    for (const Expectation& expectation : scenario.expectations) {
      if (expectation.than.empty() || expectation.variant != scenario.variant) continue;
      found[expectation.line] = {
          fmt::format("{}, {} against {}", claim_text(expectation), expectation.variant, expectation.than),
          expectation.line,
          with_hint(
              judge(expectation, find_variant(results, expectation.variant), find_variant(results, expectation.than)),
              expectation)};
    }
  std::vector<ExpectationFinding> findings;
  for (auto& [line, finding] : found) findings.push_back(std::move(finding));
  return findings;
}

bool all_held(std::span<const ExpectationFinding> comparisons) {
  return std::all_of(comparisons.begin(), comparisons.end(),
                     [](const ExpectationFinding& found) { return found.finding.verdict == Verdict::held; });
}

}  // namespace orrery
