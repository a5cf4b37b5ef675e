#include "scenario/language/path_hint.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/faults/read_faults.h"
#include "scenario/language/settings.h"

namespace orrery {

namespace {

using PathKeys = std::vector<std::string>;

// The maps that can hold a setting: the groups, their calls, the faults and the network.
std::vector<PathKeys> setting_owners(const YamlNode& root) {
  std::vector<PathKeys> owners;
  if (const YamlNode* system = child(root, "system"))
    for (const YamlEntry& group : system->entries) {
      owners.push_back({"system", group.key});
      if (const YamlNode* calls = child(group.value, "calls"))
        for (const YamlEntry& call : calls->entries) owners.push_back({"system", group.key, "calls", call.key});
    }
  const std::vector<const YamlNode*> faults = items_at(root, "faults");
  for (std::size_t i = 0; i < faults.size(); ++i) owners.push_back({"faults", fault_id(*faults[i], i)});
  owners.push_back({"network"});
  return owners;
}

// The number of leading keys that the owner has too, in the same order.
std::size_t keys_shared(const PathKeys& keys, const PathKeys& owner) {
  std::size_t shared = 0;
  for (const std::string& key : owner)
    if (shared + 1 < keys.size() && keys[shared] == key) ++shared;
  return shared;
}

}  // namespace

std::string path_hint(const YamlNode& root, std::string_view path) {
  // Each trial takes time in proportion to the size of the scenario.
  constexpr std::size_t kOwnersTried = 50, kPathsShown = 3;
  const PathKeys keys = keys_from_path(path);
  if (keys.empty()) return {};
  std::vector<PathKeys> owners = setting_owners(root);
  std::ranges::stable_sort(owners, std::greater(), [&](const PathKeys& owner) { return keys_shared(keys, owner); });
  owners.resize(std::min(owners.size(), kOwnersTried));
  std::vector<std::string> meant;
  for (PathKeys whole : owners) {
    whole.insert(whole.end(), keys.begin() + static_cast<std::ptrdiff_t>(keys_shared(keys, whole)), keys.end());
    const std::string completed = path_from_keys(whole);
    if (const auto setting = find_setting(root, completed); setting && !setting->is_of_unknown_kind)
      meant.push_back(in_quotes(completed));
  }
  // The next error will say what is wrong with the rest.
  if (meant.empty() && node_at_keys(root, {"system", keys.front()}) != nullptr)
    meant.push_back(in_quotes(fmt::format("system.{}", path)));
  if (meant.empty()) return {};
  return fmt::format("did you mean {}?", one_of({meant.begin(), meant.end()}, kPathsShown));
}

}  // namespace orrery
