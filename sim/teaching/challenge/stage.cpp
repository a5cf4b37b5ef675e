#include "teaching/challenge/stage.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/text/replace.h"
#include "run/bounds.h"
#include "run/checks.h"
#include "scenario/checks/invariant_names.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/knob_values.h"
#include "scenario/language/settings.h"
#include "study/moves/instances.h"
#include "teaching/challenge/normal_form.h"
#include "teaching/challenge/offers.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

bool has_group(const YamlNode& tree, const std::string& name) { return yaml_at(tree, {"system", name}) != nullptr; }

// The faults or goals whose conditions the design meets, without those conditions.
std::vector<YamlNode> items_for(const Stage& stage, std::string_view key, const Design& design) {
  const auto has_named = [&](const YamlNode& item, std::string_view condition) {
    return has_group(design.tree, design.names.own(text_at(item, condition)));
  };
  std::vector<YamlNode> items;
  for (const YamlNode* item : items_at(stage.node, key)) {
    if (child(*item, "if_group") != nullptr && !has_named(*item, "if_group")) continue;
    if (has_named(*item, "unless_group")) continue;
    items.push_back(*item);
    for (const char* condition : {"if_group", "unless_group"}) erase(items.back(), condition);
  }
  return items;
}

bool is_single(const YamlNode& tree, const std::string& group) {
  return editing::givenValue(tree, fmt::format("system.{}.count", group)).value_or("1") == "1";
}

// The failure of one machine stays that when the design adds others.
void pin_to_first_instance(YamlNode& fault, const YamlNode& start, const YamlNode& design) {
  for (const std::string_view verb : moves::kMachineFaults)
    if (YamlEntry* hit = fault.find(verb))
      if (std::string& group = hit->value.text;
          has_group(start, group) && is_single(start, group) && !is_single(design, group))
        group += "-1";
}

// The groups, or else the invariants, that can be the subject of such a harm.
std::vector<std::string> harm_subjects(const YamlNode& tree, SevereHarm harm) {
  const auto scenario = load_tree(tree);
  if (!scenario || scenario->groups.empty()) return {};
  if (harm == SevereHarm::violations) return invariant_names(system_of(scenario->groups.front().values));
  std::vector<std::string> groups;
  groups.reserve(scenario->groups.size());
  for (const Group& group : scenario->groups) groups.push_back(group.name);
  return groups;
}

// A stage may also accept the harms of a group or an invariant that only a part adds.
void put_accepted_harms(YamlNode& tree, const Stage& stage) {
  std::vector<YamlNode> harms;
  for (const YamlNode* item : items_at(stage.node, "accept"))
    if (const std::optional<HarmName> name = read_harm_name(item->text);
        !name || name->subject.empty() || std::ranges::count(harm_subjects(tree, name->harm), name->subject) > 0)
      harms.push_back(*item);
  if (!harms.empty()) put(tree, "accept", list_node(std::move(harms)));
}

// With the challenge's names.
YamlNode stage_tree(const Challenge& challenge, const Stage& stage, const Design& design, Reporter& reporter) {
  YamlNode tree = design.names.given(design.tree);
  put(tree, "title", text_node(stage.title));
  erase(tree, "story");
  put(tree, "seed", text_node(std::to_string(stage.seeds[0])), "system");
  std::vector<YamlNode> faults = items_for(stage, "faults", design), goals = items_for(stage, "goals", design);
  for (YamlNode& fault : faults) pin_to_first_instance(fault, challenge.start_tree, tree);
  for (YamlNode& goal : goals) {
    erase(goal, "label");
    if (child(goal, "invariants") == nullptr) put(goal, "goal", text_node("true"));
  }
  if (goals.empty()) reporter.error(stage.node.place, "this stage has no goal, so it cannot judge");
  if (!faults.empty()) put(tree, "faults", list_node(std::move(faults)));
  put(tree, "expect", list_node(std::move(goals)));
  put(tree, "stage", text_node("true"));
  if (const YamlNode* set = child(stage.node, "set"))
    for (const YamlEntry& change : set->entries) {
      // A stage may also set something in a group that only a part adds.
      if (const std::string group = spot_of_path(change.key).group;
          !group.empty() && !has_group(tree, group) && change.key != "system." + group)
        continue;
      if (const auto done = set_path(tree, change.key, change.value); !done)
        reporter.error(change.key_place, done.error().text, done.error().note);
    }
  put_accepted_harms(tree, stage);
  return tree;
}

// A name must not change what a stage means. So the challenge's names stay if one of the student's is also a word of a
// fault or a goal, such as `leader`.
YamlNode with_own_names(YamlNode tree, const Names& names) {
  if (names.empty()) return tree;
  YamlNode renamed = names.own(tree);
  return is_same_tree(names.given(renamed), tree) && load_tree(renamed) ? std::move(renamed) : std::move(tree);
}

// "at least 99%"; empty for an invariant.
std::string demand_of(const YamlNode& goal) {
  const std::string least = in_prose(text_at(goal, "at_least")), most = in_prose(text_at(goal, "at_most"));
  const std::string covered = child(goal, "for") != nullptr ? " for " + text_at(goal, "for") : "";
  if (!least.empty()) return (most.empty() ? "at least " + least : fmt::format("{} to {}", least, most)) + covered;
  return (most.empty() ? text_at(goal, "is") : most == "0" ? most : "at most " + most) + covered;
}

