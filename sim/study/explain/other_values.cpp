#include "study/explain/other_values.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>

#include <fmt/format.h>

#include "base/core/form.h"
#include "base/core/value_text.h"
#include "base/text/words.h"

namespace orrery::explain {

namespace {

constexpr double kValueFactor = 4;

// Empty if the value is no quantity.
std::string scaled_value(ParameterType type, std::string_view now, double factor) {
  const auto scaled = [&](Duration time) {
    return duration_text(Duration::nanoseconds(std::llround(factor * static_cast<double>(time.nanoseconds()))));
  };
  using enum ParameterType;
  if (const auto count = read_integer(now); count && type == integer)
    return std::to_string(std::llround(std::ceil(factor * static_cast<double>(*count))));
  if (const auto value = read_number(now); value && type == number) return fmt::format("{:g}", factor * *value);
  if (const auto share = read_percent(now); share && type == percent)
    return fmt::format("{:g}%", 100 * std::min(1.0, factor * *share));
  if (const auto time = read_duration(now); time && type == duration && !is_unlimited(*time)) return scaled(*time);
  if (const auto times = read_duration_range(now); times && type == duration_range)
    return fmt::format("{}..{}", scaled(times->low), scaled(times->high));
  return {};
}

std::optional<double> magnitude_of(const Parameter& setting, std::string_view text) {
  if (setting.type == ParameterType::choice) return std::nullopt;
  if (text == "none" || text == setting.no_limit) return std::numeric_limits<double>::infinity();
  if (const auto value = read_number(text)) return *value;
  if (const auto share = read_percent(text)) return *share;
  if (const auto size = read_size(text)) return static_cast<double>(*size);
  if (const auto time = read_duration(text)) return time->seconds();
  if (const auto times = read_duration_range(text)) return (times->low + times->high).seconds();
  return std::nullopt;
}

// "1s" and "1000ms" are the same value.
bool is_same_value(ParameterType type, std::string_view one, std::string_view other) {
  const std::string normal = scaled_value(type, one, 1);
  return one == other || (!normal.empty() && normal == scaled_value(type, other, 1));
}

}  // namespace

OtherValue::Direction direction_of(const Parameter& setting, std::string_view from, std::string_view to) {
  using enum OtherValue::Direction;
  const auto before = magnitude_of(setting, from), after = magnitude_of(setting, to);
  if (!before || !after || *before == *after) return other;
  return *after > *before ? up : down;
}

std::vector<OtherValue> other_values(const Parameter& setting, std::string_view now) {
  using enum OtherValue::Direction;
  std::vector<OtherValue> values;
  const auto add = [&](std::string_view text, OtherValue::Direction direction) {
    const auto is_same = [&](const OtherValue& known) { return is_same_value(setting.type, known.text, text); };
    const bool is_valid = (text == "none" && is_optional(setting)) ||
                          (!text.empty() && setting.type != ParameterType::section && read_parameter(setting, text));
    if (is_valid && !is_same_value(setting.type, text, now) && std::ranges::none_of(values, is_same))
      values.push_back({std::string(text), direction});
    return is_valid;
  };
  // A link is the system's structure, which only a move changes.
  if (setting.link != LinkType::none || setting.type == ParameterType::group_name) return values;
  // The default of a quantity knows nothing of the system's size.
  if (setting.type == ParameterType::boolean)
    for (const std::string_view word : {"true", "false"}) add(word, word == setting.default_text ? to_default : other);
  else if (scaled_value(setting.type, setting.default_text, 1).empty() || scaled_value(setting.type, now, 1).empty())
    add(setting.default_text, to_default);
  if (setting.type == ParameterType::choice)
    for (const std::string_view word : choice_words(setting)) add(word, other);
  if (setting.forms != nullptr) add(words(setting.forms->example).front(), other);
  const std::vector<std::string_view> bounds = parts_between(setting.range, "..");
  for (const auto direction : {up, down}) {
    const std::string text = scaled_value(setting.type, now, direction == up ? kValueFactor : 1 / kValueFactor);
    if (!text.empty() && !add(text, direction) && bounds.size() == 2) add(bounds[direction == up ? 1 : 0], direction);
  }
  return values;
}

}  // namespace orrery::explain
