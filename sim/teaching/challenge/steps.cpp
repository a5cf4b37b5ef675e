#include "teaching/challenge/steps.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/knob_values.h"
#include "teaching/challenge/normal_form.h"
#include "teaching/challenge/owners.h"
#include "teaching/challenge/quantities.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

// It bounds the size of a system whose parts are free.
constexpr std::int64_t kUnitsMax = 32;

std::vector<std::string> added_groups(const YamlNode& before, const Choice& offer) {
  std::vector<std::string> names;
  for (const auto& [path, value] : offer.overrides)
    if (const Spot spot = spot_of_path(path); path == "system." + spot.group && !has_spot(before, spot))
      names.push_back(spot.group);
  return names;
}

// A part whose new groups are all missing from the goal is not in the design.
bool may_want(const Goal& goal, const std::vector<std::string>& added) {
  return added.empty() || std::ranges::any_of(added, [&](const std::string& group) { return goal.has({group}); });
}

// One for each allowed value that equals the goal's.
std::vector<Step> setting_steps(const OpenSetting& open, const Setting& setting, const YamlNode& tree,
                                const std::shared_ptr<const Goal>& goal) {
  const std::string before = value_or_default(tree, open.path, setting), given = goal->value(open.path, setting);
  std::vector<std::string> values = open.values;
  if (!open.low.empty() && is_between(setting.parameter, given, open.low, open.high)) values = {given};
  std::vector<Step> steps;
  for (const std::string& value : values) {
    const auto changed = overridden(tree, {{open.path, value}});
    if (!changed) continue;
    const std::int64_t price = price_of_change(open, setting, before, value);
    Step step{*changed, normal_form(*changed), goal, {.price = price, .tunable = {open.path}}};
    if (price == 0) step.turn = Step::Turn::free_setting;
    if (!differ_at(step.normal, goal->normal, keys_from_path(setting.spelling.declared)))
      steps.push_back(std::move(step));
  }
  return steps;
}

}  // namespace

void StepMaker::add_part(const Part& part, const Choice& offer, bool chooses_names) {
  const std::vector<std::string> groups = added_groups(system_.tree, offer);
  if (!touches_difference(offer) || (!chooses_names && !may_want(*goal_, groups))) return;
  const auto tree = overridden(system_.tree, offer.overrides);
  if (!tree) return;
  Step suggested{*tree, {}, goal_, {.part = &part, .spot = offer.spot, .price = part.price, .groups = groups}};
  if (chooses_names && !groups.empty()) suggested.goal = with_best_names(goal_, normal_form(*tree), groups);
  if (!may_want(*suggested.goal, groups)) return;
  const bool is_policy_move = part.move != nullptr && only_sets_values(system_.tree, offer);
  const std::vector<FreeValue> free = free_values(challenge_, part, offer, system_.tree, *tree);
  for (const FreeValue& one : free) suggested.placed.tunable.push_back(one.path);
  if (is_policy_move && !is_asked_for(offer, suggested.placed.tunable)) return;
  if (is_policy_move && !free.empty()) suggested.turn = Step::Turn::policy;
  suggested.normal = normal_form(*tree);

  Step step = suggested;
  for (const FreeValue& one : free) choose_value(step, one);
  apply_open_settings(step, suggested);
  if (differ_at(step.tree, suggested.tree, {"system"})) step.normal = normal_form(step.tree);
  step.retuning = distance(step.normal, suggested.normal);
  // If one of its numbers is invalid, the rest of the part must not look forbidden.
  if (step.retuning > 0 && !is_policy_move) steps_.push_back(std::move(suggested));
  steps_.push_back(std::move(step));
}

// Most offers concern only groups and calls that already equal the goal's, and this is the quickest way to drop them.
bool StepMaker::touches_difference(const Choice& offer) const {
  return std::ranges::any_of(offer.overrides, [&](const auto& change) {
    const Spot spot = spot_of_path(change.first);
    if (spot.group.empty() || !has_spot(normal_, spot)) return true;
    return differ_at(normal_, goal_->normal, keys_of(spot));
  });
}

