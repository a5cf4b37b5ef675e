// Decimal numbers, read exactly and without regard to the locale: [+-]digits[.digits][e[+-]digits].
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include <tl/expected.hpp>

namespace orrery {

// The error of a reading: why the text was not taken.
inline tl::unexpected<std::string> because(std::string reason) {
  return tl::unexpected<std::string>(std::move(reason));
}

// A text that begins with a number, cut behind it. Spaces between the two parts belong to neither.
struct NumberText {
  std::string_view number;
  std::string_view rest;
};

// True if the text begins with a digit, after an optional sign and decimal point.
bool begins_with_number(std::string_view text);

// True for "1,000" and "12.500 ms": the one mark in the number can be a decimal mark or a thousands separator.
bool could_be_grouped(std::string_view text, char mark);
// The reason to refuse such a text, with both readings.
std::string two_readings(std::string_view text);

// Errors are reasons, to stand in the brackets of an error text: "it is empty".
tl::expected<NumberText, std::string> split_number(std::string_view text);

struct ScaledNumber {
  std::int64_t nearest = 0;
  bool is_exact = true;
};
// number * factor as a whole number, which must fit in 64 bits. A half rounds away from zero. factor: 1..10^13.
tl::expected<ScaledNumber, std::string> scale_to_whole(std::string_view number, std::int64_t factor);
// number * 10^exponent, rounded to the nearest whole number, which must fit in 64 bits.
tl::expected<std::int64_t, std::string> scale_rounded(std::string_view number, int exponent);

// The double nearest to number * 10^exponent, rounded once.
tl::expected<double, std::string> nearest_double(std::string_view number, int exponent);

}  // namespace orrery
