#include "scenario/document/yaml_writer.h"

#include <catch2/catch.hpp>

#include "scenario/document/yaml_nodes.h"
#include "support/random_yaml.h"

namespace orrery {
namespace {

TEST_CASE("a written file has quotes where they are needed") {
  const YamlNode root = value_node(R"yaml({
    title: "Raft: two leaders", story: "It's one line.",
    system: { a: { on: [yes, "no", none, "none", "null", ~, "", 5, "007", -1, "-", a -> b, 50%, "%", " a", "a, b"] },
              b: { "x: y": "a#b", c: "(a); é", d: "a\tb\n\u001b\"\\", e: a*, f: /a } },
    faults: [{ at: 1s, crash: a-1 }] })yaml");
  CHECK(document_yaml(root) == R"yaml(title: "Raft: two leaders"
story: >
  It's one line.

system:
  a: { on: [yes, "no", none, "none", "null", null, "", 5, 007, -1, "-", a -> b, 50%, "%", " a", "a, b"] }
  b: { "x: y": "a#b", c: (a); é, d: "a\tb\n\u001b\"\\", e: a*, f: /a }

faults:
  - { at: 1s, crash: a-1 }
)yaml");
}

TEST_CASE("random trees read back as they were written, in flow and in block style") {
  for (unsigned seed = 1; seed <= 500; ++seed) {
    const YamlNode tree = test::RandomYaml(seed).map(3, 1);
    for (const std::string& text : {flow_yaml(tree), document_yaml(tree)}) {
      INFO("seed " << seed << "\n" << text);
      const YAML::Node read = YAML::Load(text);
      REQUIRE(test::is_same_tree(read, tree));
      REQUIRE(test::is_same_tree(read, parse_map(text).value_or(YamlNode())));
    }
  }
}

TEST_CASE("a story reads back as it was written, whether or not it can be folded") {
  test::RandomYaml random(1);
  int folded = 0;
  for (int round = 0; round < 500; ++round) {
    std::string story = random.text();
    for (std::size_t words = random.below(3) * 20; words > 0; --words) story += " a#:'word";
    story += random.text();
    YamlNode root = empty_map();
    put(root, "story", text_node(story));
    const std::string text = document_yaml(root);
    INFO(text);
    const bool is_folded = text.starts_with("story: >\n");
    folded += is_folded ? 1 : 0;
    REQUIRE(YAML::Load(text)["story"].Scalar() == story + (is_folded ? "\n" : ""));
    REQUIRE(parse_map(text).value_or(empty_map()).entries.at(0).value.text == story);
  }
  CHECK(folded > 100);
}

TEST_CASE("bytes that are not UTF-8 are written as the replacement character") {
  CHECK(scalar_yaml("a\xFF") == "\"a\uFFFD\"");
}

TEST_CASE("an override keeps the quotes inside a map, and has none around a text") {
  CHECK(override_text(value_node(R"({ a: "x, y", b: "none" })")) == R"({ a: "x, y", b: "none" })");
  CHECK(override_text(text_node("x, y")) == "x, y");
}

}  // namespace
}  // namespace orrery
