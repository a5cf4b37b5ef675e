#include "base/text/wrapped_text.h"

#include <algorithm>

namespace orrery {

std::size_t columns(std::string_view text) {
  return static_cast<std::size_t>(
      std::count_if(text.begin(), text.end(), [](char c) { return (static_cast<unsigned char>(c) & 0xc0) != 0x80; }));
}

std::string wrapped(std::string_view text, std::size_t width, std::string_view indent) {
  constexpr std::string_view kSpace = " \t\n\r";
  std::string result;
  std::size_t column = 0;
  for (std::size_t at = text.find_first_not_of(kSpace); at != std::string_view::npos;) {
    const std::size_t end = std::min(text.find_first_of(kSpace, at), text.size());
    const std::string_view word = text.substr(at, end - at);
    if (column > 0 && column + 1 + columns(word) > width) {
      result += '\n';
      column = 0;
    }
    result += column == 0 ? indent : " ";
    column += columns(column == 0 ? indent : " ") + columns(word);
    result += word;
    at = text.find_first_not_of(kSpace, end);
  }
  if (!result.empty()) result += '\n';
  return result;
}

}  // namespace orrery
