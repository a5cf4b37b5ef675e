// The preset of Envoy.
#include <algorithm>

#include <fmt/format.h>

#include "patterns/preset_table.h"

namespace orrery::products {

namespace {

constexpr std::string_view kCount = "0..4294967295";
constexpr std::string_view kPoolIdleTimeout = "common_http_protocol_options.idle_timeout";
constexpr std::string_view kRetryBudget = "circuit_breakers.thresholds.retry_budget";
constexpr std::string_view kTcpCheck = "health_checks.tcp_health_check";

// A setting whose own name is unambiguous can also stand outside its section.
std::vector<ProductSetting> envoy_settings() {
  return {
      {"timeout", "15s", "", "call.deadline", duration, "0=unlimited"},
      {"connect_timeout", "5s", "", "", duration, "1us.."},
      {"", "5s", "", "connection_pool.connect_timeout"},
      {"lb_policy", "round-robin", "", "call.balance", text,
       "ROUND_ROBIN=round-robin LEAST_REQUEST=least-request RANDOM=random RING_HASH=ring-hash MAGLEV=maglev"},
      product_section("round_robin_lb_config"),
      also_named("round_robin_lb_config.slow_start_config.slow_start_window",
                 {"slow_start_window", "0s", "", "call.slow_start"}),
      product_section("common_lb_config"),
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

      product_section("circuit_breakers"),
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
                 without_effect("consecutive_gateway_failure", "only `consecutive_5xx` counts failures in a row")),

      product_section("health_checks"),
      {"health_checks.timeout", "none", "", "health_check.timeout"},
      {"health_checks.interval", "none", "", "health_check.interval"},
      {"health_checks.unhealthy_interval", "none", "", "health_check.unhealthy_interval"},
      also_named("health_checks.unhealthy_threshold", {"unhealthy_threshold", "none", "", "health_check.unhealthy"}),
      also_named("health_checks.healthy_threshold", {"healthy_threshold", "none", "", "health_check.healthy"}),
      {"health_checks.http_health_check.path", "none"},
      product_section(kTcpCheck),

      // The bare name is that of a listener, as it is for the kind without a preset.
      {"idle_timeout", "none", "", "idle_timeout", duration, "1us.. 0=none"},
      product_section("common_http_protocol_options"),
      {kPoolIdleTimeout, "1h", "", "connection_pool.idle_timeout", duration, "0=unlimited"},
      also_named(
          "common_http_protocol_options.max_requests_per_connection",
          {"max_requests_per_connection", "0", "", "connection_pool.max_requests_per_connection", integer, kCount}),
      also_named("common_http_protocol_options.max_connection_duration",
                 without_effect("max_connection_duration", "the age of a connection has no limit")),
      without_effect("stream_idle_timeout", "only `timeout` and `per_try_timeout` end a silent request")};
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
  return std::string(has_slow_start(product) && policy == "round-robin" ? "weighted-round-robin" : policy);
}

Objection incomplete_health_check(Product product) {
  const bool is_complete = product.has("health_checks.timeout") && product.has("health_checks.interval") &&
                           product.has("unhealthy_threshold") && product.has("healthy_threshold");
  return warning_if(product.boolean("health_checks") && !is_complete, "health_checks",
                    "Envoy requires timeout, interval, unhealthy_threshold and healthy_threshold in a health check");
}

}  // namespace

