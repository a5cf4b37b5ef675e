// Ambassador: a proxy beside its application, which calls remote services for it.
#include <optional>

#include "engine/faults/command_offers.h"
#include "parts/calls/ambassador_events.h"
#include "parts/calls/policies.h"
#include "parts/calls/products.h"
#include "parts/kit/pattern.h"
#include "patterns/ambassador/access_log_totals.h"
#include "patterns/ambassador/ambassador.h"
#include "patterns/ambassador/authorized_callers.h"
#include "patterns/ambassador/concurrent_retries.h"
#include "patterns/ambassador/connection_events.h"
#include "patterns/ambassador/eligible_endpoints.h"
#include "patterns/ambassador/endpoint_metrics.h"
#include "patterns/ambassador/endpoint_orders.h"
#include "patterns/ambassador/moved_keys_metric.h"
#include "patterns/ambassador/one_response.h"
#include "patterns/ambassador/proxy_metrics.h"
#include "patterns/ambassador/retry_limit.h"
#include "patterns/ambassador/route_timeout.h"

namespace orrery {
namespace {

// A budget of tokens does not limit concurrent retries: there is nothing to check.
std::optional<CheckedBudget> checked_budget(const ParameterValues& ambassador, const ParameterValues& policies) {
  const std::int64_t processes = ambassador::policy_states(ambassador);
  CheckedBudget budget{ambassador.integer("limits.retries") * processes};
  if (policies.has("hedge")) budget.tries_each += policies.integer("hedge.max");
  if (!policies.has("retry_budget")) return budget;
  const FormValue& given = policies.form("retry_budget");
  if (given.name == "tokens") return std::nullopt;
  const bool is_share = given.name == "share";
  budget.most = given.arguments->integer(is_share ? "at_least" : "max") * processes;
  if (is_share) budget.share = given.arguments->number("of") * static_cast<double>(processes);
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
  checkers.push_back(std::make_unique<EligibleEndpoints>(
      group.nodes, !calls.empty() && calls.front().policies.word("retry.previous_hosts") == "same",
      static_cast<std::size_t>(ambassador::policy_states(*group.values))));
  checkers.push_back(std::make_unique<AccessLogTotals>(group.nodes));
  if (group.values->word("peer_authentication") == "strict" || group.values->has("authorization"))
    checkers.push_back(std::make_unique<AuthorizedCallers>(group.nodes, ambassador::authorized_nodes(*group.values)));
  return checkers;
}

FaultUndo strike_rotate_certificate(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  for (const NodeId node : hit.nodes) effects.world().order(node, {ambassador::kRotateCertificate});
  return {};
}

std::string misfit_of_ambassador(const GroupSpec& proxies) {
  for (const auto misfit : {ambassador::misfit_of_security, ambassador::misfit_of_checks})
    if (std::string text = misfit(proxies); !text.empty()) return text;
  return {};
}

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds{
      {.name = "ambassador",
       .pattern = "ambassador",
       .help = "A sidecar proxy, like Envoy, that forwards an application's requests to a remote service and applies "
               "timeouts, retries, load balancing and health checks",
       .parameters = &Ambassador::parameters,
       .uses = {.service_time = true},
       .fields = Ambassador::fields,
       .events = Ambassador::events,
       .messages = message_types<ServiceCall, ServiceAnswer, HealthProbe, HealthReport, Handshake, HandshakeReply,
                                 ConnectionClose>(),
       .make = Ambassador::make,
       .make_checkers = ambassador_checkers,
       .contradiction = Ambassador::contradiction,
       .misfit = misfit_of_ambassador,
       .server = ServerRole{.is_proxy = true},
       .caller = CallerRole{},
       .orders = Ambassador::orders,
       .main_settings = {"overhead", "health_check", "limits.connections", "limits.pending", "limits.retries",
                         "connection_pool", "tls"},
       .follows = {&kEnvoy, 1},
       .count = against(harms::kStalls, "<count*2>"),
       .conditions = {{"idle_timeout",
                       "a caller with connection_pool or a caller with tls or connection_pool or like: haproxy"},
                      {"health_check.fail_fast health_check.queued health_check.operation health_check.path",
                       "health_check.type: http"}}}};
  return kinds;
}

constexpr CommandOffers endpoint_offers(std::string_view label) {
  return {{.label = label,
           .subject = CommandSubject::other_node,
           .option = "endpoint",
           .related = called_groups,
           .risk = CommandRisk::limits_service}};
}
constexpr CommandOffers kRemoveEndpointOffers = endpoint_offers("Remove {name} from the endpoints of {receiver}");
constexpr CommandOffers kAddEndpointOffers = endpoint_offers("Return {name} to the endpoints of {receiver}");
constexpr CommandOffers kWeighEndpointOffers = endpoint_offers("Set the weight of {name} at {receiver}");
constexpr CommandOffers kRotateCertificateOffers{
    {.label = "Rotate the certificate of {name}", .needs_setting = "certificate"}};

constexpr FaultVerb kOrders[] = {
    FaultVerb{
        .name = "remove-endpoint",
        .target = FaultTarget::nodes,
        .lasting = false,
        .options = &endpoint_options,
        .help = "Makes ambassadors (sidecar proxies) stop sending requests to the backend instance named by `endpoint`",
        .strike = strike_remove_endpoint,
        .may_draw = runs,
        .order = ambassador::kRemoveEndpoint,
        .example = "ambassador",
        .offers = &kRemoveEndpointOffers},
    FaultVerb{.name = "add-endpoint",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &endpoint_options,
              .help = "Makes ambassadors (sidecar proxies) resume sending requests to a removed backend instance, "
                      "named by `endpoint`",
              .strike = strike_add_endpoint,
              .may_draw = runs,
              .order = ambassador::kAddEndpoint,
              .example = "ambassador",
              .offers = &kAddEndpointOffers},
    FaultVerb{.name = "set-endpoint-weight",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &weight_options,
              .help = "Sets the load-balancing weight that ambassadors (sidecar proxies) give to the backend instance "
                      "named by `endpoint`",
              .strike = strike_set_endpoint_weight,
              .may_draw = runs,
              .order = ambassador::kSetEndpointWeight,
              .example = "ambassador",
              .offers = &kWeighEndpointOffers},
    FaultVerb{.name = ambassador::kRotateCertificate,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &kNoOptions,
              .help = "Gives ambassadors (sidecar proxies) a new certificate, valid for their `certificate.ttl`",
              .strike = strike_rotate_certificate,
              .may_draw = runs,
              .order = ambassador::kRotateCertificate,
              .example = "ambassador",
              .offers = &kRotateCertificateOffers}};

std::vector<Clue> ambassador_clues() {
  using namespace harms;
  return {{ambassador::kConnectFailed, Clue::origin, kStalls,
           "{group} could not connect to {target}, because {b|||its own|the server's} certificate had expired",
           [](const Record& failure) {
             using enum ambassador::ConnectError;
             const auto error = ambassador::kConnectFailed.of(failure).error;
             return error == client_certificate || error == server_certificate;
           }},
          {ambassador::kStaleConnection, Clue::refusal, kFailures,
           "{group} reused a connection that {target} had {b|closed as idle|lost in a reboot}"},
          {ambassador::kRequestDenied, Clue::refusal, kFailures,
           "{group} denied {target} for lack of {b|mutual TLS|authorization}"},
          {ambassador::kCheckFailed, Clue::recovery, kRequests,
           "{node} marked {peer} unhealthy at {time}[ ({=health_check.interval})]"}};
}

}  // namespace

const Pattern& ambassador_pattern() {
  static const Pattern pattern{
      .name = "ambassador",
      .explanation = {.title = "Ambassador",
                      .everyday = "A personal assistant makes your phone calls: the assistant looks up the number, "
                                  "redials when the line is busy and tries another contact if there is no reply.",
                      .does = "A sidecar proxy runs on the application's host. The application calls the proxy as if "
                              "it were the remote service. The proxy handles load balancing, timeouts, retries, hedged "
                              "requests, health checks, connection pooling, mutual TLS and logging.",
                      .good_for = "Applying the same network policies to applications in any language, and updating "
                                  "those policies without changing or restarting the applications.",
                      .costs = "Every request takes an extra hop. If the proxy crashes, its application cannot reach "
                               "the service. Retries without a budget can overload the service.",
                      .systems =
                          "Envoy (the sidecar of Istio), Linkerd's proxy, and HAProxy or nginx deployed as a sidecar.",
                      .first = "ambassador/first-retry"},
      .kinds = kinds(),
      .metrics = {&proxy_metrics, &moved_keys_metrics, &endpoint_metrics},
      .orders = kOrders,
      .clues = ambassador_clues()};
  return pattern;
}

}  // namespace orrery
