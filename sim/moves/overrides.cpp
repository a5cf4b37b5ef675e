// The overrides are first placed in the file's tree, and the text is then edited to match that tree.
#include "moves/overrides.h"

#include <algorithm>
#include <optional>

#include "editing/yaml_patch.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/call_defaults.h"
#include "scenario/language/settings.h"

namespace orrery::moves {

namespace {

// What a variant sets, in order. Each key is a path.
using VariantSet = std::vector<YamlEntry>;

bool apply_entry(YamlNode& root, const YamlEntry& change) {
  const auto setting = find_setting(root, change.key, &change.value);
  if (setting) apply_setting(root, *setting, change.value);
  return setting.has_value();
}

// As in the loader, a policy that is switched off must also hold against a default that a later change adds.
void prepare_call_defaults(YamlNode& root, const VariantSet& changes) {
  const auto is_default = [](const YamlEntry& change) { return change.key.starts_with(kCallDefaults); };
  if (root.find(kCallDefaults) == nullptr && std::ranges::any_of(changes, is_default))
    put(root, kCallDefaults, empty_map(), "system");
}

// A file's tree, and the settings of its chosen variant.
struct LayeredTree {
  YamlNode base;
  VariantSet set;

  // Not a map if a path of the variant names nothing.
  YamlNode merged() const {
    YamlNode root = base;
    prepare_call_defaults(root, set);
    for (const YamlEntry& change : set)
      if (!apply_entry(root, change)) return {};
    return root;
  }
};

// Always exact, but it repeats whole sections in the variant.
VariantSet differing_sections(const YamlNode& base, const YamlNode& wanted) {
  VariantSet set;
  for (const YamlEntry& section : wanted.entries)
    if (const YamlNode* old = child(base, section.key);
        old == nullptr || !is_same_tree(*old, section.value, {section.key}))
      set.push_back(section);
  for (const YamlEntry& section : base.entries)
    if (wanted.find(section.key) == nullptr) set.push_back({section.key, {}, text_node("none")});
  return set;
}

// Tries the places for a change, the most natural first, until one gives the same tree as the override does.
LayeredTree with_change_placed(LayeredTree tree, const YamlEntry& change, bool may_change_base) {
  const YamlNode before = tree.merged();
  YamlNode wanted = before;
  apply_entry(wanted, change);
  if (is_same_tree(before, wanted)) return tree;
  const auto fits = [&](const LayeredTree& tried) { return is_same_tree(tried.merged(), wanted); };
  const auto prefix_of = [&](const YamlEntry& entry) { return spell_path(before, entry.key).declared + "."; };
  const std::string prefix = prefix_of(change);

  // A replaced map includes what the variant sets inside it, which must not reach the other variants.
  const auto is_inside = [&](const YamlEntry& entry) { return prefix_of(entry).starts_with(prefix); };
  if (may_change_base && std::ranges::none_of(tree.set, is_inside))
    if (LayeredTree tried = tree; apply_entry(tried.base, change) && fits(tried)) return tried;

  for (std::size_t i = 0; i < tree.set.size(); ++i) {
    const YamlNode* value = node_at_keys(wanted, spell_path(wanted, tree.set[i].key).file_keys);
    LayeredTree tried = tree;
    if (prefix == prefix_of(tree.set[i]))
      tried.set[i] = change;
    else if (value != nullptr && prefix.starts_with(prefix_of(tree.set[i])))
      tried.set[i].value = *value;
    else
      continue;
    if (fits(tried)) return tried;
  }
  std::erase_if(tree.set, is_inside);
  tree.set.push_back(change);
  if (!fits(tree)) tree.set = differing_sections(tree.base, wanted);
  return tree;
}

YamlNode* variant_node(YamlNode& root, const std::string& id) {
  if (YamlEntry* variants = root.find("variants"))
    for (YamlNode& variant : variants->value.items)
      if (text_at(variant, "id") == id) return &variant;
  return nullptr;
}

// Without a chosen variant the overrides follow each variant, so what it sets in a removed part has no effect.
void drop_lost_settings(YamlNode& root) {
  YamlEntry* variants = root.find("variants");
  if (variants == nullptr) return;
  for (YamlNode& variant : variants->value.items)
    if (YamlEntry* set = variant.find("set")) {
      YamlNode merged = root;
      std::erase_if(set->value.entries, [&](const YamlEntry& change) { return !apply_entry(merged, change); });
    }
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

YamlNode overridden_tree(const YamlNode& file, const LoadOptions& options, bool may_change_base) {
  VariantSet changes;
  changes.reserve(options.overrides.size());
  for (const auto& [path, value] : options.overrides) changes.push_back({path, {}, value_node(value)});
  LayeredTree tree{file, {}};
  if (const YamlNode* variant = variant_node(tree.base, options.variant))
    if (const YamlNode* set = child(*variant, "set")) tree.set = set->entries;
  prepare_call_defaults(tree.base, changes);
  for (const YamlEntry& change : changes) tree = with_change_placed(std::move(tree), change, may_change_base);

  if (YamlNode* variant = variant_node(tree.base, options.variant); variant == nullptr) {
    drop_lost_settings(tree.base);
  } else if (!tree.set.empty() || variant->find("set") != nullptr) {
    YamlNode set = empty_map();
    set.entries = std::move(tree.set);
    put(*variant, "set", std::move(set));
  }
  drop_lost_knobs(tree.base, file);
  drop_removed_faults(tree.base);
  return std::move(tree.base);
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
  const YamlNode file = parse_map(source.text).value_or(empty_map());
  const auto write = [&](bool may_change_base) {
    return with_tree(source.text, overridden_tree(file, options, may_change_base)).and_then([&](std::string text) {
      ScenarioText edited = source;
      edited.text = std::move(text);
      return text_if_valid(edited, {options.variant, {}});
    });
  };
  const EditedText edited = write(true);
  return edited || options.variant.empty() ? edited : write(false);
}

}  // namespace orrery::moves
