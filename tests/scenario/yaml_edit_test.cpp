#include "scenario/document/yaml_edit.h"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "support/random_yaml.h"
#include "support/yaml_edits.h"

namespace orrery {
namespace {

std::string yaml_with(const std::string& text, const YamlPath& path, const std::string& yaml) {
  const EditedText edited = yaml.empty() ? test::without_key(text, path) : test::with_value(text, path, yaml);
  return edited ? *edited : "error: " + edited.error();
}

TEST_CASE("a key is added at the end of its map, in the map's style") {
  CHECK(yaml_with("a:\n    x: 1 # one\n    y:\n      z: 2\n      # of z\n\n# of b\nb: 3\n", {"a", "n"}, "4") ==
        "a:\n    x: 1 # one\n    y:\n      z: 2\n      # of z\n    n: 4\n\n# of b\nb: 3\n");
  CHECK(yaml_with("a: {\n  x: 1, # one, }\n  y: 2 # two\n}\n", {"a", "n"}, "4") ==
        "a: {\n  x: 1, # one, }\n  y: 2, n: 4 # two\n}\n");
  CHECK(yaml_with("a: { x: 1, }", {"a", "n", "m"}, "4") == "a: { x: 1, n: { m: 4 }, }");
  CHECK(yaml_with("a: {}", {"a", "n"}, "4") == "a: { n: 4 }");
  CHECK(yaml_with("a: # empty\nb: 1", {"a", "n"}, "4") == "a: # empty\n  n: 4\nb: 1");
  CHECK(yaml_with("a:\r\n  x: 1\r\n", {"a", "n"}, "4") == "a:\r\n  x: 1\r\n  n: 4\r\n");
  CHECK(yaml_with("---\na: 1\n...\n", {"n"}, "4") == "---\na: 1\nn: 4\n...\n");
}

TEST_CASE("comments inside a value that is replaced or removed stay") {
  const std::string text = "a:\n  mix: # why\n    get: 9 # reads\n    put: 1 # writes\n  b: 2\n";
  CHECK(yaml_with(text, {"a", "mix"}, "[get]") == "a:\n  # why\n  # reads\n  mix: [get] # writes\n  b: 2\n");
  CHECK(yaml_with(text, {"a", "mix"}, "{ get: 5 }") == "a:\n  mix: # why\n    get: 5 # reads\n    # writes\n  b: 2\n");
  CHECK(yaml_with(text, {"a", "mix"}, "") == "a:\n  # why\n  # reads\n  # writes\n  b: 2\n");
  CHECK(yaml_with("a: { x: 1, y: 2 } # both", {"a", "x"}, "") == "a: { y: 2 } # both");
  CHECK(yaml_with("a: { x: 1, y: 2 } # both", {"a", "y"}, "") == "a: { x: 1 } # both");
}

TEST_CASE("an edit of a shared value changes no other value") {
  const std::string text = "a: &p { x: 1 } # see *p\nb: *p\nc:\n  <<: *p\n  y: 2\n";
  CHECK(yaml_with(text, {"b", "x"}, "5") == "a: &p { x: 1 } # see *p\nb: { x: 5 }\nc:\n  <<: *p\n  y: 2\n");
  const std::string merged = "a: &p { x: 1 }\nsystem:\n  c:\n    <<: *p\n    y: 2\n";
  CHECK(yaml_with(merged, {"system", "c", "x"}, "5") == merged + "    x: 5\n");
  CHECK(yaml_with(text, {"a", "x"}, "5") == "a: { x: 5 } # see *p\nb: { x: 1 }\nc:\n  <<: { x: 1 }\n  y: 2\n");
  CHECK(yaml_with(text, {"c", "x"}, "") == "a: &p { x: 1 } # see *p\nb: *p\nc: { y: 2 }\n");
}

TEST_CASE("any text can be a value, and adds no key") {
  const std::string entered =
      GENERATE("a, b", "x: y", "# no", "it's \"so\"", "*star", "- dash", "null", "a }, b: { c", "tab\t\\", "%");
  const auto root = parse_map(yaml_with("a: { x: 1 }", {"a", "x"}, scalar_yaml(entered))).value_or(YamlNode());
  const YamlNode* value = yaml_at(root, {"a", "x"});
  REQUIRE(value != nullptr);
  CHECK(value->text == entered);
}

TEST_CASE("an edited value has quotes where they are needed") {
  const std::string text =
      R"yaml(a: [yes, "no", none, "none", "null", ~, "", "007", "-", a -> b, 50%, "%", " a", "a, b",
                                      "a#b", "(a); é", "a\tb\n\u001b\"\\", a*, /a])yaml";
  CHECK(flow_yaml(parse_map(text).value_or(YamlNode())) ==
        R"yaml({ a: [yes, "no", none, "none", "null", null, "", 007, "-", a -> b, 50%, "%", " a", "a, b", )yaml"
        R"yaml("a#b", (a); é, "a\tb\n\u001b\"\\", a*, /a] })yaml");
}

void collect_yaml_paths(const YamlNode& node, const YamlPath& path, std::vector<YamlPath>& paths) {
  const auto below = [&](const std::string& key) {
    YamlPath longer = path;
    longer.push_back(key);
    return longer;
  };
  if (node.is_map()) paths.push_back(below("added"));
  for (const YamlEntry& entry : node.entries) {
    paths.push_back(below(entry.key));
    collect_yaml_paths(entry.value, below(entry.key), paths);
  }
  for (std::size_t i = 0; i < node.items.size(); ++i)
    collect_yaml_paths(node.items[i], below(std::to_string(i)), paths);
}

TEST_CASE("every value of a text in mixed styles can be set, and every comment stays") {
  const std::string text = R"(# top
title: It's [open # 1
story: >  # 2
  Folded: "text
  with a [bracket

  and a paragraph
"quoted key": 'it''s, here'  # 3
system:
    a:   # 4
        kind: client
        # 5
        calls: {b: {timeout: 1s,   # 6
                    retry: {}},
                c: , }
        on:
        - east # 7
        - west
    b: &shared
        kind: service  # 8
    c: *shared
    json: {"kind":"x, y", "n":[1,2]}
    plain: one
      two
list:
- id: x  # 9
  set:
    a.b: 1
- { id: y }
# bottom)";
  std::vector<YamlPath> paths;
  collect_yaml_paths(parse_map(text).value_or(YamlNode()), {}, paths);
  REQUIRE(paths.size() > 30);
  for (const YamlPath& path : paths)
    for (const std::string value : {"7", "{ k: [1, 2] }", ""}) {
      const std::string edited = yaml_with(text, path, value);
      INFO(edited);
      CHECK(std::ranges::count(edited, '#') == std::ranges::count(text, '#'));
      const YamlNode root = parse_map(edited).value_or(YamlNode());
      const YamlNode* node = yaml_at(root, path);
      CHECK((node != nullptr ? flow_yaml(*node) : "") == value);
    }
}

TEST_CASE("an item is appended to a list in any style") {
  const auto appended = [](const std::string& text) {
    return with_item(text, "l", value_node("{ a: 1, b: 2 }")).value_or("error");
  };
  CHECK(appended("x: 1 # one\r\n") == "x: 1 # one\r\n\r\nl:\r\n  - { a: 1, b: 2 }\r\n");
  CHECK(appended("l: none # yet\n") == "l: [{ a: 1, b: 2 }] # yet\n");
  CHECK(appended(R"({"x": 1})") == R"({"x": 1, "l": [{ "a": 1, "b": 2 }]})");
  CHECK(appended(R"({"l": null})") == R"({"l": [{ "a": 1, "b": 2 }]})");
  CHECK(appended("x: &s [1]\nl: *s\n") == "x: &s [1]\nl: [1, { a: 1, b: 2 }]\n");
  CHECK(appended("l: &s\n  - 1\nx: *s\n") == "l:\n  - 1\n  - { a: 1, b: 2 }\nx: [1]\n");
  CHECK(appended("l: text\n") == "error");
  CHECK(with_item("lesson: 2\nsteps:\n", "steps", value_node("{ a: 1, b: 2 }")).value() ==
        "lesson: 2\nsteps:\n  - a: 1\n    b: 2\n");
}

TEST_CASE("items and keys keep their lines when several of them change at once") {
  const std::string text = "l:\n  - a: 1 # one\n    b: 2\n  - { c: 3 } # three\n  - { d: 4 } # four\nm: 5 # five\n";
  CHECK(with_edit(text, [](YamlNode& root) {
          rename_key(root, {"m"}, "n");
          node_made_at(root, YamlPath{"l", "2", "d"}) = text_node("6");
          erase_at(root, {"l", "1"});
          erase_at(root, {"l", "0", "a"});
        }).value() == "l:\n  # one\n  - b: 2\n  # three\n  - { d: 6 } # four\nn: 5 # five\n");
  CHECK(with_edit("l:\n  - b: 2\n", [](YamlNode& root) {
          put(*yaml_at(root, {"l", "0"}), "a", text_node("1"), "b");
        }).value() == "l:\n  - a: 1\n    b: 2\n");
}

// The text of each top-level entry, with a numbered comment on each line.
std::vector<std::string> commented_entries(const YamlNode& tree, const std::string& newline, int& comments) {
  std::vector<std::string> parts;
  for (const YamlEntry& entry : tree.entries) {
    YamlNode alone = empty_map();
    alone.entries = {entry};
    std::istringstream lines(document_yaml(alone));
    std::string& part = parts.emplace_back();
    for (std::string line; std::getline(lines, line);) part += fmt::format("{} # <{}>{}", line, comments++, newline);
  }
  return parts;
}

TEST_CASE("random edits change one value, and keep the other entries and all comments") {
  for (unsigned seed = 1; seed <= 500; ++seed) {
    test::RandomYaml random(seed);
    YamlNode tree = random.map(3, 2);
    int comments = 0;
    std::vector<std::string> parts = commented_entries(tree, seed % 2 == 0 ? "\n" : "\r\n", comments);
    std::string text;
    for (const std::string& part : parts) text += part;

    const std::size_t top = random.below(parts.size());
    YamlPath path{tree.entries[top].key};
    YamlNode *parent = &tree, *node = &tree.entries[top].value;
    while (node->items.size() + node->entries.size() > 0 && random.below(3) > 0) {
      parent = node;
      const std::size_t at = random.below(parent->items.size() + parent->entries.size());
      path.push_back(parent->is_list() ? std::to_string(at) : parent->entries[at].key);
      node = parent->is_list() ? &parent->items[at] : &parent->entries[at].value;
    }
    EditedText edited;
    if (path.size() == 1 && node->is_list()) {
      edited = with_item(text, path[0], node->items.emplace_back(random.map(1)));
    } else if (parent->is_list() && random.below(2) == 0) {
      edited = test::without_key(text, path);
      parent->items.erase(parent->items.begin() + std::stoi(path.back()));
    } else if (parent->is_map() && random.below(5) == 0) {
      edited = test::with_key(text, path, "renamed key");
      parent->find(path.back())->key = "renamed key";
    } else if (parent->is_map() && random.below(3) == 0) {
      edited = test::without_key(text, path);
      erase(*parent, path.back());
    } else {
      if (node->is_map() && random.below(2) == 0) {
        path.push_back(random.text());
        put(*node, path.back(), {});
        node = &node->find(path.back())->value;
      }
      *node = random.node(2);
      edited = test::with_value(text, path, flow_yaml(*node));
    }
    INFO("seed " << seed << "\n" << text << "\nbecame\n" << (edited ? *edited : edited.error()));
    REQUIRE(edited);
    REQUIRE(test::is_same_tree(YAML::Load(*edited), tree));
    std::string before, after;
    for (std::size_t i = 0; i < parts.size(); ++i)
      if (i != top) (i < top ? before : after) += parts[i];
    REQUIRE(edited->starts_with(before));
    REQUIRE(edited->ends_with(after));
    for (int i = 0; i < comments; ++i) REQUIRE(edited->find(fmt::format("# <{}>", i)) != std::string::npos);
  }
}

}  // namespace
}  // namespace orrery
