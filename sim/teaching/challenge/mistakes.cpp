#include "teaching/challenge/mistakes.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/settings.h"
#include "teaching/challenge/offers.h"
#include "teaching/challenge/quantities.h"
#include "teaching/challenge/sample.h"
#include "teaching/challenge/stage.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

void check_part(const Part& part, const Sample& sample, Reporter& reporter) {
  std::string why;
  if (part.move != nullptr)
    why = fmt::format("it needs {}, and does not change a fixed group", part.move->needs);
  else if (const auto loaded = overridden(sample.trees.front(), part.overrides).and_then(load_tree); !loaded)
    why = loaded.error();
  for (const Spot& spot : part.spots.empty() ? std::vector{Spot()} : part.spots)
    if (std::ranges::none_of(sample.uses, [&](const Sample::Use& use) {
          return use.part == &part && (part.spots.empty() || use.choice.spot == spot);
        }))
      reporter.error(part.place,
                     fmt::format("the part {} never fits {}", in_quotes(part.id),
                                 part.spots.empty() ? "this system" : spot.text()),
                     why);
}

void check_setting(const OpenSetting& open, const Sample& sample, Reporter& reporter) {
  const auto has_it = [&](const YamlNode& tree) { return find_setting(tree, open.path).has_value(); };
  const auto first = std::ranges::find_if(sample.trees, has_it);
  const auto setting = find_setting(first != sample.trees.end() ? *first : sample.trees.front(), open.path);
  if (!setting) return reporter.error(open.place, setting.error().text, setting.error().note);
  if (open.values.empty() && !is_between(setting->parameter, open.low, open.low, open.high))
    reporter.error(open.place, "range: expected two valid values of a number or a quantity, the lower one first",
                   "use `values` for other settings");
  for (const std::string& value : open.values) {
    const auto load = [&](const YamlNode& tree) { return overridden(tree, {{open.path, value}}).and_then(load_tree); };
    if (std::ranges::none_of(sample.trees, [&](const YamlNode& tree) { return load(tree).has_value(); }))
      reporter.error(open.place, load(*first).error());
  }
}

// The names of groups whose absence from a design is no error.
std::vector<YamlNode> optional_groups(const Stage& stage) {
  std::vector<YamlNode> names;
  for (const char* list : {"faults", "goals"})
    for (const YamlNode* item : items_at(stage.node, list))
      for (const char* condition : {"if_group", "unless_group"})
        if (const YamlNode* name = child(*item, condition)) names.push_back(*name);
  if (const YamlNode* set = child(stage.node, "set"))
    for (const YamlEntry& change : set->entries)
      if (const std::string group = spot_of_path(change.key).group;
          !group.empty() && set->find("system." + group) == nullptr)
        names.push_back(text_node(group, change.key_place));
  return names;
}

void check_group_names(const Challenge& challenge, const Sample& sample, Reporter& reporter) {
  std::set<std::string_view> groups;
  for (const YamlNode& tree : sample.trees)
    for (const YamlEntry& group : child(tree, "system")->entries) groups.insert(group.key);
  const auto check = [&](const YamlNode& name) {
    if (!groups.contains(name.text))
      reporter.error(name.place, fmt::format("no design has a group {}", found_text(name)),
                     "expected " + one_of({groups.begin(), groups.end()}));
  };
  const YamlNode root = parse_map(challenge.source).value_or(empty_map());
  for (const YamlNode* name : items_at(root, "fixed")) check(*name);
  for (const Stage& stage : challenge.stages) std::ranges::for_each(optional_groups(stage), check);
}

void check_accepted_harms(const Stage& stage, const Challenge& challenge, const Sample& sample, Reporter& reporter) {
  for (const YamlNode* item : items_at(stage.node, "accept")) {
    const std::optional<HarmName> name = read_harm_name(item->text);
    const auto accepts = [&](const YamlNode& tree) {
      const auto scenario = load_scenario_text(stage_text(challenge, stage, {{}, tree}));
      return !scenario || std::ranges::count(scenario->accepted, name) > 0;
    };
    if (name && std::ranges::none_of(sample.trees, accepts))
      reporter.error(item->place, fmt::format("accept: no design has {} {}",
                                              name->harm == SevereHarm::violations ? "an invariant" : "a group",
                                              in_quotes(name->subject)));
  }
}

}  // namespace

std::string mistakes_of(const Challenge& challenge) {
  Reporter reporter;
  reporter.add_source(challenge.path, challenge.source);
  const Sample sample = sample_of(challenge);
  for (const Part& part : challenge.parts) check_part(part, sample, reporter);
  for (const OpenSetting& open : challenge.settings) check_setting(open, sample, reporter);
  check_group_names(challenge, sample, reporter);
  for (const Stage& stage : challenge.stages) check_accepted_harms(stage, challenge, sample, reporter);
  for (const YamlNode& tree : sample.trees)
    for (const Stage& stage : challenge.stages) check_stage(challenge, stage, {{}, tree}, reporter);
  return reporter.errors().str();
}

}  // namespace orrery::challenge
