#include "scenario/language/manifest_scaling.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/text/words.h"
#include "parts/deployment/deployment_settings.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/manifest_actions.h"

namespace orrery {
namespace {

// The key that holds each type of metric.
constexpr std::pair<std::string_view, std::string_view> kMetricSources[] = {{"resource", "Resource"},
                                                                            {"containerResource", "ContainerResource"},
                                                                            {"pods", "Pods"},
                                                                            {"object", "Object"},
                                                                            {"external", "External"}};

// The entry as a value of the setting that the alias `at` names.
ManifestValue scaling_value(ManifestNotes& notes, const ManifestPosition& map, const YamlEntry& entry,
                            const ManifestPath& at) {
  ManifestValue given{at.path, entry.value, map.below(entry)};
  given.from.at = at;
  given.value.text = declared_quantity(notes, given.from, entry.value);
  if (!at.path.ends_with("_per_instance")) check_integer(notes, entry);
  return given;
}

// The targets in `resource` or `containerResource`.
std::vector<ManifestValue> read_resource_targets(ManifestNotes& notes, const ManifestPosition& source,
                                                 const YamlNode& node) {
  const ManifestPath path{fmt::format("deployment.autoscale.metrics.{}.resource.target", text_at(node, "name"))};
  std::vector<ManifestValue> targets;
  notes.check_required(source, node);
  for (const YamlEntry& entry : node.entries)
    if (!source.type.has(entry.key)) notes.add_other_key(source, entry);
  const YamlEntry* target = node.find("target");
  if (target == nullptr) return targets;
  const ManifestPosition position = source.below(*target);
  notes.check_required(position, target->value);
  for (const YamlEntry& entry : target->value.entries) {
    if (entry.key == "type")
      notes.check_choice(entry, "Utilization AverageValue Value");
    else if (const ManifestPath at = path.below(entry.key); at.alias != nullptr)
      targets.push_back(scaling_value(notes, position, entry, at));
    else
      notes.add_other_key(position, entry);
  }
  if (targets.size() > 1) notes.refuse(position.place, "a target has either a value or a utilization");
  return targets;
}

// The entry of an item of `metrics` that holds the metric; null if there is none.
const YamlEntry* find_metric_source(ManifestNotes& notes, const ManifestPosition& position, const YamlNode& item) {
  const YamlEntry* source = nullptr;
  notes.check_required(position, item);
  for (const auto& [key, type] : kMetricSources) {
    const YamlEntry* entry = item.find(key);
    if (entry == nullptr) continue;
    if (const YamlEntry* given = item.find("type")) notes.check_choice(*given, type);
    source = source != nullptr ? source : entry;
  }
  for (const YamlEntry& entry : item.entries)
    if (!position.type.has(entry.key)) notes.add_other_key(position, entry);
  return source;
}

// `of` is the group that is measured, or `pod`. Returns false if the resource already has such a target, or one for
// other containers.
bool add_resource_target(ManifestNotes& notes, const ManifestValue& target, std::string_view resource,
                         const std::string& of) {
  const std::string of_path = fmt::format("deployment.autoscale.{}_of", resource);
  const ManifestValue *same = notes.find(target.path), *other = notes.find(of_path);
  if (same != nullptr && same->from.owner != 0) return false;
  if (other != nullptr && other->is_implied && other->value.text != of) return false;
  notes.manifest().values.push_back(target);
  notes.imply(of_path, of, target.from);
  return true;
}

}  // namespace

bool has_scaling_target(const ManifestNotes& notes) {
  return std::ranges::any_of(words("cpu memory cpu_per_instance memory_per_instance workers lag"),
                             [&](auto key) { return notes.find(fmt::format("deployment.autoscale.{}", key)); });
}

void read_metrics(ManifestNotes& notes, const ManifestPosition& position, const YamlEntry& list,
                  const std::string& container, const std::string& group) {
  if (!list.value.is_list()) return notes.refuse_value(list, "a list");
  const std::size_t mistakes = notes.manifest().mistakes.size();
  for (std::size_t i = 0; i < list.value.items.size(); ++i) {
    const YamlNode& item = list.value.items[i];
    ManifestPosition at = position.item(i, item);
    at.owner = at.keys.size();
    const YamlEntry* source = find_metric_source(notes, at, item);
    const std::string resource = source != nullptr ? text_at(source->value, "name") : "";
    const bool is_resource = source != nullptr && is_one_of(source->key, "resource containerResource");
    const bool is_modelled = is_resource && is_one_of(resource, "cpu memory");
    const std::vector<ManifestValue> targets =
        is_modelled ? read_resource_targets(notes, at.below(*source), source->value) : std::vector<ManifestValue>();
    if (source == nullptr || (is_resource && resource.empty()) || (is_modelled && targets.empty())) {
      notes.add_mistake(item.place,
                        "metrics: expected a resource with its name, and an averageUtilization or averageValue",
                        "the other targets are autoscale.workers and autoscale.lag");
      continue;
    }
    const std::string named = source->key == "resource" ? "pod" : text_at(source->value, "container");
    if (is_modelled && add_resource_target(notes, targets.front(), resource, named == container ? group : named))
      continue;
    notes.add_gap(text_at(item, "type"), item.place,
                  is_modelled ? fmt::format("the autoscaler already has such a target for {}", resource)
                              : "the autoscaler measures only CPU, memory, busy workers and lag",
                  is_modelled                 ? ""
                  : source->key == "external" ? "autoscale.lag"
                                              : "autoscale.workers");
  }
  if (!list.value.items.empty() && !has_scaling_target(notes) && notes.manifest().mistakes.size() == mistakes)
    notes.reporter().error(list.value.items.front().place, "metrics: only the use of cpu and memory is modelled",
                           "add autoscale.workers or autoscale.lag to stand for this metric");
}

void read_scaling_policies(ManifestNotes& notes, const ManifestPosition& rules, const YamlEntry& list) {
  if (list.value.items.empty()) return notes.refuse_value(list, "a list with at least one item");
  const ManifestPosition position = rules.below(list);
  std::vector<std::string> types, further;
  for (std::size_t i = 0; i < list.value.items.size(); ++i) {
    const YamlNode& item = list.value.items[i];
    ManifestPosition policy = position.item(i, item);
    const std::string type = text_at(item, "type");
    if (!is_one_of(type, "Pods Percent") || item.find("value") == nullptr) {
      notes.reporter().error(item.place, "policies: expected the type Pods or Percent, and a value");
      continue;
    }
    notes.check_required(policy, item);
    const bool is_first = std::ranges::count(types, type) == 0;
    types.push_back(type);
    std::string amount, period(deployment::settings().find(rules.at.path + ".percent_period")->default_text);
    for (const YamlEntry& entry : item.entries) {
      const ManifestPath at = position.at.below(type).below(entry.key);
      if (at.alias == nullptr) {
        if (entry.key != "type") notes.add_other_key(policy, entry);
        continue;
      }
      // Without its value, a policy has no meaning.
      policy.owner = entry.key == "value" ? policy.keys.size() : 0;
      ManifestValue given = scaling_value(notes, policy, entry, at);
      (entry.key == "value" ? amount : period) = given.value.text;
      if (is_first) notes.manifest().values.push_back(std::move(given));
    }
    if (!is_first) further.push_back(fmt::format("{} per {}", amount, period));
  }
  if (!further.empty())
    notes.imply(rules.at.path + ".further_limits", fmt::format("{}", fmt::join(further, ", ")), position);
}

std::string declared_quantity(ManifestNotes& notes, const ManifestPosition& position, const YamlNode& value) {
  const std::string& path = position.at.path;
  std::string text = position.at.alias != nullptr ? position.at.alias->to_declared(value.text) : value.text;
  const Parameter* setting = deployment::settings().find(path);
  if (setting == nullptr || (setting->type != ParameterType::memory && setting->type != ParameterType::cores))
    return text;
  const std::string unit = text.substr(text.find_last_of("0123456789.") + 1);
  if (position.type.is_complete() && !value.is_none() && !unit.empty() && !is_one_of(unit, "m k M G T Ki Mi Gi Ti"))
    notes.refuse(value.place, fmt::format("it has no unit {}", in_quotes(unit)), "write a unit such as 'Mi' or 'M'");
  if (text == "0" && is_within(path, "deployment.resources")) return "none";
  if (setting->type != ParameterType::memory || !text.ends_with('m')) return text;
  // The API server prints 1.2Gi as 1288490188800m. A small number, such as 400m, was meant as megabytes.
  constexpr double kSmallestMeant = 1e6;
  const auto thousandths = read_number(std::string_view(text).substr(0, text.size() - 1));
  return thousandths && *thousandths >= kSmallestMeant ? fmt::format("{:.0f}", std::ceil(*thousandths / 1000)) : text;
}

}  // namespace orrery
