#include "scenario/language/stored_settings.h"

#include <algorithm>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "text/words.h"

namespace orrery {

namespace {

struct RemovedSetting {
  std::string_view kinds;  // separated by spaces
  std::string_view key;
  std::string_view behaviour;  // what the kind does without it
};

constexpr RemovedSetting kRemovedSettings[] = {
    {"shard", "cron", "a Redis shard always checks its peers every 100ms"},
    {"etcd zookeeper", "random_phase", "the checks for expiry always have a random phase"},
    {"publisher relay", "retry_timing", "retries are always timed as in Kafka"},
    {"publisher relay", "batch_until", "a batch always fills until it is sent"},
    {"subscriber", "extension", "leases are always extended as in Google's client libraries"}};

bool refuse_removed_key(LoadContext& load, const YamlNode& group, std::string_view key, Place place) {
  const NodeKind* kind = find_node_kind(text_at(group, "kind"));
  if (kind == nullptr || kind->parameters->find(key) != nullptr) return false;
  for (const RemovedSetting& removed : kRemovedSettings)
    if (removed.key == key && std::ranges::count(words(removed.kinds), kind->name) > 0) {
      refuse_unless_stored(load, place, fmt::format("'{}' is no longer a setting: {}", key, removed.behaviour),
                           "remove it");
      return true;
    }
  return false;
}

}  // namespace

void refuse_unless_stored(LoadContext& load, Place place, std::string text, std::string note) {
  if (load.is_stored)
    load.reporter.warning(place, std::move(text), std::string(kStoredNote));
  else
    load.reporter.error(place, std::move(text), std::move(note));
}

bool refuse_removed_path(LoadContext& load, const YamlNode& root, std::string_view path, Place place) {
  const std::vector<std::string_view> keys = parts_between(path, ".");
  const YamlNode* system = keys.size() == 3 && keys[0] == "system" ? child(root, "system") : nullptr;
  const YamlNode* group = system != nullptr ? child(*system, keys[1]) : nullptr;
  return group != nullptr && refuse_removed_key(load, *group, keys[2], place);
}

void erase_removed_settings(LoadContext& load, YamlNode& root) {
  const auto is_removed = [&](const YamlNode& knob) {
    const YamlNode* path = child(knob, "path");
    return path != nullptr && refuse_removed_path(load, root, path->text, path->place);
  };
  if (YamlEntry* knobs = root.find("knobs");
      knobs != nullptr && std::erase_if(knobs->value.items, is_removed) > 0 && knobs->value.items.empty())
    erase(root, "knobs");
  if (YamlEntry* system = root.find("system"))
    for (YamlEntry& group : system->value.entries)
      for (const RemovedSetting& removed : kRemovedSettings)
        if (const YamlEntry* entry = group.value.find(removed.key);
            entry != nullptr && refuse_removed_key(load, group.value, removed.key, entry->key_place))
          erase(group.value, removed.key);
}

}  // namespace orrery
