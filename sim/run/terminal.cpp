#include "run/terminal.h"

#include <algorithm>
#include <random>

#include <fmt/format.h>

#include "base/text/safe_text.h"

namespace orrery {

namespace {

// The nearest of a terminal's 256 colours to the hues of Okabe and Ito that the window uses.
std::string_view codes_of(Tone tone) {
  switch (tone) {
    case Tone::plain: return "";
    case Tone::in_charge: return "1;38;5;214";
    case Tone::serving: return "38;5;74";
    case Tone::undecided: return "38;5;185";
    case Tone::failing: return "1;38;5;166";
    case Tone::down: return "38;5;245";
    case Tone::paused: return "38;5;245";
    case Tone::slow: return "38;5;175";
    case Tone::fault: return "1;38;5;166";
  }
  return "";
}

// Begins each of Paint's escape sequences, and tells them from any in a user's text. Its random part consists of UTF-8
// continuation bytes, which take no columns.
const std::string& color_marker() {
  static const std::string marker = [] {
    std::string text = "\033[";
    std::random_device random;
    for (int i = 0; i < 8; ++i) text += static_cast<char>(0x80 | (random() & 0x3f));
    return text;
  }();
  return marker;
}

// Whether the space at `at` is the one in "161 ms".
bool precedes_unit(std::string_view line, std::size_t at) {
  const std::string_view word = line.substr(at + 1, line.find_first_of(" ,.:;)", at + 1) - at - 1);
  return at > 0 && line[at - 1] >= '0' && line[at - 1] <= '9' && (word == "s" || word == "ms" || word == "us");
}

// Moves a cut that is inside brackets to the space before them, if they then fit on one line.
std::size_t before_brackets(std::string_view line, std::size_t cut, std::size_t room) {
  for (const std::string_view pair : {"{}", "()"}) {
    const std::size_t open = line.rfind(pair.front(), cut);
    if (open == std::string_view::npos || open < 2 || line[open - 1] != ' ') continue;
    const std::size_t close = line.find(pair.back(), open);
    if (close != std::string_view::npos && close > cut && columns(line.substr(open, close - open)) < room)
      return open - 1;
  }
  return cut;
}

}  // namespace

std::string Paint::with(std::string_view codes, std::string_view text) const {
  if (!colored_ || codes.empty()) return std::string(text);
  return fmt::format("{0}{1}m{2}{0}0m", color_marker(), codes, text);
}

std::string for_terminal(std::string_view text) {
  if (text.find('\033') == std::string_view::npos) return terminal_text(text);
  std::string out;
  for (std::size_t at = 0; (at = text.find(color_marker())) != std::string_view::npos;) {
    out += terminal_text(text.substr(0, at)) + "\033[";
    text.remove_prefix(at + color_marker().size());
  }
  return out + terminal_text(text);
}

std::string Paint::tone(Tone tone, std::string_view text) const { return with(codes_of(tone), text); }

std::string Paint::verdict(Verdict verdict, std::string_view text) const {
  switch (verdict) {
    case Verdict::held: return with("38;5;36", text);
    case Verdict::failed: return with(codes_of(Tone::failing), text);
    case Verdict::undecided: return with(codes_of(Tone::undecided), text);
    case Verdict::unchecked: break;
  }
  return std::string(text);
}

std::string padded(std::string_view text, std::size_t width) {
  std::string result(text);
  for (std::size_t column = columns(text); column < width; ++column) result += ' ';
  return result;
}

std::vector<std::string> broken(std::string_view line, std::size_t used, const Page& page) {
  constexpr std::size_t kLeast = 20;  // below that, breaking makes nothing better
  const std::size_t room = std::max(page.width, used + kLeast) - used;
  std::vector<std::string> parts;
  while (page.breaks && columns(line) > room) {
    // The last space that leaves a part within the page, otherwise the first that there is.
    std::size_t cut = std::string_view::npos;
    for (std::size_t at = line.find(' '); at != std::string_view::npos; at = line.find(' ', at + 1)) {
      if (cut != std::string_view::npos && columns(line.substr(0, at)) > room) break;
      if (!precedes_unit(line, at)) cut = at;
    }
    if (cut == std::string_view::npos) break;
    cut = before_brackets(line, cut, room);
    parts.emplace_back(line.substr(0, line.find_last_not_of(' ', cut) + 1));
    line.remove_prefix(std::min(line.find_first_not_of(' ', cut), line.size()));
  }
  parts.emplace_back(line);
  return parts;
}

std::string hanging(std::string_view line, std::size_t used, const Page& page) {
  std::string text;
  for (const std::string& part : broken(line, used, page)) {
    if (!text.empty()) text += '\n' + std::string(used, ' ');
    text += part;
  }
  return text;
}

}  // namespace orrery
