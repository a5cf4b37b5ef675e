#include "run/bounds.h"

#include <cmath>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/input/input_report.h"
#include "run/expectation_text.h"
#include "run/metrics.h"

namespace orrery {

namespace {

JudgedValue narrowed_to(std::optional<double> exact, JudgedValue numbers) {
  if (exact) numbers.at_least = numbers.at_most = exact;
  return numbers;
}

}  // namespace

JudgedValue bound_numbers(MetricUnit unit, const Expectation& expectation) {
  const auto read = [&](const std::optional<std::string>& text) {
    return text ? std::optional(read_bound(unit, *text)) : std::nullopt;
  };
  return narrowed_to(read(expectation.is), {unit, {}, read(expectation.at_least), read(expectation.at_most)});
}

JudgedValue bound_numbers(MetricUnit unit, const Bounds& bounds) {
  return narrowed_to(bounds.is, {unit, {}, bounds.at_least, bounds.at_most});
}

Verdict judge_bounds(const FigureRange& figure, const std::optional<FigureRange>& at_least,
                     const std::optional<FigureRange>& at_most) {
  ORRERY_CHECK(!(figure.low > figure.high), "a range to begin with its lowest value");
  if (at_least && !is_at_least(figure.high, at_least->low)) return Verdict::failed;
  if (at_most && !is_at_most(figure.low, at_most->high)) return Verdict::failed;
  if (at_least && !is_at_least(figure.low, at_least->high)) return Verdict::undecided;
  if (at_most && !is_at_most(figure.high, at_most->low)) return Verdict::undecided;
  return Verdict::held;
}

std::string range_text(MetricUnit unit, const FigureRange& range) {
  const auto requests = [](std::int64_t count, std::string_view noun) {
    return counted_noun(static_cast<std::size_t>(count), noun);
  };
  const std::string failed = requests(range.failed, "failed request");
  if (std::isinf(range.low)) return fmt::format("too slow with the {}", failed);
  if (range.unanswered == 0) return fmt::format("{} with the {}", figure_text(unit, range.low), failed);
  const bool has_high = std::isfinite(range.high) && range.high > range.low;
  return fmt::format("{} {} with the {}{}", figure_text(unit, range.low),
                     has_high ? "to " + figure_text(unit, range.high) : "or more",
                     requests(range.unanswered, "unanswered request"), range.failed > 0 ? " and the " + failed : "");
}

}  // namespace orrery
