#include "scenario/language/manifest_notes.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/text/words.h"
#include "parts/deployment/deployment_settings.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery {
namespace {

std::string keys_below_group(const ManifestPosition& map) {
  return fmt::format("{}", fmt::join(map.keys.begin() + 1, map.keys.end(), "."));
}

bool is_port(const YamlNode& value) {
  const auto number = read_integer(value.text);
  if (number && !value.is_quoted) return *number >= 1 && *number <= 65535;
  return std::ranges::any_of(value.text, [](char letter) { return letter >= 'a' && letter <= 'z'; });
}

// Every pod tolerates an unreachable node for 300 s, unless it says otherwise.
bool changes_eviction(const YamlNode& toleration) {
  const std::string key = text_at(toleration, "key"), effect = text_at(toleration, "effect");
  return (key.empty() || key.ends_with("/unreachable")) && (effect.empty() || effect == "NoExecute") &&
         text_at(toleration, "tolerationSeconds") != "300";
}

std::string own_place_note(std::string_view key) {
  const std::vector<std::string_view> types = manifest_types_with(key);
  return types.empty() ? "" : fmt::format("Kubernetes has this key in {}", one_of(types));
}

}  // namespace

bool is_one_of(std::string_view key, std::string_view list) { return std::ranges::count(words(list), key) > 0; }

bool is_within(std::string_view path, std::string_view section) {
  return path.starts_with(section) && (path.size() == section.size() || path[section.size()] == '.');
}

bool mentions(const YamlNode& node, std::string_view list) {
  const std::string text = flow_text(node);
  return std::ranges::any_of(words(list), [&](std::string_view word) { return text.find(word) != std::string::npos; });
}

YamlNode map_at(Place place) {
  YamlNode map = empty_map();
  map.place = place;
  return map;
}

ManifestPosition ManifestPosition::below(const YamlEntry& entry) const {
  ManifestPosition inner{at.below(entry.key), type.below(entry.key), keys, entry.key_place, owner};
  inner.keys.push_back(entry.key);
  return inner;
}

ManifestPosition ManifestPosition::item(std::size_t index, const YamlNode& node) const {
  ManifestPosition inner = *this;
  inner.keys.push_back(std::to_string(index));
  inner.place = node.place;
  return inner;
}

const ManifestValue* ManifestNotes::find(std::string_view path) const {
  const auto found = std::ranges::find(manifest_.values, path, &ManifestValue::path);
  return found != manifest_.values.end() && !found->value.is_none() ? &*found : nullptr;
}

void ManifestNotes::imply(std::string path, std::string text, const ManifestPosition& from) {
  manifest_.values.push_back({std::move(path), text_node(std::move(text), from.place), from, true});
}

void ManifestNotes::imply_section(std::string path, const ManifestPosition& from) {
  manifest_.values.push_back({std::move(path), map_at(from.place), from, true});
}

void ManifestNotes::add_gap(std::string name, Place place, std::string reason, std::string nearest) {
  if (!nearest.empty()) nearest.insert(0, "deployment.");
  manifest_.gaps.push_back({group_, std::move(name), place, std::move(reason), std::move(nearest)});
}

void ManifestNotes::add_mistake(Place place, std::string text, std::string note) {
  manifest_.mistakes.push_back({place, std::move(text), std::move(note)});
}

void ManifestNotes::refuse(Place place, std::string_view reason, std::string note) {
  add_mistake(place, fmt::format("Kubernetes would refuse this manifest: {}", reason), std::move(note));
}

void ManifestNotes::refuse_value(const YamlEntry& entry, std::string_view expected, std::string note) {
  add_mistake(entry.value.is_text() ? entry.value.place : entry.key_place,
              fmt::format("{}: expected {}, found {}", entry.key, expected, found_text(entry.value)), std::move(note));
}

bool ManifestNotes::check_choice(const YamlEntry& entry, std::string_view choices, std::string note) {
  if (is_one_of(entry.value.text, choices)) return true;
  refuse_value(entry, fmt::format("'{}'", fmt::join(words(choices), "' or '")), std::move(note));
  return false;
}

void ManifestNotes::check_required(const ManifestPosition& map, const YamlNode& node) {
  for (const std::string_view key : map.type.required_keys())
    if (const YamlNode* value = child(node, key); value == nullptr || value->is_null)
      refuse(map.place, fmt::format("this {} needs '{}'", map.type.name(), key));
}

void ManifestNotes::add_other_key(const ManifestPosition& map, const YamlEntry& entry) {
  if (!map.type.has(entry.key)) return refuse_key(map, entry);
  if (entry.value.kind == YamlNode::Kind::nothing) return;
  check_other_value(map, entry);
  find_gap(entry);
  const ManifestPosition inner = map.below(entry);
  if (inner.type.keys().empty()) return;
  if (entry.value.is_text()) return refuse_value(entry, "a map or a list of maps");
  add_other_keys(inner, entry.value);
}

void ManifestNotes::add_other_keys(const ManifestPosition& map, const YamlNode& node) {
  for (std::size_t i = 0; i < node.items.size(); ++i) add_other_keys(map.item(i, node.items[i]), node.items[i]);
  if (!node.is_list()) check_required(map, node);
  for (const YamlEntry& entry : node.entries) add_other_key(map, entry);
}

