// The one rule for where a change is written while a variant is chosen: in the shared part of the file, or in the
// variant. Forms, knobs and overrides all use it.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "scenario/document/yaml_edit.h"

namespace orrery::editing {

// What a variant sets, in order. Each key is a path.
using VariantSet = std::vector<YamlEntry>;

// A file's tree, and the settings of its chosen variant.
struct LayeredTree {
  YamlNode base;
  VariantSet set;  // applies to `base`, whose own copy of the variant may be outdated

  // Not a map if a path of the variant names nothing.
  YamlNode merged() const;
};

struct TreeChange {
  YamlEntry entry;  // as a variant says it
  std::function<bool(YamlNode& root)>
      make;  // as a file without variants says it; false if the tree has no place for it
};

// The change goes into the base, unless the variant would hide it there or sets a part of its value. It then goes into
// the variant's entry that decides it, or into a new one. A change without a place in the merged tree does nothing.
LayeredTree with_change_placed(const LayeredTree& tree, const TreeChange& change, bool may_change_base = true);

// False, with the tree unchanged, if the path names nothing.
bool apply_entry(YamlNode& root, const YamlEntry& change);
// As in the loader, a policy that is switched off must also hold against a default that a later change adds.
void prepare_call_defaults(YamlNode& root, const VariantSet& changes);
// The settings that turn the map at `path` into the wanted one. Each replaces the smallest part that gives exactly
// that.
VariantSet settings_between(const YamlNode& base, const YamlNode& wanted, const YamlPath& path = {});

}  // namespace orrery::editing
