// Circuit breaker: a policy that any caller can hold, so it has no node kind of its own.
#include "parts/kit/pattern.h"
#include "engine/faults/command_offers.h"
#include "patterns/circuit_breaker/breaker_metrics.h"
#include "patterns/circuit_breaker/breaker_orders.h"
#include "patterns/circuit_breaker/call_checkers.h"
#include "parts/calls/breaker/breaker_events.h"

namespace orrery {
namespace {

std::vector<std::string> groups_behind_breakers(const ParameterValues& caller) {
  std::vector<std::string> groups;
  for (const Call& call : caller.calls())
    if (call.policies.has("breaker")) groups.push_back(call.target);
  return groups;
}

constexpr CommandOffer breaker_offer(std::string_view label, std::string_view preset) {
  return {.label = label,
          .subject = CommandSubject::other_group,
          .option = "call",
          .related = groups_behind_breakers,
          .preset = preset,
          .risk = preset == "state: closed" ? CommandRisk::none : CommandRisk::limits_service};
}
constexpr CommandOffers kSetBreakerOffers{
    breaker_offer("Force open the breaker from {receiver} to {name}", "state: forced-open"),
    breaker_offer("Reset the breaker from {receiver} to {name}", "state: closed"),
    breaker_offer("Set the breaker from {receiver} to {name}", "")};

constexpr FaultVerb kOrders[] = {FaultVerb{
    .name = "set-breaker",
    .target = FaultTarget::nodes,
    .lasting = false,
    .options = &breaker_order_options,
    .help = "Admin command that sets the state of a calling node's circuit breakers, for example to force them open",
    .strike = strike_set_breaker,
    .may_draw = runs,
    .objection = objection_to_set_breaker,
    .order = calls::kForceBreakerOpen,
    .example = "payments",
    .offers = &kSetBreakerOffers}};

}  // namespace

const Pattern& circuit_breaker_pattern() {
  static const Pattern pattern{
      .name = "circuit-breaker",
      .explanation =
          {.title = "Circuit breaker",
           .everyday = "A circuit breaker works like the main water valve of a house. When a pipe bursts, you shut off "
                       "the water to limit the damage. Later you let a little through to check for leaks before "
                       "restoring the supply.",
           .does =
               "The caller tracks the outcomes of its recent calls to a service. When too many fail or are slow, the "
               "breaker opens: calls fail immediately or use a fallback. After a wait the breaker becomes half-open "
               "and allows a few probe calls. If they succeed, the breaker closes and normal traffic resumes.",
           .good_for = "Preventing cascading failures: an overloaded dependency gets time to recover, and callers do "
                       "not exhaust their threads waiting for it.",
           .costs = "An open breaker also rejects calls that would have succeeded. A low threshold or a small window "
                    "causes false trips; a high threshold opens the breaker too late.",
           .systems = "resilience4j and Hystrix (Java), Polly (.NET), gobreaker (Go). Envoy's outlier detection "
                      "applies the same idea to each host.",
           .first = "circuit-breaker/first-trip"},
      .metrics = {&breaker_metrics},
      .orders = kOrders,
      .make_checkers = call_checkers};
  return pattern;
}

}  // namespace orrery
