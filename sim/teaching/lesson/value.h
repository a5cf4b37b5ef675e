// The values of gaps, and how conditions compare them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/time.h"
#include "parts/kit/metric.h"
#include "scenario/diagnostics.h"

namespace orrery::lesson {

// Thrown while a step is evaluated, and reported once for that step.
struct Mistake {
  Place place;
  std::string text, note = {};
  bool is_absence = false;  // the lesson is well formed, but this run lacks the event or the measurement
};

struct Value {
  std::string text;
  std::optional<double> number = {};  // in the base unit
  MetricUnit unit = MetricUnit::count;
  std::vector<std::string> items = {};  // of a list
};

Value count_value(std::int64_t count);
Value duration_value(Duration duration);
Value metric_value(MetricUnit unit, double figure);
// Distinct values, numbers in ascending order: "3, 7 and 9".
Value list_value(std::vector<Value> values);
// A text, with its number if it reads as a number, percentage, duration, rate or size.
Value literal_value(std::string_view text);

// The comparison operator that the text starts with; empty if there is none.
std::string_view leading_operator(std::string_view text);
// Throws Mistake for values that cannot be compared.
bool compare_values(const Value& left, std::string_view op, const Value& right, Place place);

// `op` is +, -, *, / or mod. Throws Mistake for texts and for units that do not fit.
Value calculate(const Value& left, std::string_view op, const Value& right, Place place);

std::string_view stripped(std::string_view text);

}  // namespace orrery::lesson
