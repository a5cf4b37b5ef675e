#include "scenario/idle_removal.h"

#include "base/text/quoted.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery {

namespace {

// Extends `path` to the innermost entry whose key or value stands at the place. False if there is none.
bool find_entry_at(const YamlNode& node, Place place, YamlPath& path) {
  for (std::size_t i = 0; i < node.items.size(); ++i) {
    path.push_back(std::to_string(i));
    if (find_entry_at(node.items[i], place, path)) return true;
    path.pop_back();
  }
  for (const YamlEntry& entry : node.entries) {
    path.push_back(entry.key);
    if (find_entry_at(entry.value, place, path) || entry.key_place == place || entry.value.place == place) return true;
    path.pop_back();
  }
  return false;
}

}  // namespace

// A removal can make a further setting idle.
TrimmedText without_idle_settings(ScenarioText source) {
  std::vector<std::string> removed;
  for (std::string before; before != source.text;) {
    before = source.text;
    const std::vector<Place> places = idle_places(source);
    const YamlNode root = places.empty() ? empty_map() : parse_map(before).value_or(empty_map());
    for (const Place place : places) {
      YamlPath path;
      if (!find_entry_at(root, place, path)) continue;
      if (path.size() >= 3 && path[path.size() - 3] == "faults" && find_fault_verb(path.back()) != nullptr) {
        path.back() = "optional";
        source.text = with_yaml_value(source.text, path, "true").value_or(source.text);
        continue;
      }
      if (const EditedText edited = without_yaml_key(source.text, path); edited && *edited != source.text) {
        source.text = *edited;
        removed.push_back(path_from_keys(path));
      }
    }
  }
  return {std::move(source.text), std::move(removed)};
}

}  // namespace orrery
