#include "scenario/editing/stepped_value.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/ascii.h"
#include "engine/faults/fault_example.h"

namespace orrery::editing {

namespace {

struct WrittenNumber {
  std::size_t begin, end;  // with the unit
  double value;
  std::string unit;
};

// Those at the start, or after a space, "=" or "..".
std::vector<WrittenNumber> writtenNumbers(const std::string& text) {
  std::vector<WrittenNumber> numbers;
  for (std::size_t begin = 0; begin < text.size(); ++begin) {
    const std::string_view before(text.data(), begin);
    if (!ascii::is_digit(text[begin]) ||
        !(before.empty() || before.ends_with(' ') || before.ends_with('=') || before.ends_with("..")))
      continue;
    const std::size_t unit =
        std::min({text.size(), text.find_first_not_of("0123456789.", begin), text.find("..", begin)});
    std::size_t end = unit;
    while (ascii::is_lower(text[end]) || ascii::is_upper(text[end]) || text[end] == '%' || text[end] == '/') ++end;
    if (const auto value = read_number(text.substr(begin, unit - begin)))
      numbers.push_back({begin, end, *value, text.substr(unit, end - unit)});
  }
  return numbers;
}

// Returns `value` at either end of the scale.
double nextRound(double value, std::string_view unit, int direction) {
  if (unit.empty() && value == std::floor(value) && value + direction < 20) return value + direction;
  std::vector<double> scale{0};
  for (int power = value == 0 ? 0 : -3; power <= 9; ++power)
    for (const double digit : {1, 2, 3, 5}) scale.push_back(digit * std::pow(10, power));
  if (unit == "%") scale = {0, 1, 2, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 99, 99.9, 100};
  if (direction < 0) std::ranges::reverse(scale);
  const auto next = std::ranges::find_if(scale, [&](double one) { return (one - value) * direction > 1e-9; });
  return next == scale.end() ? value : *next;
}

double toThreeDigits(double value) {
  const double scale = value > 0 ? std::pow(10, 2 - std::floor(std::log10(value))) : 1;
  return std::round(value * scale) / scale;
}

std::string numberText(double value, std::string_view unit) {
  const std::string text = fmt::format("{:.12g}{}", value, unit);
  const auto time = read_duration(text);
  return time && text.ends_with('s') ? duration_text(*time) : text;
}

// The median moves to the next round value, or else the middle point does.
std::string steppedPercentiles(const std::string& value, const std::vector<WrittenNumber>& points, int direction) {
  const auto isMedian = [&](const WrittenNumber& one) { return value.substr(0, one.begin).ends_with(" p50="); };
  const auto median = std::ranges::find_if(points, isMedian);
  const WrittenNumber& pivot = median != points.end() ? *median : points[points.size() / 2];
  const double next = nextRound(pivot.value, pivot.unit, direction);
  return scaledNumbers(value, pivot.value > 0 && next > 0 ? next / pivot.value : std::pow(2, direction));
}

}  // namespace

bool isPercentiles(std::string_view value) { return value.starts_with("percentiles "); }

std::string scaledNumbers(std::string value, double factor) {
  std::vector<WrittenNumber> numbers = writtenNumbers(value);
  std::ranges::reverse(numbers);
  for (const WrittenNumber& number : numbers)
    value.replace(number.begin, number.end - number.begin,
                  numberText(toThreeDigits(number.value * factor), number.unit));
  return value;
}

std::string steppedValue(const SettingField& field, int direction, int& cursor) {
  using enum ParameterType;
  if (!suggestedWords(field.parameter).empty()) return {};
  const ParameterType type = field.parameter.type;
  std::string value(field.value.empty() ? field.parameter.default_text : std::string_view(field.value));
  if (value.empty() || value == "none") {
    const std::string example(example_value(type));
    return type != text && type != name && type != label && read_parameter(field.parameter, example) ? example : "";
  }
  if (type == memory && value == "0") value = "0Mi";
  if (type == cores && value == "1" && direction < 0) value = "1000m";
  std::vector<WrittenNumber> numbers = writtenNumbers(value);
  // The name of an operation can contain a number too.
  if (type == shares) std::erase_if(numbers, [](const WrittenNumber& number) { return number.unit != "%"; });
  if (numbers.empty() || type == choice || type == label || (type == text && value.find(' ') != std::string::npos))
    return {};
  if (isPercentiles(value)) return steppedPercentiles(value, numbers, direction);
  std::size_t at = 0;
  while (at + 1 < numbers.size() && static_cast<int>(numbers[at].end) < cursor) ++at;
  std::vector<double> changes(numbers.size());
  changes[at] = nextRound(numbers[at].value,
                          type == ratio && numbers[at].value + direction > 100 ? "" : numbers[at].unit, direction) -
                numbers[at].value;
  // Shares add up to 100%.
  if (type == shares) changes[(at + 1) % numbers.size()] -= changes[at];
  for (std::size_t i = numbers.size(); i-- > 0;) {
    if (changes[i] == 0) continue;
    value.replace(numbers[i].begin, numbers[i].end - numbers[i].begin,
                  numberText(numbers[i].value + changes[i], numbers[i].unit));
  }
  cursor = static_cast<int>(numbers[at].begin);
  return value;
}

std::vector<std::string> suggestedWords(const Parameter& parameter) {
  if (parameter.type != ParameterType::text || parameter.default_text == "none") return {};
  std::vector<std::string> words;
  for (bool isQuoted = false; const char letter : parameter.help) {
    if (letter == '`') isQuoted = !isQuoted;
    if (isQuoted && letter == '`') words.emplace_back();
    if (isQuoted && letter != '`') words.back() += letter;
  }
  if (std::ranges::count(words, parameter.default_text) == 0) words.clear();
  return words;
}

}  // namespace orrery::editing
