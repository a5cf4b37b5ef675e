// Circuit breaker: a policy that any caller can hold, so it has no node kind of its own.
#include "kit/pattern.h"
#include "patterns/circuit_breaker/breaker_metrics.h"
#include "patterns/circuit_breaker/breaker_orders.h"
#include "patterns/circuit_breaker/call_checkers.h"
#include "services/calls/breaker/breaker_events.h"

namespace orrery {
namespace {

constexpr FaultVerb kOrders[] = {
    FaultVerb{.name = "set-breaker",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &breaker_order_options,
              .help = "an operator sets the breakers of the nodes' calls to a group by hand",
              .strike = strike_set_breaker,
              .may_draw = runs,
              .objection = objection_to_set_breaker,
              .order = calls::kForceBreakerOpen,
              .example = "payments"}};

}  // namespace

const Pattern& circuit_breaker_pattern() {
  static const Pattern pattern{
      .name = "circuit-breaker",
      .explanation =
          {.title = "Circuit breaker",
           .everyday =
               "The fuse in the cellar. When a device draws too much current the fuse opens and the house does not "
               "burn; after a while one tries it again, carefully.",
           .does =
               "A caller counts how its calls to a service end. When too many fail or are slow it stops calling for a "
               "while and answers at once with an error or a fallback. Then a few probes go through: if they do well, "
               "all calls do again.",
           .good_for =
               "a service that is ill and gets worse under load, and callers that would otherwise wait for it with "
               "all their threads.",
           .costs =
               "While it is open good requests are refused too. A threshold that is too low opens at every hiccup, one "
               "that is too high opens when it is too late.",
           .systems =
               "resilience4j and Hystrix (Java), Polly (.NET), gobreaker (Go); Envoy's outlier detection does it for "
               "each host.",
           .first = "circuit-breaker/first-trip",
           .also = "fail fast, fuse, dependency, fallback, cascading failure"},
      .terms =
          {{"closed", "the state of a breaker that lets calls pass and counts how they end"},
           {"open",
            "the state of a breaker that refuses calls at once, so that callers do not wait for a service that fails"},
           {"half-open",
            "the state of a breaker that lets a few calls pass as probes: they decide whether it closes or opens "
            "again"}},
      .metrics = {&breaker_metrics},
      .orders = kOrders,
      .make_checkers = call_checkers};
  return pattern;
}

}  // namespace orrery