// A section makes its part. So a shorter timeout alone is no breaker, although a breaker brings one.
bool StepMaker::is_asked_for(const Choice& offer, const std::vector<std::string>& tunable) const {
  const auto is_changed = [&](const std::string& path) {
    return goal_->has(spot_of_path(path)) && differ_at(normal_, goal_->normal, keys_from_path(path));
  };
  const auto& [own, value] = offer.overrides.front();
  if (std::ranges::count(tunable, own) == 0) return true;
  return value.starts_with('{') ? is_changed(own) : std::ranges::any_of(tunable, is_changed);
}

void StepMaker::choose_value(Step& step, const FreeValue& free) {
  const Goal& goal = *step.goal;
  const YamlPath keys = keys_from_path(free.path);
  if (!goal.has(spot_of_path(free.path)) || (free.is_number && !differ_at(step.normal, goal.normal, keys))) return;
  const auto setting = find_setting(step.tree, free.path);
  if (!setting || (!free.most.empty() && setting->parameter == nullptr)) return;
  const std::string value = goal.value(free.path, *setting);
  // Without its number, a setting is switched off or incomplete.
  if (free.is_number && !has_digit(value) && yaml_at(goal.normal, keys) == nullptr) return;
  if (!free.most.empty() && !is_between(setting->parameter, value, free.least, free.most))
    refusals_[free.path] =
        free.least.empty() ? fmt::format("expected {} of at most {}", a_type_text(setting->parameter->type), free.most)
                           : fmt::format("it must be {} to {}", free.least, free.most);
  else if (!free.is_number)
    goal.copy_value_to(step.tree, keys);
  else if (yaml_at(goal.expanded, keys) == nullptr)
    copy_value(step.tree, empty_map(), setting->keys);
  else if (auto tree = overridden(step.tree, {{free.path, value}}))
    step.tree = *std::move(tree);
}

// The author's range also binds a setting of a part.
void StepMaker::apply_open_settings(Step& step, const Step& suggested) const {
  for (const OpenSetting& open : challenge_.settings) {
    const auto setting = find_setting(suggested.tree, open.path);
    if (!setting) continue;
    copy_value(step.tree, suggested.tree, setting->keys);
    if (open.price > 0 || !differ_at(normal_, suggested.normal, keys_from_path(setting->spelling.declared))) continue;
    if (!differ_at(suggested.normal, step.goal->normal, keys_from_path(setting->spelling.declared))) continue;
    if (!is_unlocked(challenge_, open, placed_) && !belongs_to(challenge_, open, step.placed)) continue;
    if (std::vector<Step> set = setting_steps(open, *setting, step.tree, step.goal); !set.empty())
      step.tree = std::move(set.front().tree);
  }
}

void StepMaker::add_capacity(const Part& part, Choice offer) {
  const std::string path = offer.overrides.front().first;
  const auto setting = find_setting(system_.tree, path);
  if (!setting || !goal_->has({offer.spot.group})) return;
  const std::int64_t now = capacity_of(system_, part, offer.spot.group), unit = unit_of(part, now);
  const std::int64_t amount = read_integer(goal_->value(path, *setting)).value_or(0), most = now + (kUnitsMax * unit);
  if (amount < now || amount > most) refusals_[path] = fmt::format("it must be {} to {}", now, most);
  if (amount <= now || amount > most) return;
  for (auto& [paired, value] : offer.overrides) value = std::to_string(amount);
  const auto tree = overridden(system_.tree, offer.overrides);
  if (!tree) return;
  const std::int64_t units = (amount - now + unit - 1) / unit;
  const Placed placed{&part, offer.spot, units, units * part.price, {path}, {}, unit};
  steps_.push_back({*tree, normal_form(*tree), goal_, placed});
}

void StepMaker::add_setting(const OpenSetting& open) {
  const auto setting = find_setting(system_.tree, open.path);
  if (!setting) return;
  // Writing a default can still add the section around it.
  if (editing::givenValue(system_.tree, open.path) == goal_->value(open.path, *setting)) return;
  std::vector<Step> steps = setting_steps(open, *setting, system_.tree, goal_);
  if (!steps.empty() && !is_unlocked(challenge_, open, placed_)) {
    refusals_[open.path] = "it needs " + needed_part_text(challenge_, open);
    return;
  }
  if (steps.empty())
    refusals_[open.path] =
        (open.values.empty() && setting->parameter != nullptr && is_list(*setting->parameter) ? "each number must be "
                                                                                              : "it must be ") +
        open.allowed_text();
  std::ranges::move(steps, std::back_inserter(steps_));
}

}  // namespace orrery::challenge
