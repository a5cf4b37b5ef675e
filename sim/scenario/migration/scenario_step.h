// Migrates the parts of a scenario, wherever they stand: in its file, in an override, or in another kind of file.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "scenario/migration/merged_kinds.h"
#include "scenario/migration/names_in_words.h"

namespace orrery::migration {

// Format 1 has two keys for the source of a consumer. True if the change only clears one, while another sets the other.
bool unsets_source(const Override& change, const std::vector<Override>& all);

// Null if the map lacks the key.
YamlNode* node_below(YamlNode& map, std::string_view key);
// Visits the items of the list at this key, or its single value.
void for_each_below(YamlNode& map, std::string_view key, const std::function<void(YamlNode&)>& visit);

// The meaning of a setting depends on the kind of its group, so a step learns the kinds from all that it migrates.
// Use a copy for changes that apply to only some runs, such as those of a variant.
class ScenarioStep {
 public:
  explicit ScenarioStep(Respelling& respelling) : respelling_(&respelling) {}

  // Learns the kinds of a scenario in either format, with this variant.
  void learn(const YamlNode& scenario, std::string_view variant = {});
  void learn_change(const YamlPath& path, const YamlNode& value);

  // A whole scenario, except for its version.
  void migrate_scenario(YamlNode& root);
  // The value at a path of format 1. For a list, the path may also lead to one item.
  void migrate_value(const YamlPath& path, YamlNode& node);
  // A map from paths to values.
  void migrate_changes(YamlNode& set);
  // A map with a `path`, and `values` or a `range` for it.
  void migrate_knob(YamlNode& knob);
  // An expectation, a target or a goal, as a map or in words.
  void migrate_condition(YamlNode& condition);

  // The changes that replace one of a group's kind, starting with that path. Empty for any other path.
  std::vector<Override> kind_changes(std::string_view path, std::string_view kind) const;

  // Null unless the path of format 1 ends in a renamed setting.
  const Rename* renamed_setting(const YamlPath& path) const;
  // `text` is a path, or the last keys of one that starts with `above`.
  WordChanges changes_in_path(std::string_view text, YamlPath above = {}) const;
  static YamlPath keys_of(std::string_view path, YamlPath above = {});

 private:
  std::string store_of(const std::string& group) const;
  void migrate_entries(const YamlPath& path, YamlNode& map);
  std::string_view kind_named(std::string_view group) const;
  std::string_view kind_selected(std::string_view selector) const;
  const YamlNode& written_group(const std::string& group) const;
  WordChanges changes_in_text(const YamlPath& path, std::string_view text) const;

  Respelling* respelling_;
  std::map<std::string, std::string, std::less<>> kinds_, stores_;  // by group
  std::map<std::string, YamlNode> groups_;                          // as format 1 writes them
  YamlNode call_defaults_;
};

}  // namespace orrery::migration
