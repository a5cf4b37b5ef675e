#include "scenario/faults/read_version.h"

#include <algorithm>
#include <memory>

#include <fmt/format.h>

#include "engine/faults/rollout_control.h"
#include "parts/deployment/rollout_settings.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/faults/read_configuration.h"
#include "scenario/language/manifest_fragment.h"
#include "scenario/language/settings.h"

namespace orrery {
namespace {

// Applies the changes to a copy of the system and reads that again, so a version passes every check of a group.
class VersionReader {
 public:
  VersionReader(LoadContext& load, const YamlNode& system, const Group& group)
      : load_(load), group_(group), prefix_(fmt::format("system.{}.", group.name)) {
    put(root_, "system", system);
  }

  void read(const YamlNode& set, Fault& fault) {
    policies_.place = set.place;
    const YamlNode translated = with_declared_names(set);
    for (const YamlEntry& entry : translated.entries) change(entry.key, entry);
    GroupVersion version;
    if (!policies_.entries.empty()) version.policies = read_configuration(load_, policies_, group_);
    if (load_.reporter.has_errors()) return;
    version.values = changed_values(set.place);
    fault.set = changes_;
    fault.set.insert(fault.set.end(), version.policies.begin(), version.policies.end());
    fault.version = std::make_shared<const GroupVersion>(std::move(version));
  }

 private:
  // The path of a manifest's probe becomes an operation only if the group handles that.
  YamlNode with_declared_names(YamlNode set) const {
    const YamlNode* handles = node_at_keys(root_, {"system", group_.name, "handles"});
    const bool borrows = handles != nullptr && set.find("handles") == nullptr;
    if (borrows) put(set, "handles", *handles);
    YamlNode root = empty_map();
    put(root, "system", empty_map());
    YamlNode& system = root.entries.front().value;
    put(system, group_.name, std::move(set));
    translate_manifests(load_, root);
    if (borrows) erase(system.entries.front().value, "handles");
    return system.entries.front().value;
  }

  // A map changes only the settings that it names.
  void change(const std::string& path, const YamlEntry& entry) {
    const auto setting = find_setting(root_, prefix_ + path);
    if (!setting) return load_.reporter.error(entry.key_place, "set: " + setting.error().text, setting.error().note);
    const Parameter* parameter = setting->argument.of != nullptr ? setting->argument.of : setting->parameter;
    if (parameter == nullptr && !entry.value.entries.empty()) {
      for (const YamlEntry& below : entry.value.entries) change(path + "." + below.key, below);
      return;
    }
    const std::string declared = setting->spelling.declared.substr(prefix_.size());
    if (declared.starts_with("calls.") && has_all_policies(*group_.kind))
      return policies_.entries.push_back({path, entry.key_place, entry.value});
    if (!deployment::can_differ_by_version(declared, parameter))
      return load_.reporter.error(
          entry.key_place, fmt::format("set: a new version of '{}' cannot change {}", group_.name, in_quotes(path)),
          "it can change processing times, error_rate, workers, queue, call policies, probes, limits and memory");
    if (std::ranges::count(declared_paths_, declared) > 0)
      return load_.reporter.error(entry.key_place, fmt::format("set: {} is given twice", in_quotes(declared)));
    declared_paths_.push_back(declared);
    places_.push_back(entry.value.place);
    apply_setting(root_, *setting, entry.value);
    changes_.push_back({path, flow_text(entry.value)});
  }

  ParameterValues changed_values(Place place) {
    Reporter found = load_.reporter;
    LoadContext load{found, load_.directory};
    translate_manifests(load, root_);
    static const language::Section only_system{"", "", {language::scenario.find("system"), 1}};
    const ReadSystem system = read_system(load, Fields(load, root_, only_system, "", place)).value_or(ReadSystem());
    for (Reporter::Found one : found.found()) {
      if (std::ranges::count(load_.reporter.found(), one) > 0) continue;
      if (std::ranges::count(places_, one.place) == 0) one.place = place;
      one.text += " (in the new version)";
      load_.reporter.add(std::move(one));
    }
    // A new version's error rate also raises those of its handlers.
    std::erase_if(load.conditional, [](const ConditionalSetting& one) { return one.name == "error_rate"; });
    load_.conditional.insert(load_.conditional.end(), load.conditional.begin(), load.conditional.end());
    for (const auto& input : load.inputs)
      if (std::ranges::none_of(load_.inputs, [&](const auto& known) { return known.first == input.first; }))
        load_.inputs.push_back(input);
    for (const ReadGroup& read : system.groups)
      if (read.group.name == group_.name) return read.group.values;
    return group_.values;
  }

  LoadContext& load_;
  const Group& group_;
  const std::string prefix_;
  YamlNode root_ = empty_map(), policies_ = empty_map();
  std::vector<std::string> declared_paths_;
  std::vector<Place> places_;
  std::vector<ConfigurationChange> changes_;
};

}  // namespace

void read_version(LoadContext& load, const YamlNode& set, const YamlNode& system, const Group& group, Fault& fault) {
  if (set.entries.empty())
    return load.reporter.error(
        set.place, fmt::format("set: expected a map such as {{ error_rate: 50% }}, found {}", found_text(set)));
  VersionReader(load, system, group).read(set, fault);
}

}  // namespace orrery
