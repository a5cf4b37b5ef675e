#include "view/text_metrics.h"

#include <algorithm>
#include <cstdint>

namespace orrery::picture {

namespace {

// The advances of the printable ASCII characters, in hundredths of the font size, rounded up.
constexpr std::uint8_t kRegularAdvances[] = {
    29, 28, 41, 64, 64, 82, 64, 23, 37, 37, 50, 66, 28, 47, 28, 36, 63, 47, 61, 64, 65, 61, 63, 58,
    62, 63, 28, 28, 66, 66, 66, 51, 94, 68, 66, 73, 72, 60, 59, 75, 75, 27, 55, 66, 57, 89, 76, 77,
    64, 77, 64, 64, 65, 75, 68, 95, 65, 67, 63, 37, 36, 37, 47, 46, 50, 57, 63, 56, 63, 59, 37, 61,
    60, 24, 24, 55, 24, 87, 59, 60, 61, 61, 38, 53, 37, 59, 56, 82, 54, 56, 55, 37, 33, 37, 66};
constexpr std::uint8_t kBoldAdvances[] = {25, 31, 40, 65, 65, 85, 67, 22, 40, 40, 55, 68, 30, 47,  30, 38, 67, 49,  63,
                                          66, 67, 64, 65, 59, 65, 65, 30, 30, 68, 68, 68, 55, 100, 73, 66, 75, 73,  61,
                                          59, 76, 75, 28, 57, 68, 57, 91, 75, 78, 65, 78, 66, 65,  66, 74, 73, 101, 70,
                                          71, 66, 40, 38, 40, 49, 47, 50, 58, 64, 58, 64, 60, 38,  63, 62, 27, 27,  57,
                                          27, 90, 61, 61, 63, 63, 40, 55, 38, 61, 58, 84, 57, 58,  57, 40, 36, 40,  68};

bool continues_character(char byte) { return (static_cast<unsigned char>(byte) & 0xC0) == 0x80; }

}  // namespace

double text_width(std::string_view text, Font font) {
  int hundredths = 0;
  for (const char byte : text) {
    const auto code = static_cast<unsigned char>(byte);
    if (code >= ' ' && code <= '~')
      hundredths += (font.is_bold ? kBoldAdvances : kRegularAdvances)[code - ' '];
    else if (!continues_character(byte))
      hundredths += code < 0xE0 ? 75 : code < 0xF0 ? 102 : 130;
  }
  return hundredths * font.size / 100;
}

std::string clauses_within(std::string_view text, double width, Font font) {
  while (!text.empty() && text_width(text, font) > width) {
    std::size_t end = 0;
    for (const std::string_view separator : {", ", "; ", " ("})
      if (const std::size_t found = text.rfind(separator); found != std::string_view::npos) end = std::max(end, found);
    if (text.ends_with(')')) end = std::min(end, text.rfind(" ("));
    text = text.substr(0, end);
  }
  return std::string(text);
}

std::string elided(std::string_view text, double width, Font font) {
  if (text_width(text, font) <= width) return std::string(text);
  for (std::size_t kept = std::min<std::size_t>(text.size() / 2, 200); kept > 0; --kept) {
    std::size_t head = kept, tail = text.size() - kept;
    while (head > 0 && continues_character(text[head])) --head;
    while (tail < text.size() && continues_character(text[tail])) ++tail;
    std::string shorter = std::string(text.substr(0, head)).append("…").append(text.substr(tail));
    if (text_width(shorter, font) <= width) return shorter;
  }
  return {};
}

std::string elided_among(std::string_view text, const std::vector<std::string>& names, double width, Font font) {
  if (text_width(text, font) <= width) return std::string(text);
  for (const double share : {0.5, 0.7, 0.3, 0.9, 0.1}) {
    std::string_view head = text, tail = text;
    const double room = std::max(0.0, width - text_width("…", font));
    while (!head.empty() && (text_width(head, font) > share * room || continues_character(text[head.size()])))
      head.remove_suffix(1);
    while (!tail.empty() && (text_width(tail, font) > room - text_width(head, font) || continues_character(tail[0])))
      tail.remove_prefix(1);
    const auto is_alike = [&](const std::string& name) {
      return name != text && name.starts_with(head) && name.ends_with(tail);
    };
    if (std::ranges::none_of(names, is_alike)) return std::string(head).append("…").append(tail);
  }
  return {};
}

std::vector<std::string> wrapped_lines(std::string_view text, double width, Font font) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    std::size_t end = std::min(text.find(' '), text.size());
    while (end < text.size()) {
      const std::size_t further = std::min(text.find(' ', end + 1), text.size());
      if (text_width(text.substr(0, further), font) > width) break;
      end = further;
    }
    // A figure goes to the next line with its unit.
    const std::string_view next = text.substr(end, text.find_first_of(" .,;:)", end + 1) - end);
    if (next == " ms" || next == " s") end = std::min(end, text.rfind(' ', end - 1));
    lines.push_back(elided(text.substr(0, end), width, font));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return lines;
}

}  // namespace orrery::picture
