#include "base/text/quoted.h"

#include <algorithm>

namespace orrery {

std::string double_quoted(std::string_view name) {
  std::string text = "\"";
  for (const char c : name) {
    if (c == '"' || c == '\\') text += '\\';
    text += c;
  }
  return text + '"';
}

std::string quoted_unless_word(std::string_view name) {
  const auto is_plain = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_'; };
  return std::ranges::all_of(name, is_plain) ? std::string(name) : double_quoted(name);
}

std::size_t quoted_length(std::string_view text) {
  if (!text.starts_with('"')) return 0;
  for (std::size_t at = 1; at < text.size(); at += text[at] == '\\' ? 2U : 1U)
    if (text[at] == '"') return at + 1;
  return 0;
}

std::string without_double_quotes(std::string_view text) {
  if (quoted_length(text) != text.size()) return std::string(text);
  std::string name;
  for (std::size_t at = 1; at + 1 < text.size(); ++at) {
    if (text[at] == '\\') ++at;
    name += text[at];
  }
  return name;
}

std::size_t find_unquoted(std::string_view text, std::string_view wanted, std::size_t from) {
  for (std::size_t at = from; at < text.size(); ++at) {
    if (text.substr(at).starts_with(wanted)) return at;
    if (text[at] != '"') continue;
    const std::size_t length = quoted_length(text.substr(at));
    if (length == 0) return text.find(wanted, at);
    at += length - 1;
  }
  return std::string_view::npos;
}

std::vector<std::string_view> split_unquoted(std::string_view text, std::string_view separator) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; at <= text.size(); at += parts.back().size() + separator.size())
    parts.push_back(text.substr(at, find_unquoted(text, separator, at) - at));
  return parts;
}

std::size_t find_closing_brace(std::string_view text, std::size_t open) {
  int depth = 0;
  for (std::size_t at = open; at < text.size(); at += std::max<std::size_t>(1, quoted_length(text.substr(at)))) {
    if (text[at] == '{') ++depth;
    if (text[at] == '}' && --depth == 0) return at;
  }
  return std::string_view::npos;
}

std::string path_key_text(std::string_view key) {
  return key.find_first_of(".=\"") == std::string_view::npos ? std::string(key) : double_quoted(key);
}

std::string path_from_keys(std::span<const std::string> keys) {
  std::string path;
  for (const std::string& key : keys) path.append(path.empty() ? "" : ".").append(path_key_text(key));
  return path;
}

std::vector<std::string> keys_from_path(std::string_view path) {
  std::vector<std::string> keys;
  for (const std::string_view part : split_unquoted(path, ".")) keys.push_back(without_double_quotes(part));
  return keys;
}

std::pair<std::string, std::string> path_and_value(std::string_view change) {
  const std::string_view path = change.substr(0, find_unquoted(change, "="));
  return {std::string(path), std::string(change.substr(std::min(path.size() + 1, change.size())))};
}

}  // namespace orrery
