#include "base/text/decimal.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <limits>

#include <fmt/format.h>

#include "base/text/ascii.h"
#include "base/text/text_encoding.h"

namespace orrery {

namespace {

__extension__ using Wide = __int128;

constexpr std::int64_t kWholeDigitsMax = 19;  // of a 64-bit number
constexpr const char* kTooLarge = "it is too large";

std::size_t sign_length(std::string_view text) { return text.starts_with('-') || text.starts_with('+') ? 1 : 0; }

// 0 if the text does not begin with an exponent.
std::size_t exponent_length(std::string_view text) {
  if (!text.starts_with('e') && !text.starts_with('E')) return 0;
  const std::size_t begin = 1 + sign_length(text.substr(1));
  const std::size_t digits = ascii::leading_digits(text.substr(begin));
  return digits == 0 ? 0 : begin + digits;
}

// digits * 10^exponent. The digits have no leading or trailing zero; zero has none.
struct DecimalDigits {
  bool is_negative = false;
  std::string digits;
  std::int64_t exponent = 0;

  explicit DecimalDigits(std::string_view number) : is_negative(number.starts_with('-')) {
    number.remove_prefix(sign_length(number));
    const std::size_t e = std::min(number.find_first_of("eE"), number.size());
    if (e < number.size()) {
      constexpr std::int64_t kExponentMax = 1'000'000'000;  // far outside every type
      const std::string_view power = number.substr(e + 1);
      for (const char digit : power.substr(sign_length(power)))
        exponent = std::min(exponent * 10 + (digit - '0'), kExponentMax);
      if (power.starts_with('-')) exponent = -exponent;
    }
    bool in_fraction = false;
    for (const char c : number.substr(0, e)) {
      if (in_fraction) --exponent;
      in_fraction = in_fraction || c == '.';
      if (c != '.' && (c != '0' || !digits.empty())) digits += c;
    }
    for (; digits.ends_with('0'); ++exponent) digits.pop_back();
    if (digits.empty()) exponent = 0;
  }

  std::int64_t whole_digits() const { return std::ssize(digits) + exponent; }

  tl::expected<std::int64_t, std::string> with_sign(Wide magnitude) const {
    const Wide value = is_negative ? -magnitude : magnitude;
    if (value < std::numeric_limits<std::int64_t>::min() || value > std::numeric_limits<std::int64_t>::max())
      return because(kTooLarge);
    return static_cast<std::int64_t>(value);
  }
};

std::string why_no_number(std::string_view text) {
  if (text.empty()) return "it is empty";
  if (!ascii::is_ascii(text[0])) return "its first character is not an ASCII digit or sign";
  if (text.starts_with("PT")) return "ISO 8601 durations are not supported";
  return "it does not begin with a number";
}

}  // namespace

bool begins_with_number(std::string_view text) {
  text.remove_prefix(sign_length(text));
  if (text.starts_with('.')) text.remove_prefix(1);
  return ascii::leading_digits(text) > 0;
}

bool could_be_grouped(std::string_view text, char mark) {
  text.remove_prefix(sign_length(text));
  const std::size_t whole = ascii::leading_digits(text);
  if (whole == 0 || whole > 3 || text[0] == '0' || !text.substr(whole).starts_with(mark)) return false;
  text.remove_prefix(whole + 1);
  if (ascii::leading_digits(text) != 3) return false;
  text.remove_prefix(3);
  return exponent_length(text) == 0 && !text.starts_with('.') && !text.starts_with(',');
}

std::string two_readings(std::string_view text) {
  const std::size_t mark = text.find_first_of(".,");
  const std::string_view whole = text.substr(0, mark), group = text.substr(mark + 1, 3);
  const std::string_view fraction = group.substr(0, group.find_last_not_of('0') + 1);
  const std::string_view padding = fraction.size() == 3 && text[mark] == '.' ? "0" : "";
  return fmt::format(
      "the {0} is ambiguous: write {1}{2} if it separates thousands, or {1}{3}{4}{5} if it is a decimal {0}",
      text[mark] == ',' ? "comma" : "point", whole, group, fraction.empty() ? "" : ".", fraction, padding);
}

tl::expected<NumberText, std::string> split_number(std::string_view text) {
  if (!begins_with_number(text)) return because(why_no_number(text));
  std::size_t end = sign_length(text);
  end += ascii::leading_digits(text.substr(end));
  if (text.substr(end).starts_with('.')) end += 1 + ascii::leading_digits(text.substr(end + 1));
  end += exponent_length(text.substr(end));
  std::string_view rest = text.substr(end);
  if (could_be_grouped(text, ',')) return because(two_readings(text));
  if (rest.starts_with(',')) return because("no commas: use a decimal point, and no thousands separators");
  if (rest.starts_with(kNoBreakSpace)) rest.remove_prefix(kNoBreakSpace.size());
  while (rest.size() > 1 && rest[0] == ' ') rest.remove_prefix(1);
  const std::size_t separator = rest.starts_with('_') || rest.starts_with('\'') ? 1 : 0;
  if (ascii::leading_digits(rest.substr(separator)) > 0) return because("write the digits without separators");
  return NumberText{text.substr(0, end), rest};
}

tl::expected<ScaledNumber, std::string> scale_to_whole(std::string_view number, std::int64_t factor) {
  const DecimalDigits decimal(number);
  constexpr std::size_t kDigitsMax = 24;  // times 10^13 they fit in 127 bits
  if (decimal.whole_digits() > kWholeDigitsMax) return because(kTooLarge);
  const std::string_view digits = std::string_view(decimal.digits).substr(0, kDigitsMax);
  std::int64_t exponent = decimal.whole_digits() - std::ssize(digits);
  Wide value = 0;
  for (const char digit : digits) value = value * 10 + (digit - '0');
  value *= factor;
  for (; exponent > 0; --exponent) value *= 10;
  bool is_exact = digits.size() == decimal.digits.size();
  for (; exponent < 0 && value != 0; ++exponent) {
    is_exact = is_exact && value % 10 == 0;
    value = (value + (exponent == -1 ? 5 : 0)) / 10;
  }
  return decimal.with_sign(value).map([&](std::int64_t nearest) { return ScaledNumber{nearest, is_exact}; });
}

tl::expected<std::int64_t, std::string> scale_rounded(std::string_view number, int exponent) {
  const DecimalDigits decimal(number);
  const std::int64_t length = decimal.whole_digits() + exponent;
  if (length > kWholeDigitsMax) return because(kTooLarge);
  const auto digit = [&](std::int64_t at) {
    return at >= 0 && at < std::ssize(decimal.digits) ? decimal.digits[static_cast<std::size_t>(at)] - '0' : 0;
  };
  Wide value = 0;
  for (std::int64_t at = 0; at < length; ++at) value = value * 10 + digit(at);
  return decimal.with_sign(value + (digit(length) >= 5 ? 1 : 0));
}

tl::expected<double, std::string> nearest_double(std::string_view number, int exponent) {
  const DecimalDigits decimal(number);
  if (decimal.digits.empty()) return 0.0;
  const std::string text = fmt::format("{}e{}", decimal.digits, decimal.exponent + exponent);
  // libc++ 18 has no from_chars for a double. strtod also rounds correctly, and the text has no locale-specific point.
  const double value = std::strtod(text.c_str(), nullptr);
  if (value == 0 || std::isinf(value)) return because("it is too large or too precise");
  return decimal.is_negative ? -value : value;
}

}  // namespace orrery
