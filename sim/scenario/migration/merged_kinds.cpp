#include "scenario/migration/merged_kinds.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/words.h"
#include "parts/calls/policies.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"

namespace orrery::migration {

namespace {

// CHANGELOG.md has the same table.
constexpr MergedKind kMergedKinds[] = {
    {"kv-client", "client", "{ keys: uniform items=100, mix: { get: 50%, put: 50% } }", "leader session=true",
     "timeout deadline retry retry.max_attempts retry.backoff retry.jitter"},
    {"measured-raft", "raft", "{ short_logs: 2, campaign_sync: 2ms }"},
    {"row-writer", "client", "{ arrivals: once, operation: update, keys: uniform items=1, read_modify_write: true }",
     "leader", "timeout retry retry.max_attempts retry.backoff retry.jitter"},
    {"versioned-row", "service", "{ data: key-value, service_time: 0ms, disk: { sync: 0ms } }"},
};

const NodeKind* current_kind(std::string_view name) {
  const MergedKind* merged = find_merged_kind(name);
  return find_node_kind(merged != nullptr ? merged->name : name);
}

YamlNode settings_of_kind(std::string_view name) {
  const MergedKind* merged = find_merged_kind(name);
  return merged != nullptr ? value_node(merged->settings) : empty_map();
}

// An error about an added setting points at what implied it.
YamlNode placed_at(YamlNode node, Place place) {
  node.place = place;
  for (YamlEntry& entry : node.entries) entry = {entry.key, place, placed_at(entry.value, place)};
  return node;
}

// Adds a value at a dotted path, unless the map decides that setting itself.
void add_if_unset(YamlNode& map, std::string_view path, const YamlNode& value, Place place) {
  if (!map.is_map()) return;
  const std::string key(path.substr(0, path.find('.')));
  const bool is_last = key.size() == path.size();
  if (map.find(key) == nullptr)
    map.entries.insert(std::ranges::find(map.entries, "calls", &YamlEntry::key),
                       {key, place, placed_at(is_last ? value : empty_map(), place)});
  if (!is_last) add_if_unset(map.find(key)->value, path.substr(key.size() + 1), value, place);
}

// Sets the policies back that the old kind did not inherit.
void undo_defaults(const MergedKind& caller, const YamlNode& defaults, const std::string& prefix, YamlNode& call) {
  for (const YamlEntry& entry : defaults.entries) {
    const std::string path = prefix + entry.key;
    if (std::ranges::count(words(caller.policies), path) > 0)
      undo_defaults(caller, entry.value, path + ".", call);
    else if (const Parameter* policy = call_policies.find(path))
      add_if_unset(call, path, text_node(std::string(policy->default_text)), call.place);
  }
}

std::string_view former_balance(std::string_view caller_kind, const NodeKind* target) {
  const auto replication = target != nullptr ? replication_of(*target) : StoreRole::Replication::none;
  if (caller_kind == "client") return replication == StoreRole::Replication::consensus ? "round-robin" : "";
  // Of several services, the first one had the row.
  if (caller_kind == "row-writer" && target != nullptr && target->name == "service") return "pick-first";
  const MergedKind* merged = find_merged_kind(caller_kind);
  return merged != nullptr ? merged->balance : "";
}

// A metric has no `any`, `after` or `within`, and needs a bound.
void count_as_metric(YamlNode& condition) {
  if (YamlEntry* of = condition.find("of"); of != nullptr && of->value.text.starts_with("any "))
    of->value.text.erase(0, std::size("any"));
  if (const std::string after = text_at(condition, "after"); !after.empty()) {
    const auto start = read_duration(after), length = read_duration(text_at(condition, "within"));
    const std::string end =
        start && length ? to_text(*start + *length) : fmt::format("{} + {}", after, text_at(condition, "within"));
    put(condition, "during", text_node(fmt::format("{}..{}", after, end), condition.place));
    erase(condition, "after");
    erase(condition, "within");
  }
  if (std::ranges::none_of(words("at_least at_most is"), [&](auto key) { return child(condition, key) != nullptr; }))
    put(condition, "at_least", text_node("1", condition.place));
}

}  // namespace

const MergedKind* find_merged_kind(std::string_view old_name) {
  const auto* found = std::ranges::find(kMergedKinds, old_name, &MergedKind::old_name);
  return found != std::end(kMergedKinds) ? found : nullptr;
}

std::string merged_kind_note(std::string_view old_name) {
  const MergedKind* merged = find_merged_kind(old_name);
  if (merged == nullptr) return {};
  std::string note = fmt::format("the kind '{}' is now '{}'", old_name, merged->name);
  if (merged->settings != "{}") note += fmt::format(" with {}", merged->settings);
  if (!merged->balance.empty()) note += fmt::format(", and `balance: {}` in its call", merged->balance);
  return note;
}

void migrate_group_kind(YamlNode& group) {
  const MergedKind* merged = find_merged_kind(text_at(group, "kind"));
  if (merged == nullptr) return;
  YamlNode& kind = group.find("kind")->value;
  kind.text = merged->name;
  const Place place = kind.place;
  const YamlNode settings = value_node(merged->settings);
  for (const YamlEntry& setting : settings.entries) add_if_unset(group, setting.key, setting.value, place);
}

void migrate_call(std::string_view caller_kind, std::string_view target_kind, const YamlNode& call_defaults,
                  YamlNode& call) {
  const MergedKind* merged = find_merged_kind(caller_kind);
  const bool takes_all = merged == nullptr || merged->policies.empty();
  if (const std::string_view balance = former_balance(caller_kind, current_kind(target_kind));
      !balance.empty() && !(takes_all && call_defaults.find("balance") != nullptr))
    add_if_unset(call, "balance", text_node(std::string(balance)), call.place);
  if (!takes_all) undo_defaults(*merged, call_defaults, "", call);
}

void migrate_observation(std::string_view kind, std::string_view writer, YamlNode& condition) {
  const auto replace = [&](std::string_view key, std::string_view name, const char* new_key, const char* new_name) {
    if (text_at(condition, key) != name) return false;
    YamlEntry& entry = *condition.find(key);
    entry.key = new_key;
    entry.value.text = new_name;
    return true;
  };
  if (kind == "versioned-row") {
    // The version of the row was the number of its writes so far.
    if (replace("state", "version", "event", "event_stored")) erase(condition, "during");
    if (!writer.empty() && replace("event", "write_conflicted", "event", "retried"))
      condition.find("of")->value.text = writer;
  } else if (kind == "event-handler" || kind == "consumer" || kind == "subscriber") {
    replace("event", "event_retried", "event", "work_failed");
  } else if (kind == "kv-client" && replace("event", "retried", "metric", "retries")) {
    count_as_metric(condition);
  } else if (kind == "kv-client" && child(condition, "is") != nullptr &&
             replace("state", "leader_believed", "state", "role")) {
    condition.find("of")->value.text = std::exchange(condition.find("is")->value.text, "leader");
  }
}

std::vector<Override> changes_of_kind(std::string_view name, const YamlNode& group, std::string_view kind) {
  const auto path_of = [&](std::string_view key) { return fmt::format("system.{}.{}", name, key); };
  const NodeKind* now = current_kind(kind);
  std::vector<Override> changes{{path_of("kind"), std::string(now != nullptr ? now->name : kind)}};
  const YamlNode added = settings_of_kind(kind), former = settings_of_kind(text_at(group, "kind"));
  for (const YamlEntry& setting : added.entries)
    if (group.find(setting.key) == nullptr) changes.emplace_back(path_of(setting.key), override_text(setting.value));
  for (const YamlEntry& setting : former.entries) {
    const Parameter* declared = now != nullptr ? now->parameters->find(setting.key) : nullptr;
    if (declared != nullptr && group.find(setting.key) == nullptr && added.find(setting.key) == nullptr)
      changes.emplace_back(path_of(setting.key), declared->default_text);
  }
  return changes;
}

std::string unchanged_setting(std::string_view kind, std::string_view path) {
  const NodeKind* now = current_kind(kind);
  const Parameter* declared = now != nullptr ? now->parameters->find(path.substr(path.rfind('.') + 1)) : nullptr;
  return std::string(declared != nullptr ? declared->default_text : "none");
}

}  // namespace orrery::migration
