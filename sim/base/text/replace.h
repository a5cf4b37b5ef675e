// Replaces a word in a text, depending on what surrounds it.
#pragma once

#include <string>
#include <string_view>

#include "base/text/ascii.h"

namespace orrery {

constexpr bool continues_name(char c) { return ascii::is_letter(c) || ascii::is_digit(c) || c == '_' || c == '-'; }
constexpr bool can_start_name(std::string_view before) { return before.empty() || !continues_name(before.back()); }
constexpr bool can_end_name(std::string_view after) { return after.empty() || !continues_name(after.front()); }

// Replaces each `from` for which `fits(before, after)` holds.
template <typename Fits>
std::string replaced_if(std::string_view text, std::string_view from, std::string_view to, Fits fits) {
  std::string result;
  for (std::size_t at = 0; at < text.size();) {
    const bool found =
        !from.empty() && text.substr(at).starts_with(from) && fits(text.substr(0, at), text.substr(at + from.size()));
    result += found ? to : text.substr(at, 1);
    at += found ? from.size() : 1;
  }
  return result;
}

inline std::string replaced_all(std::string_view text, std::string_view from, std::string_view to) {
  return replaced_if(text, from, to, [](std::string_view, std::string_view) { return true; });
}

}  // namespace orrery
