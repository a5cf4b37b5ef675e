#include "scenario/document/yaml_edit.h"

#include <algorithm>

#include <catch2/catch.hpp>

#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"

namespace orrery {
namespace {

std::string yaml_with(const std::string& text, const YamlPath& path, const std::string& yaml) {
  const EditedText edited = yaml.empty() ? without_yaml_key(text, path) : with_yaml_value(text, path, yaml);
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
  CHECK(yaml_with(text, {"a", "mix"}, "{ get: 5 }") == "a:\n  # why\n  # reads\n  mix: { get: 5 } # writes\n  b: 2\n");
  CHECK(yaml_with(text, {"a", "mix"}, "") == "a:\n  # why\n  # reads\n  # writes\n  b: 2\n");
  CHECK(yaml_with("a: { x: 1, y: 2 } # both", {"a", "x"}, "") == "a: { y: 2 } # both");
  CHECK(yaml_with("a: { x: 1, y: 2 } # both", {"a", "y"}, "") == "a: { x: 1 } # both");
}

TEST_CASE("an edit of a shared value changes no other value") {
  const std::string text = "a: &p { x: 1 } # see *p\nb: *p\nc:\n  <<: *p\n  y: 2\n";
  CHECK(yaml_with(text, {"b", "x"}, "5") == "a: &p { x: 1 } # see *p\nb: { x: 5 }\nc:\n  <<: *p\n  y: 2\n");
  CHECK(yaml_with(text, {"c", "x"}, "5") == text + "  x: 5\n");
  CHECK(yaml_with(text, {"a", "x"}, "5") == "a: { x: 5 } # see *p\nb: { x: 1 }\nc:\n  <<: { x: 1 }\n  y: 2\n");
  CHECK_THAT(yaml_with(text, {"c", "x"}, ""), Catch::Matchers::StartsWith("error: c.x cannot be changed on its own"));
}

TEST_CASE("any text can be a value, and adds no key") {
  const std::string entered =
      GENERATE("a, b", "x: y", "# no", "it's \"so\"", "*star", "- dash", "null", "a }, b: { c", "tab\t\\", "%");
  const auto root = parse_map(yaml_with("a: { x: 1 }", {"a", "x"}, scalar_yaml(entered))).value_or(YamlNode());
  const YamlNode* value = yaml_at(root, {"a", "x"});
  REQUIRE(value != nullptr);
  CHECK(value->text == entered);
  CHECK_THAT(yaml_with("a: { x: 1 }", {"a", "x"}, "{ y: 1 }, z: { }"), Catch::Matchers::StartsWith("error: "));
}

TEST_CASE("an edited value has quotes where they are needed") {
  const std::string text = R"yaml(a: [yes, "no", none, "none", "null", ~, "", "007", "-", a -> b, 50%, "%", " a", "a, b",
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
      if (value.empty() && path.back() == "id") continue;  // it shares its line with the item's dash
      const std::string edited = yaml_with(text, path, value);
      INFO(edited);
      CHECK(std::ranges::count(edited, '#') == std::ranges::count(text, '#'));
      const YamlNode root = parse_map(edited).value_or(YamlNode());
      const YamlNode* node = yaml_at(root, path);
      CHECK((node != nullptr ? flow_yaml(*node) : "") == value);
    }
}

}  // namespace
}  // namespace orrery
