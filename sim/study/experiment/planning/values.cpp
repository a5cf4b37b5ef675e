#include "study/experiment/planning/values.h"

#include <algorithm>
#include <cctype>
#include <cmath>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/decimal.h"
#include "base/text/quoted.h"

namespace orrery::experiment {

namespace {

constexpr std::string_view kDigits = "0123456789";

std::string_view without_spaces(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  return text.substr(0, text.find_last_not_of(' ') + 1);
}

// Units of one dimension can be converted to each other.
struct ValueUnit {
  enum class Dimension : std::uint8_t { other, number, duration, size, rate, bandwidth };
  std::string_view symbol;
  Dimension dimension = Dimension::other;
  double size = 1;  // in base units

  bool converts_to(const ValueUnit& other) const {
    return dimension == other.dimension && (dimension != Dimension::other || symbol == other.symbol);
  }
};

ValueUnit value_unit(std::string_view symbol) {
  using enum ValueUnit::Dimension;
  const std::string one = fmt::format("1{}", symbol);
  if (symbol.empty()) return {symbol, number};
  if (const auto read = read_cores(one)) return {symbol, number, *read};
  if (const auto read = read_duration(one)) return {symbol, duration, static_cast<double>(read->nanoseconds())};
  if (const auto read = read_memory(one)) return {symbol, size, static_cast<double>(*read)};
  if (const auto read = read_rate(one)) return {symbol, rate, *read};
  if (const auto read = read_bandwidth(one)) return {symbol, bandwidth, *read};
  return {symbol};
}

// The last number of a text, with what surrounds it: "poisson rate=" 5 "/s".
struct Quantity {
  std::string_view prefix;
  double number = 0;
  ValueUnit unit;

