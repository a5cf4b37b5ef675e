#include "base/text/safe_text.h"

#include <algorithm>

#include <fmt/format.h>
#include <utf8cpp/utf8.h>

#include "base/text/ascii.h"
#include "base/text/text_encoding.h"

namespace orrery {

namespace {

struct CodePoint {
  char32_t value = 0;
  std::size_t bytes = 0;  // 0 if the text does not begin with well-formed UTF-8
};

CodePoint first_code_point(std::string_view text) {
  const std::size_t bytes = utf8_length(text);
  return bytes == 0 ? CodePoint() : CodePoint{utf8::unchecked::peek_next(text.begin()), bytes};
}

// C0 and C1 controls, line separators and bidirectional overrides, and the two code points that XML forbids besides.
bool is_unprintable(char32_t c) {
  return c < 0x20 || (c >= 0x7f && c <= 0x9f) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069) ||
         c == 0xfffe || c == 0xffff;
}

std::string with_visible_controls(std::string_view text, std::string_view line_feed, std::string_view tab) {
  std::string out;
  out.reserve(text.size());
  while (true) {
    const auto special = std::ranges::find_if(text, [](char c) { return c < ' ' || c > '~'; });
    const auto plain = static_cast<std::size_t>(special - text.begin());
    out += text.substr(0, plain);
    text.remove_prefix(plain);
    if (text.empty()) return out;
    const CodePoint next = first_code_point(text);
    if (next.bytes == 0)
      out += "\xEF\xBF\xBD";
    else if (next.value == '\n')
      out += line_feed;
    else if (next.value == '\t')
      out += tab;
    else if (is_unprintable(next.value))
      out += fmt::format("\\u{:04x}", static_cast<unsigned>(next.value));
    else
      out += text.substr(0, next.bytes);
    text.remove_prefix(std::max<std::size_t>(next.bytes, 1));
  }
}

// The length of the unsigned floating-point number at the start of the text, or 0.
std::size_t leading_float_length(std::string_view text) {
  if (const std::string word = ascii::lower(text.substr(0, 3)); word == "inf" || word == "nan") return word.size();
  const auto after_digits = [&](std::size_t at) { return at + ascii::leading_digits(text.substr(at)); };
  const auto is_at = [&](std::size_t at, std::string_view any) { return text.substr(at, 1).find_first_of(any) == 0; };
  std::size_t end = after_digits(0);
  if (is_at(end, ".")) end = after_digits(end + 1);
  if (end == 0 || text.substr(0, end) == ".") return 0;
  if (!is_at(end, "eE")) return end;
  const std::size_t exponent = end + (is_at(end + 1, "+-") ? 2 : 1);
  return after_digits(exponent) > exponent ? after_digits(exponent) : end;
}

// "5", "1e-3", "inf", "2.5 ms", "3%"
bool is_unsigned_quantity(std::string_view text) {
  const std::size_t length = leading_float_length(text);
  return length > 0 && std::ranges::all_of(text.substr(length), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == ' ' || c == '%' || c == '/';
         });
}

bool is_formula(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\n"), text.size()));
  if (text.starts_with('+') || text.starts_with('-')) return text.size() > 1 && !is_unsigned_quantity(text.substr(1));
  return text.starts_with('=') || text.starts_with('@');
}

}  // namespace

std::string terminal_text(std::string_view text) { return with_visible_controls(text, "\n", "\t"); }

std::string single_line(std::string_view text) { return with_visible_controls(text, "\\n", "\\t"); }

std::string xml_text(std::string_view text) {
  std::string out;
  for (const char c : terminal_text(text)) {
    switch (c) {
      case '&': out += "&amp;"; break;
      case '<': out += "&lt;"; break;
      case '>': out += "&gt;"; break;
      case '"': out += "&quot;"; break;
      default: out += c;
    }
  }
  return out;
}

std::string csv_cell(std::string_view text) {
  std::string cell = terminal_text(text);
  if (is_formula(cell)) cell.insert(0, 1, '\'');
  // Spreadsheets also split at semicolons and tabs.
  if (cell.find_first_of(",;\t\"\n") == std::string::npos) return cell;
  std::string quoted = "\"";
  for (const char c : cell) quoted.append(c == '"' ? 2 : 1, c);
  return quoted + '"';
}

}  // namespace orrery
