// Judges a bound on a figure that leaves out unanswered or failed requests.
#pragma once

#include <optional>
#include <string>

#include "parts/kit/metric.h"
#include "parts/metrics/figure_range.h"
#include "run/verdict.h"
#include "run/watch.h"
#include "scenario/scenario.h"

namespace orrery {

// The range of a figure without unanswered requests.
constexpr FigureRange exactly(double figure) { return {figure, figure, 0}; }

// Held or failed if every value of the ranges gives that result, and otherwise undecided.
// A bound is a range too, because it can be a multiple of another variant's figure.
Verdict judge_bounds(const FigureRange& figure, const std::optional<FigureRange>& at_least,
                     const std::optional<FigureRange>& at_most);

// The bounds as numbers, without a value. `is` gives both bounds.
JudgedValue bound_numbers(MetricUnit unit, const Expectation& expectation);
JudgedValue bound_numbers(MetricUnit unit, const Bounds& bounds);

// "8.79% to 100.00% with the 1182 unanswered requests", "too slow with the 410 failed requests"
std::string range_text(MetricUnit unit, const FigureRange& range);

}  // namespace orrery