  double in(const ValueUnit& other) const { return number * (unit.size / other.size); }
};

std::optional<Quantity> read_quantity(std::string_view text) {
  const std::size_t last = text.find_last_of(kDigits);
  if (last == std::string_view::npos) return std::nullopt;
  const auto start_of = [&](std::size_t digit) { return text.find_last_not_of("0123456789.", digit) + 1; };
  std::size_t begin = start_of(last);
  if (const std::size_t dots = text.substr(0, last).rfind(".."); dots != std::string_view::npos)
    begin = std::max(begin, dots + 2);
  // An exponent belongs to the number.
  const std::size_t sign = begin > 0 && (text[begin - 1] == '-' || text[begin - 1] == '+') ? 1 : 0;
  if (begin >= sign + 2 && std::tolower(static_cast<unsigned char>(text[begin - sign - 1])) == 'e' &&
      kDigits.find(text[begin - sign - 2]) != std::string_view::npos)
    begin = start_of(begin - sign - 2);
  // So does a minus sign, unless it is the hyphen of a name such as server-1.
  if (begin > 0 && text[begin - 1] == '-' && (begin == 1 || text[begin - 2] == '=' || text[begin - 2] == ' ')) --begin;
  const auto number = read_number(text.substr(begin, last + 1 - begin));
  if (!number) return std::nullopt;
  return Quantity{text.substr(0, begin), *number, value_unit(without_spaces(text.substr(last + 1)))};
}

// Outside a `deployment`, a suffix of Kubernetes is an unknown unit. The second key of the path is a user's name.
std::optional<Quantity> read_quantity(std::string_view text, std::string_view path) {
  std::optional<Quantity> quantity = read_quantity(text);
  if (!quantity || path.find(".deployment.", path.find('.') + 1) != std::string_view::npos) return quantity;
  ValueUnit& unit = quantity->unit;
  if (unit.symbol == "m" || (unit.dimension == ValueUnit::Dimension::size && !unit.symbol.ends_with('B')))
    unit = {unit.symbol};
  return quantity;
}

// Up to six decimals.
std::string range_number(double number) {
  std::string text = fmt::format("{:.6f}", number);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text == "-0" ? "0" : text;
}

std::string too_many_values(std::string_view what) {
  return fmt::format("{} has more than {} values, which is the limit for the levels of a batch", what, kMaxLevels);
}

}  // namespace

tl::expected<std::vector<std::string>, std::string> expand_values(std::string_view text) {
  constexpr std::string_view kTo = " to ";
  const std::size_t to = text.find(kTo);
  if (to == std::string_view::npos) return std::vector<std::string>{std::string(text)};
  const auto refuse = [&](std::string_view why = {}) {
    return tl::unexpected(fmt::format("expected a range such as '3 to 9 by 2' or '1ms to 8ms times 2', found {}{}",
                                      in_quotes(text), why.empty() ? "" : fmt::format(" ({})", why)));
  };
  const std::string_view rest = text.substr(to + kTo.size());
  const bool is_sum = rest.find(" by ") != std::string_view::npos || rest.find(" times ") == std::string_view::npos;
  const std::string_view word = is_sum ? " by " : " times ";
  const std::size_t at = rest.find(word);
  const bool has_step = at != std::string_view::npos;
  auto first = read_quantity(text.substr(0, to));
  const auto last = read_quantity(without_spaces(rest.substr(0, at)));
  const auto step = read_quantity(has_step ? without_spaces(rest.substr(at + word.size())) : "1");
  if (!first || !last || !step || !last->prefix.empty() || !step->prefix.empty()) return refuse();
  const auto is_whole = [](const Quantity& end) {
    return end.unit.symbol.empty() && end.number == std::round(end.number);
  };
  if (!has_step && !(is_whole(*first) && is_whole(*last)))
    return refuse("add a step with 'by' or 'times'; only whole numbers without a unit need none");
  if (first->number == 0 && first->unit.symbol.empty()) first->unit = last->unit;
  if (!last->unit.converts_to(first->unit) ||
      !(is_sum ? step->unit.converts_to(first->unit) : step->unit.symbol.empty()))
    return refuse("the units do not match");

  const ValueUnit unit = is_sum && step->unit.size < first->unit.size ? step->unit : first->unit;
  const double low = first->in(unit), high = last->in(unit), by = is_sum ? step->in(unit) : step->number;
  if (low > high) return refuse("the end is below the start");
  if (by <= (is_sum ? 0 : 1) || (!is_sum && low <= 0)) return refuse("the values do not increase");
  const auto is_exact = [](double number) {
    return std::fabs(number) < 1e15 &&
           std::fabs(number * 1e6 - std::round(number * 1e6)) <= 1e-9 * std::fabs(number * 1e6);
  };
  if (!is_exact(low) || !is_exact(by) || high >= 1e15) return refuse("at most 15 digits and 6 decimals are allowed");
  const bool is_mixed = last->unit.symbol != unit.symbol || first->unit.symbol != unit.symbol;

  std::vector<std::string> values;
  const double slack = is_sum ? 1e-9 * by + 1e-15 * std::fabs(high) : 1e-12 * high;
  for (double number = low; number <= high + slack;) {
    if (values.size() == kMaxLevels) return tl::unexpected(too_many_values("the range " + in_quotes(text)));
    std::string value = fmt::format("{}{}", range_number(number), unit.symbol);
    if (const auto duration = read_duration(value); duration && is_mixed) value = duration_text(*duration);
    values.push_back(fmt::format("{}{}", first->prefix, value));
    number = is_sum ? low + static_cast<double>(values.size()) * by : std::round(number * by * 1e6) / 1e6;
  }
  return values;
}

std::optional<std::string> dotted_range_in_words(std::string_view text) {
  const std::size_t dots = text.find("..");
  if (dots == std::string_view::npos || text.find(" to ") != std::string_view::npos) return std::nullopt;
  const std::string_view low = without_spaces(text.substr(0, dots)), rest = without_spaces(text.substr(dots + 2));
  if (!read_quantity(low) || !begins_with_number(rest)) return std::nullopt;
  return fmt::format("{} to {}", low, rest);
}

tl::expected<void, std::string> append_values(std::vector<std::string>& values, std::string_view item) {
  if (item.empty()) return tl::unexpected(std::string("the list has an empty value"));
  const std::size_t digits = std::min(item.find_first_not_of(kDigits), item.size());
  if (!values.empty() && digits == 3 && item.front() == '0' &&
      values.back().find_last_of(kDigits) + 1 == values.back().size())
    return tl::unexpected(
        fmt::format("'{0},{1}' looks like a number with a thousands separator, but commas separate "
                    "values; write {0}{1}",
                    values.back(), item));
  const auto expanded = expand_values(item);
  if (!expanded) return tl::unexpected(expanded.error());
  if (values.size() + expanded->size() > kMaxLevels) return tl::unexpected(too_many_values("the list"));
  values.insert(values.end(), expanded->begin(), expanded->end());
  return {};
}

namespace {

// The first value of a list without its quotes, if quotes enclose that whole value.
std::optional<std::string_view> quoted_value(std::string_view list) {
  list = without_spaces(list);
  if (!list.starts_with('"') && !list.starts_with('\'')) return std::nullopt;
  const std::size_t end = list.find(list.front(), 1);
  if (end == std::string_view::npos) return std::nullopt;
  const std::string_view rest = without_spaces(list.substr(end + 1));
  return rest.empty() || rest.starts_with(',') ? std::optional(list.substr(1, end - 1)) : std::nullopt;
}

}  // namespace

std::vector<std::string_view> split_values(std::string_view text) {
  std::vector<std::string_view> parts;
  int depth = 0;
  std::size_t begin = 0;
  for (std::size_t i = 0; i <= text.size(); ++i) {
    if (const auto quoted = i == begin ? quoted_value(text.substr(begin)) : std::nullopt) {
      parts.push_back(*quoted);
      i = std::min(text.find(',', static_cast<std::size_t>(quoted->data() - text.data()) + quoted->size()),
                   text.size());
      begin = i + 1;
      continue;
    }
    if (depth > 0) i += quoted_length(text.substr(i));
    if (i < text.size() && (text[i] == '{' || text[i] == '[')) ++depth;
    if (i < text.size() && (text[i] == '}' || text[i] == ']')) --depth;
    if (i < text.size() && (text[i] != ',' || depth > 0)) continue;
    parts.push_back(without_spaces(text.substr(begin, i - begin)));
    begin = i + 1;
  }
  return parts;
}

std::optional<NumericValues> numeric_values(const std::vector<std::string>& values, std::string_view path) {
  std::vector<Quantity> quantities;
  quantities.reserve(values.size());
  for (const std::string& value : values) {
    const auto quantity = read_quantity(value, path);
    if (!quantity) return std::nullopt;
    quantities.push_back(*quantity);
    if (quantity->prefix != quantities.front().prefix || !quantity->unit.converts_to(quantities.front().unit))
      return std::nullopt;
  }
  if (quantities.empty()) return std::nullopt;
  const ValueUnit unit = quantities[quantities.size() / 2].unit;
  NumericValues numeric{{}, std::string(unit.symbol)};
  numeric.numbers.reserve(quantities.size());
  for (const Quantity& quantity : quantities) numeric.numbers.push_back(quantity.in(unit));
  return numeric;
}

std::optional<BaseValue> base_value(std::string_view text, std::string_view path) {
  const auto quantity = read_quantity(text, path);
  if (!quantity || !(quantity->prefix.empty() || quantity->prefix.ends_with('='))) return std::nullopt;
  const ValueUnit& unit = quantity->unit;
  // Fifteen digits hide the rounding error of the conversion, so that 7% equals 0.07.
  const auto scaled = [&](double scale) {
    const double number = quantity->number * scale;
    return scale == 1 ? number : read_number(fmt::format("{:.15g}", number)).value_or(number);
  };
  switch (unit.dimension) {
    case ValueUnit::Dimension::duration: return BaseValue{std::round(scaled(unit.size)), "ns"};
    case ValueUnit::Dimension::size: return BaseValue{std::round(scaled(unit.size)), "bytes"};
    case ValueUnit::Dimension::rate: return BaseValue{scaled(unit.size), "per second"};
    case ValueUnit::Dimension::bandwidth: return BaseValue{scaled(unit.size), "bytes per second"};
    case ValueUnit::Dimension::number: return BaseValue{scaled(unit.size), "number"};
    case ValueUnit::Dimension::other: break;
  }
  if (unit.symbol == "%") return BaseValue{scaled(0.01), "fraction"};
  return std::nullopt;
}

bool is_same_setting(std::string_view a, std::string_view b, std::string_view path) {
  if (a == b) return true;
  const auto numeric = numeric_values({std::string(a), std::string(b)}, path);
  return numeric && std::fabs(numeric->numbers[0] - numeric->numbers[1]) <= 1e-12 * std::fabs(numeric->numbers[0]);
}

}  // namespace orrery::experiment
