// Ambassador: a proxy beside its application, which calls remote services for it.
#include <optional>

#include "kit/pattern.h"
#include "patterns/ambassador/access_log_totals.h"
#include "patterns/ambassador/ambassador.h"
#include "patterns/ambassador/concurrent_retries.h"
#include "patterns/ambassador/eligible_endpoints.h"
#include "patterns/ambassador/endpoint_orders.h"
#include "patterns/ambassador/moved_keys_metric.h"
#include "patterns/ambassador/one_response.h"
#include "patterns/ambassador/proxy_metrics.h"
#include "patterns/ambassador/retry_limit.h"
#include "patterns/ambassador/route_timeout.h"
#include "services/calls/policies.h"

namespace orrery {
namespace {

// A budget of tokens does not limit concurrent retries: there is nothing to check.
std::optional<CheckedBudget> checked_budget(const ParameterValues& ambassador, const ParameterValues& policies) {
  CheckedBudget budget{ambassador.integer("limits.retries")};
  if (policies.has("hedge")) budget.tries_each += policies.integer("hedge.max");
  if (!policies.has("retry_budget")) return budget;
  const FormValue& given = policies.form("retry_budget");
  if (given.name == "tokens") return std::nullopt;
  const bool is_share = given.name == "share";
  budget.most = given.arguments->integer(is_share ? "at_least" : "max");
  if (is_share) budget.share = given.arguments->number("of");
  return budget;
}

// No call: then only the checkers' names are wanted, as while a faulty scenario is read.
std::vector<std::unique_ptr<Checker>> ambassador_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  const auto calls = group.values->calls();
  const CallPolicies policies = calls.empty() ? CallPolicies() : CallPolicies(calls.front().policies);
  checkers.push_back(std::make_unique<RouteTimeout>(group.nodes, policies.deadline.value_or(Duration())));
  checkers.push_back(std::make_unique<RetryLimit>(group.nodes, policies.retry.attempts_max));
  const auto budget = calls.empty() ? CheckedBudget() : checked_budget(*group.values, calls.front().policies);
  if (budget) checkers.push_back(std::make_unique<ConcurrentRetries>(group.nodes, *budget));
  checkers.push_back(std::make_unique<OneResponse>(group.nodes, group.clients));
  checkers.push_back(std::make_unique<EligibleEndpoints>(group.nodes));
  checkers.push_back(std::make_unique<AccessLogTotals>(group.nodes));
  return checkers;
}

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds{
      {.name = "ambassador",
       .pattern = "ambassador",
       .help = "a proxy beside its application: it calls a remote service for it, under policies of its own",
       .parameters = &Ambassador::parameters,
       .fields = Ambassador::fields,
       .events = Ambassador::events,
       .messages = message_types<ServiceCall, ServiceAnswer, HealthProbe, HealthReport>(),
       .make = Ambassador::make,
       .make_checkers = ambassador_checkers,
       .contradiction = Ambassador::contradiction,
       .serves = true,
       .calls = true,
       .orders = Ambassador::orders,
       .is_configurable = true}};
  return kinds;
}

constexpr FaultVerb kOrders[] = {
    FaultVerb{.name = "remove-endpoint",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &endpoint_options,
              .help = "the nodes send no further calls to `endpoint`",
              .strike = strike_remove_endpoint,
              .may_draw = runs,
              .order = ambassador::kRemoveEndpoint,
              .example = "ambassador"},
    FaultVerb{.name = "add-endpoint",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &endpoint_options,
              .help = "the nodes send calls to `endpoint` again, after it was removed",
              .strike = strike_add_endpoint,
              .may_draw = runs,
              .order = ambassador::kAddEndpoint,
              .example = "ambassador"},
    FaultVerb{.name = "weigh-endpoint",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &weight_options,
              .help = "the nodes send `endpoint` its share of the calls by another weight, while it is a member",
              .strike = strike_weigh_endpoint,
              .may_draw = runs,
              .order = ambassador::kWeighEndpoint,
              .example = "ambassador"}};

}  // namespace

const Pattern& ambassador_pattern() {
  static const Pattern pattern{
      .name = "ambassador",
      .explanation =
          {.title = "Ambassador",
           .everyday =
               "An assistant who makes one's phone calls: he knows the numbers, tries again when the line is busy, "
               "calls a colleague when nobody answers, and one goes on with one's own work.",
           .does = "A proxy runs beside the application. The application calls it as if it were the remote service; "
                   "the proxy "
                   "chooses an endpoint, retries, hedges, limits and checks the health of the endpoints.",
           .good_for =
               "the same policies for applications in many languages, changed while they run, without touching their "
               "code.",
           .costs = "Every request takes one hop more. When the ambassador dies its application is cut off, and "
                    "retries that "
                    "nobody bounds can bring the service down.",
           .systems = "Envoy as the sidecar of Istio, Linkerd's proxy, and HAProxy or nginx beside an application.",
           .first = "ambassador/slow-replica",
           .also = "sidecar, proxy, service mesh, load balancer, outlier detection"},
      .terms = {{"sidecar", "a proxy on the same host as the application whose calls it makes"},
                {"ejection",
                 "taking an endpoint that stands out by its failures out of the load balancer for a while"}},
      .kinds = kinds(),
      .metrics = {&proxy_metrics, &moved_keys_metrics},
      .orders = kOrders};
  return pattern;
}

}  // namespace orrery
