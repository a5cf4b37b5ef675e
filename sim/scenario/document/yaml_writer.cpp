#include "scenario/document/yaml_writer.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/safe_text.h"
#include "base/text/words.h"
#include "base/text/wrapped_text.h"

namespace orrery {

namespace {

constexpr std::size_t kYamlWidth = 118;
// Plain, these are no value, the merge key and an empty item.
constexpr std::string_view kReserved = "null Null NULL << -";
constexpr std::string_view kKeywords = "none None true false yes no on off y n";
// Indicators, document markers and the byte order mark.
constexpr std::string_view kReservedStarts[] = {"&", "*", "!", "|",  ">",   "%",   "@",
                                                "`", "~", " ", "- ", "---", "...", "\xEF\xBB\xBF"};

bool is_among(std::string_view list, std::string_view word) { return std::ranges::count(words(list), word) > 0; }

bool can_be_plain(std::string_view text) {
  // The reader accepts // as the start of a comment in a document that begins with a brace.
  return !text.empty() && text.find_first_of(",:#[]{}\"'?") == text.npos && text.find("//") == text.npos &&
         std::ranges::none_of(kReservedStarts, [&](std::string_view start) { return text.starts_with(start); }) &&
         !text.ends_with(' ') && !is_among(kReserved, text) && single_line(text) == text;
}

// Folding keeps only single spaces between words.
bool can_be_folded(const std::string& text) {
  return !text.empty() && single_line(text) == text && (' ' + text + ' ').find("  ") == text.npos;
}

void write_entry(const YamlEntry& entry, std::size_t depth, std::string& out) {
  const std::string head = fmt::format("{:{}}{}:", "", 2 * depth, scalar_yaml(entry.key));
  const YamlNode& value = entry.value;
  const std::string line = fmt::format("{} {}\n", head, flow_yaml(value));
  const bool is_list_of_maps = value.is_list() && !value.items.empty() && value.items.front().is_map();
  const bool is_section = depth == 0 && (entry.key == "system" || is_list_of_maps);
  const bool is_block = is_section || line.size() > kYamlWidth;
  if (is_section) out += "\n";
  if (depth == 0 && entry.key == "story" && can_be_folded(value.text)) {
    out += fmt::format("{} >\n{}", head, wrapped(value.text, kYamlWidth, "  "));
  } else if (is_block && !value.entries.empty()) {
    out += head + "\n";
    for (const YamlEntry& inner : value.entries) write_entry(inner, depth + 1, out);
  } else if (is_block && !value.items.empty()) {
    out += head + "\n";
    for (const YamlNode& item : value.items) out += fmt::format("{:{}}- {}\n", "", 2 * depth + 2, flow_yaml(item));
  } else {
    out += line;
  }
}

}  // namespace

std::string scalar_yaml(std::string_view text, bool is_literal) {
  if (can_be_plain(text) && !(is_literal && is_among(kKeywords, text))) return std::string(text);
  std::string escaped;
  for (const char c : text) escaped.append(c == '"' || c == '\\' ? 1 : 0, '\\').push_back(c);
  return fmt::format("\"{}\"", single_line(escaped));
}

std::string flow_yaml(const YamlNode& node) {
  if (node.is_text()) return scalar_yaml(node.text, node.is_quoted);
  std::vector<std::string> parts;
  parts.reserve(node.items.size() + node.entries.size());
  for (const YamlNode& item : node.items) parts.push_back(flow_yaml(item));
  for (const YamlEntry& entry : node.entries)
    parts.push_back(fmt::format("{}: {}", scalar_yaml(entry.key), flow_yaml(entry.value)));
  if (node.is_list()) return fmt::format("[{}]", fmt::join(parts, ", "));
  if (!node.is_map()) return "null";
  return parts.empty() ? "{}" : fmt::format("{{ {} }}", fmt::join(parts, ", "));
}

std::string override_text(const YamlNode& node) {
  return node.is_text() || node.is_none() ? flow_text(node) : flow_yaml(node);
}

std::string document_yaml(const YamlNode& root) {
  std::string out;
  for (const YamlEntry& entry : root.entries) write_entry(entry, 0, out);
  return out;
}

}  // namespace orrery
