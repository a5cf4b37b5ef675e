#include "bridges/export/exported_calls.h"

#include "patterns/strangler_fig/route.h"

namespace orrery {

namespace {

// The steps that a migration takes each route of the facade through.
std::vector<std::string> steps_of_plan(const Scenario& scenario, std::string_view facade) {
  std::vector<std::string> steps;
  for (const Group& group : scenario.groups) {
    if (group.kind->name != "migration" || group.values.word("facades") != facade) continue;
    const auto plan = strangler::read_plan(group.values.word("plan")).value();
    for (const strangler::Step& step : plan) steps.push_back(to_text(step));
  }
  return steps;
}

std::vector<std::string> nodes_of(const Scenario& scenario, std::string_view group) {
  std::vector<std::string> nodes;
  for (const Scenario::Placement& placement : scenario.placements)
    if (placement.group == group && !placement.is_spare) nodes.push_back(placement.node);
  return nodes;
}

}  // namespace

ExportedCall exported_call(const std::string& name, const Scenario& scenario, const Group& caller, const Call& call) {
  ExportedCall exported{name, caller.name, call.target, {}, &call.policies, &caller.values};
  exported.kind = caller.kind->name;
  exported.endpoints = nodes_of(scenario, call.target);
  exported.steps = steps_of_plan(scenario, caller.name);
  exported.old_endpoints = nodes_of(scenario, caller.values.calls().front().target);
  return exported;
}

std::vector<ExportedCall> routes_of_facade(const std::string& name, const Scenario& scenario) {
  std::vector<ExportedCall> routes;
  const Group* facade = nullptr;
  for (const Group& group : scenario.groups) {
    if (!splits_traffic(spec_of(group.values))) continue;
    if (facade != nullptr) return {};
    facade = &group;
  }
  if (facade == nullptr) return {};
  const auto calls = facade->values.calls();
  for (std::size_t route = 1; route < calls.size(); ++route)
    routes.push_back(exported_call(name, scenario, *facade, calls[route]));
  return routes;
}

}  // namespace orrery
