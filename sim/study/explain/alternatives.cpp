// The changes that a scenario offers itself, in its variants and knobs.
#include <algorithm>

#include <fmt/ranges.h>

#include "scenario/document/yaml_writer.h"
#include "scenario/language/settings.h"
#include "study/explain/candidates.h"
#include "study/moves/catalogue.h"

namespace orrery::explain {

namespace {

std::string value_in(const YamlNode& root, const std::string& path) {
  const auto setting = find_setting(root, path);
  if (!setting) return "none";
  if (const YamlNode* node = node_at_keys(root, setting->keys)) return override_text(*node);
  if (setting->inherited) return override_text(setting->inherited.value());
  return setting->parameter != nullptr ? std::string(setting->parameter->default_text) : "none";
}

// They take back what only the scenario's current variant sets, and then set what the other one does.
Overrides overrides_towards(const Variant& other, const Scenario& scenario, const YamlNode& without_variant) {
  const Overrides& current = std::ranges::find(scenario.variants, scenario.variant, &Variant::id)->set;
  Overrides overrides;
  for (const auto& [path, value] : current)
    if (std::ranges::count(other.set, path, &Overrides::value_type::first) == 0)
      overrides.emplace_back(path, value_in(without_variant, path));
  for (const auto& change : other.set)
    if (std::ranges::count(current, change) == 0) overrides.push_back(change);
  return overrides;
}

}  // namespace

std::vector<Candidate> alternatives_of(const Scenario& scenario) {
  std::vector<Candidate> all;
  const auto add = [&](const Overrides& overrides, std::string name, std::string detail, Candidate::Source source) {
    if (!overrides.empty() && std::ranges::count(all, overrides, &Candidate::overrides) == 0)
      all.emplace_back(Candidate{{overrides, std::move(detail)}, std::move(name)}).source = source;
  };
  Scenario plain = scenario;
  plain.variant.clear();
  const YamlNode root = moves::tree_of(scenario), without_variant = moves::tree_of(plain);
  for (const Variant& other : scenario.variants)
    if (!scenario.variant.empty())
      add(overrides_towards(other, scenario, without_variant), capitalised(other.title),
          "The settings of the variant " + other.id, Candidate::Source::variant);
  for (const Knob& knob : scenario.knobs) {
    const std::string now = value_in(root, knob.path), label = knob.label.empty() ? knob.path : knob.label;
    for (const std::string& value : knob.values.empty() ? std::vector{knob.low, knob.high} : knob.values)
      if (value != now)
        add({{knob.path, value}}, fmt::format("{}: {}", label, value), fmt::format("{} {}", knob.path, value),
            Candidate::Source::knob);
  }
  return all;
}

}  // namespace orrery::explain
