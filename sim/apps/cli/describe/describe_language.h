// What `orrery describe` says of the language of scenario files: its parts, keys, types and short forms.
#pragma once

#include <string>
#include <string_view>

#include <fmt/format.h>

namespace orrery::cli {

template <class List>
std::string joined(const List& words) {
  return words.empty() ? "none" : fmt::format("{}", fmt::join(words, ", "));
}

// Prints the expression, section or value type with this name.
void describe_syntax(std::string_view name);

}  // namespace orrery::cli
