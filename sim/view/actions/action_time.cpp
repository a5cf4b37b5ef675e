#include "view/actions/action_time.h"

#include <algorithm>

#include "base/core/value_text.h"
#include "engine/faults/heal.h"
#include "run/run_file/closing.h"
#include "scenario/editing/supervised_groups.h"
#include "view/actions/admin_commands.h"
#include "view/actions/breaks.h"

namespace orrery::view {

namespace {

// A first reaction can fail, as an election does after a split vote.
constexpr std::int64_t kReactions = 2;

// Zero unless the setting is a duration that bears on stalls and on none of `excluded`, and its section is present.
Duration waitOf(const ParameterValues& values, const Parameter& setting, unsigned excluded) {
  if ((setting.effects.bears_on & harms::kStalls) == 0 || (setting.effects.bears_on & excluded) != 0) return {};
  const Parameter* outer = values.declared().find(setting.path.substr(0, setting.path.find('.')));
  if (!values.has(setting.path) || (outer != nullptr && !values.has(outer->path))) return {};
  if (setting.type == ParameterType::duration_range) return values.duration_range(setting.path).high;
  return setting.type == ParameterType::duration ? values.duration(setting.path) : Duration();
}

// The wait before a peer takes over. Deadlines of work and lifetimes of data bear on stalls too, but detect no failure.
Duration takeoverTime(const GroupSpec& group) {
  Duration longest;
  for (const Parameter& setting : group.values.declared().own())
    if (group.count() > 1 && setting_has_effect(group, setting.path))
      longest = std::max(longest, waitOf(group.values, setting, harms::kRepeats | harms::kStale));
  return longest;
}

// A caller that would wait for longer than the run simply hangs, and that shows at once.
Duration patienceOf(const Call& call, Duration run) {
  Duration longest;
  for (const Parameter& setting : call.policies.declared())
    if (const Duration wait = waitOf(call.policies, setting, harms::of(Harm::stale_reads)); wait < run)
      longest = std::max(longest, wait);
  return longest;
}

// Rounds up to two digits.
Duration roundedUp(Duration length) {
  Duration unit = Duration::nanoseconds(1);
  while (length / unit >= 100) unit = unit * 10;
  return unit * ((length + unit - Duration::nanoseconds(1)) / unit);
}

Duration usualDurationIn(const Scenario& scenario, const std::vector<std::string>& targets) {
  return std::max(whileOf(scenario.run_for), roundedUp(reactionTime(scenario, targets) * kReactions));
}

Selector selectorOf(const Fault& fault) {
  const auto* link = std::get_if<LinkSelector>(&fault.target);
  return link != nullptr ? join_selectors({link->from, link->to}) : std::get<Selector>(fault.target);
}

bool dependsOnState(const Fault& fault) {
  const Selector nodes = selectorOf(fault);
  const auto isChosen = [](const Selector* term) { return !term->role.empty() || term->pick != Selector::Pick::all; };
  return fault.verb->objection != nullptr || fault.verb->name == kHealVerb ||
         std::ranges::any_of(nodes.terms(), isChosen);
}

// An action can take away the target of a later fault, such as the leader. That must not end the run with an error.
void excuseLaterFaults(const run_file::RunFile& file, const Scenario& scenario, Instant at,
                       std::vector<std::string>& settings) {
  const Marks marks(file);
  for (const Fault& fault : scenario.faults) {
    const auto isLater = [&](const FaultSpan& span) { return span.id == name_id(fault.id) && span.from >= at; };
    if (!fault.optional && dependsOnState(fault) && std::ranges::any_of(marks.faults(), isLater))
      settings.push_back("faults." + fault.id + ".optional=true");
  }
}

std::vector<std::string> targetsOf(const Fault& fault) {
  const Selector nodes = selectorOf(fault);
  std::vector<std::string> targets;
  for (const Selector* term : nodes.terms()) targets.push_back(term->instance.empty() ? term->group : term->instance);
  return targets;
}

// Nothing says how long a recovery or a command's work takes, so it gets half of a run.
Duration timeNeeded(const Scenario& scenario, const Fault& fault) {
  const Duration aftermath = std::max(usualDurationIn(scenario, targetsOf(fault)), scenario.run_for / 2);
  if (fault.verb->needs_supervisor)
    return fault.schedule.lasts.value_or(Duration()) +
           editing::supervisorTimes(scenario, targetsOf(fault).front()).rollout + scenario.run_for / 5;
  if (fault.verb->takes == nullptr) return fault.schedule.lasts.value_or(Duration()) + aftermath;
  const auto nodes = std::ranges::count(scenario.placements, targetsOf(fault).front(), &Scenario::Placement::group);
  return fault.verb->takes(std::max<std::size_t>(1, static_cast<std::size_t>(nodes)), fault.options) + aftermath;
}

}  // namespace

Duration reactionTime(const Scenario& scenario, const std::vector<std::string>& targets) {
  const auto isTarget = [&](std::string_view group) {
    return std::ranges::any_of(scenario.placements, [&](const Scenario::Placement& one) {
      return one.group == group && std::ranges::count(targets, one.node) + std::ranges::count(targets, group) > 0;
    });
  };
  Duration longest;
  for (const GroupSpec& group : system_of(scenario.groups.front().values).groups()) {
    if (isTarget(group.name))
      longest = std::max({longest, takeoverTime(group), editing::supervisorTimes(scenario, group.name).detection});
    for (const Call& call : group.values.calls())
      if (isTarget(call.target)) longest = std::max(longest, patienceOf(call, scenario.run_for));
  }
  return longest;
}

Duration usualDuration(const run_file::RunFile& file, const std::vector<std::string>& targets) {
  const std::optional<Scenario> scenario = run_file::scenario_of(file);
  return scenario ? usualDurationIn(*scenario, targets) : whileOf(file.info().end.since_start());
}

std::vector<std::string> overridesOfAction(const run_file::RunFile& file, std::vector<std::string> settings,
                                           const std::vector<std::string>& faults, Instant at) {
  if (const auto scenario = scenarioWith(file, overridesWith(file, settings, faults, at))) {
    const Duration shown = at.since_start() - Duration::nanoseconds(1);  // see breakTime()
    Duration end;
    for (const Fault& fault : scenario->faults)
      if (fault.is_enabled && std::ranges::count(file.info().faults, fault.id, &RunInfo::FaultInfo::id) == 0)
        end = std::max(end, shown + timeNeeded(*scenario, fault));
    excuseLaterFaults(file, *scenario, at, settings);
    if (end > scenario->run_for) settings.push_back("run_for=" + duration_text(roundedUp(end)));
  }
  return overridesWith(file, settings, faults, at);
}

}  // namespace orrery::view
