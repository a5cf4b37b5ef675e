// Random edits of the shipped scenarios. yaml-cpp's own tree judges the values, and tells which lines may change.
#include "scenario/document/yaml_patch.h"

#include <algorithm>
#include <set>

#include <catch2/catch.hpp>

#include "base/text/words.h"
#include "scenario/document/value_marks.h"
#include "scenario/document/yaml_extent.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/library.h"
#include "scenario/loader.h"
#include "support/random_yaml.h"
#include "support/suite.h"

namespace orrery::patch_tests {
namespace {

// In the order of the text.
void add_paths(const YamlNode& node, const YamlPath& above, std::vector<YamlPath>& paths) {
  for (std::size_t i = 0; i < node.items.size() + node.entries.size(); ++i) {
    YamlPath path = above;
    path.push_back(node.is_list() ? std::to_string(i) : node.entries[i].key);
    paths.push_back(path);
    add_paths(node.is_list() ? node.items[i] : node.entries[i].value, path, paths);
  }
}

bool has_anchor(const YamlNode& node) {
  return node.is_shared || std::ranges::any_of(node.items, has_anchor) ||
         std::ranges::any_of(node.entries, has_anchor, &YamlEntry::value);
}

// Adds the lines of the entry or item at the path, or of the outermost brackets around it. They end before `end`.
void add_lines(const YAML::Node& node, std::span<const std::string> path, int begin, int end, std::set<int>& lines) {
  if (path.empty() || node.Style() == YAML::EmitterStyle::Flow) {
    for (int line = begin; line < end; ++line) lines.insert(line);
    return;
  }
  std::vector<std::pair<int, YAML::Node>> children;
  std::size_t wanted = node.IsMap() ? 0 : std::stoul(path.front());
  for (const auto& one : node) {
    if (node.IsMap() && one.first.Scalar() == path.front()) wanted = children.size();
    children.emplace_back(node.IsMap() ? one.first.Mark().line : one.Mark().line,
                          node.IsMap() ? one.second : YAML::Node(one));
  }
  add_lines(children[wanted].second, path.subspan(1), children[wanted].first,
            wanted + 1 < children.size() ? children[wanted + 1].first : end, lines);
}

// The reader gives no setting a final line break or the word null, so no text has such a tree.
YamlNode readable_node(test::RandomYaml& random) {
  const YamlNode node = random.node(2);
  const std::string yaml = flow_yaml(node);
  return yaml.contains(R"(\n")") || yaml.contains(R"("null")") ? readable_node(random) : node;
}

void edit_at_random(YamlNode& root, const YamlPath& path, test::RandomYaml& random) {
  YamlNode& parent = *yaml_at(root, {path.begin(), path.end() - 1});
  const std::string key = "new " + std::to_string(random.below(1'000'000));
  const std::size_t choice = random.below(4);
  if (choice == 0)
    erase_at(root, path);
  else if (choice == 1 && parent.is_map())
    rename_key(root, path, key);
  else if (choice == 2 && parent.is_map())
    put(parent, key, readable_node(random), path.back());
  else if (choice == 2)
    parent.items.insert(parent.items.begin() + std::stol(path.back()), readable_node(random));
  else
    *yaml_at(root, path) = readable_node(random);
}

bool has_values(const YAML::Node& read, const YamlNode& node) {
  if (node.is_text() && read.IsScalar()) {
    const auto bare = [](std::string text) {
      std::erase_if(text, [](char c) { return c == ' ' || c == '\n'; });
      return text;
    };
    // The reader joins the lines of a block scalar.
    return read.Scalar() == node.text || (read.Scalar().ends_with('\n') && bare(read.Scalar()) == bare(node.text));
  }
  if (node.items.empty() && node.entries.empty()) return test::is_same_tree(read, node);
  if (read.IsMap() != node.is_map() || read.size() != node.items.size() + node.entries.size()) return false;
  for (std::size_t i = 0; i < node.items.size(); ++i)
    if (!has_values(read[i], node.items[i])) return false;
  return std::ranges::all_of(node.entries, [&](const YamlEntry& entry) {
    return read[entry.key].IsDefined() && has_values(read[entry.key], entry.value);
  });
}

// The dash of an item moves if the item gets another first key.
std::string without_dash(std::string_view line) {
  std::string text(line);
  if (const std::size_t first = text.find_first_not_of(' '); first != std::string::npos && text[first] == '-')
    text[first] = ' ';
  return text;
}

void check_random_edit(const std::string& text, unsigned seed) {
  test::RandomYaml random(seed);
  YamlNode root = parse_map(text).value_or(empty_map());
  const bool is_shared = has_anchor(root);
  const std::vector<std::string_view> lines = parts_between(text, "\n");
  std::vector<YamlPath> paths;
  add_paths(root, {}, paths);
  // From the end, so that each path is still valid.
  std::set<std::size_t, std::greater<>> chosen;
  for (std::size_t edits = 1 + random.below(4); edits > 0; --edits) chosen.insert(random.below(paths.size()));
  std::set<int> touched;
  for (const std::size_t at : chosen) {
    edit_at_random(root, paths[at], random);
    // A map or list that becomes empty loses its block style.
    const YamlPath above(paths[at].begin(), paths[at].end() - 1);
    const bool is_emptied = yaml_at(root, above)->items.empty() && yaml_at(root, above)->entries.empty();
    add_lines(YAML::Load(text), is_emptied ? above : paths[at], 0, static_cast<int>(lines.size()), touched);
  }

  const EditedText edited = with_tree(text, root);
  INFO("seed " << seed << " gives\n" << (edited ? *edited : edited.error() + "\n" + document_yaml(root)));
  REQUIRE(edited.has_value());
  REQUIRE(is_same_tree(parse_map(*edited).value_or(YamlNode()), root));
  for (const std::size_t hash : comment_offsets(text))
    REQUIRE_THAT(*edited, Catch::Contains(std::string(after_mark(text.substr(hash, line_end(text, hash) - hash)))));
  // yaml-cpp does not expand merge keys, and an edit of an anchor writes out its aliases.
  if (is_shared) return;
  REQUIRE(has_values(YAML::Load(*edited), root));
  const std::vector<std::string_view> now = parts_between(*edited, "\n");
  auto next = now.begin();
  for (std::size_t line = 0; line < lines.size(); ++line) {
    if (touched.contains(static_cast<int>(line))) continue;
    CAPTURE(std::string(lines[line]));
    next = std::ranges::find(next, now.end(), without_dash(lines[line]), without_dash);
    REQUIRE((next++ != now.end()));
  }
}

TEST_CASE("random edits of a shipped scenario give their tree, and keep all comments and other lines (sampled)") {
  unsigned seed = 0;
  for (const LibraryEntry& entry : test::sample(library_entries(), 20)) {
    INFO(entry.name);
    const std::string text = read_scenario_text(entry.name).value().text;
    for (int round = 0; round < 8; ++round) check_random_edit(text, ++seed);
  }
}

}  // namespace
}  // namespace orrery::patch_tests
