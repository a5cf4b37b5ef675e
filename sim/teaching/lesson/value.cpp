#include "teaching/lesson/value.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "run/outline.h"
#include "scenario/expectations/read_expectations.h"

namespace orrery::lesson {

namespace {

MetricUnit dimension(MetricUnit unit) {
  if (unit == MetricUnit::memory) return MetricUnit::bytes;
  return unit == MetricUnit::ratio ? MetricUnit::count : unit;
}

}  // namespace

Value count_value(std::int64_t count) { return {std::to_string(count), static_cast<double>(count)}; }

Value duration_value(Duration duration) {
  return metric_value(MetricUnit::duration, static_cast<double>(duration.nanoseconds()));
}

Value metric_value(MetricUnit unit, double figure) { return {spoken_figure(unit, figure), figure, unit}; }

Value list_value(std::vector<Value> values) {
  std::ranges::sort(values, {}, [](const Value& value) { return std::tie(value.number, value.text); });
  Value joined{values.empty() ? "none" : ""};
  for (const Value& value : values)
    if (joined.items.empty() || joined.items.back() != value.text) joined.items.push_back(value.text);
  for (std::size_t i = 0; i < joined.items.size(); ++i) {
    if (i > 0) joined.text += i + 1 == joined.items.size() ? " and " : ", ";
    joined.text += joined.items[i];
  }
  return joined;
}

Value literal_value(std::string_view text) {
  Value value{std::string(text)};
  if (const auto plain = read_number(text)) {
    value.number = *plain;
    return value;
  }
  std::string compact = value.text;
  std::erase(compact, ' ');
  for (const MetricUnit unit : {MetricUnit::percent, MetricUnit::duration, MetricUnit::rate, MetricUnit::bytes})
    if (const auto figure = read_metric_bound(unit, compact)) return {value.text, *figure, unit};
  return value;
}

std::string_view leading_operator(std::string_view text) {
  for (const std::string_view op : {"==", "!=", "<=", ">=", "<", ">"})
    if (text.starts_with(op)) return op;
  return {};
}

bool compare_values(const Value& left, std::string_view op, const Value& right, Place place) {
  const auto refusal = [&](const char* why) {
    return Mistake{place,
                   fmt::format("cannot compare {} with {}: {}", in_quotes(left.text), in_quotes(right.text), why)};
  };
  if (!left.number || !right.number) {
    if (op != "==" && op != "!=") throw refusal("both must be numbers");
    return (left.text == right.text) == (op == "==");
  }
  const double a = *left.number, b = *right.number;
  if (dimension(left.unit) != dimension(right.unit) && a != 0 && b != 0) throw refusal("their units differ");
  if (a == b || std::abs(a - b) < 1e-12) return op == "==" || op == "<=" || op == ">=";
  return op == "!=" || op.starts_with(a < b ? '<' : '>');
}

Value calculate(const Value& left, std::string_view op, const Value& right, Place place) {
  const auto refusal = [&](const char* why, bool is_absence = false) {
    return Mistake{place, fmt::format("cannot calculate {} {} {}: {}", left.text, op, right.text, why), {}, is_absence};
  };
  if (!left.number || !right.number) throw refusal("both must be numbers");
  const double a = *left.number, b = *right.number;
  const bool is_alike = dimension(left.unit) == dimension(right.unit);
  const bool scales = dimension(right.unit) == MetricUnit::count && (op == "*" || op == "/");
  if (!scales && (!is_alike || op == "*")) throw refusal("their units do not fit");
  if (b == 0 && (op == "/" || op == "mod")) throw refusal("division by zero", true);
  const double result = op == "+" ? a + b : op == "-" ? a - b : op == "*" ? a * b : op == "/" ? a / b : std::fmod(a, b);
  if (!(std::abs(result) < 9e18)) throw refusal("the result is too large", true);
  const MetricUnit unit = op == "/" && is_alike ? MetricUnit::count : dimension(left.unit);
  return metric_value(unit == MetricUnit::count && result != std::floor(result) ? MetricUnit::ratio : unit, result);
}

std::string_view stripped(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \n"), text.size()));
  return text.substr(0, text.find_last_not_of(" \n") + 1);
}

}  // namespace orrery::lesson
