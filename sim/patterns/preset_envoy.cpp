// The preset of Envoy.
#include <algorithm>

#include "patterns/preset_table.h"

namespace orrery::products {

// route_components.proto, circuit_breaker.proto and outlier_detection.proto; other files are in source/common.
Preset envoy() {
  // router/retry_state_impl.cc at commit 00bd11e3. It also retries the 503 of an overloaded proxy.
  static constexpr std::string_view kConditions =
      "5xx=5xx+503 gateway-error=gateway-error+503 reset=connection-error+timeout+connect-timeout "
      "connect-failure=connect-failure refused-stream=refused retriable-4xx=retriable-4xx retriable-status-codes= "
      "none=";
  static constexpr std::string_view kStatuses = "500=500 502=502 503=503 504=504 none=", kCount = "0..4294967295";
  static constexpr auto kRetriesStatuses = [](Product product) {
    return std::ranges::count(listed(product.word("retry_on")), "retriable-status-codes") > 0;
  };
  return {"envoy",
          "ambassador",
          "",
          "Envoy with the v3 API and one route. Envoy was not run",
          {{"timeout", "15s", "", "call.deadline", duration, "0=unlimited"},
           {"per_try_timeout", "none", "", "", duration, "1us.. 0=none"},
           {"connect_timeout", "5s", "", "", duration, "1us.."},
           {"", "5s", "", "connection_pool.connect_timeout"},
           {"retry_on", "none"},
           {"retriable_status_codes", "none"},
           {"num_retries", "1", "", "", integer, kCount},
           {"base_interval", "25ms", "", "", duration, "1ns..24h"},
           {"max_interval", "none", "", "", duration, "1ns.."},
           {"lb_policy", "round-robin", "", "call.balance", text,
            "ROUND_ROBIN=round-robin LEAST_REQUEST=least-request RANDOM=random RING_HASH=ring-hash MAGLEV=maglev"},
           {"max_connections", "1024", "", "limits.connections", integer, kCount},
           {"max_pending_requests", "1024", "", "limits.pending", integer, kCount},
           {"max_requests", "1024", "", "limits.requests", integer, kCount},
           {"max_retries", "3", "", "limits.retries", integer, kCount},
           {"consecutive_5xx", "5", "", "call.outlier_detection.consecutive", integer, kCount},
           {"max_ejection_percent", "10%", "%", "call.outlier_detection.max_ejected"},
           {"healthy_panic_threshold", "50%", "%", "call.panic_threshold"}},
          {{"call.timeout", "per_try_timeout",
            [](Product product) {
              return std::string(product.has("per_try_timeout") ? product.text("per_try_timeout")
                                 : product.has("timeout")       ? product.text("timeout")
                                                                : "24h");
            }},
           // The per-try timeout starts once there is a connection (router/upstream_request.cc, onPoolReady).
           {"call.connect_timeout", "connect_timeout",
            [](Product product) {
              return std::string(product.text(product.is_given("connect_timeout") ? "connect_timeout"
                                                                                  : "connection_pool.connect_timeout"));
            }},
           {"on_client_timeout", "cancel"},
           {"health_check.fail_fast", "true"},
           {"health_check.queued", "true"},
           {"health_check.ends_ejection", "true"},
           {"call.propagate_deadline", "false"},
           {"call.retry.on", "retry_on",
            [](Product product) {
              const std::string statuses =
                  kRetriesStatuses(product) ? " " + product.word("retriable_status_codes") : "";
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
              return range_text(
                  base, product.has("max_interval") ? std::max(base, product.duration("max_interval")) : base * 10);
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
                    error_if(product.has("max_interval") &&
                                 product.duration("max_interval") < product.duration("base_interval"),
                             "max_interval", "Envoy requires max_interval to be at least base_interval"),
                    error_if(kRetriesStatuses(product) == (product.word("retriable_status_codes") == "none"),
                             "retriable_status_codes,retry_on",
                             "retriable_status_codes and `retry_on: retriable-status-codes` need each other"),
                    unknown_word(product, "retriable_status_codes", kStatuses),
                    unknown_word(product, "retry_on", kConditions)};
          },
          // router/router.cc drops a per-try timeout that is not shorter.
          {{"per_try_timeout", "a longer 'timeout'",
            [](Product product) {
              return !product.has("per_try_timeout") || !product.has("timeout") ||
                     product.duration("per_try_timeout") <= product.duration("timeout");
            }}},
          {{"requests on idle connections to a silent machine, unless connection_pool is set",
            "call.crash call.isolate call.partition"},
           {"no_traffic_interval, which delays the second health check after a start by 60s", "health_check_failed"},
           {"the health check that Envoy starts at once for a new endpoint", "endpoint_added"}}};
}

}  // namespace orrery::products
