#include "scenario/editing/variant_layers.h"

#include <algorithm>
#include <utility>

#include "base/text/quoted.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/language/call_defaults.h"
#include "scenario/language/settings.h"

namespace orrery::editing {

namespace {

// A text that is being edited may have paths that name nothing, so they are counted and skipped.
struct MergedTree {
  YamlNode root;
  std::size_t skipped = 0;

  explicit MergedTree(const LayeredTree& tree) : root(tree.base) {
    prepare_call_defaults(root, tree.set);
    for (const YamlEntry& change : tree.set) skipped += apply_entry(root, change) ? 0 : 1;
  }
};

// Tries the places for a change, the most natural first, until the variant runs as the change asks.
class ChangePlacer {
 public:
  ChangePlacer(const LayeredTree& tree, const TreeChange& change)
      : tree_(tree), change_(change), before_(tree), wanted_(before_.root), prefix_(prefix_of(change.entry)) {
    if (!change.make(wanted_)) wanted_ = before_.root;
  }

  LayeredTree place(bool may_change_base) const {
    if (is_same_tree(before_.root, wanted_)) return tree_;
    LayeredTree rest = tree_;
    const bool sets_inside = std::erase_if(rest.set, [&](const YamlEntry& entry) {
                               return prefix_of(entry) != prefix_ && prefix_of(entry).starts_with(prefix_);
                             }) > 0;
    // A replaced map includes what the variant sets inside it, which must not reach the other variants.
    if (may_change_base && (!sets_inside || wanted_at(change_.entry.key) == nullptr))
      if (LayeredTree tried = rest; change_.make(tried.base) && gives(tried, wanted_)) return tried;
    for (std::size_t i = 0; i < rest.set.size(); ++i)
      if (LayeredTree tried = rest; rewrite(tried.set[i]) && fits(tried)) return tried;
    std::erase_if(rest.set, [&](const YamlEntry& entry) { return prefix_of(entry) == prefix_; });
    rest.set.push_back(change_.entry);
    if (!fits(rest)) rest.set = settings_between(rest.base, wanted_);
    return rest;
  }

 private:
  std::string prefix_of(const YamlEntry& entry) const { return spell_path(before_.root, entry.key).declared + "."; }
  const YamlNode* wanted_at(const std::string& path) const {
    return node_at_keys(wanted_, spell_path(wanted_, path).file_keys);
  }

  bool gives(const LayeredTree& tried, const YamlNode& root) const {
    const MergedTree merged(tried);
    return merged.skipped <= before_.skipped && is_same_tree(merged.root, root);
  }

  // A variant cannot take a key out of the base, so its entry spells out the default instead.
  bool fits(const LayeredTree& tried) const {
    if (gives(tried, wanted_)) return true;
    YamlNode spelled_out = before_.root;
    return apply_entry(spelled_out, change_.entry) && gives(tried, spelled_out);
  }

  // False if the entry sets neither the changed setting nor a map around it.
  bool rewrite(YamlEntry& entry) const {
    if (prefix_of(entry) == prefix_) {
      entry.key = change_.entry.key;
      entry.value = change_.entry.value;
      return true;
    }
    const YamlNode* around = prefix_.starts_with(prefix_of(entry)) ? wanted_at(entry.key) : nullptr;
    if (around == nullptr) return false;
    // The path of an added fault is its id already.
    const bool had_id = std::exchange(entry.value, *around).find("id") != nullptr;
    if (!had_id) erase(entry.value, "id");
    return true;
  }

  const LayeredTree& tree_;
  const TreeChange& change_;
  const MergedTree before_;
  YamlNode wanted_;           // before_ with the change
  const std::string prefix_;  // the change's declared path and a dot
};

}  // namespace

YamlNode LayeredTree::merged() const {
  MergedTree all(*this);
  return all.skipped == 0 ? std::move(all.root) : YamlNode();
}

LayeredTree with_change_placed(const LayeredTree& tree, const TreeChange& change, bool may_change_base) {
  return ChangePlacer(tree, change).place(may_change_base);
}

bool apply_entry(YamlNode& root, const YamlEntry& change) {
  return set_path(root, change.key, change.value).has_value();
}

void prepare_call_defaults(YamlNode& root, const VariantSet& changes) {
  const auto is_default = [](const YamlEntry& change) { return change.key.starts_with(kCallDefaults); };
  if (root.find(kCallDefaults) == nullptr && std::ranges::any_of(changes, is_default))
    put(root, kCallDefaults, empty_map(), "system");
}

VariantSet settings_between(const YamlNode& base, const YamlNode& wanted, const YamlPath& path) {
  const YamlNode *old = yaml_at(base, path), *now = yaml_at(wanted, path);
  if (old != nullptr && now != nullptr && is_same_tree(*old, *now, path)) return {};
  if (old != nullptr && now != nullptr && old->is_map()) {
    LayeredTree parts{base, {}};
    YamlNode both = *old;
    for (const YamlEntry& entry : now->entries) put(both, entry.key, {});
    for (const YamlEntry& entry : both.entries) {
      YamlPath inner = path;
      inner.push_back(entry.key);
      std::ranges::copy(settings_between(base, wanted, inner), std::back_inserter(parts.set));
    }
    const YamlNode merged = parts.merged();
    if (const YamlNode* made = yaml_at(merged, path);
        path.empty() || (made != nullptr && is_same_tree(*made, *now, path)))
      return parts.set;
  }
  return {{path_from_keys(path), {}, now != nullptr ? *now : text_node("none")}};
}

}  // namespace orrery::editing
