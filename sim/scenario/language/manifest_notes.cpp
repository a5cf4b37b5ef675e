#include "scenario/language/manifest_notes.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "services/deployment/deployment_settings.h"
#include "text/words.h"

namespace orrery {
namespace {

// Released files may have these keys in any map, so a wrong place is no error.
constexpr std::string_view kKeysOfAnyPlace =
    "apiVersion kind metadata selector revisionHistoryLimit scaleTargetRef name image imagePullPolicy imagePullSecrets "
    "command args ports env envFrom volumes volumeMounts securityContext serviceAccountName affinity nodeSelector "
    "tolerations topologySpreadConstraints priorityClassName dnsPolicy ephemeral-storage";

std::string keys_below_group(const ManifestPosition& map) {
  return fmt::format("{}", fmt::join(map.keys.begin() + 1, map.keys.end(), "."));
}

bool is_port(const YamlNode& value) {
  const auto number = read_integer(value.text);
  if (number && !value.is_quoted) return *number >= 1 && *number <= 65535;
  return std::ranges::any_of(value.text, [](char letter) { return letter >= 'a' && letter <= 'z'; });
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

void ManifestNotes::add_caveat(std::string text, std::string path, std::string when) {
  manifest_.caveats.push_back({group_, std::move(text), std::move(path), std::move(when)});
}

void ManifestNotes::add_unmodelled(const ManifestPosition& part, std::string name) {
  if (name.empty()) name = in_quotes(part.keys.back());
  if (unmodelled_.empty()) first_unmodelled_ = part.place;
  if (std::ranges::count(unmodelled_, name) == 0) unmodelled_.push_back(std::move(name));
}

void ManifestNotes::warn_of_refusal(Place place, std::string_view reason, std::string note) {
  reporter_.warning(place, fmt::format("Kubernetes would refuse this manifest: {}", reason), std::move(note));
}

void ManifestNotes::refuse_value(const YamlEntry& entry, std::string_view expected, std::string note) {
  reporter_.error(entry.value.is_text() ? entry.value.place : entry.key_place,
                  fmt::format("{}: expected {}, found {}", entry.key, expected, found_text(entry.value)),
                  std::move(note));
}

bool ManifestNotes::check_choice(const YamlEntry& entry, std::string_view choices, std::string note) {
  if (is_one_of(entry.value.text, choices)) return true;
  refuse_value(entry, fmt::format("'{}'", fmt::join(words(choices), "' or '")), std::move(note));
  return false;
}

void ManifestNotes::check_required(const ManifestPosition& map, const YamlNode& node) {
  for (const std::string_view key : map.type.required_keys())
    if (const YamlNode* value = child(node, key); value == nullptr || value->is_null)
      warn_of_refusal(map.place, fmt::format("this {} needs '{}'", map.type.name(), key));
}

void ManifestNotes::add_other_key(const ManifestPosition& map, const YamlEntry& entry) {
  if (!map.type.has(entry.key)) {
    if (!is_one_of(entry.key, kKeysOfAnyPlace)) return refuse_key(map, entry);
    warn_of_misplaced_key(map, entry);
  }
  add_unmodelled(map.below(entry));
}

void ManifestNotes::add_other_keys(const ManifestPosition& map, const YamlNode& node, std::string_view except) {
  check_required(map, node);
  for (const YamlEntry& entry : node.entries) {
    if (entry.key == except) continue;
    if (!map.type.has(entry.key)) warn_of_misplaced_key(map, entry);
    if (entry.key == "port" && !is_port(entry.value))
      warn_of_refusal(entry.key_place, "a port must be a name, or a number between 1 and 65535");
    add_unmodelled(map.below(entry));
  }
}

void ManifestNotes::warn_of_misplaced_key(const ManifestPosition& map, const YamlEntry& entry) {
  const std::string nearest = did_you_mean(entry.key, map.type.keys()), own_place = own_place_note(entry.key);
  warn_of_refusal(entry.key_place, fmt::format("{} does not belong in {}", in_quotes(entry.key), keys_below_group(map)),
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
  reporter_.error(entry.key_place, fmt::format("unknown key {} in {}", in_quotes(entry.key), keys_below_group(map)),
                  note);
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
  if (!unmodelled_.empty())
    reporter_.warning(first_unmodelled_,
                      fmt::format("deployment: these keys of the manifest are not modelled and have no effect: {}",
                                  fmt::join(unmodelled_, ", ")));
  return std::move(manifest_);
}

}  // namespace orrery
