#include "scenario/document/value_marks.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/ascii.h"
#include "scenario/document/yaml_extent.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery {

namespace {

constexpr std::string_view kMarkWords[] = {"measured", "inferred", kAssumedMark};
constexpr std::string_view kNamingKeys[] = {"call", "operation", "kind", "label", "id"};

// All parts are empty if a comment is no mark.
struct ValueMark {
  std::string_view whole = {}, basis = {}, reason = {};
};

ValueMark mark_in(std::string_view comment) {
  const std::string_view whole = ascii::trimmed(comment.substr(0, comment.find(" # ")));
  const std::size_t colon = std::min(whole.find(':'), whole.size());
  for (const std::string_view word : kMarkWords)
    if (ascii::trimmed(whole.substr(1, colon - 1)) == word)
      return {whole, word, ascii::trimmed(whole.substr(std::min(colon + 1, whole.size())))};
  return {};
}

struct MarkedLine {
  std::size_t begin = 0;
  ValueMark mark = {};
  std::vector<MarkedValue> values = {};
  bool has_setting = false;  // otherwise `values` has the first node that begins on the line
};

void add_to_line(MarkedLine& line, const YamlNode& node, const YamlPath& path, Place place) {
  const bool is_setting =
      node.entries.empty() && node.items.empty() && std::ranges::count(kNamingKeys, path.back()) == 0;
  if (is_setting && !std::exchange(line.has_setting, true)) line.values.clear();
  if (is_setting || line.values.empty())
    line.values.push_back({path, place, line.mark.basis, std::string(line.mark.reason)});
}

void add_to_lines(std::vector<MarkedLine>& lines, const YamlNode& node, YamlPath& path) {
  const auto add = [&](std::string key, const YamlNode& inner, Place place) {
    path.push_back(std::move(key));
    const auto line = static_cast<std::size_t>(place.line - 1);
    if (line < lines.size() && !lines[line].mark.whole.empty()) add_to_line(lines[line], inner, path, place);
    add_to_lines(lines, inner, path);
    path.pop_back();
  };
  for (const YamlEntry& entry : node.entries) add(entry.key, entry.value, entry.key_place);
  for (std::size_t i = 0; i < node.items.size(); ++i) add(std::to_string(i), node.items[i], node.items[i].place);
}

// The result refers to the text.
std::vector<MarkedLine> marked_lines(const std::string& text) {
  std::vector<MarkedLine> lines;
  std::size_t next = 0;
  for (const std::size_t hash : comment_offsets(text)) {
    const ValueMark mark = mark_in(std::string_view(text).substr(hash, line_end(text, hash) - hash));
    if (mark.whole.empty()) continue;
    for (; next <= hash; next = std::min(text.find('\n', next), text.size()) + 1) lines.push_back({next});
    lines.back().mark = mark;
  }
  YamlPath path;
  if (!lines.empty()) add_to_lines(lines, parse_map(text).value_or(YamlNode()), path);
  return lines;
}

bool is_at_or_below(const YamlPath& path, const YamlPath& outer) {
  return std::ranges::mismatch(path, outer).in2 == outer.end();
}

void erase_mark(std::string& text, std::size_t hash) {
  const std::size_t end = line_end(text, hash);
  const std::size_t kept = after_mark(std::string_view(text).substr(hash, end - hash)).size();
  const std::size_t begin = kept > 0 ? hash : text.find_last_not_of(" \t", hash - 1) + 1;
  text.erase(begin, end - kept - begin);
}

// Two values share a line only inside brackets, where a line may end before any key or item.
void break_before(std::string& text, const MarkedLine& line, const MarkedValue& value, std::string_view comment) {
  const std::size_t at = line.begin + static_cast<std::size_t>(value.place.column - 1);
  const std::size_t spaces = text.find_last_not_of(' ', at - 1) + 1;
  text.replace(
      spaces, at - spaces,
      fmt::format("{}{}{}{:{}}", comment.empty() ? "" : "  ", comment,
                  text.find('\r') == std::string::npos ? "\n" : "\r\n", "", line.values.front().place.column - 1));
}

}  // namespace

std::vector<MarkedValue> marked_values(const std::string& text) {
  std::vector<MarkedValue> values;
  for (MarkedLine& line : marked_lines(text))
    for (MarkedValue& value : line.values) values.push_back(std::move(value));
  return values;
}

std::string without_mark(const std::string& text, const YamlPath& path) {
  const bool redefines = !path.empty() && std::ranges::count(kDefiningKeys, path.back()) > 0;
  const auto is_meant = [&](const MarkedValue& value) {
    return is_at_or_below(value.path, path) || (redefines && value.path == YamlPath(path.begin(), path.end() - 1));
  };
  for (const MarkedLine& line : marked_lines(text)) {
    const auto first = std::ranges::find_if(line.values, is_meant);
    if (first == line.values.end()) continue;
    // Aliases share this text with other values.
    if (std::ranges::count(line.values, first->place, &MarkedValue::place) > 1) break;
    std::string edited = text;
    if (const auto next = std::find_if_not(first, line.values.end(), is_meant); next != line.values.end())
      break_before(edited, line, *next, "");
    else
      erase_mark(edited, static_cast<std::size_t>(line.mark.whole.data() - text.data()));
    if (first != line.values.begin()) break_before(edited, line, *first, line.mark.whole);
    return edited;
  }
  return text;
}

std::string_view after_mark(std::string_view comment) {
  return comment.substr(std::min(comment.find('#', mark_in(comment).whole.size()), comment.size()));
}

}  // namespace orrery
