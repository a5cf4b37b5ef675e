// The overrides are first placed in the file's tree, and the text is then edited to match that tree.
#include "scenario/editing/overrides.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/json.h"
#include "base/text/quoted.h"
#include "scenario/document/value_marks.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/knob_values.h"
#include "scenario/editing/variant_layers.h"
#include "scenario/idle_removal.h"
#include "scenario/language/call_defaults.h"
#include "scenario/language/settings.h"
#include "scenario/migration/migration.h"

namespace orrery::editing {

namespace {

YamlNode* variant_node(YamlNode& root, const std::string& id) {
  if (YamlEntry* variants = root.find("variants"))
    for (YamlNode& variant : variants->value.items)
      if (text_at(variant, "id") == id) return &variant;
  return nullptr;
}

// A path into a call that got another target, such as a new cache, follows the call at the same position.
void follow_redirected_call(std::string& path, const YamlNode& before, const YamlNode& after) {
  YamlPath keys = spell_path(empty_map(), path).file_keys;
  if (keys.size() < 4 || keys[2] != "calls") return;
  const YamlPath calls(keys.begin(), keys.begin() + 3);
  const YamlNode *old = yaml_at(before, calls), *now = yaml_at(after, calls);
  if (old == nullptr || now == nullptr || now->find(keys[3]) != nullptr) return;
  for (std::size_t i = 0; i < std::min(old->entries.size(), now->entries.size()); ++i)
    if (old->entries[i].key == keys[3] && old->find(now->entries[i].key) == nullptr) keys[3] = now->entries[i].key;
  path = path_from_keys(keys);
}

// Without a chosen variant the overrides follow each variant, so what it sets in a removed part has no effect.
void update_paths(YamlNode& root, const YamlNode& file, bool has_variants_too) {
  if (YamlEntry* knobs = root.find("knobs"))
    for (YamlNode& knob : knobs->value.items)
      if (YamlEntry* path = knob.find("path")) follow_redirected_call(path->value.text, file, root);
  if (!has_variants_too) return drop_lost_knobs(root, file);
  if (YamlEntry* variants = root.find("variants"))
    for (YamlNode& variant : variants->value.items)
      if (YamlEntry* set = variant.find("set"))
        for (YamlEntry& change : set->value.entries) follow_redirected_call(change.key, file, root);
  drop_lost_paths(root, file);
}

// A removed fault leaves `none`, which is needed only if a later fault is named by its position.
void drop_removed_faults(YamlNode& root) {
  YamlEntry* faults = root.find("faults");
  if (faults == nullptr) return;
  std::vector<YamlNode>& items = faults->value.items;
  const auto is_unnamed = [](const YamlNode& fault) { return fault.is_map() && fault.find("id") == nullptr; };
  const auto first = std::find_if(items.rbegin(), items.rend(), is_unnamed).base();
  items.erase(std::remove_if(first, items.end(), [](const YamlNode& fault) { return fault.is_none(); }), items.end());
}

VariantSet set_of(const YamlNode* variant) {
  const YamlNode* set = variant != nullptr ? child(*variant, "set") : nullptr;
  return set != nullptr ? set->entries : VariantSet();
}

void put_set(YamlNode& variant, VariantSet entries) {
  if (entries.empty() && variant.find("set") == nullptr) return;
  YamlNode set = empty_map();
  set.entries = std::move(entries);
  put(variant, "set", std::move(set));
}

// Makes each variant run exactly as it does when the overrides follow it.
void override_variants(YamlNode& root, const YamlNode& file, const VariantSet& changes) {
  YamlEntry* variants = root.find("variants");
  if (variants == nullptr) return;
  for (YamlNode& variant : variants->value.items) {
    LayeredTree old{file, set_of(&variant)};
    old.set.insert(old.set.end(), changes.begin(), changes.end());
    put(old.base, "variants", variants->value);
    const YamlNode wanted = old.merged();
    if (!is_same_tree(LayeredTree{root, set_of(&variant)}.merged(), wanted))
      put_set(variant, settings_between(root, wanted));
  }
}

// The natural way edits what all variants share. If that breaks a variant, the strict way leaves each variant exactly
// as the options make it.
enum class Way : std::uint8_t { natural, strict };

YamlNode overridden_tree(const YamlNode& file, const LoadOptions& options, Way way) {
  VariantSet changes;
  changes.reserve(options.overrides.size());
  for (const auto& [path, value] : options.overrides) changes.push_back({path, {}, value_node(value)});
  LayeredTree tree{file, {}};
  tree.set = set_of(variant_node(tree.base, options.variant));
  prepare_call_defaults(tree.base, changes);
  for (const YamlEntry& change : changes)
    tree = with_change_placed(tree, {change, [&](YamlNode& root) { return apply_entry(root, change); }},
                              way == Way::natural || options.variant.empty());

  YamlNode* variant = variant_node(tree.base, options.variant);
  if (variant != nullptr)
    put_set(*variant, std::move(tree.set));
  else if (way == Way::strict)
    override_variants(tree.base, file, changes);
  update_paths(tree.base, file, variant == nullptr && way == Way::natural);
  if (way == Way::natural) drop_removed_faults(tree.base);
  return std::move(tree.base);
}

// The outdated values become comments. JSON has none, but the loader ignores keys that begin with x-.
EditedText with_tree_and_notes(const std::string& text, YamlNode root, const std::vector<YamlPath>& outdated) {
  std::string notes;
  for (const YamlPath& path : outdated) {
    if (yaml_at(root, path) == nullptr) continue;
    const YamlNode value = *yaml_at(root, path);
    erase_at(root, path);
    if (is_json(text))
      put(root, "x-" + path.back(), value);
    else
      notes +=
          fmt::format("{0}# This refers to a part that was removed or replaced.{0}# {1}: {2}{0}",
                      text.find('\r') == std::string::npos ? "\n" : "\r\n", fmt::join(path, "."), flow_yaml(value));
  }
  return with_tree(text, root).map([&](const std::string& edited) { return edited + notes; });
}

// An override that repeats a single value changes nothing in the tree, but it confirms that value.
std::string with_confirmations(std::string text, const Overrides& overrides) {
  if (marked_values(text).empty()) return text;
  const YamlNode root = parse_map(text).value_or(empty_map());
  for (const auto& [path, value] : overrides) {
    const YamlPath keys = withPositions(root, spell_path(root, path).file_keys);
    if (const YamlNode* node = yaml_at(root, keys); node != nullptr && node->is_text() && node->text == value)
      text = without_mark(text, keys);
  }
  return text;
}

EditedText text_if_valid(const ScenarioText& source, const LoadOptions& options) {
  const auto scenario = load_scenario_text(source, options);
  if (!scenario) return tl::unexpected(scenario.error().begin()->text);
  return source.text;
}

}  // namespace

EditedText with_overrides(const ScenarioText& source, const LoadOptions& options) {
  if (EditedText valid = text_if_valid(source, {options.variant, options.overrides});
      !valid || options.overrides.empty())
    return valid;
  const std::string current = migration::editable_text(source.text);
  const YamlNode file = parse_map(current).value_or(empty_map());
  // With overrides, the loader ignores a sentence or a claim that names a removed part. In a file, that is an error.
  const YamlPath result{"result"}, claim{"show", "claim"};
  EditedText text;
  for (const std::vector<YamlPath>& outdated :
       std::vector<std::vector<YamlPath>>{{}, {result}, {claim}, {result, claim}})
    for (const Way way : {Way::natural, Way::strict}) {
      text = with_tree_and_notes(current, overridden_tree(file, options, way), outdated);
      if (!text) continue;
      ScenarioText edited = source;
      edited.text = with_confirmations(*text, options.overrides);
      edited.text = without_idle_settings(edited).text;
      text = text_if_valid(edited, {options.variant, {}});
      if (text) return text;
    }
  return text;
}

EditedText with_unchecked_overrides(const ScenarioText& source, const LoadOptions& options) {
  if (options.overrides.empty()) return source.text;
  if (EditedText valid = with_overrides(source, options)) return valid;
  return with_edit(migration::editable_text(source.text),
                   [&](YamlNode& file) { file = overridden_tree(file, options, Way::natural); });
}

void drop_lost_paths(YamlNode& file, const YamlNode& before) {
  drop_lost_knobs(file, before);
  if (YamlEntry* variants = file.find("variants"))
    for (YamlNode& variant : variants->value.items)
      if (YamlEntry* set = variant.find("set")) {
        VariantSet kept;
        YamlNode now = file, old = before;
        for (const YamlEntry& change : set->value.entries)
          if (const bool was_valid = apply_entry(old, change); apply_entry(now, change) || !was_valid)
            kept.push_back(change);
        set->value.entries = std::move(kept);
      }
}

}  // namespace orrery::editing
