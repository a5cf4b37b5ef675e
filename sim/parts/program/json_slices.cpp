#include "parts/program/json_slices.h"

#include <nlohmann/json.hpp>

#include "base/text/json.h"

namespace orrery::program {

std::optional<std::vector<std::string_view>> json_parts(std::string_view json) {
  std::vector<std::string_view> parts;
  std::size_t begin = 0;
  const auto end_part = [&](std::size_t end) {
    const std::size_t first = json.find_first_not_of(" \t\r", begin);
    if (first < end) parts.push_back(json.substr(first, json.find_last_not_of(" \t\r", end - 1) + 1 - first));
    begin = end + 1;
  };
  int depth = 0;
  for (std::size_t at = 0; at < json.size(); ++at) {
    const char c = json[at];
    if (c == '"') {
      while (json[++at] != '"') at += json[at] == '\\' ? 1 : 0;
    } else if (c == '[' || c == '{') {
      if (++depth == 1) begin = at + 1;
      if (depth > kMaxJsonDepth) return std::nullopt;
    } else if (c == ']' || c == '}') {
      if (--depth == 0) end_part(at);
    } else if (depth == 1 && (c == ',' || c == ':')) {
      end_part(at);
    }
  }
  return parts;
}

std::string json_text(std::string_view json) {
  if (!json.starts_with('"')) return std::string(json);
  if (json.find('\\') == std::string_view::npos) return std::string(json.substr(1, json.size() - 2));
  return parse_json(json).get<std::string>();
}

std::string json_string(std::string_view text) { return dump_json(text); }

}  // namespace orrery::program
