#include "scenario/migration/removed_settings.h"

#include <algorithm>
#include <optional>

#include "base/text/words.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery::migration {

namespace {

// The kinds and the keys are separated by spaces.
constexpr std::pair<std::string_view, std::string_view> kRemovedKeys[] = {
    {"shard", "cron"},
    {"etcd zookeeper", "random_phase"},
    {"publisher relay", "retry_timing batch_until"},
    {"subscriber", "extension"}};
constexpr std::string_view kGapSettings = "projection.gaps projection.gap_timeout projection.gap_clock";
constexpr std::string_view kDefaultAckDeadline = "10s";

bool is_listed(std::string_view list, std::string_view word) { return std::ranges::count(words(list), word) > 0; }

const YamlNode& group_named(const YamlNode& scenario, std::string_view name) {
  const YamlNode* group = yaml_at(scenario, {"system", std::string(name)});
  return group != nullptr ? *group : empty_map();
}

// The log of a Kafka topic has no gaps.
bool reads_kafka_topic(const YamlNode& scenario, const YamlNode& group) {
  const std::string source = text_at(group, "subscribes_to");
  return text_at(group_named(scenario, source.substr(0, source.find('/'))), "kind") == "broker";
}

// `setting` is a dotted path below the group.
bool is_removed(const YamlNode& scenario, const YamlNode& group, std::string_view setting) {
  const std::string kind = text_at(group, "kind");
  if (kind == "read-model") return is_listed(kGapSettings, setting) && reads_kafka_topic(scenario, group);
  return std::ranges::any_of(
      kRemovedKeys, [&](const auto& row) { return is_listed(row.first, kind) && is_listed(row.second, setting); });
}

// The group of a path that leads to a removed setting; otherwise null.
const YamlNode* group_of_removed(const YamlNode& scenario, std::string_view path) {
  const std::vector<std::string_view> keys = parts_between(path, ".");
  if (keys.size() < 3 || keys[0] != "system") return nullptr;
  const YamlNode& group = group_named(scenario, keys[1]);
  return is_removed(scenario, group, path.substr(keys[0].size() + keys[1].size() + 2)) ? &group : nullptr;
}

// The value of `extension_max` that gives a subscriber the leases of this `extension`, if it needs another one.
std::optional<std::string> longest_extension(const YamlNode& group, std::string_view extension) {
  const std::string deadline = text_at(group, "ack_deadline");
  if (extension == "deadline") return deadline.empty() ? std::string(kDefaultAckDeadline) : deadline;
  if (extension != "learned" || text_at(group, "extension") != "deadline") return std::nullopt;
  return child(group, "extension_max") != nullptr ? text_at(group, "extension_max") : "none";
}

// False if nothing replaces the change.
bool migrate_change(const YamlNode& scenario, std::string& path, std::string& value) {
  const YamlNode* group = group_of_removed(scenario, path);
  if (group == nullptr) return true;
  const auto longest = longest_extension(*group, value);
  if (!longest) return false;
  path += "_max";
  value = *longest;
  return true;
}

void drop_from_variant(const YamlNode& scenario, YamlNode& variant) {
  YamlEntry* set = variant.find("set");
  if (set == nullptr) return;
  for (YamlEntry& change : std::exchange(set->value.entries, {}))
    if (migrate_change(scenario, change.key, change.value.text) && set->value.find(change.key) == nullptr)
      set->value.entries.push_back(std::move(change));
}

void drop_from_section(const YamlNode& scenario, const YamlNode& group, const std::string& prefix, YamlNode& section) {
  std::erase_if(section.entries,
                [&](const YamlEntry& entry) { return is_removed(scenario, group, prefix + entry.key); });
}

void drop_from_group(const YamlNode& scenario, const YamlNode& before, YamlNode& group) {
  if (const YamlNode* extension = child(before, "extension");
      extension != nullptr && is_removed(scenario, before, "extension"))
    if (const auto longest = longest_extension(before, extension->text))
      put(group, "extension_max", text_node(*longest, extension->place), "extension");
  drop_from_section(scenario, before, "", group);
  if (YamlEntry* projection = group.find("projection"))
    drop_from_section(scenario, before, "projection.", projection->value);
}

}  // namespace

void drop_removed_settings(YamlNode& scenario) {
  const YamlNode before = scenario;  // the changes refer to the groups as they were
  if (YamlEntry* variants = scenario.find("variants"))
    for (YamlNode& variant : variants->value.items) drop_from_variant(before, variant);
  const auto is_removed_knob = [&](const YamlNode& knob) {
    return group_of_removed(before, text_at(knob, "path")) != nullptr;
  };
  if (YamlEntry* knobs = scenario.find("knobs");
      knobs != nullptr && std::erase_if(knobs->value.items, is_removed_knob) > 0 && knobs->value.items.empty())
    erase(scenario, "knobs");
  if (YamlEntry* system = scenario.find("system"))
    for (YamlEntry& group : system->value.entries) drop_from_group(before, group_named(before, group.key), group.value);
}

void drop_removed_overrides(const YamlNode& scenario, std::vector<Override>& overrides) {
  for (Override& change : std::exchange(overrides, {}))
    if (migrate_change(scenario, change.first, change.second)) overrides.push_back(std::move(change));
}

}  // namespace orrery::migration
