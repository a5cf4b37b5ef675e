#include "scenario/document/yaml_writer.h"

#include <algorithm>
#include <cctype>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "core/wrapped_text.h"

namespace orrery::fuzz {

namespace {

constexpr std::size_t kYamlWidth = 118;

bool is_plain_scalar(std::string_view text) {
  const auto is_alphanumeric = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; };
  const auto is_safe = [&](char c) {
    return is_alphanumeric(c) || std::string_view(" -_./%=+<>").find(c) != text.npos;
  };
  if (text.empty() || text.back() == ' ' || text == "null" || text == "Null" || text == "NULL") return false;
  const bool is_negative = text.size() > 1 && text[0] == '-' && is_alphanumeric(text[1]);
  return (is_alphanumeric(text[0]) || is_negative) && std::ranges::all_of(text, is_safe);
}

// A JSON string is a double-quoted YAML scalar.
std::string scalar_yaml(const std::string& text, bool is_quoted = false) {
  if (is_plain_scalar(text) && !(is_quoted && text == "none")) return text;
  return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

bool can_be_folded(const YamlNode& node) {
  const auto is_control = [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f'; };
  return node.is_text() && !node.text.empty() && std::ranges::none_of(node.text, is_control);
}

void write_entry(const YamlEntry& entry, std::size_t depth, std::string& out) {
  const std::string head = fmt::format("{:{}}{}:", "", 2 * depth, scalar_yaml(entry.key));
  const YamlNode& value = entry.value;
  const std::string line = fmt::format("{} {}\n", head, flow_yaml(value));
  const bool is_list_of_maps = value.is_list() && !value.items.empty() && value.items.front().is_map();
  const bool is_section = depth == 0 && (entry.key == "system" || is_list_of_maps);
  const bool is_block = is_section || line.size() > kYamlWidth;
  if (is_section) out += "\n";
  if (depth == 0 && entry.key == "story" && can_be_folded(value)) {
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

YamlNode text_node(std::string text) {
  YamlNode node;
  node.kind = YamlNode::Kind::text;
  node.text = std::move(text);
  return node;
}

YamlNode value_node(std::string_view text) {
  YamlNode plain = text_node(std::string(text));
  if (!text.starts_with('{') && !text.starts_with('[')) return plain;
  Reporter reporter;
  reporter.add_source({}, plain.text);
  return parse_yaml(plain.text, reporter).value_or(plain);
}

std::string text_at(const YamlNode& map, std::string_view key) {
  const YamlEntry* entry = map.find(key);
  return entry == nullptr ? std::string() : entry->value.text;
}

void put(YamlNode& map, std::string_view key, YamlNode value, std::string_view before) {
  if (YamlEntry* entry = map.find(key))
    entry->value = std::move(value);
  else
    map.entries.insert(std::ranges::find(map.entries, before, &YamlEntry::key),
                       {std::string(key), {}, std::move(value)});
}

void erase(YamlNode& map, std::string_view key) {
  std::erase_if(map.entries, [&](const YamlEntry& entry) { return entry.key == key; });
}

std::string flow_yaml(const YamlNode& node) {
  if (node.is_text()) return scalar_yaml(node.text, node.is_quoted);
  std::vector<std::string> parts;
  parts.reserve(node.items.size() + node.entries.size());
  for (const YamlNode& item : node.items) parts.push_back(flow_yaml(item));
  for (const YamlEntry& entry : node.entries)
    parts.push_back(fmt::format("{}: {}", scalar_yaml(entry.key), flow_yaml(entry.value)));
  if (node.is_list()) return fmt::format("[{}]", fmt::join(parts, ", "));
  if (!node.is_map()) return "~";
  return parts.empty() ? "{}" : fmt::format("{{ {} }}", fmt::join(parts, ", "));
}

std::string document_yaml(const YamlNode& root) {
  std::string out;
  for (const YamlEntry& entry : root.entries) write_entry(entry, 0, out);
  return out;
}

}  // namespace orrery::fuzz
