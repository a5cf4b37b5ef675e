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
    if (places.empty()) break;
    std::vector<std::string> gone;
    const EditedText edited = with_edit(before, [&](YamlNode& root) {
      for (const Place place : places) {
        YamlPath path;
        if (!find_entry_at(root, place, path)) continue;
        if (path.size() >= 3 && path[path.size() - 3] == "faults" && find_fault_verb(path.back()) != nullptr) {
          path.back() = "optional";
          node_made_at(root, path) = text_node("true");
        } else if (erase_at(root, path)) {
          gone.push_back(path_from_keys(path));
        }
      }
    });
    if (!edited) break;
    source.text = *edited;
    removed.insert(removed.end(), gone.begin(), gone.end());
  }
  return {std::move(source.text), std::move(removed)};
}

}  // namespace orrery
