// After Envoy's API v3: config.bootstrap, config.cluster, config.route and the HTTP connection manager.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/core/time.h"
#include "base/core/value_text.h"
#include "base/text/words.h"
#include "bridges/export/call_limits.h"
#include "bridges/export/call_settings.h"
#include "bridges/export/settings_notes.h"
#include "bridges/export/yaml_text.h"
#include "parts/calls/policies.h"
#include "parts/calls/policies/balancer.h"
#include "parts/calls/policies/outlier_detection.h"

namespace orrery {

namespace {

using Json = nlohmann::ordered_json;

// Of the listener and of each endpoint: the reader's to change.
constexpr int kListenerPort = 10000;
constexpr int kEndpointPort = 8080;

// Protobuf's JSON form of a duration: seconds, with as many decimals as it needs.
std::string protobuf_duration(Duration duration) {
  constexpr std::int64_t kSecond = 1'000'000'000;
  const std::int64_t count = duration.nanoseconds();
  if (count % kSecond == 0) return fmt::format("{}s", count / kSecond);
  std::string decimals = fmt::format("{:09}", count % kSecond);
  decimals.erase(decimals.find_last_not_of('0') + 1);
  return fmt::format("{}.{}s", count / kSecond, decimals);
}

// Envoy takes whole milliseconds out of every duration, and 0 of them for none where it bounds something.
std::string envoy_duration(std::string_view setting, Duration duration, SettingsNotes& notes) {
  return protobuf_duration(notes.milliseconds(setting, duration, 1));
}

std::string envoy_timeout(std::string_view setting, Duration limit, SettingsNotes& notes) {
  if (is_unlimited(limit)) return "0s";  // which disables a timeout
  return protobuf_duration(notes.time_limit(setting, limit));
}

bool has_limits(const ExportedCall& call) { return call.kind == "ambassador"; }

bool has_health_check(const ExportedCall& call) { return has_limits(call) && call.own->has("health_check"); }

void balance(const ParameterValues& policies, Json& cluster, SettingsNotes& notes) {
  const FormValue& balance = policies.form("balance");
  if (balance.name == "round-robin" || balance.name == "weighted-round-robin") {
    cluster["lb_policy"] = "ROUND_ROBIN";
  } else if (balance.name == "random") {
    cluster["lb_policy"] = "RANDOM";
  } else if (balance.name == "least-request" && balance.arguments->integer("choices") == 1) {
    cluster["lb_policy"] = "RANDOM";
    notes.add("balance: Envoy's choice_count is at least 2; least-request with one choice picks at random");
  } else if (balance.name == "least-request") {
    cluster["lb_policy"] = "LEAST_REQUEST";
    cluster["least_request_lb_config"]["choice_count"] = balance.arguments->integer("choices");
    cluster["least_request_lb_config"]["active_request_bias"]["default_value"] = balance.arguments->number("bias");
    cluster["least_request_lb_config"]["active_request_bias"]["runtime_key"] = "active_request_bias";
  } else if (balance.name == "ring-hash") {
    cluster["lb_policy"] = "RING_HASH";
    cluster["ring_hash_lb_config"]["minimum_ring_size"] = balance.arguments->integer("min");
    cluster["ring_hash_lb_config"]["maximum_ring_size"] = balance.arguments->integer("max");
  } else if (balance.name == "maglev") {
    cluster["lb_policy"] = "MAGLEV";
    cluster["maglev_lb_config"]["table_size"] = balance.arguments->integer("table");
  } else {
    cluster["lb_policy"] = "ROUND_ROBIN";
    notes.add(fmt::format("balance is omitted: Envoy has no '{}' load balancer, so round robin is used", balance.name));
  }
  if (balance.name == "ring-hash" || balance.name == "maglev")
    notes.add("choose a hash key for your requests: this route hashes the x-key header");
}

// A proxy's own limits are Envoy's thresholds (parts/calls/upstream_limits.h). A bulkhead bounds the same. Envoy has
// a default for each threshold, so one that the scenario lacks is set out of reach.
Json thresholds(const ExportedCall& call, SettingsNotes& notes) {
  constexpr std::int64_t kUnlimited = 1'000'000'000;
  const ParameterValues& policies = *call.policies;
  Json threshold{{"priority", "DEFAULT"}};
  for (const char* setting : {"max_connections", "max_pending_requests", "max_requests", "max_retries"})
    threshold[setting] = kUnlimited;
  const auto bound = [&](const char* setting, std::int64_t value) {
    threshold[setting] = std::min(threshold[setting].get<std::int64_t>(), value);
  };
  if (has_limits(call)) {
    bound("max_connections", call.own->integer("limits.connections"));
    bound("max_pending_requests", call.own->integer("limits.pending"));
    bound("max_requests", call.own->integer("limits.requests"));
    bound("max_retries", call.own->integer("limits.retries"));
  }
  if (policies.has("bulkhead")) {
    // Envoy cannot limit a request's wait in the queue, so a bulkhead that does gets no queue.
    const std::int64_t queue = policies.has("bulkhead.max_wait") ? 0 : policies.integer("bulkhead.max_pending");
    bound(queue > 0 ? "max_connections" : "max_requests", policies.integer("bulkhead.max_concurrent"));
    if (queue > 0) {
      bound("max_pending_requests", queue);
      notes.add(
          "bulkhead becomes max_connections: it queues only with HTTP/1.1, and each host gets one connection "
          "even above the limit");
    }
    // max_requests does not count the requests that wait for a connection, whereas the bulkhead does.
    const std::int64_t without_connection =
        policies.integer("bulkhead.max_concurrent") - threshold["max_connections"].get<std::int64_t>();
    if (queue == 0 && without_connection > 0) bound("max_pending_requests", without_connection);
    if (has_limits(call)) notes.add("bulkhead and limits map to the same Envoy thresholds; the lower value is used");
  }
  if (policies.has("retry_budget")) {
    const FormValue& budget = policies.form("retry_budget");
    if (budget.name == "limit") {
      threshold["max_retries"] = budget.arguments->integer("max");
    } else if (budget.name == "share") {
      threshold.erase("max_retries");  // Envoy ignores it beside a budget
      threshold["retry_budget"]["budget_percent"]["value"] = budget.arguments->number("of") * kPercent;
      threshold["retry_budget"]["min_retry_concurrency"] = budget.arguments->integer("at_least");
    } else {
      // A full bucket stops the retries after half of its tokens.
      bound("max_retries", std::max<std::int64_t>(1, budget.arguments->integer("max") / 2));
      notes.add(fmt::format(
          "retry_budget is omitted: Envoy has no '{}' budget, so max_retries limits the concurrent retries; its own "
          "budget is `retry_budget: share`",
          budget.name));
    }
  }
  if (threshold["max_pending_requests"] < threshold["max_connections"] && threshold["max_connections"] != kUnlimited)
    notes.add("max_pending_requests also counts requests that wait while a connection is opened");
  return threshold;
}

Json outlier_detection(const ParameterValues& policies, SettingsNotes& notes) {
  const OutlierSettings settings(policies);
  constexpr int kEnforced = 100;
  constexpr double kThousandths = 1000;
  Json outlier;
  outlier["consecutive_5xx"] = settings.consecutive;
  outlier["enforcing_consecutive_5xx"] = settings.consecutive > 0 ? kEnforced : 0;
  if (settings.consecutive_gateway > 0) {
    outlier["consecutive_gateway_failure"] = settings.consecutive_gateway;
    outlier["enforcing_consecutive_gateway_failure"] = kEnforced;
  }
  if (settings.splits_local) {
    outlier["split_external_local_origin_errors"] = true;
    outlier["consecutive_local_origin_failure"] = settings.consecutive_local;
    outlier["enforcing_consecutive_local_origin_failure"] = settings.consecutive_local > 0 ? kEnforced : 0;
    outlier["enforcing_local_origin_success_rate"] = settings.by_local_success_rate ? kEnforced : 0;
  }
  outlier["interval"] = envoy_duration("interval", settings.interval, notes);
  outlier["base_ejection_time"] = envoy_duration("base_ejection_time", settings.ejection_base, notes);
  outlier["max_ejection_time"] = envoy_duration("max_ejection_time", settings.ejection_max, notes);
  outlier["max_ejection_percent"] = notes.percent("max_ejection_percent", settings.ejected_max);
  outlier["always_eject_one_host"] = settings.always_one;
  outlier["enforcing_success_rate"] = settings.by_success_rate ? kEnforced : 0;
  outlier["success_rate_minimum_hosts"] = settings.success_rate_hosts;
  outlier["success_rate_request_volume"] = settings.success_rate_requests;
  outlier["success_rate_stdev_factor"] = std::llround(settings.deviation_factor * kThousandths);
  outlier["enforcing_failure_percentage"] = settings.by_failure_percentage ? kEnforced : 0;
  outlier["failure_percentage_threshold"] = notes.percent("failure_percentage_threshold", settings.failure_percentage);
  outlier["failure_percentage_minimum_hosts"] = settings.failure_percentage_hosts;
  outlier["failure_percentage_request_volume"] = settings.failure_percentage_requests;
  return outlier;
}

// Without no_traffic_interval, Envoy would check once a minute until there is traffic.
Json health_check(const ParameterValues& own, SettingsNotes& notes) {
  const std::string interval = envoy_duration("health_checks.interval", own.duration("health_check.interval"), notes);
  const Json errors{{"start", 500}, {"end", 600}};
  Json check{{"interval", interval},
             {"no_traffic_interval", interval},
             {"timeout", envoy_timeout("health_checks.timeout", own.duration("health_check.timeout"), notes)},
             {"unhealthy_threshold", own.integer("health_check.unhealthy")},
             {"healthy_threshold", own.integer("health_check.healthy")}};
  if (own.boolean("health_check.stagger")) check["initial_jitter"] = interval;
  for (const auto& [field, path] : {std::pair("unhealthy_interval", "health_check.unhealthy_interval"),
                                    std::pair("unhealthy_edge_interval", "health_check.transition_interval"),
                                    std::pair("healthy_edge_interval", "health_check.transition_interval")})
    if (own.has(path)) check[field] = envoy_duration(field, own.duration(path), notes);
  constexpr MissingSetting kMissingOfChecks[] = {
      {"health_check.connect_timeout", "Envoy has one timeout for the whole check"},
      {"health_check.queued", "it depends on how the target serves the path"},
      {"health_check.operation", "set the path at which the target serves it"}};
  notes.add_missing(own, kMissingOfChecks);
  if (own.word("health_check.type") == "tcp") {
    check["tcp_health_check"] = Json::object();
    return check;
  }
  const std::string& path = own.word("health_check.path");
  check["http_health_check"]["path"] = path == "none" ? "/" : path;
  if (!own.boolean("health_check.fail_fast")) check["http_health_check"]["retriable_statuses"] = Json::array({errors});
  return check;
}

// The connection pool and TLS of a proxy. Other callers do not declare these settings, and so have none of them.
void connections(const ParameterValues& own, Json& cluster, SettingsNotes& notes) {
  if (!own.has("connection_pool") && !own.has("tls")) return;
  cluster["connect_timeout"] = "5s";
  constexpr std::string_view kFixed = "Envoy's connection pool has no such setting";
  constexpr MissingSetting kOfOtherPools[] = {
      {"connection_pool.max_idle", kFixed}, {"connection_pool.order", kFixed},
      {"connection_pool.sharing", kFixed},  {"connection_pool.purge_interval", kFixed},
      {"connection_pool.wait_for", kFixed}, {"connection_pool.extra_attempt", kFixed}};
  notes.add_missing(own, kOfOtherPools);
  Json common{{"idle_timeout", envoy_timeout("idle_timeout", own.duration("connection_pool.idle_timeout"), notes)}};
  if (const std::int64_t most = own.integer("connection_pool.max_requests_per_connection"); most > 0)
    common["max_requests_per_connection"] = most;
  cluster["typed_extension_protocol_options"]["envoy.extensions.upstreams.http.v3.HttpProtocolOptions"] = {
      {"@type", "type.googleapis.com/envoy.extensions.upstreams.http.v3.HttpProtocolOptions"},
      {"common_http_protocol_options", common},
      {"explicit_http_config", {{"http_protocol_options", Json::object()}}}};
  if (!own.has("tls")) return;
  const char* version = own.word("tls.version") == "1.2" ? "TLSv1_2" : "TLSv1_3";
  Json tls{{"tls_params", {{"tls_minimum_protocol_version", version}, {"tls_maximum_protocol_version", version}}}};
  tls["validation_context"]["trusted_ca"]["filename"] = "ca.pem";
  if (own.word("tls.mode") == "mutual")
    tls["tls_certificates"] = Json::array(
        {{{"certificate_chain", {{"filename", "certificate.pem"}}}, {"private_key", {{"filename", "key.pem"}}}}});
  cluster["transport_socket"] = {
      {"name", "envoy.transport_sockets.tls"},
      {"typed_config",
       {{"@type", "type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext"},
        {"common_tls_context", tls}}}};
  notes.add("replace the .pem files with your own, and add match_typed_subject_alt_names for the backend");
}

Json endpoint(const std::string& address, int port) {
  return {{"endpoint", {{"address", {{"socket_address", {{"address", address}, {"port_value", port}}}}}}}};
}

// The last weight is that of all that follow.
Json endpoints(const ExportedCall& call) {
  const std::vector<std::int64_t> weights = weights_of(*call.policies);
  Json endpoints = Json::array();
  for (std::size_t i = 0; i < call.endpoints.size(); ++i) {
    endpoints.push_back(endpoint(call.endpoints[i], kEndpointPort));
    if (!weights.empty()) endpoints.back()["load_balancing_weight"] = weights[std::min(i, weights.size() - 1)];
  }
  return endpoints;
}

Json cluster(const ExportedCall& call, SettingsNotes& notes) {
  const ParameterValues& policies = *call.policies;
  Json cluster{{"name", call.target}, {"type", "STRICT_DNS"}};
  balance(policies, cluster, notes);
  cluster["circuit_breakers"]["thresholds"] = Json::array({thresholds(call, notes)});
  if (const std::optional<std::int64_t> limit = ExportedLimits(call).calls_per_host) {
    cluster["circuit_breakers"]["per_host_thresholds"] = Json::array({{{"max_connections", *limit}}});
    notes.add(
        "host_limit is replaced: its lowest value limits each host's connections, but Envoy does not skip a full host");
  }
  if (policies.has("outlier_detection")) cluster["outlier_detection"] = outlier_detection(policies, notes);
  constexpr std::string_view kInstead = "Envoy has outlier detection instead";
  constexpr MissingSetting kOfNginx[] = {{"max_fails", kInstead}, {"fail_timeout", kInstead}};
  notes.add_missing(policies, kOfNginx);
  if (has_health_check(call)) cluster["health_checks"] = Json::array({health_check(*call.own, notes)});
  if (has_health_check(call) && policies.has("outlier_detection"))
    cluster["outlier_detection"]["successful_active_health_check_uneject_host"] =
        call.own->boolean("health_check.ends_ejection");
  if (call.own != nullptr) connections(*call.own, cluster, notes);
  std::vector<Duration> connect_timeouts;
  if (policies.has("connect_timeout")) connect_timeouts.push_back(policies.duration("connect_timeout"));
  if (call.own != nullptr && call.own->has("connection_pool.connect_timeout"))
    connect_timeouts.push_back(call.own->duration("connection_pool.connect_timeout"));
  if (!connect_timeouts.empty())
    cluster["connect_timeout"] = envoy_timeout("connect_timeout", std::ranges::min(connect_timeouts), notes);
  cluster["common_lb_config"]["healthy_panic_threshold"]["value"] = policies.number("panic_threshold") * kPercent;
  cluster["load_assignment"] = {{"cluster_name", call.target},
                                {"endpoints", Json::array({{{"lb_endpoints", endpoints(call)}}})}};
  return cluster;
}

// The words of retry.on for which Envoy has no exact condition.
constexpr struct {
  std::string_view word, condition, difference;
} kNearConditions[] = {{"timeout", "reset", "also retries broken and refused connections"},
                       {"connection-error", "reset", "also retries timeouts"},
                       {"broken-connection", "reset", "also retries timeouts and refused connections"},
                       {"connect-timeout", "connect-failure", "also retries refused connections"},
                       {"error-response", "5xx", "also retries timeouts and broken connections"},
                       {"refused", "refused-stream", "needs HTTP/2; use gateway-error for a 503 response"}};

Json retry_on(const std::string& classes, SettingsNotes& notes) {
  Json retry;
  std::vector<std::string_view> conditions;
  for (std::string_view word : words(classes)) {
    if (word == "local-rejection") {
      notes.add("retry.on: local-rejection is omitted: Envoy does not retry what its own limits reject");
      continue;
    }
    if (word == "reset")
      notes.add(
          "retry.on: reset also retries rejections in the scenario; in Envoy, a 503 response needs gateway-error");
    for (const auto& near : kNearConditions) {
      if (near.word != word) continue;
      notes.add(fmt::format("retry.on: {} becomes {}, which {}", word, near.condition, near.difference));
      word = near.condition;
    }
    if (const auto status = read_integer(word)) {
      retry["retriable_status_codes"].push_back(*status);
      word = "retriable-status-codes";
    }
    if (std::ranges::count(conditions, word) == 0) conditions.push_back(word);
  }
  retry["retry_on"] = fmt::format("{}", fmt::join(conditions, ","));
  return retry;
}

bool is_hashed(const ParameterValues& policies) {
  const std::string_view balance = policies.form("balance").name;
  return balance == "ring-hash" || balance == "maglev";
}

Json retry_policy(const ParameterValues& policies, SettingsNotes& notes) {
  const DurationRange backoff = policies.duration_range("retry.backoff");
  if (policies.word("retry.jitter") != "full")
    notes.add(fmt::format("Envoy uses full jitter instead of '{}'", policies.word("retry.jitter")));
  // Envoy does not know whether a request is safe to repeat.
  const bool is_unsafe = !policies.boolean("idempotent") && policies.word("retry.non_idempotent") != "always";
  const bool retries_reads = is_unsafe && policies.boolean("idempotent_reads");
  Json retry = retry_on(is_unsafe && !retries_reads ? "connect-failure" : policies.word("retry.on"), notes);
  if (retries_reads)
    for (const char* method : {"GET", "HEAD"})
      retry["retriable_request_headers"].push_back({{"name", ":method"}, {"string_match", {{"exact", method}}}});
  if (is_unsafe)
    notes.add(fmt::format("the call is not idempotent, so only {} are retried",
                          retries_reads ? "GET and HEAD" : "failed connections"));
  retry["num_retries"] = policies.integer("retry.max_attempts") - 1;
  if (!is_unlimited(policies.duration("timeout")))
    retry["per_try_timeout"] = envoy_timeout("per_try_timeout", policies.duration("timeout"), notes);
  retry["retry_back_off"] = {{"base_interval", envoy_duration("base_interval", backoff.low, notes)},
                             {"max_interval", envoy_duration("max_interval", backoff.high, notes)}};
  const std::string& previous = policies.word("retry.previous_hosts");
  const bool avoids = previous != "allow" && previous != "same";
  if (previous != "allow" && previous != "avoid")
    notes.add(
        fmt::format("retry.previous_hosts: Envoy has no '{}', so '{}' is used", previous, avoids ? "avoid" : "allow"));
  if (avoids) {
    retry["retry_host_predicate"] = Json::array(
        {{{"name", "envoy.retry_host_predicates.previous_hosts"},
          {"typed_config",
           {{"@type", "type.googleapis.com/envoy.extensions.retry.host.previous_hosts.v3.PreviousHostsPredicate"}}}}});
    // Envoy counts the picks after the first, and its first pick by hash repeats the failed host.
    retry["host_selection_retry_max_attempts"] = is_hashed(policies) ? kHostPicks : kHostPicks - 1;
  }
  return retry;
}

// What bounds all attempts, and what bounds one: Envoy has the latter in its retry policy, which may allow no retry.
void timeouts(const ParameterValues& policies, Json& route, SettingsNotes& notes) {
  const Duration timeout = policies.duration("timeout");
  std::optional<Duration> total;
  if (!policies.has("retry")) total = timeout;
  if (policies.has("deadline")) total = policies.duration("deadline");
  // Only the route's timeout can keep a retry from beginning later.
  if (policies.has("retry.within")) {
    const Duration within = policies.duration("retry.within");
    total = std::min(total.value_or(within), within);
    notes.add("retry.within is replaced: the route's timeout also ends an attempt");
  }
  route["timeout"] = total ? envoy_timeout("timeout", *total, notes) : "0s";
  // Otherwise the connection manager's stream_idle_timeout, 5 minutes by default, ends a request without a response.
  if (is_unlimited(timeout)) route["idle_timeout"] = "0s";
  if (policies.has("retry"))
    route["retry_policy"] = retry_policy(policies, notes);
  else if (policies.has("deadline") && timeout < policies.duration("deadline"))
    route["retry_policy"] = {{"num_retries", 0}, {"per_try_timeout", envoy_timeout("per_try_timeout", timeout, notes)}};
}

// Envoy hedges where its retry policy would try again.
void hedge(const ParameterValues& policies, Json& route, SettingsNotes& notes) {
  constexpr MissingSetting kMissing[] = {
      {"hedge.delay", "Envoy hedges on the per-try timeout"},
      {"hedge.max", "Envoy hedges on every per-try timeout, up to num_retries"},
      {"hedge.extra", "Envoy applies its retry limits to hedged requests"},
  };
  if (!policies.boolean("hedge.on_timeout")) {
    notes.add("hedge is omitted: Envoy hedges on the per-try timeout, not after a delay");
  } else if (!policies.has("retry")) {
    notes.add("hedge is omitted: Envoy requires a retry policy for hedging, and this call has none");
  } else {
    route["hedge_policy"]["hedge_on_per_try_timeout"] = true;
    notes.add_missing(policies, kMissing);
  }
}

Json route(const ExportedCall& call, SettingsNotes& notes) {
  const ParameterValues& policies = *call.policies;
  Json route{{"cluster", call.target}};
  timeouts(policies, route, notes);
  if (policies.has("hedge")) hedge(policies, route, notes);
  if (is_hashed(policies)) route["hash_policy"] = Json::array({{{"header", {{"header_name", "x-key"}}}}});
  return {{"match", {{"prefix", "/"}}}, {"route", route}};
}

// Envoy refills its bucket at most every 50 ms.
Json rate_limit_filter(const RateCap& rate, SettingsNotes& notes) {
  constexpr double kFillSecondsMin = 0.05, kTokensMax = 1e9;
  const double tokens = std::min(std::ceil(rate.per_second * kFillSecondsMin), kTokensMax);
  const double seconds = std::max(tokens / rate.per_second, kFillSecondsMin);
  const Json always{{"numerator", 100}, {"denominator", "HUNDRED"}};
  notes.add("rate_limit is replaced: the local_ratelimit filter counts no retries and lets no call wait");
  return {{"name", "envoy.filters.http.local_ratelimit"},
          {"typed_config",
           {{"@type", "type.googleapis.com/envoy.extensions.filters.http.local_ratelimit.v3.LocalRateLimit"},
            {"stat_prefix", "rate_limit"},
            {"token_bucket",
             {{"max_tokens", rate.burst},
              {"tokens_per_fill", std::llround(tokens)},
              {"fill_interval", protobuf_duration(Duration::milliseconds(std::llround(std::ceil(seconds * 1000))))}}},
            {"filter_enabled", {{"runtime_key", "rate_limit_enabled"}, {"default_value", always}}},
            {"filter_enforced", {{"runtime_key", "rate_limit_enforced"}, {"default_value", always}}}}}};
}

Json listener(const ExportedCall& call, SettingsNotes& notes) {
  const Json router{
      {"name", "envoy.filters.http.router"},
      {"typed_config", {{"@type", "type.googleapis.com/envoy.extensions.filters.http.router.v3.Router"}}}};
  Json filters = Json::array();
  if (const std::optional<RateCap> rate = ExportedLimits(call).rate) filters.push_back(rate_limit_filter(*rate, notes));
  filters.push_back(router);
  Json manager{
      {"@type",
       "type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager"},
      {"stat_prefix", call.caller},
      {"route_config",
       {{"virtual_hosts", Json::array({{{"name", call.target},
                                        {"domains", Json::array({"*"})},
                                        {"routes", Json::array({route(call, notes)})}}})}}},
      {"http_filters", filters}};
  if (call.own != nullptr && call.own->has("idle_timeout"))
    manager["common_http_protocol_options"]["idle_timeout"] =
        envoy_timeout("idle_timeout", call.own->duration("idle_timeout"), notes);
  const Json filter{{"name", "envoy.filters.network.http_connection_manager"}, {"typed_config", manager}};
  return {{"name", call.caller},
          {"address", {{"socket_address", {{"address", "127.0.0.1"}, {"port_value", kListenerPort}}}}},
          {"filter_chains", Json::array({{{"filters", Json::array({filter})}}})}};
}

constexpr std::string_view kByFailure = "Envoy retries by failure type, regardless of idempotency";
constexpr MissingSetting kMissing[] = {
    {"times", "the application decides how many calls a request makes"},
    {"cache", "caching requires a separate Envoy filter"},
    {"fallback", "the application must implement the fallback"},
    {"propagate_deadline", "the target application must apply a time limit to its own calls"},
    {"idempotent", kByFailure},
    {"retry.non_idempotent", kByFailure},
    {"idempotent_reads", kByFailure},
    {"retry.keeps_place", "Envoy counts every attempt"},
    {"backups", "give these endpoints a lower priority in Envoy"},
    {"pool_size", "Envoy opens connections on demand"},
    {"prefer_zone", "give the endpoints of the other zones a lower priority, or use zone_aware_lb_config"},
    {"slow_start", "use Envoy's slow_start_config"},
    {"retry.reconnect_delay", "Envoy has one backoff for all failures"},
    {"breaker", "Envoy's circuit breakers are concurrency limits; use outlier detection to eject failing hosts"},
    {"adaptive_throttle", "use Envoy's admission_control filter"},
    {"bulkhead.max_wait", "Envoy has no separate timeout for pending requests, so calls do not wait here"},
    {"order", "Envoy applies policies in a fixed order"},
};
constexpr MissingSetting kMissingAtListener[] = {
    {"tls.handshake_time", "it is a cost, not a setting"},
    {"processes", "Envoy is one process; --concurrency sets its threads"},
    {"shared_state", "Envoy is one process"},
    {"on_client_timeout", "Envoy always cancels the request"},
    {"status", "use Envoy's local_reply_config"},
    {"certificate", "the issuer of a certificate sets its lifetime"},
    {"peer_authentication", "add a DownstreamTlsContext with require_client_certificate to the listener"},
    {"authorization", "use Envoy's RBAC filter with the principals of your certificates"},
    {"upstream_log", "add an upstream_log with your log sink to the router filter"},
};

}  // namespace

std::string envoy_settings(const ExportedCall& call) {
  SettingsNotes notes("Envoy");
  Json resources;
  resources["listeners"] = Json::array({listener(call, notes)});
  resources["clusters"] = Json::array({cluster(call, notes)});
  notes.add_missing(*call.policies, kMissing);
  if (call.own != nullptr) notes.add_missing(*call.own, kMissingAtListener);
  return notes.above(call, yaml_text({{"static_resources", resources}}));
}

}  // namespace orrery
