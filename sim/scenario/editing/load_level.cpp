#include "scenario/editing/load_level.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/input/input_report.h"
#include "parts/clients/arrivals.h"
#include "parts/kit/setting_condition.h"
#include "scenario/editing/knob_values.h"

namespace orrery::editing {
namespace {

const Parameter* arrivalsOf(const Group& group) {
  const Parameters& all = *group.kind->parameters;
  const auto found = std::ranges::find(all, &arrival_forms, &Parameter::forms);
  return found != all.end() && setting_has_effect(*system_of(group.values).find(group.name), found->path) ? &*found
                                                                                                          : nullptr;
}

std::string perSecondText(double rate) {
  return rate >= 100 ? fmt::format("{:.0f}/s", rate) : fmt::format("{:.3g}/s", rate);
}

std::int64_t scaledCount(std::int64_t count, double factor) {
  return std::max(1LL, std::llround(static_cast<double>(count) * factor));
}

// Empty for an argument that does not grow with the load.
std::string scaledArgument(const ParameterValues& arguments, const Parameter& argument, double factor) {
  if (argument.type == ParameterType::rate) return perSecondText(arguments.number(argument.path) * factor);
  if (argument.type != ParameterType::integer) return {};
  return std::to_string(scaledCount(arguments.integer(argument.path), factor));
}

}  // namespace

LoadLevel loadLevelOf(const Scenario& scenario, double factor) {
  double rate = 0;
  std::int64_t users = 0;
  bool varies = false, follows_responses = false;
  // Neither a surge nor a trace is part of the amount.
  bool is_base = std::ranges::any_of(scenario.faults, [](const Fault& one) { return one.verb->name == "overload"; });
  for (const Group& group : scenario.groups) {
    const Parameter* arrivals = arrivalsOf(group);
    if (arrivals == nullptr) continue;
    const auto& [form, arguments] = group.values.form(arrivals->path);
    double peak = 0;
    for (const Parameter& argument : arguments->declared())
      if (argument.type == ParameterType::rate) peak = std::max(peak, arguments->number(argument.path));
    rate += group.count * factor * peak * (form == "sessions" ? arguments->number("requests") : 1);
    if (form == "closed") users += group.count * scaledCount(arguments->integer("outstanding"), factor);
    varies |= form == "burst" || form == "ramp";
    follows_responses |= form == "closed" || form == "sessions";
    is_base |= form == "trace";
  }
  if (rate == 0) return {static_cast<double>(users), counted_noun(users, "user"), follows_responses};
  return {rate,
          (varies ? "up to " : "") + perSecondText(rate) + (users > 0 ? " and " + counted_noun(users, "user") : "") +
              (is_base ? " (base)" : ""),
          follows_responses};
}

EditedText withLoadScaled(const Scenario& scenario, double factor) {
  return withSettings(scenario.source, scenario.variant, loadOverrides(scenario, factor));
}

std::vector<std::pair<std::string, std::string>> loadOverrides(const Scenario& scenario, double factor) {
  std::vector<std::pair<std::string, std::string>> overrides;
  for (const Group& group : scenario.groups) {
    const Parameter* arrivals = arrivalsOf(group);
    if (arrivals == nullptr || factor == 1) continue;
    const ParameterValues& arguments = *group.values.form(arrivals->path).arguments;
    for (const Parameter& argument : arguments.declared())
      if (std::string scaled = scaledArgument(arguments, argument, factor); !scaled.empty())
        overrides.emplace_back(fmt::format("system.{}.{}.{}", group.name, arrivals->path, argument.path),
                               std::move(scaled));
  }
  return overrides;
}

}  // namespace orrery::editing
