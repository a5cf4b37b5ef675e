#include "scenario/language/manifest_fragment.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/words.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/manifest_notes.h"
#include "scenario/language/settings.h"
#include "scenario/language/stored_settings.h"

namespace orrery {
namespace {

// Sections merge. Returns false if the map already has another value on the path.
bool insert_value(YamlNode& map, std::string_view path, const ManifestValue& given) {
  const std::size_t dot = path.find('.');
  const bool is_last = dot == std::string_view::npos;
  YamlEntry* entry = map.find(path.substr(0, dot));
  if (entry != nullptr && (is_last || !entry->value.is_map())) return entry->value.is_map() && given.value.is_map();
  if (entry == nullptr) {
    map.entries.push_back(
        {std::string(path.substr(0, dot)), given.from.place, is_last ? given.value : map_at(given.from.place)});
    entry = &map.entries.back();
  }
  return is_last || insert_value(entry->value, path.substr(dot + 1), given);
}

void translate_group(Reporter& reporter, YamlNode& group, const Manifest& manifest) {
  if (YamlEntry* section = group.find("deployment")) section->value.entries.clear();
  for (const ManifestValue& given : manifest.values)
    if (!insert_value(group, given.path, given))
      reporter.error(given.from.place,
                     fmt::format("{} sets {}, which the group already has under another name; remove one",
                                 in_quotes(given.from.keys.back()), given.path));
}

}  // namespace

std::vector<std::string_view> manifest_keys(const std::string& path) {
  ManifestType type = ManifestType::of_object(empty_map());
  for (const std::string_view key : parts_between(path, "."))
    if (key != "deployment") type = type.below(key);
  std::vector<std::string_view> keys = ManifestPath{path}.next_keys();
  if (path == "deployment") keys.emplace_back("items");
  for (const std::string_view key : type.keys())
    if (std::ranges::count(keys, key) == 0) keys.push_back(key);
  return keys;
}

void translate_manifests(LoadContext& load, YamlNode& root) {
  YamlEntry* system = root.find("system");
  if (system == nullptr) return;
  // All are read first, because a sidecar's container is in another group.
  std::vector<std::pair<YamlNode*, Manifest>> manifests;
  for (YamlEntry& group : system->value.entries)
    if (Manifest manifest = read_manifest(system->value, group, load.reporter); manifest.has_manifest_names)
      manifests.emplace_back(&group.value, std::move(manifest));
  for (const auto& [group, manifest] : manifests) {
    translate_group(load.reporter, *group, manifest);
    std::ranges::copy(manifest.gaps, std::back_inserter(load.unmodelled));
    for (const ManifestMistake& one : manifest.mistakes) refuse_unless_stored(load, one.place, one.text, one.note);
    // A request is for the scheduler too, so it gets no warning if no autoscaler reads it.
    for (const ManifestValue& given : manifest.values)
      if (is_within(given.path, "deployment.resources.requests")) load.conditional.emplace_back(given.from.place, "");
  }
}

}  // namespace orrery
