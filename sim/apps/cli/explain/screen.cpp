#include "apps/cli/explain/screen.h"

#include <algorithm>

#include "base/text/words.h"
#include "base/text/wrapped_text.h"

namespace orrery::cli {

bool Screen::offer(Key key, std::string text, std::size_t spare) {
  if (text == sections_[key]) return true;
  std::size_t needed = spare + rows_of(text);
  for (const auto& [other, section] : sections_)
    if (other != key) needed += rows_of(section);
  if (needed > rows_) return false;
  put(key, std::move(text));
  return true;
}

std::string Screen::text() const {
  std::string all;
  for (const auto& [key, section] : sections_) all += section;
  return all;
}

std::size_t Screen::rows_of(std::string_view text) const {
  std::size_t rows = 0;
  for (const std::string_view line : parts_between(text, "\n"))
    rows += std::max<std::size_t>(1, (columns(line) + width_ - 1) / width_);
  return rows - 1;  // nothing follows the last line feed
}

std::string abridged(std::string text, std::size_t rows, std::size_t width) {
  std::string lines = text.empty() ? "" : wrapped(text, width, "");
  while (static_cast<std::size_t>(std::ranges::count(lines, '\n')) > rows) {
    const std::size_t sentence = text.rfind(". ", rows * width);
    const std::size_t end = sentence != std::string::npos ? sentence + 1 : text.rfind(' ');
    if (end == std::string::npos) break;
    text.resize(end);
    lines = wrapped(text + " ...", width, "");
  }
  return lines;
}

}  // namespace orrery::cli
