// The preset of Envoy.
#include "patterns/preset_table.h"

namespace orrery::products {

// route_components.proto, circuit_breaker.proto and outlier_detection.proto.
Preset envoy() {
  static constexpr std::string_view kConditions =
      "5xx=5xx gateway-error=gateway-error reset=connection-error+timeout connect-failure=connect-failure "
      "refused-stream=refused retriable-4xx=retriable-4xx none=";
  return {
      "envoy",
      "ambassador",
      "",
      "Envoy with the v3 API and one route. Envoy was not run",
      {{"timeout", "15s", "", "call.deadline"},
       {"per_try_timeout", "none", "", "", duration, "1us..24h"},
       {"retry_on", "none"},
       {"num_retries", "1", "", "", integer, "0..999"},
       {"base_interval", "25ms", "", "", duration, "1ms..1h"},
       {"max_interval", "none", "", "", duration, "1ms..24h"},
       {"lb_policy", "round-robin", "", "call.balance", text,
        "ROUND_ROBIN=round-robin LEAST_REQUEST=least-request RANDOM=random RING_HASH=ring-hash MAGLEV=maglev"},
       {"max_connections", "1024", "", "limits.connections"},
       {"max_pending_requests", "1024", "", "limits.pending"},
       {"max_requests", "1024", "", "limits.requests"},
       {"max_retries", "3", "", "limits.retries"},
       {"consecutive_5xx", "5", "", "call.outlier_detection.consecutive"},
       {"max_ejection_percent", "10%", "%", "call.outlier_detection.max_ejected"},
       {"healthy_panic_threshold", "50%", "%", "call.panic_threshold"}},
      {{"call.timeout", "per_try_timeout",
        [](Product product) {
          return std::string(product.has("per_try_timeout") ? product.text("per_try_timeout")
                             : product.has("timeout")       ? product.text("timeout")
                                                            : "24h");
        }},
       {"call.propagate_deadline", "false"},
       {"call.retry.on", "retry_on", [](Product product) { return translated(product.word("retry_on"), kConditions); }},
       {"call.retry.max_attempts", "num_retries",
        [](Product product) { return std::to_string(product.integer("num_retries") + 1); }},
       {"call.retry.backoff", "base_interval,max_interval",
        [](Product product) {
          const Duration base = product.duration("base_interval");
          return range_text(base, product.has("max_interval") ? product.duration("max_interval") : base * 10);
        }},
       {"call.retry.jitter", "envoy"},
       {"call.retry.previous_hosts", "allow"},
       {"call.retry.non_idempotent", "always"}},
      [](Product product) -> std::string {
        const bool has_policy = product.integer("num_retries") != 1 || product.text("base_interval") != "25ms" ||
                                product.has("max_interval");
        if (has_policy && product.word("retry_on") == "none") return "Envoy does not retry without retry_on: add it";
        return unknown_word(product, "retry_on", kConditions);
      }};
}

}  // namespace orrery::products