// Empty if no invariant is violated.
std::string first_breach(const RunResult& result) {
  for (const InvariantFinding& invariant : result.invariants)
    if (!invariant.breaches.empty() && !invariant.breach_is_expected)
      return breach_sentence(invariant.breaches.front());
  return {};
}

// The value that decided the verdict. If failed or unanswered requests did, it is their range.
std::string deciding_figure(const JudgedValue& numbers) {
  if (numbers.range) return range_text(numbers.unit, *numbers.range);
  if (!numbers.value) return "nothing was measured";
  const std::string figure = figure_text(numbers.unit, numbers.value);
  return numbers.left_out > 0 ? fmt::format("{} {}", figure, left_out_text(numbers.left_out)) : figure;
}

std::string figure_line(const YamlNode& goal, const Finding& finding, const std::string& breach) {
  const std::string demand = demand_of(goal), label = text_at(goal, "label");
  const bool has_held = finding.verdict == Verdict::held;
  if (!has_held && child(goal, "invariants") != nullptr && !breach.empty())
    return fmt::format("{}: no; {}", label, breach);
  const bool is_quantity = child(goal, "metric") != nullptr || child(goal, "event") != nullptr;
  if (demand.empty() || !is_quantity || !finding.numbers)
    return fmt::format("{}: {}", label, has_held ? "yes" : finding.figure);
  const std::string figure = replaced_all(deciding_figure(*finding.numbers), ".00%", "%");
  return has_held ? fmt::format("{}: {}", label, figure) : fmt::format("{}: {}; the goal is {}", label, figure, demand);
}

// Of a check that is no goal, and that did not hold.
std::string objection_line(const Check& check, const std::string& breach) {
  if (check.verdict != Verdict::failed) return "The run does not show that the data is intact";
  return check.subject == Check::Subject::harm ? "The data is damaged: " + check.figure
                                               : "A guarantee is broken: " + breach;
}

}  // namespace

ScenarioText stage_text(const Challenge& challenge, const Stage& stage, const Design& design) {
  Reporter reporter;
  reporter.add_source(challenge.path, challenge.source);
  const YamlNode tree = with_own_names(stage_tree(challenge, stage, design, reporter), design.names);
  // A stage must never run without its load or its goals.
  return {reporter.has_errors() ? "# This design does not fit the stage.\n" : document_yaml(tree),
          stage.id + ".yaml",
          fmt::format("{}/{}", challenge.name, stage.id),
          {}};
}

bool earns_points(const RunResult& result) {
  // An accepted outage also counts as a check that held, so the verdict alone is not enough.
  return verdict_of(result) == Verdict::held && std::ranges::any_of(checks_of(result), [](const Check& check) {
           return check.subject == Check::Subject::expectation && check.verdict == Verdict::held;
         });
}

std::vector<std::string> goals_of(const Stage& stage, const Design& design) {
  std::vector<std::string> lines;
  for (const YamlNode& goal : items_for(stage, "goals", design)) {
    const std::string demand = demand_of(goal);
    lines.push_back(fmt::format("{}{}{}", text_at(goal, "label"), demand.empty() ? "" : ": ", demand));
  }
  return lines;
}

std::string label_of(const Stage& stage, const Design& design, std::size_t goal) {
  return text_at(items_for(stage, "goals", design).at(goal), "label");
}

void check_stage(const Challenge& challenge, const Stage& stage, const Design& design, Reporter& reporter) {
  Design unplaced = design;
  forget_places(unplaced.tree);
  const std::size_t errors = reporter.error_count();
  const YamlNode tree = stage_tree(challenge, stage, unplaced, reporter);
  if (reporter.error_count() == errors) report_errors(tree, stage.node.place, reporter);
}

std::string summary_of(const Stage& stage, const Design& design, const Scenario& scenario, const RunResult& result) {
  const std::vector<YamlNode> goals = items_for(stage, "goals", design);
  ORRERY_CHECK(goals.size() == scenario.expectations.size(), "the scenario to be that of the stage");
  const std::string breach = first_breach(result);
  const Verdict verdict = verdict_of(result);
  if (passes(verdict) && !earns_points(result)) return kNothingChecked;
  std::vector<std::string> lines;
  // The goals are the first checks.
  const std::vector<Check> checks = checks_of(result);
  for (std::size_t i = 0; i < checks.size(); ++i) {
    if (checks[i].verdict != verdict) continue;
    if (checks[i].subject == Check::Subject::expectation)
      lines.push_back(figure_line(goals.at(i), result.expectations[i].finding, breach));
    else if (!passes(verdict) && !checks[i].is_detail)
      lines.push_back(objection_line(checks[i], breach));
  }
  lines.resize(std::min<std::size_t>(lines.size(), passes(verdict) ? 2 : 1));
  return fmt::format("{}", fmt::join(lines, ". "));
}

}  // namespace orrery::challenge
