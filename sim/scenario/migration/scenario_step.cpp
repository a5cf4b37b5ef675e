#include "scenario/migration/scenario_step.h"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/quoted.h"
#include "base/text/replace.h"
#include "base/text/words.h"
#include "parts/kit/metric_guards.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/migration/merged_invariants.h"
#include "scenario/migration/removed_settings.h"

namespace orrery::migration {

namespace {

// Whether the path starts with these keys, where "*" is any key.
bool path_starts_with(const YamlPath& path, std::initializer_list<std::string_view> keys) {
  return path.size() >= keys.size() &&
         std::equal(keys.begin(), keys.end(), path.begin(),
                    [](std::string_view key, const std::string& given) { return key == "*" || key == given; });
}

std::string keys_after(const YamlPath& path, std::size_t skipped) {
  return fmt::to_string(fmt::join(std::span(path).subspan(std::min(skipped, path.size())), "."));
}

// The setting keeps its name, but one of its values does not.
constexpr Rename kOnPoisonValues{NameKind::setting, "on_poison", "on_poison", "event-handler",
                                 ValueChange::failure_action};

void drop_unset_source(YamlNode& map) {
  std::vector<Override> changes;
  changes.reserve(map.entries.size());
  for (const YamlEntry& entry : map.entries) changes.emplace_back(entry.key, entry.value.text);
  std::erase_if(map.entries,
                [&](const YamlEntry& entry) { return unsets_source({entry.key, entry.value.text}, changes); });
}

}  // namespace

bool unsets_source(const Override& change, const std::vector<Override>& all) {
  const auto is_replaced = [&](std::string_view unset, std::string_view other) {
    const std::string& path = change.first;
    return path.ends_with(unset) &&
           std::ranges::count(all, path.substr(0, path.size() - unset.size()).append(other), &Override::first) > 0;
  };
  return change.second == "none" &&
         (is_replaced("follows", "subscribes_to") || is_replaced("subscribes_to", "follows"));
}

YamlNode* node_below(YamlNode& map, std::string_view key) {
  YamlEntry* entry = map.find(key);
  return entry != nullptr ? &entry->value : nullptr;
}

void for_each_below(YamlNode& map, std::string_view key, const std::function<void(YamlNode&)>& visit) {
  YamlNode* node = node_below(map, key);
  if (node == nullptr) return;
  if (!node->is_list()) visit(*node);
  std::ranges::for_each(node->items, visit);
}

YamlPath ScenarioStep::keys_of(std::string_view path, YamlPath above) {
  for (const std::string_view key : unquoted_parts(path, ".")) above.push_back(without_double_quotes(key));
  return above;
}

void ScenarioStep::learn(const YamlNode& scenario, std::string_view variant) {
  for (const YamlEntry& entry : scenario.entries) learn_change({entry.key}, entry.value);
  for (const YamlNode* one : items_at(scenario, "variants"))
    if (const YamlNode* set = child(*one, "set"); set != nullptr && text_at(*one, "id") == variant)
      for (const YamlEntry& change : set->entries) learn_change(keys_of(change.key), change.value);
}

void ScenarioStep::learn_change(const YamlPath& path, const YamlNode& value) {
  if (path == YamlPath{"call_defaults"}) call_defaults_ = value;
  if (!path_starts_with(path, {"system"})) return;
  if (path.size() == 2) groups_[path[1]] = value;
  if (path.size() == 3 && path[2] == "kind") kinds_[path[1]] = value.text;
  if (path.size() == 3 && path[2] == "store") stores_[path[1]] = value.text;
  if (path.size() < 3)
    for (const YamlEntry& entry : value.entries) learn_change(keys_of(entry.key, path), entry.value);
}

std::string_view ScenarioStep::kind_named(std::string_view group) const {
  const auto kind = kinds_.find(group);
  return kind != kinds_.end() ? kind->second : std::string_view();
}

// The selector names a group, or one of its nodes.
std::string_view ScenarioStep::kind_selected(std::string_view selector) const {
  for (const std::string_view word : words(selector))
    for (const std::string_view name : {word, word.substr(0, word.rfind('-'))})
      if (kinds_.contains(name)) return kind_named(name);
  return {};
}

const YamlNode& ScenarioStep::written_group(const std::string& group) const {
  return groups_.contains(group) ? groups_.at(group) : empty_map();
}

std::vector<Override> ScenarioStep::kind_changes(std::string_view path, std::string_view kind) const {
  const YamlPath keys = keys_of(path);
  if (keys.size() != 3 || !path_starts_with(keys, {"system", "*", "kind"})) return {};
  return changes_of_kind(keys[1], written_group(keys[1]), kind);
}

const Rename* ScenarioStep::renamed_setting(const YamlPath& path) const {
  const auto find = [&](std::size_t skipped, std::string_view owner) {
    return find_rename(NameKind::setting, keys_after(path, skipped), owner);
  };
  if (path_starts_with(path, {"call_defaults"})) return find(1, "call");
  if (path_starts_with(path, {"system", "*", "calls"})) return find(4, "call");
  if (path_starts_with(path, {"faults", "*", "set", "calls"})) return find(5, "call");
  const auto kind = path_starts_with(path, {"system", "*"}) ? kinds_.find(path[1]) : kinds_.end();
  if (kind == kinds_.end()) return nullptr;
  if (kind->second == kOnPoisonValues.owner && keys_after(path, 2) == kOnPoisonValues.name) return &kOnPoisonValues;
  return find(2, kind->second);
}

std::string ScenarioStep::store_of(const std::string& group) const {
  if (const auto named = stores_.find(group); named != stores_.end()) return named->second;
  const auto only = std::ranges::find(kinds_, "event-store", [](const auto& known) { return known.second; });
  return only != kinds_.end() ? only->first : "STORE";
}

WordChanges ScenarioStep::changes_in_path(std::string_view text, YamlPath above) const {
  const YamlPath path = keys_of(text, std::move(above));
  const Rename* rename =
      path.size() == 3 && path[0] == "faults" ? find_rename(NameKind::fault, path[2]) : renamed_setting(path);
  if (rename == nullptr || rename->name == rename->old_name) return {};
  return {{unquoted_parts(text, ".").back(), replaced_all(rename->new_keys(), "STORE", store_of(path[1]))}};
}

WordChanges ScenarioStep::changes_in_text(const YamlPath& path, std::string_view text) const {
  if (const Rename* rename = renamed_setting(path)) return changes_in_value(*rename, text);
  if (path_starts_with(path, {"system"}) && keys_after(path, 2) == kMetricGuardsSetting) return changes_in_guards(text);
  if (path_starts_with(path, {"nemesis", "kinds"})) return changes_in_name(NameKind::fault, text);
  if (path_starts_with(path, {"accept"})) return changes_in_harm(text);
  if (path_starts_with(path, {"show", "slow_motion"})) return changes_in_name(NameKind::event, text);
  if (path_starts_with(path, {"show", "claim"})) return changes_in_words(text);
  WordChanges changes;
  if (path_starts_with(path, {"result"}))
    for (const std::string_view figure : placeholders_of(text)) append(changes, changes_in_words(figure));
  return changes;
}

void ScenarioStep::migrate_value(const YamlPath& path, YamlNode& node) {
  learn_change(path, node);
  if (path_starts_with(path, {"expect"}) && !node.is_list()) return migrate_condition(node);
  if (path_starts_with(path, {"knobs"}) && !node.is_list()) return migrate_knob(node);
  if (node.is_text()) respelling_->change_text(node, changes_in_text(path, node.text));
  for (YamlNode& item : node.items) migrate_value(keys_of("item", path), item);
  migrate_entries(path, node);
  if (path.size() == 2 && path[0] == "system") migrate_group_kind(node);
  if (path.size() == 4 && path_starts_with(path, {"system", "*", "calls"}))
    migrate_call(kind_named(path[1]), kind_named(path[3]), call_defaults_, node);
}

void ScenarioStep::migrate_entries(const YamlPath& path, YamlNode& map) {
  drop_unset_source(map);
  for (YamlEntry& entry : map.entries) {
    const YamlPath inner = keys_of(entry.key, path);
    if (respelling_->change_key(map, entry, changes_in_path(entry.key, path))) migrate_value(inner, entry.value);
  }
  // A moved setting of a group now has a path as its key.
  if (path.size() != 2 || path[0] != "system") return;
  for (YamlEntry& entry : std::exchange(map.entries, {})) {
    if (entry.key.starts_with("calls."))
      node_at(map, entry.key) = std::move(entry.value);
    else
      map.entries.push_back(std::move(entry));
  }
}

void ScenarioStep::migrate_changes(YamlNode& set) {
  for (const YamlEntry& entry : set.entries) learn_change(keys_of(entry.key), entry.value);
  migrate_entries({}, set);
  for (const YamlEntry& entry : std::vector(set.entries))
    for (const auto& [path, value] : kind_changes(entry.key, entry.value.text))
      if (keys_of(path) == keys_of(entry.key))
        set.find(entry.key)->value.text = value;
      else if (set.find(path) == nullptr)
        set.entries.push_back({path, entry.key_place, value_node(value)});
}

void ScenarioStep::migrate_knob(YamlNode& knob) {
  YamlNode* path = node_below(knob, "path");
  if (path == nullptr) return;
  const YamlPath keys = keys_of(path->text);
  // A knob changes one setting, so it cannot offer the settings that a merged kind implied.
  if (YamlNode* kinds = node_below(knob, "values"); kinds != nullptr && !kind_changes(path->text, "").empty())
    for (YamlNode& kind : std::exchange(kinds->items, {})) {
      kind.text = kind_changes(path->text, kind.text).front().second;
      if (std::ranges::count(kinds->items, kind.text, &YamlNode::text) == 0) kinds->items.push_back(std::move(kind));
    }
  for (const char* key : {"values", "range"})
    for_each_below(knob, key, [&](YamlNode& value) { ScenarioStep(*this).migrate_value(keys, value); });
  respelling_->change_text(*path, changes_in_path(path->text));
}

void ScenarioStep::migrate_condition(YamlNode& condition) {
  const auto writer = std::ranges::find(kinds_, "row-writer", [](const auto& known) { return known.second; });
  migrate_observation(kind_selected(text_at(condition, "of")), writer != kinds_.end() ? writer->first : "", condition);
  if (condition.is_text()) respelling_->change_text(condition, changes_in_words(condition.text));
  for (const auto& [key, kind] : {std::pair("invariants", NameKind::invariant), std::pair("metric", NameKind::metric),
                                  std::pair("event", NameKind::event)})
    if (YamlNode* name = node_below(condition, key)) respelling_->change_text(*name, changes_in_name(kind, name->text));
}

void ScenarioStep::migrate_scenario(YamlNode& root) {
  // A knob may name a group that only a variant has.
  const std::vector<const YamlNode*> variants = items_at(root, "variants");
  for (const YamlNode* variant : variants) learn(root, text_at(*variant, "id"));
  learn(root);
  migrate_merged_invariants(root, *respelling_);
  for (YamlEntry& entry : root.entries) migrate_value({entry.key}, entry.value);
  for_each_below(root, "variants", [&](YamlNode& variant) {
    if (YamlNode* set = node_below(variant, "set")) ScenarioStep(*this).migrate_changes(*set);
  });
  drop_removed_settings(root);
}

}  // namespace orrery::migration
