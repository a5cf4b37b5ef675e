#include "patterns/circuit_breaker/breaker_orders.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/calls/breaker/breaker_events.h"

namespace orrery {

const Parameters breaker_order_options{
    {"call", ParameterType::name, "", "",
     "Name of the called group; the command applies to the circuit breakers on calls to this group"},
    {"state", ParameterType::choice, "", "forced-open|disabled|metrics-only|closed",
     "New breaker state: forced-open rejects all calls; disabled allows all calls and records nothing; metrics-only "
     "records outcomes but never opens; closed resets the breaker. Setting any state clears the breaker's record of "
     "recent calls"}};

namespace {

Name order_for(std::string_view state) {
  if (state == "forced-open") return calls::kForceBreakerOpen;
  if (state == "disabled") return calls::kDisableBreaker;
  if (state == "metrics-only") return calls::kMeasureOnly;
  ORRERY_CHECK(state == "closed", "a state that breakers can be told");
  return calls::kResetBreaker;
}

}  // namespace

FaultUndo strike_set_breaker(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  for (const NodeId node : hit.nodes) effects.world().order(node, {order_for(options.word("state")), hit.peer});
  return {};
}

std::string objection_to_set_breaker(const FaultEffects& effects, const FaultHit& hit) {
  const WorldControl& world = effects.world();
  const bool any_hears = std::any_of(hit.nodes.begin(), hit.nodes.end(),
                                     [&](NodeId node) { return world.is_up(node) && !effects.is_paused(node); });
  if (any_hears) return {};
  return fmt::format("{} is down or paused and cannot receive an admin command", world.node_name(hit.nodes.front()));
}

}  // namespace orrery
