#include "study/explain/assumptions.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/text/quoted.h"
#include "scenario/document/value_marks.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/language/call_defaults.h"
#include "scenario/language/settings.h"

namespace orrery::explain {

namespace {

constexpr std::size_t kAssumptionsNamed = 3, kAssumedValueBytesMax = 24;

// The keys of the setting that a value belongs to. Steps count from 1, and a share is part of its mix.
YamlPath keys_of_setting(const YamlNode& root, YamlPath keys) {
  const YamlNode* node = &root;
  for (std::string& key : keys) {
    const YamlNode* inner = yaml_at(*node, {key});
    if (node->is_list()) key = std::to_string(inner - node->items.data() + 1);
    node = inner;
  }
  for (YamlPath outer = keys; outer.size() > 1; outer.pop_back())
    if (find_setting(root, path_from_keys(outer))) return outer;
  return keys;
}

// The file's tree after the variant and the overrides.
class OverriddenTree {
 public:
  OverriddenTree(YamlNode file, const Scenario& scenario) : root_(std::move(file)) {
    for (const Variant& variant : scenario.variants)
      if (variant.id == scenario.variant)
        for (const auto& [path, value] : variant.set) apply(path, value_node(value));
    for (const auto& [path, value] : scenario.overrides) apply(path, value_node(value));
  }

  // An override of a whole map, as in a remedy, repeats the values in it without confirming them.
  bool keeps(const YamlPath& keys, const YamlNode& value) const {
    const YamlNode* now = node_at_keys(root_, keys);
    const auto is_same = [&](std::string_view key) { return text_at(*now, key) == text_at(value, key); };
    return now != nullptr && now->text == value.text && std::ranges::all_of(kDefiningKeys, is_same) &&
           std::ranges::count(replaced_, keys) == 0;
  }

 private:
  void apply(const std::string& path, const YamlNode& value) {
    const auto setting = find_setting(root_, path, &value);
    if (!setting) return;
    apply_setting(root_, *setting, value);
    replaced_.push_back(setting->keys);
  }

  YamlNode root_;
  std::vector<YamlPath> replaced_;
};

enum class Bearing : std::uint8_t { at_origin, on_every_call, on_the_way, elsewhere };

Bearing bearing_of(const Assumption& one, const SystemGraph& system, const findings::GroupSet& way,
                   const findings::GroupSet& origins) {
  const YamlPath keys = keys_from_path(one.path);
  if (keys[0] != "system" || keys.size() == 1) return way.empty() ? Bearing::elsewhere : Bearing::on_every_call;
  const GroupSpec* group = system.find(keys[1]);
  const GroupSpec* end = keys.size() > 3 && keys[2] == "calls" ? system.find(keys[3]) : group;
  if (!way.contains(group) || !way.contains(end)) return Bearing::elsewhere;
  return origins.contains(end) ? Bearing::at_origin : Bearing::on_the_way;
}

std::size_t count_on_path(const Assumptions& all) {
  return static_cast<std::size_t>(std::ranges::count(all, true, &Assumption::is_on_path));
}

// "cart.workers (unlimited), web.calls.cart.timeout (none), web.workers (8) and 4 more"
std::string first_assumptions(const Assumptions& ranked, std::size_t count) {
  std::string text;
  for (std::size_t i = 0; i < std::min(count, kAssumptionsNamed); ++i) {
    const Assumption& one = ranked[i];
    if (i > 0) text += i + 1 == count ? " and " : ", ";
    text += one.path.substr(one.path.starts_with("system.") ? one.path.find('.') + 1 : 0);
    if (one.value.size() <= kAssumedValueBytesMax) text += fmt::format(" ({})", one.value);
  }
  return count > kAssumptionsNamed ? fmt::format("{} and {} more", text, count - kAssumptionsNamed) : text;
}

}  // namespace

Assumptions assumptions_of(const Scenario& scenario) {
  const std::vector<MarkedValue> marked = marked_values(scenario.source);
  if (marked.empty()) return {};
  const YamlNode file = parse_map(scenario.source).value_or(empty_map());
  const OverriddenTree now(file, scenario);
  Assumptions all;
  for (const MarkedValue& one : marked) {
    const std::string& section = one.path.front();
    if (one.basis != kAssumedMark || (section != "system" && section != "network" && section != kCallDefaults))
      continue;
    const YamlPath keys = keys_of_setting(file, one.path);
    const YamlNode* value = node_at_keys(file, keys);
    const std::string path = path_from_keys(keys);
    if (value != nullptr && now.keeps(keys, *value) && std::ranges::count(all, path, &Assumption::path) == 0)
      all.push_back({path, override_text(*value), one.reason, one.place.line});
  }
  return all;
}

Assumptions ranked_by_path(const Assumptions& all, const SystemGraph& system, const findings::GroupSet& harmed,
                           const findings::GroupSet& origins) {
  if (all.empty()) return {};
  findings::GroupSet way = origins;
  const auto is_origin = [&](const GroupSpec* group) { return origins.contains(group); };
  for (const GroupSpec* start : harmed)
    for (const GroupSpec* group : findings::dependencies_of(*start))
      if (origins.empty() || group == start || std::ranges::any_of(findings::dependencies_of(*group), is_origin))
        way.insert(group);
  Assumptions ranked;
  using enum Bearing;
  for (const Bearing bearing : {at_origin, on_every_call, on_the_way, elsewhere})
    for (const Assumption& one : all)
      if (bearing_of(one, system, way, origins) == bearing) ranked.emplace_back(one).is_on_path = bearing != elsewhere;
  return ranked;
}

std::string assumptions_note(const Assumptions& ranked, std::string_view result) {
  if (ranked.empty()) return {};
  const std::string head =
      fmt::format("The system still has {} assumed value{}", ranked.size(), ranked.size() == 1 ? "" : "s");
  const std::size_t on_path = count_on_path(ranked);
  if (on_path == 0) return fmt::format("{}: {}.", head, first_assumptions(ranked, ranked.size()));
  return fmt::format("{}. On the path of {}: {}.", head, result, first_assumptions(ranked, on_path));
}

std::string assumed_path_note(const Assumptions& ranked) {
  const std::size_t on_path = count_on_path(ranked);
  return on_path == 0 ? "" : fmt::format("Assumed on this path: {}.", first_assumptions(ranked, on_path));
}

nlohmann::ordered_json assumptions_json(const Assumptions& ranked) {
  auto all = nlohmann::ordered_json::array();
  for (const Assumption& one : ranked)
    all.push_back({{"path", one.path},
                   {"value", one.value},
                   {"reason", one.reason},
                   {"line", one.line},
                   {"on_path", one.is_on_path}});
  return all;
}

}  // namespace orrery::explain
