#include "scenario/document/json_repair.h"

#include <algorithm>
#include <vector>

#include <nlohmann/json.hpp>

#include "base/text/json.h"
#include "scenario/document/yaml_extent.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery {

namespace {

constexpr std::string_view kJsonSpace = " \t\r\n";

struct JsonToken {
  std::string space;  // before it
  std::string text;   // a scalar or one punctuation mark; empty at the end
};

std::size_t json_token_end(std::string_view text, std::size_t begin) {
  if (text[begin] == '"') return quoted_end(text, begin);
  const std::size_t mark = text.find_first_of("{}[],:", begin);
  return mark == begin ? begin + 1 : text.substr(0, mark).find_last_not_of(kJsonSpace) + 1;
}

std::vector<JsonToken> json_tokens(std::string_view text) {
  std::vector<JsonToken> tokens;
  for (std::size_t end = 0; tokens.empty() || !tokens.back().text.empty();) {
    const std::size_t from = end, begin = std::min(text.find_first_not_of(kJsonSpace, from), text.size());
    end = begin < text.size() ? json_token_end(text, begin) : begin;
    tokens.push_back({std::string(text.substr(from, begin - from)), std::string(text.substr(begin, end - begin))});
  }
  return tokens;
}

std::string json_scalar(const std::string& yaml, bool is_key) {
  if (is_json(yaml) && (!is_key || yaml.starts_with('"'))) return yaml;
  return dump_json(yaml.starts_with('"') ? value_node("[" + yaml + "]").items.at(0).text : yaml);
}

// A removed entry leaves its line behind, with nothing but its indentation.
void drop_emptied_lines(std::string& space) {
  const std::size_t first = space.find('\n'), last = space.rfind('\n');
  if (first != last && space.find_first_of(" \t", first) < last) space.erase(first, last - first);
}

}  // namespace

std::string repaired_json(std::string_view edited) {
  struct Bracket {
    std::string first_space;  // before its first entry
    bool follows_new_key = false;
  };
  std::vector<JsonToken> tokens = json_tokens(edited);
  std::vector<Bracket> open(1);
  std::string json;
  for (JsonToken& token : tokens) drop_emptied_lines(token.space);
  for (std::size_t i = 0; i + 1 < tokens.size(); ++i) {
    auto [space, text] = tokens[i];
    const JsonToken& next = tokens[i + 1];
    if (text == "," && (next.text == "}" || next.text == "]")) continue;
    if (text == "{" || text == "[") {
      open.push_back({next.space});
    } else if (text == "}" || text == "]") {
      if (open.size() > 1) open.pop_back();
    } else if (next.text == ":") {
      Bracket& map = open.back();
      const bool is_new = !text.starts_with('"');
      if ((is_new || map.follows_new_key) && map.first_space.find('\n') != std::string::npos) space = map.first_space;
      map.follows_new_key = is_new;
      text = json_scalar(text, true);
    } else if (text != "," && text != ":") {
      text = json_scalar(text, false);
    }
    json += space + text;
  }
  return json + tokens.back().space;
}

}  // namespace orrery
