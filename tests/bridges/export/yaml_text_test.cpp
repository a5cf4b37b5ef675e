#include "bridges/export/yaml_text.h"

#include <catch2/catch.hpp>

#include "support/random_yaml.h"

namespace orrery {
namespace {

nlohmann::ordered_json json_of_tree(const YamlNode& node) {
  if (node.is_text()) return node.text;
  nlohmann::ordered_json json;
  if (node.is_list()) json = nlohmann::ordered_json::array();
  if (node.is_map()) json = nlohmann::ordered_json::object();
  for (const YamlNode& item : node.items) json.push_back(json_of_tree(item));
  for (const YamlEntry& entry : node.entries) json[entry.key] = json_of_tree(entry.value);
  return json;
}

TEST_CASE("random JSON values read back from their YAML text") {
  for (unsigned seed = 1; seed <= 300; ++seed) {
    const YamlNode tree = test::RandomYaml(seed).map(3);
    const std::string text = yaml_text(json_of_tree(tree));
    INFO("seed " << seed << "\n" << text);
    REQUIRE(test::is_same_tree(YAML::Load(text), tree));
  }
}

}  // namespace
}  // namespace orrery
