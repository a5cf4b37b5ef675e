// The preset of Envoy.
#include <algorithm>

#include <fmt/format.h>

#include "parts/calls/policies/balancer.h"
#include "patterns/presets/preset_proxies.h"

namespace orrery::products {

namespace {

constexpr std::string_view kCount = "0..4294967295";
constexpr std::string_view kPoolIdleTimeout = "common_http_protocol_options.idle_timeout";
constexpr std::string_view kHostPredicate = "retry_policy.retry_host_predicate.name";
constexpr std::string_view kHostAttempts = "retry_policy.host_selection_retry_max_attempts";
constexpr std::string_view kSplit = "outlier_detection.split_external_local_origin_errors";
constexpr std::string_view kUneject = "outlier_detection.successful_active_health_check_uneject_host";
constexpr std::string_view kNoTraffic = "health_checks.no_traffic_interval";
constexpr std::string_view kStatusesStart = "health_checks.http_health_check.expected_statuses.start";
constexpr std::string_view kStatusesEnd = "health_checks.http_health_check.expected_statuses.end";
constexpr std::string_view kEnforcing = "outlier_detection.enforcing_";
constexpr std::string_view kRetryBudget = "circuit_breakers.thresholds.retry_budget";
constexpr std::string_view kTcpCheck = "health_checks.tcp_health_check";

// The percentage of an outlier rule's verdicts that eject.
ProductSetting enforcing(std::string_view rule, std::string_view default_text) {
  return {kept_text(fmt::format("{}{}", kEnforcing, rule)), default_text, "", "", integer, "0..100"};
}

// A setting whose own name is unambiguous can also stand outside its section.
std::vector<ProductSetting> envoy_settings() {
  return {
      {"timeout", "15s", "", "call.deadline", duration, "0=unlimited"},
      product_section("http_connection_manager"),
      also_named("http_connection_manager.stream_idle_timeout",
                 {"stream_idle_timeout", "5min", "", "", duration, "1us.. 0=unlimited"}),
      {"connect_timeout", "5s", "", "", duration, "1us.."},
      {"", "5s", "", "connection_pool.connect_timeout"},
      {"lb_policy", "round-robin", "", "call.balance", text,
       "ROUND_ROBIN=round-robin LEAST_REQUEST=least-request RANDOM=random RING_HASH=ring-hash MAGLEV=maglev"},
      product_section("round_robin_lb_config"),
      also_named("round_robin_lb_config.slow_start_config.slow_start_window",
                 {"slow_start_window", "0s", "", "call.slow_start"}),
      not_modelled("round_robin_lb_config.slow_start_config.aggression,.min_weight_percent",
                   "the weight always rises linearly", "slow_start_window"),
      product_section("least_request_lb_config"),
      {"least_request_lb_config.choice_count", "2", "", "", integer, "2..100"},
      {"least_request_lb_config.active_request_bias.default_value", "1", "", "", number, "0..100"},
      harmless("least_request_lb_config.active_request_bias.runtime_key"),
      not_modelled("least_request_lb_config.slow_start_config", "only round robin has a slow start",
                   "slow_start_window"),
      not_modelled("ring_hash_lb_config,maglev_lb_config,load_balancing_policy", "the balancer has its defaults",
                   "balance"),
      product_section("common_lb_config"),
      not_modelled("common_lb_config.zone_aware_lb_config,.locality_weighted_lb_config",
                   "Envoy's localities are not simulated", "prefer_zone"),
      not_modelled("common_lb_config.consistent_hashing_lb_config", "the balancer has its defaults", "balance"),
      not_modelled("common_lb_config.ignore_new_hosts_until_first_hc,.close_connections_on_host_set_change",
                   "a change of the endpoints has Envoy's default effect", "", "false"),
      not_modelled("common_lb_config.update_merge_window", "each change applies at once", "", "0s"),
      harmless("common_lb_config.override_host_status"),
      also_named("healthy_panic_threshold.value,common_lb_config.healthy_panic_threshold.value",
                 {"healthy_panic_threshold", "50%", "%", "call.panic_threshold"}),

      product_section("retry_policy"),
      {"", "false", "", "call.retry"},
      also_named("retry_policy.per_try_timeout", {"per_try_timeout", "none", "", "", duration, "1us.. 0=none"}),
      also_named("retry_policy.retry_on", {"retry_on", "none"}),
      also_named("retry_policy.retriable_status_codes", {"retriable_status_codes", "none"}),
      also_named("retry_policy.num_retries", {"num_retries", "1", "", "", integer, kCount}),
      also_named("retry_policy.retry_back_off.base_interval", {"base_interval", "25ms", "", "", duration, "1ns..24h"}),
      also_named("retry_policy.retry_back_off.max_interval", {"max_interval", "none", "", "", duration, "1ns.."}),
      {kHostPredicate, "none"},
      {kHostAttempts, "1", "", "", integer, kCount},
      harmless("retry_policy.retry_host_predicate.typed_config"),
      not_modelled("retry_policy.per_try_idle_timeout", "a response arrives whole", "per_try_timeout", "0s"),
      not_modelled("retry_policy.retriable_headers,.retriable_request_headers,.rate_limited_retry_back_off",
                   "messages have no headers", "retry_on"),
      not_modelled("retry_policy.retry_priority,.retry_options_predicates", "all endpoints have one priority",
                   "backups"),
      not_modelled("hedge_policy", "the preset does not hedge", "hedge"),

      product_section("circuit_breakers"),
      product_section("circuit_breakers.thresholds", "priority=HIGH"),
      not_modelled("circuit_breakers.thresholds.priority", "the route has the default priority", "", "DEFAULT"),
      not_modelled("circuit_breakers.per_host_thresholds", "the limits apply to all hosts together", "host_limit"),
      harmless("circuit_breakers.thresholds.track_remaining,.max_connection_pools"),
      also_named("circuit_breakers.thresholds.max_connections",
                 {"max_connections", "1024", "", "limits.connections", integer, kCount}),
      also_named("circuit_breakers.thresholds.max_pending_requests",
                 {"max_pending_requests", "1024", "", "limits.pending", integer, kCount}),
      also_named("circuit_breakers.thresholds.max_requests",
                 {"max_requests", "1024", "", "limits.requests", integer, kCount}),
      also_named("circuit_breakers.thresholds.max_retries",
                 {"max_retries", "3", "", "limits.retries", integer, kCount}),
      product_section(kRetryBudget),
      also_named("budget_percent.value,circuit_breakers.thresholds.retry_budget.budget_percent.value",
                 {"budget_percent", "20%", "%", "", percent}),
      also_named("circuit_breakers.thresholds.retry_budget.min_retry_concurrency",
                 {"min_retry_concurrency", "3", "", "", integer, "0..1000000"}),

      product_section("outlier_detection"),
      {"outlier_detection.interval", "10s", "", "call.outlier_detection.interval"},
      also_named("outlier_detection.consecutive_5xx",
                 {"consecutive_5xx", "5", "", "call.outlier_detection.consecutive", integer, kCount}),
      also_named("outlier_detection.max_ejection_percent",
                 {"max_ejection_percent", "10%", "%", "call.outlier_detection.max_ejected"}),
      also_named("outlier_detection.base_ejection_time", {"base_ejection_time", "30s", "", "", duration, "1ns.."}),
      also_named("outlier_detection.max_ejection_time", {"max_ejection_time", "300s", "", "", duration, "1ns.."}),
      also_named("outlier_detection.consecutive_gateway_failure",
                 {"consecutive_gateway_failure", "5", "", "", integer, kCount}),
      {kSplit, "false", "", "", boolean},
      {"outlier_detection.consecutive_local_origin_failure", "5", "", "", integer, kCount},
      {"outlier_detection.always_eject_one_host", "false", "", "call.outlier_detection.always_one"},
      {"outlier_detection.success_rate_minimum_hosts", "5", "", "call.outlier_detection.success_rate_hosts"},
      {"outlier_detection.success_rate_request_volume", "100", "", "call.outlier_detection.success_rate_requests"},
      {"outlier_detection.success_rate_stdev_factor", "1900", "", "", integer, "0..100000"},
      {"outlier_detection.failure_percentage_threshold", "85%", "%", "call.outlier_detection.failure_share"},
      {"outlier_detection.failure_percentage_minimum_hosts", "5", "", "call.outlier_detection.failure_hosts"},
      {"outlier_detection.failure_percentage_request_volume", "50", "", "call.outlier_detection.failure_requests"},
      {kUneject, "true", "", "", boolean},
      enforcing("consecutive_5xx", "100"),
      enforcing("consecutive_gateway_failure", "0"),
      enforcing("consecutive_local_origin_failure", "100"),
      enforcing("success_rate", "100"),
      enforcing("local_origin_success_rate", "100"),
      enforcing("failure_percentage", "0"),
      not_modelled("outlier_detection.enforcing_failure_percentage_local_origin", "that rule sees only responses",
                   "outlier_detection.consecutive_local_origin_failure", "0"),
      not_modelled("outlier_detection.max_ejection_time_jitter", "ejections have no jitter", "max_ejection_time", "0s"),

      product_section("health_checks"),
      {"health_checks.timeout", "none", "", "health_check.timeout"},
      {"health_checks.interval", "none", "", "health_check.interval"},
      {"health_checks.unhealthy_interval", "none", "", "health_check.unhealthy_interval"},
      also_named("health_checks.unhealthy_threshold", {"unhealthy_threshold", "none", "", "health_check.unhealthy"}),
      also_named("health_checks.healthy_threshold", {"healthy_threshold", "none", "", "health_check.healthy"}),
      {"health_checks.http_health_check.path", "none"},
      {kStatusesStart, "200", "", "", integer, "100..599"},
      {kStatusesEnd, "201", "", "", integer, "101..600"},
      product_section(kTcpCheck),
      {kNoTraffic, "60s", "", "", duration, "1ns.."},
      not_modelled("health_checks.no_traffic_healthy_interval,.unhealthy_edge_interval,.healthy_edge_interval",
                   "the preset has only two intervals", "health_check.transition_interval"),
      not_modelled("health_checks.initial_jitter,.interval_jitter,.interval_jitter_percent", "checks have no jitter",
                   "health_check.stagger", "0s|0"),
      not_modelled("health_checks.http_health_check.retriable_statuses", "an error response marks a host at once",
                   "health_check.fail_fast"),
      not_modelled("health_checks.tcp_health_check.send,.receive", "a TCP check only connects",
                   "health_checks.http_health_check.path"),
      not_modelled("health_checks.grpc_health_check,.custom_health_check", "a check uses HTTP or TCP",
                   "health_checks.http_health_check.path"),
      not_modelled("health_checks.reuse_connection", "a check opens no connection of its own", "", "true"),
      harmless("health_checks.alt_port,.event_log_path,.event_logger,.event_service,.always_log_health_check_failures,"
               ".always_log_health_check_success,.tls_options,.transport_socket_match_criteria,"
               "health_checks.http_health_check.host,.method,.send,.receive,.response_buffer_size,"
               ".request_headers_to_add,.request_headers_to_remove,.codec_client_type,.service_name_matcher"),

      not_modelled("idle_timeout", "the bare name is ambiguous, as a cluster, a listener and a route each have one",
                   kPoolIdleTimeout),
      {"http_connection_manager.common_http_protocol_options.idle_timeout", "1h", "", "idle_timeout", duration,
       "1us.. 0=unlimited"},
      product_section("common_http_protocol_options"),
      {kPoolIdleTimeout, "1h", "", "connection_pool.idle_timeout", duration, "0=unlimited"},
      also_named(
          "common_http_protocol_options.max_requests_per_connection",
          {"max_requests_per_connection", "0", "", "connection_pool.max_requests_per_connection", integer, kCount}),
      also_named("common_http_protocol_options.max_connection_duration",
                 not_modelled("max_connection_duration", "the age of a connection has no limit",
                              "max_requests_per_connection", "0s")),
      not_modelled("common_http_protocol_options.max_stream_duration", "only the route limits a request", "timeout",
                   "0s"),
      not_modelled("typed_extension_protocol_options,http2_protocol_options", "the pool always uses HTTP/1.1",
                   "common_http_protocol_options"),
      not_modelled("load_assignment", "the endpoints are the instances of the called group", "weights"),
      not_modelled("transport_socket", "the preset uses plain text", "tls"),
      harmless("common_http_protocol_options.max_headers_count,.max_response_headers_kb,"
               ".headers_with_underscores_action,http_connection_manager.stat_prefix,.access_log,access_log,name,"
               "cluster,type,dns_lookup_family,alt_stat_name,track_cluster_stats")};
}

// router/retry_state_impl.cc at commit 00bd11e3. It also retries the 503 of an overloaded proxy. The conditions
// without a value need HTTP/2, HTTP/3, gRPC or a header, which no simulated server has.
constexpr std::string_view kRetryConditions =
    "5xx=5xx+503 gateway-error=gateway-error+503 reset=connection-error+timeout+connect-timeout "
    "connect-failure=connect-failure reset-before-request=connect-failure retriable-4xx=retriable-4xx "
    "retriable-status-codes= refused-stream= retriable-headers= envoy-ratelimited= http3-post-connect-failure= "
    "cancelled= deadline-exceeded= internal= resource-exhausted= unavailable= none=";

bool retries_statuses(Product product) { return lists(product, "retry_on", "retriable-status-codes"); }

std::string retried_failures(Product product) {
  std::string failures = translated(product.word("retry_on"), kRetryConditions);
  for (const std::string_view status : {"409", "500", "502", "503", "504"})
    if (retries_statuses(product) && lists(product, "retriable_status_codes", status))
      failures.append(" ").append(status == "409" ? "retriable-4xx" : status);
  return listed(failures).empty() ? "" : failures;
}

std::string envoy_attempts(Product product) {
  const bool retries_nothing = product.word("retry_on") != "none" && retried_failures(product).empty();
  return std::to_string(retries_nothing || product.integer("max_retries") == 0 ? 1
                                                                               : product.integer("num_retries") + 1);
}

Objection wrong_statuses(Product product) {
  const auto is_wrong = [](const std::string& status) { return status != "none" && !read_integer(status); };
  return error_if(std::ranges::any_of(listed(product.word("retriable_status_codes")), is_wrong),
                  "retriable_status_codes", "retriable_status_codes: expected HTTP statuses such as [502, 503]");
}

bool avoids_previous_hosts(Product product) { return product.word(kHostPredicate).ends_with("previous_hosts"); }

// A request arrives whole, and so does its response. So the stream is idle from the start to the end.
std::string route_deadline(Product product) {
  if (!product.has("timeout")) return {};
  const bool is_shorter = product.duration("stream_idle_timeout") < product.duration("timeout");
  return std::string(product.text(is_shorter ? "stream_idle_timeout" : "timeout"));
}

std::string attempt_timeout(Product product) {
  if (product.has("per_try_timeout") && product.duration("per_try_timeout") < product.duration("stream_idle_timeout"))
    return std::string(product.text("per_try_timeout"));
  return product.has("timeout") ? route_deadline(product) : "24h";
}

bool enforces(Product product, std::string_view rule) {
  return product.integer(fmt::format("{}{}", kEnforcing, rule)) > 0;
}

std::string enforced_text(Product product, std::string_view rule) { return enforces(product, rule) ? "true" : "false"; }

std::string enforced_count(Product product, std::string_view rule, std::string_view count) {
  return enforces(product, rule) ? std::string(product.text(count)) : "0";
}

bool splits_errors(Product product) { return product.boolean(kSplit); }

Objection partial_enforcing(Product product) {
  for (const std::string_view name : product.given)
    if (name.starts_with(kEnforcing) && product.integer(name) % 100 != 0)
      return not_modelled_if(true, name, "a rule ejects always or never, so any share above 0 counts as 100");
  return {};
}

bool has_retries(Product product) { return product.word("retry_on") != "none" || product.boolean("call.retry"); }

bool has_retry_budget(Product product) {
  return has_retries(product) && (product.boolean(kRetryBudget) || product.is_given("budget_percent") ||
                                  product.is_given("min_retry_concurrency"));
}

std::string retry_budget_text(Product product) {
  if (!has_retry_budget(product)) return {};
  return fmt::format("share of={} at_least={}", product.text("budget_percent"),
                     product.integer("min_retry_concurrency"));
}

std::string ejection_times(Product product) {
  const Duration base = product.duration("base_ejection_time");
  return range_text(base, std::max(base, product.duration("max_ejection_time")));
}

bool has_slow_start(Product product) { return product.duration("slow_start_window") > Duration(); }
bool is_round_robin(Product product) { return product.form("lb_policy").name.ends_with("round-robin"); }

// Only a weighted rotation follows the weights that a slow start lowers.
std::string envoy_balance(Product product) {
  const std::string_view policy = product.text("lb_policy");
  if (policy == "least-request" && product.boolean("least_request_lb_config"))
    return fmt::format("{} choices={} bias={}", policy, product.text("least_request_lb_config.choice_count"),
                       product.text("least_request_lb_config.active_request_bias.default_value"));
  return std::string(has_slow_start(product) && policy == "round-robin" ? "weighted-round-robin" : policy);
}

Objection incomplete_health_check(Product product) {
  const bool is_complete = product.has("health_checks.timeout") && product.has("health_checks.interval") &&
                           product.has("unhealthy_threshold") && product.has("healthy_threshold");
  return error_if(product.boolean("health_checks") && !is_complete, "health_checks",
                  "Envoy requires timeout, interval, unhealthy_threshold and healthy_threshold in a health check");
}

}  // namespace

// route_components.proto, circuit_breaker.proto, outlier_detection.proto, health_check.proto and protocol.proto; other
// files are in source/common.
Preset envoy() {
  return {
      "envoy",
      "ambassador",
      "",
      "Envoy with the v3 API and one route. Envoy was not run",
      envoy_settings(),
      {{"call.timeout", "per_try_timeout", attempt_timeout},
       // The per-try timeout starts once there is a connection (router/upstream_request.cc, onPoolReady).
       {"call.pool_size", "0"},
       {"call.connect_timeout", "connect_timeout",
        [](Product product) {
          return std::string(product.text(product.is_given("connect_timeout") ? "connect_timeout"
                                                                              : "connection_pool.connect_timeout"));
        }},
       {"call.deadline", "timeout,stream_idle_timeout", route_deadline},
       {"connection_pool", "{}"},
       {"on_client_timeout", "cancel"},
       {"call.balance", "lb_policy", envoy_balance},
       {"call.retry_budget", "budget_percent,min_retry_concurrency", retry_budget_text},
       {"call.outlier_detection", "",
        [](Product product) -> std::string { return product.boolean("outlier_detection") ? "{}" : ""; }},
       {"call.outlier_detection.ejection", "base_ejection_time,max_ejection_time", ejection_times},
       {"call.outlier_detection.consecutive", "consecutive_5xx,outlier_detection.enforcing_consecutive_5xx",
        [](Product product) { return enforced_count(product, "consecutive_5xx", "consecutive_5xx"); }},
       {"call.outlier_detection.consecutive_gateway",
        "consecutive_gateway_failure,outlier_detection.enforcing_consecutive_gateway_failure",
        [](Product product) {
          return enforced_count(product, "consecutive_gateway_failure", "consecutive_gateway_failure");
        }},
       {"call.outlier_detection.success_rate", "outlier_detection.enforcing_success_rate",
        [](Product product) { return enforced_text(product, "success_rate"); }},
       {"call.outlier_detection.failure_percentage", "outlier_detection.enforcing_failure_percentage",
        [](Product product) { return enforced_text(product, "failure_percentage"); }},
       {"call.outlier_detection.deviations", "outlier_detection.success_rate_stdev_factor",
        [](Product product) {
          const std::int64_t factor = product.integer("outlier_detection.success_rate_stdev_factor");
          return fmt::format("{}.{:03}", factor / 1000, factor % 1000);
        }},
       {"call.outlier_detection.local_origin", kSplit,
        [](Product product) -> std::string { return splits_errors(product) ? "{}" : ""; }},
       {"call.outlier_detection.local_origin.consecutive",
        "outlier_detection.consecutive_local_origin_failure,"
        "outlier_detection.enforcing_consecutive_local_origin_failure",
        [](Product product) {
          return enforced_count(product, "consecutive_local_origin_failure",
                                "outlier_detection.consecutive_local_origin_failure");
        }},
       {"call.outlier_detection.local_origin.success_rate", "outlier_detection.enforcing_local_origin_success_rate",
        [](Product product) { return enforced_text(product, "local_origin_success_rate"); }},
       {"health_check", "",
        [](Product product) -> std::string { return product.boolean("health_checks") ? "{}" : ""; }},
       {"health_check.type", kTcpCheck,
        [](Product product) -> std::string { return product.boolean(kTcpCheck) ? "tcp" : ""; }},
       {"health_check.path", "health_checks.http_health_check.path",
        [](Product product) {
          const std::string& path = product.word("health_checks.http_health_check.path");
          return path == "none" ? "" : path;
        }},
       {"health_check.fail_fast", "true"},
       {"health_check.queued", "true"},
       {"health_check.ends_ejection", "", [](Product product) { return std::string(product.text(kUneject)); }},
       {"call.propagate_deadline", "false"},
       {"call.retry.on", "retry_on", retried_failures},
       {"limits.retries", "max_retries",
        [](Product product) { return std::to_string(std::max<std::int64_t>(1, product.integer("max_retries"))); }},
       {"call.retry.max_attempts", "num_retries", envoy_attempts},
       {"call.retry.backoff", "base_interval,max_interval",
        [](Product product) {
          const Duration base = std::max(product.duration("base_interval"), Duration::milliseconds(1));
          return range_text(base,
                            product.has("max_interval") ? std::max(base, product.duration("max_interval")) : base * 10);
        }},
       // Unlike the manual's, the bound of JitteredExponentialBackOffStrategy doubles (common/backoff_strategy.cc).
       {"call.retry.jitter", "full"},
       {"call.retry.previous_hosts", kHostPredicate,
        [](Product product) -> std::string { return avoids_previous_hosts(product) ? "avoid" : "allow"; }},
       {"call.retry.non_idempotent", "always"}},
      [](Product product) -> Objections {
        return {
            error_if(
                product.has("max_interval") && product.duration("max_interval") < product.duration("base_interval"),
                "max_interval", "Envoy requires max_interval to be at least base_interval"),
            error_if(product.is_given("max_ejection_time") &&
                         product.duration("max_ejection_time") < product.duration("base_ejection_time"),
                     "max_ejection_time", "max_ejection_time must be at least base_ejection_time"),
            incomplete_health_check(product), wrong_statuses(product),
            unknown_word(product, "retry_on", kRetryConditions), partial_enforcing(product),
            not_modelled_if(retries_statuses(product) && lists(product, "retriable_status_codes", "403"),
                            "retriable_status_codes", "a 403 is never retried"),
            not_modelled_if(product.is_given(kHostPredicate) && !avoids_previous_hosts(product), kHostPredicate,
                            "the only predicate is previous_hosts"),
            // In a rotation, one more pick for each host that was tried is enough.
            not_modelled_if(
                avoids_previous_hosts(product) &&
                    product.integer(kHostAttempts) <
                        std::min(kHostPicks - 1, is_round_robin(product) ? product.integer("num_retries") : kHostPicks),
                kHostPredicate, fmt::format("a retry picks a host up to {} times", kHostPicks), kHostAttempts),
            not_modelled_if(product.is_given(kNoTraffic) && product.has("health_checks.interval") &&
                                product.duration(kNoTraffic) != product.duration("health_checks.interval"),
                            kNoTraffic, "the cluster counts as having traffic from the start",
                            "health_checks.interval"),
            not_modelled_if(product.integer(kStatusesStart) > 200 || product.integer(kStatusesEnd) <= 200 ||
                                product.integer(kStatusesEnd) > 500,
                            "health_checks.http_health_check.expected_statuses.end,"
                            "health_checks.http_health_check.expected_statuses.start",
                            "a check passes with 200, and fails with 5xx")};
      },
      // router/router.cc drops a per-try timeout that is not shorter.
      {{"per_try_timeout", "a longer 'timeout'",
        [](Product product) {
          return !product.has("per_try_timeout") || !product.has("timeout") ||
                 product.duration("per_try_timeout") <= product.duration("timeout");
        }},
       {"num_retries,base_interval,max_interval,budget_percent,min_retry_concurrency,"
        "circuit_breakers.thresholds.retry_budget,retry_policy.retry_host_predicate.name",
        "'retry_on'", has_retries},
       {"retriable_status_codes", "'retry_on: retriable-status-codes'", retries_statuses},
       {"consecutive_gateway_failure", "'enforcing_consecutive_gateway_failure'",
        [](Product product) { return enforces(product, "consecutive_gateway_failure"); }},
       {"outlier_detection.consecutive_local_origin_failure,"
        "outlier_detection.enforcing_consecutive_local_origin_failure,"
        "outlier_detection.enforcing_local_origin_success_rate",
        "'split_external_local_origin_errors'", splits_errors},
       {"least_request_lb_config", "'lb_policy: LEAST_REQUEST'",
        [](Product product) { return product.form("lb_policy").name == "least-request"; }},
       {"max_retries", "a retry budget", [](Product product) { return !has_retry_budget(product); }, "beside"},
       {"slow_start_window", "'lb_policy: ROUND_ROBIN', the only policy whose slow start is modelled", is_round_robin}},
      {{"no_traffic_interval, which delays the second health check after a start by 60s", "health_check_failed",
        [](Product product) { return !product.is_given(kNoTraffic); }},
       {"the health check that Envoy starts at once for a new endpoint", "endpoint_added"},
       {"the curve of Envoy's slow start, which begins at 10% of the weight and also applies to a new endpoint", "",
        has_slow_start}}};
}

}  // namespace orrery::products