// route_components.proto, circuit_breaker.proto, outlier_detection.proto, health_check.proto and protocol.proto; other
// files are in source/common.
Preset envoy() {
  // router/retry_state_impl.cc at commit 00bd11e3. It also retries the 503 of an overloaded proxy.
  static constexpr std::string_view kConditions =
      "5xx=5xx+503 gateway-error=gateway-error+503 reset=connection-error+timeout+connect-timeout "
      "connect-failure=connect-failure refused-stream=refused retriable-4xx=retriable-4xx retriable-status-codes= "
      "none=";
  static constexpr std::string_view kStatuses = "500=500 502=502 503=503 504=504 none=";
  static constexpr auto kRetriesStatuses = [](Product product) {
    return std::ranges::count(listed(product.word("retry_on")), "retriable-status-codes") > 0;
  };
  return {
      "envoy",
      "ambassador",
      "",
      "Envoy with the v3 API and one route. Envoy was not run",
      envoy_settings(),
      {{"call.timeout", "per_try_timeout",
        [](Product product) {
          return std::string(product.has("per_try_timeout") ? product.text("per_try_timeout")
                             : product.has("timeout")       ? product.text("timeout")
                                                            : "24h");
        }},
       // The per-try timeout starts once there is a connection (router/upstream_request.cc, onPoolReady).
       {"call.pool_size", "0"},
       {"call.connect_timeout", "connect_timeout",
        [](Product product) {
          return std::string(product.text(product.is_given("connect_timeout") ? "connect_timeout"
                                                                              : "connection_pool.connect_timeout"));
        }},
       {"on_client_timeout", "cancel"},
       {"call.balance", "lb_policy", envoy_balance},
       {"call.retry_budget", "budget_percent,min_retry_concurrency", retry_budget_text},
       {"call.outlier_detection", "",
        [](Product product) -> std::string { return product.boolean("outlier_detection") ? "{}" : ""; }},
       {"call.outlier_detection.ejection", "base_ejection_time,max_ejection_time", ejection_times},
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
       {"health_check.ends_ejection", "true"},
       {"call.propagate_deadline", "false"},
       {"call.retry.on", "retry_on",
        [](Product product) {
          const std::string statuses = kRetriesStatuses(product) ? " " + product.word("retriable_status_codes") : "";
          return translated(product.word("retry_on") + statuses, kConditions);
        }},
       {"limits.retries", "max_retries",
        [](Product product) { return std::to_string(std::max<std::int64_t>(1, product.integer("max_retries"))); }},
       {"call.retry.max_attempts", "num_retries",
        [](Product product) {
          return std::to_string(product.integer("max_retries") == 0 ? 1 : product.integer("num_retries") + 1);
        }},
       {"call.retry.backoff", "base_interval,max_interval",
        [](Product product) {
          const Duration base = std::max(product.duration("base_interval"), Duration::milliseconds(1));
          return range_text(base,
                            product.has("max_interval") ? std::max(base, product.duration("max_interval")) : base * 10);
        }},
       // Unlike the manual's, the bound of JitteredExponentialBackOffStrategy doubles (common/backoff_strategy.cc).
       {"call.retry.jitter", "full"},
       {"call.retry.previous_hosts", "allow"},
       {"call.retry.non_idempotent", "always"}},
      [](Product product) -> Objections {
        const bool has_policy = product.integer("num_retries") > 1 || product.text("base_interval") != "25ms" ||
                                product.has("max_interval");
        return {error_if(has_policy && product.word("retry_on") == "none", "num_retries,base_interval,max_interval",
                         "Envoy does not retry without retry_on: add it"),
                error_if(
                    product.has("max_interval") && product.duration("max_interval") < product.duration("base_interval"),
                    "max_interval", "Envoy requires max_interval to be at least base_interval"),
                error_if(kRetriesStatuses(product) == (product.word("retriable_status_codes") == "none"),
                         "retriable_status_codes,retry_on",
                         "retriable_status_codes and `retry_on: retriable-status-codes` need each other"),
                error_if(product.is_given("max_ejection_time") &&
                             product.duration("max_ejection_time") < product.duration("base_ejection_time"),
                         "max_ejection_time", "max_ejection_time must be at least base_ejection_time"),
                incomplete_health_check(product),
                unknown_word(product, "retriable_status_codes", kStatuses),
                unknown_word(product, "retry_on", kConditions)};
      },
      // router/router.cc drops a per-try timeout that is not shorter.
      {{"per_try_timeout", "a longer 'timeout'",
        [](Product product) {
          return !product.has("per_try_timeout") || !product.has("timeout") ||
                 product.duration("per_try_timeout") <= product.duration("timeout");
        }},
       {"budget_percent,min_retry_concurrency,circuit_breakers.thresholds.retry_budget", "'retry_on'", has_retries},
       {"max_retries", "a retry budget", [](Product product) { return !has_retry_budget(product); }, "beside"},
       {"slow_start_window", "'lb_policy: ROUND_ROBIN', the only policy whose slow start is modelled", is_round_robin}},
      {{"requests on idle connections to a silent machine, unless connection_pool is set",
        "call.crash call.isolate call.partition"},
       {"no_traffic_interval, which delays the second health check after a start by 60s", "health_check_failed"},
       {"the health check that Envoy starts at once for a new endpoint", "endpoint_added"},
       {"the curve of Envoy's slow start, which begins at 10% of the weight and also applies to a new endpoint", "",
        has_slow_start}}};
}

}  // namespace orrery::products
