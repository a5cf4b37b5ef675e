// Paths such as `system.server.election_timeout` or `faults.leader-dies.at`: what they name in a scenario, and how a
// variant or `--set` puts something else in its place.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <tl/expected.hpp>

#include "base/core/parameters.h"
#include "scenario/document/yaml_tree.h"
#include "scenario/language/path_spelling.h"

namespace orrery {

struct Setting {
  std::vector<std::string> keys;         // of the path, spelt as in the file
  const Parameter* parameter = nullptr;  // of a single value of a declared type
  bool is_optional = false;              // `none` takes it away
  bool is_of_unknown_kind = false;       // below a group whose kind is not known: nothing can be said of it
  bool adds_fault = false;               // faults.ID, where the scenario has no fault of this name yet
  PathSpelling spelling;
  std::optional<YamlNode> inherited = {};  // of a call's policy: what `call_defaults` gives it
  // Set if the path ends in one argument of a value, as `arrivals.rate` does. `keys` then name the whole value.
  struct Argument {
    const Parameter* of = nullptr;
    std::string path = {};     // "rate"
    std::string current = {};  // "poisson rate=5/s"
  } argument = {};
};

struct SettingError {
  std::size_t offset = 0;  // into the path: where it goes wrong
  std::string text;
  std::string note;
};

// Whether the group's `deployment` can give this setting under a name of Kubernetes.
bool may_be_in_manifest(const Setting& setting);

// What the path names in the scenario with this root, whether or not the file gives it a value. `value` is what is to
// be put there: a map can add a fault, a call to an existing group or, if it has a kind or a preset, a group.
tl::expected<Setting, SettingError> find_setting(const YamlNode& root, std::string_view path,
                                                 const YamlNode* value = nullptr);

// Puts the value there, or takes away what is optional when the value is `none`. The keys on the way that the file does
// not have are made, with the value's place.
void apply_setting(YamlNode& root, const Setting& setting, YamlNode value);

// Both steps in one. After an error, the tree is unchanged.
tl::expected<void, SettingError> set_path(YamlNode& root, std::string_view path, YamlNode value);

using Overrides = std::vector<std::pair<std::string, std::string>>;  // path and value, as in --set

// The map `set` of the variant with this id. Null if there is none, as for the empty id.
YamlNode* variant_set(YamlNode& file, std::string_view variant);
// The file's tree after the variant's settings and then the overrides. It skips a path that names nothing.
YamlNode tree_as_run(YamlNode file, std::string_view variant, const Overrides& overrides = {});

// Removes the knobs of the groups, calls and faults that `before` has, but that settings have since taken away.
void drop_lost_knobs(YamlNode& root, const YamlNode& before);

// The node at a setting's keys, where a fault's key is its id. Null if the file does not have these keys.
const YamlNode* node_at_keys(const YamlNode& root, const std::vector<std::string>& keys);

}  // namespace orrery
