#include "patterns/strangler_fig/route_orders.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "patterns/strangler_fig/route.h"
#include "patterns/strangler_fig/strangler_events.h"

namespace orrery::strangler {

namespace {

constexpr Parameter kRouteOption{
    "route", ParameterType::name, "", "",
    "Route to change. A route is named after the new service that it leads to, such as cart"};

FaultUndo order_each(FaultEffects& effects, const FaultHit& hit, Name order, std::int64_t value) {
  for (const NodeId node : hit.nodes) effects.world().order(node, {order, hit.peer, value});
  return {};
}

}  // namespace

const Parameters set_route_options{
    kRouteOption,
    {"state", ParameterType::choice, "", "legacy|shadow|canary|primary|retired",
     "Target stage. legacy: old system only; shadow: reads are also copied to the new service; canary: the percentage "
     "of users given by `share` goes to the new service; primary: all users go to the new service, with the legacy "
     "system on standby; retired: the legacy system is no longer used"},
    {"share", ParameterType::percent, "10%", "0.01%..99.99%",
     "Percentage of users routed to the new service. Applies only when `state` is canary"}};
const Parameters release_route_options{kRouteOption};

FaultUndo strike_set_route(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  const auto stage = std::find(std::begin(kStageTexts), std::end(kStageTexts), options.word("state"));
  const auto share = static_cast<Share>(std::llround(options.number("share") * static_cast<double>(kAll)));
  const Step step = Step::at(static_cast<Stage>(stage - std::begin(kStageTexts)), share);
  return order_each(effects, hit, kSetRoute, step.number());
}

FaultUndo strike_release_route(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  return order_each(effects, hit, kReleaseRoute, 0);
}

std::string objection_to_route_order(const FaultEffects& effects, const FaultHit& hit) {
  const WorldControl& world = effects.world();
  if (std::any_of(hit.nodes.begin(), hit.nodes.end(),
                  [&](NodeId node) { return world.is_up(node) && !effects.is_paused(node); }))
    return {};
  return fmt::format("{} is down or paused and cannot receive admin commands", world.node_name(hit.nodes.front()));
}

}  // namespace orrery::strangler
