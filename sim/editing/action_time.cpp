#include "editing/action_time.h"

#include <algorithm>

#include "core/value_text.h"
#include "editing/admin_commands.h"
#include "editing/breaks.h"
#include "run_file/closing.h"

namespace orrery::gui {

namespace {

// A first reaction can fail, as an election does after a split vote.
constexpr std::int64_t kReactions = 2;

// A time to live bears on stalls too, but it decides how stale data is, and not when a failure is noticed.
bool isWait(const Parameter& setting) {
  return (setting.effects.bears_on & harms::kStalls) != 0 &&
         (setting.effects.bears_on & harms::of(Harm::stale_reads)) == 0;
}

// Zero unless the setting is a wait, and its section is present.
Duration waitOf(const ParameterValues& values, const Parameter& setting) {
  const Parameter* outer = values.declared().find(setting.path.substr(0, setting.path.find('.')));
  if (!isWait(setting) || !values.has(setting.path) || (outer != nullptr && !values.has(outer->path))) return {};
  if (setting.type == ParameterType::duration_range) return values.duration_range(setting.path).high;
  return setting.type == ParameterType::duration ? values.duration(setting.path) : Duration();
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

std::vector<std::string> targetsOf(const Fault& fault) {
  const auto* link = std::get_if<LinkSelector>(&fault.target);
  const Selector nodes = link != nullptr ? join_selectors({link->from, link->to}) : std::get<Selector>(fault.target);
  std::vector<std::string> targets;
  for (const Selector* term : nodes.terms()) targets.push_back(term->instance.empty() ? term->group : term->instance);
  return targets;
}

// A fault is followed by its recovery. Nothing says how long a command's work takes, so it gets half of a run.
Duration timeNeeded(const Scenario& scenario, const Fault& fault) {
  const Duration usual = usualDurationIn(scenario, targetsOf(fault));
  if (fault.schedule.lasts) return *fault.schedule.lasts + usual;
  if (fault.verb->takes == nullptr) return std::max(usual, scenario.run_for / 2);
  const auto nodes = std::ranges::count(scenario.placements, targetsOf(fault).front(), &Scenario::Placement::group);
  return fault.verb->takes(std::max<std::size_t>(1, static_cast<std::size_t>(nodes)), fault.options) + usual;
}

}  // namespace

Duration reactionTime(const Scenario& scenario, const std::vector<std::string>& targets) {
  const auto isTarget = [&](std::string_view group) {
    return std::ranges::any_of(scenario.placements, [&](const Scenario::Placement& one) {
      return one.group == group && std::ranges::count(targets, one.node) + std::ranges::count(targets, group) > 0;
    });
  };
  Duration longest;
  for (const Group& group : scenario.groups) {
    if (isTarget(group.name))
      for (const Parameter& setting : group.values.declared())
        if (isWait(setting) && setting_has_effect(*system_of(group.values).find(group.name), setting.path))
          longest = std::max(longest, waitOf(group.values, setting));
    for (const auto& call : group.values.calls())
      if (isTarget(call.target))
        for (const Parameter& setting : call.policies.declared())
          longest = std::max(longest, waitOf(call.policies, setting));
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
    Duration end;
    for (const Fault& fault : scenario->faults)
      if (fault.is_enabled && std::ranges::count(file.info().faults, fault.id, &RunInfo::FaultInfo::id) == 0)
        end = std::max(end, at.since_start() + timeNeeded(*scenario, fault));
    if (end > scenario->run_for) settings.push_back("run_for=" + duration_text(roundedUp(end)));
  }
  return overridesWith(file, settings, faults, at);
}

}  // namespace orrery::gui
