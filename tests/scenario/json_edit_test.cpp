// A JSON text stays JSON. The JSON parser is the independent judge.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "base/text/json.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "support/random_yaml.h"
#include "support/yaml_edits.h"

namespace orrery {
namespace {

TEST_CASE("an edit of JSON writes JSON in the layout around it") {
  const std::string line = R"({"a": {"x": "\u00e9", "y": 1.50}})";
  CHECK(test::with_value(line, {"a", "n"}, "{ 404: 5ms, on: [true, none, 'x: y', 007, 2, ~] }").value() ==
        R"({"a": {"x": "\u00e9", "y": 1.50, "n": { "404": "5ms", "on": [true, "none", "x: y", "007", 2, null] }}})");
  const std::string lines = "{\r\n\t\"a\": 1,\r\n\t\"b\": 2\r\n}\r\n";
  CHECK(test::with_value(lines, {"c"}, "3s").value() == "{\r\n\t\"a\": 1,\r\n\t\"b\": 2,\r\n\t\"c\": \"3s\"\r\n}\r\n");
  CHECK(with_edit(lines, [](YamlNode& root) { put(root, "c", text_node("3"), "a"); }).value() ==
        "{\r\n\t\"c\": 3,\r\n\t\"a\": 1,\r\n\t\"b\": 2\r\n}\r\n");
  CHECK(test::without_key(lines, {"a"}).value() == "{\r\n\t\"b\": 2\r\n}\r\n");
  CHECK(test::without_key(lines, {"b"}).value() == "{\r\n\t\"a\": 1\r\n}\r\n");
  CHECK(test::with_key(lines, {"b"}, "c").value() == "{\r\n\t\"a\": 1,\r\n\t\"c\": 2\r\n}\r\n");
  CHECK(with_item(R"({"a": 1})", "faults", value_node("{ at: 1s }")).value() ==
        R"({"a": 1, "faults": [{ "at": "1s" }]})");
}

TEST_CASE("random edits of JSON give JSON with the wanted values") {
  for (unsigned seed = 1; seed <= 200; ++seed) {
    test::RandomYaml random(seed);
    std::string text = dump_json(parse_json(R"({"a": {"x": 1, "y": [2, "3"]}, "b": {}, "c": "z"})"),
                                 static_cast<int>(random.below(4)) - 1);
    const std::vector<YamlPath> paths{{"a", "x"}, {"a", "y", "0"}, {"b", random.text()}, {"c"}, {random.text(), "n"}};
    for (int edit = 0; edit < 4; ++edit) {
      const YamlPath& path = paths[random.below(paths.size())];
      const std::string value = flow_yaml(random.node(2));
      const bool removes = random.below(3) == 0;
      const EditedText edited = removes ? test::without_key(text, path) : test::with_value(text, path, value);
      if (!edited) continue;
      CAPTURE(text, value, *edited);
      text = *edited;
      REQUIRE(is_json(text));
      const YamlNode root = parse_map(dump_json(parse_json(text))).value_or(empty_map());
      REQUIRE((removes || yaml_at(root, path) != nullptr));
      // The parser normalises numbers such as 1e3.
      if (!removes && value.find("1e3") == std::string::npos)
        CHECK(flow_text(*yaml_at(root, path)) == flow_text(value_node("[" + value + "]").items.at(0)));
    }
  }
}

}  // namespace
}  // namespace orrery
