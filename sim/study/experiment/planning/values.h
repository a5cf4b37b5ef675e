// The values of a factor: lists, ranges, and their meaning as numbers.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace orrery::experiment {

inline constexpr std::size_t kMaxLevels = 10'000;

// "3 to 9 by 2" is 3, 5, 7, 9 and "1ms to 8ms times 2" is 1ms, 2ms, 4ms, 8ms. Whole numbers without a unit need no
// step: "1 to 8". Units may be mixed: "500ms to 2s by 500ms". Text before the first number precedes every value:
// "poisson rate=5/s to 15/s by 5/s". Any other text is one value. The error is a phrase.
tl::expected<std::vector<std::string>, std::string> expand_values(std::string_view text);

// "1 to 8 by 2" for "1..8 by 2". Nothing unless two dots stand between two numbers.
std::optional<std::string> dotted_range_in_words(std::string_view text);

// Appends the values of the next item of a list. The error is a phrase.
tl::expected<void, std::string> append_values(std::vector<std::string>& values, std::string_view item);

// Splits at the commas outside brackets, and trims the parts.
std::vector<std::string_view> split_values(std::string_view text);

// Values as numbers of one unit.
struct NumericValues {
  std::vector<double> numbers;
  std::string unit;
};
// Nothing unless the values differ only in one number and its unit. `path` is as for base_value().
std::optional<NumericValues> numeric_values(const std::vector<std::string>& values, std::string_view path = {});

// A value in the units of the data files.
struct BaseValue {
  double number = 0;
  std::string_view unit;  // ns, bytes, fraction, per second, bytes per second, or number
};
// Of a quantity such as "5ms", or of a last argument, as in "exponential mean=5ms". Nothing for names and ranges.
// The suffixes of Kubernetes count only if `path` leads into a deployment: for other products, 1m is a minute.
std::optional<BaseValue> base_value(std::string_view text, std::string_view path = {});

// The same text, or the same quantity: "1s" and "1000ms".
bool is_same_setting(std::string_view a, std::string_view b, std::string_view path = {});

}  // namespace orrery::experiment
