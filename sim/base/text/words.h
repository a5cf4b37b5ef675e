// A text cut into words or other parts.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace orrery {

inline std::vector<std::string_view> words(std::string_view text) {
  std::vector<std::string_view> all;
  for (std::size_t begin = text.find_first_not_of(' '); begin != std::string_view::npos;) {
    const std::size_t end = std::min(text.find(' ', begin), text.size());
    all.push_back(text.substr(begin, end - begin));
    begin = text.find_first_not_of(' ', end);
  }
  return all;
}

inline std::vector<std::string_view> parts_between(std::string_view text, std::string_view separator) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; at <= text.size(); at += parts.back().size() + separator.size())
    parts.push_back(text.substr(at, text.find(separator, at) - at));
  return parts;
}

// A declared phrase may have an optional end: "loses its disk[ (disk: lose)]".
inline std::string short_phrase(std::string_view phrase) { return std::string(phrase.substr(0, phrase.find('['))); }
inline std::string full_phrase(std::string_view phrase) {
  std::string text(phrase);
  std::erase_if(text, [](char letter) { return letter == '[' || letter == ']'; });
  return text;
}

}  // namespace orrery