void ManifestNotes::check_other_value(const ManifestPosition& map, const YamlEntry& entry) {
  const YamlNode& value = entry.value;
  if (is_one_of(entry.key, "port containerPort") && !is_port(value))
    refuse(value.place, "a port must be a name, or a number between 1 and 65535");
  if (map.type.name() == "EnvVar" && !value.is_quoted &&
      (read_number(value.text) || is_one_of(value.text, "true false")))
    refuse(value.place, "this value needs quotes");
  if (is_one_of(entry.key, "activeDeadlineSeconds ephemeralContainers"))
    refuse(entry.key_place, fmt::format("a template must not have {}", entry.key));
  if (entry.key == "imagePullPolicy") check_choice(entry, "Always IfNotPresent Never");
  if (entry.key == "podManagementPolicy") check_choice(entry, "OrderedReady Parallel");
  if (entry.key == "type" && map.type.name() == "StatefulSetUpdateStrategy")
    check_choice(entry, "RollingUpdate OnDelete");
}

// All other keys describe the application, which the scenario describes by its own settings, or ask for machines and
// rights, which the model always grants.
void ManifestNotes::find_gap(const YamlEntry& entry) {
  const std::string &key = entry.key, &text = entry.value.text;
  const auto gap = [&](const char* reason, const char* nearest = "") {
    add_gap(key, entry.key_place, reason, nearest);
  };
  const bool has_items = !entry.value.items.empty();
  if ((key == "paused" && !is_one_of(text, "false False no")) || (key == "partition" && text != "0"))
    gap("a rollout always goes on until it has replaced all instances");
  if (key == "type" && text == "OnDelete")
    add_gap(text, entry.value.place, "a rollout deletes the old instances itself");
  if (key == "maxUnavailable" && text != "1") gap("a StatefulSet replaces one instance at a time");
  if (key == "revisionHistoryLimit" && text == "0") gap("`rollout-undo` always has the previous revision");
  if (key == "persistentVolumeClaimRetentionPolicy" && text_at(entry.value, "whenScaled") == "Delete")
    gap("a StatefulSet keeps its disks");
  if (key == "nodeName" ||
      (is_one_of(key, "affinity nodeSelector") && mentions(entry.value, "podAffinity /zone /region")))
    gap("the scenario places the instances, and they are spread over the group's zones");
  if (key == "schedulingGates" && has_items) gap("nothing holds a new pod back", "provision_time");
  if (key == "tolerations" && std::ranges::any_of(entry.value.items, changes_eviction))
    gap("a pod on a failed machine is removed after 5 min");
  if (key == "restartPolicyRules" && has_items) gap("the supervisor always restarts a process");
  if (key == "host" && !is_one_of(text, "localhost 127.0.0.1") && !text.empty())
    gap("a probe goes to its own instance");
  if (key == "tolerance" && !is_one_of(text, "0.1 100m"))
    gap("both directions have the same tolerance", "autoscale.tolerance");
  // autoscaling/v1 has no keys for these parts, so the API server prints them as annotations.
  for (const char* name : {"autoscaling.alpha.kubernetes.io/metrics", "autoscaling.alpha.kubernetes.io/behavior"})
    if (const YamlEntry* annotation = entry.value.find(name))
      add_gap(name, annotation->key_place, "annotations are not read, so paste autoscaling/v2");
}

void ManifestNotes::refuse_misplaced_key(const ManifestPosition& map, const YamlEntry& entry) {
  const std::string nearest = did_you_mean(entry.key, map.type.keys()), own_place = own_place_note(entry.key);
  refuse(entry.key_place, fmt::format("{} does not belong in {}", in_quotes(entry.key), keys_below_group(map)),
         own_place.empty() ? nearest : own_place);
}

void ManifestNotes::refuse_key(const ManifestPosition& map, const YamlEntry& entry) {
  const std::string& path = map.at.path;
  std::vector<std::string_view> declared;
  for (const Parameter& setting : deployment::settings()) {
    if (!setting.path.starts_with(path + ".")) continue;
    const std::string_view key = parts_between(setting.path.substr(path.size() + 1), ".")[0];
    if (std::ranges::count(declared, key) == 0) declared.push_back(key);
  }
  std::vector<std::string_view> all = declared;
  for (const auto& keys : {map.at.next_keys(), map.type.keys()})
    for (const std::string_view key : keys)
      if (std::ranges::count(all, key) == 0) all.push_back(key);
  std::string note = nearest_name(entry.key, all).empty() ? deployment_hint(entry.key) : "";
  if (note.empty()) note = own_place_note(entry.key);
  if (note.empty()) note = did_you_mean(entry.key, all);
  if (note.empty()) note = "expected " + one_of(declared.empty() ? all : declared, all.size());
  add_mistake(entry.key_place, fmt::format("unknown key {} in {}", in_quotes(entry.key), keys_below_group(map)), note);
}

Manifest ManifestNotes::finish() && {
  const std::vector<ManifestValue> all = std::move(manifest_.values);
  manifest_.values.clear();
  for (const ManifestValue& one : all) {
    const auto replaces = [&](const ManifestValue& other) {
      return !other.value.is_map() && is_within(one.path, other.path) && (!other.is_implied || &other < &one);
    };
    if (!one.is_implied || std::ranges::none_of(all, replaces)) manifest_.values.push_back(one);
  }
  // Orrery's own setting can say what a command does.
  for (UnmodelledSetting& gap : manifest_.gaps) {
    const ManifestValue* given = is_one_of(gap.name, "exec preStop") ? find(gap.nearest) : nullptr;
    gap.is_neutral = given != nullptr && !given->is_implied && given->from.at.alias == nullptr;
  }
  return std::move(manifest_);
}

}  // namespace orrery
