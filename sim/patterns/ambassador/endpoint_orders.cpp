#include "patterns/ambassador/endpoint_orders.h"
#include "parts/calls/ambassador_events.h"

namespace orrery {

namespace {

constexpr Parameter kEndpoint{"endpoint", ParameterType::text, "", "",
                              "Backend instance that the command applies to, such as backend-3, or a selector that "
                              "picks one, such as `any backend`"};

}  // namespace

const Parameters endpoint_options{kEndpoint};
const Parameters weight_options{kEndpoint,
                                {"weight", ParameterType::integer, "", "1..1000",
                                 "New load-balancing weight of the backend instance. Its share of requests is its "
                                 "weight divided by the sum of all backends' weights"}};

namespace {

FaultUndo set_each(FaultEffects& effects, const FaultHit& hit, Name order, std::int64_t value = 0) {
  for (const NodeId node : hit.with_vacant()) effects.tell_lastingly(node, {order, hit.peer, value});
  return {};
}

}  // namespace

FaultUndo strike_add_endpoint(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  return set_each(effects, hit, ambassador::kAddEndpoint);
}

FaultUndo strike_remove_endpoint(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  return set_each(effects, hit, ambassador::kRemoveEndpoint);
}

FaultUndo strike_set_endpoint_weight(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  return set_each(effects, hit, ambassador::kSetEndpointWeight, options.integer("weight"));
}

}  // namespace orrery
