// The words of a value such as `lognormal median=5 ms sigma=0.3`.
#pragma once

#include <string_view>
#include <vector>

namespace orrery {

// Splits at spaces, but keeps together a number and its unit (`mean=5 ms`), a range (`1 ms .. 3 ms`), the two sides of
// an equals sign (`mean = 5ms`) and a quoted argument (`file="my data.csv"`). The words are views of the text.
std::vector<std::string_view> value_words(std::string_view text);

struct KeyAndValue {
  std::string_view key, value;
};
// The two sides of a word that contains '=', without surrounding spaces and quotes.
KeyAndValue split_argument(std::string_view word);

}  // namespace orrery
