// The presets of nginx and HAProxy.
#include <algorithm>

#include "patterns/preset_table.h"

namespace orrery::products {

// nginx and HAProxy limit neither connections to a server nor retries by default, and have no panic mode.
Preset plain_proxy(Preset preset) {
  preset.values.insert(preset.values.end(), {{"call.retry", "{}"},
                                             {"call.retry.jitter", "none"},
                                             {"call.panic_threshold", "0%"},
                                             {"limits.connections", "1000000"},
                                             {"limits.requests", "1000000"},
                                             {"limits.retries", "1000000"}});
  return preset;
}

// ngx_http_proxy_module.c and ngx_http_upstream_round_robin.c.
Preset nginx() {
  static constexpr std::string_view kConditions =
      "error=connection-error timeout=timeout http_500=error-response http_502=error-response http_503=refused "
      "http_504=error-response non_idempotent= off=timeout";
  static constexpr auto has = [](Product product, std::string_view word) {
    return std::ranges::count(listed(product.word("proxy_next_upstream")), word) > 0;
  };
  return plain_proxy(
      {"nginx",
       "ambassador",
       "",
       "nginx 1.22 as an HTTP proxy with one worker. `proxy_read_timeout` limits a whole attempt",
       {{"proxy_read_timeout", "60s", "s", "call.timeout"},
        {"proxy_next_upstream", "error timeout"},
        {"proxy_next_upstream_tries", "0", "", "", integer, "0..1000"},
        {"max_fails", "1", "", "call.max_fails"},
        {"fail_timeout", "none", "s", "call.fail_timeout"}},
       {{"call.fail_timeout", "",
         [](Product product) -> std::string { return product.integer("max_fails") > 0 ? "10s" : ""; }},
        {"call.retry.max_attempts", "proxy_next_upstream_tries",
         [](Product product) {
           const std::int64_t tries = has(product, "off") ? 1 : product.integer("proxy_next_upstream_tries");
           return std::to_string(tries == 0 ? 1000 : tries);
         }},
        {"call.retry.on", "proxy_next_upstream",
         [](Product product) { return translated(product.word("proxy_next_upstream"), kConditions); }},
        {"call.retry.non_idempotent", "",
         [](Product product) -> std::string { return has(product, "non_idempotent") ? "always" : "unstarted"; }},
        {"call.retry.previous_hosts", "exclude"},
        {"call.retry.backoff", "0ms..0ms"},
        {"call.balance", "weighted-round-robin"}},
       [](Product product) { return unknown_word(product, "proxy_next_upstream", kConditions); }});
}

// defaults.h, stream_choose_redispatch, back_handle_st_cer and lb_fwrr.c.
Preset haproxy() {
  static constexpr std::string_view kConditions =
      "conn-failure=connect-failure empty-response=connection-error response-timeout=timeout 500=error-response "
      "502=error-response 503=refused 504=error-response all-retryable-errors=5xx none=connect-failure";
  static constexpr auto moves = [](Product product) {
    return product.word("option redispatch") != "false" && product.word("option redispatch") != "0";
  };
  return plain_proxy(
      {"haproxy",
       "ambassador",
       "",
       "HAProxy 2.6 in HTTP mode. Without `option redispatch`, it waits 1s before it retries a refused connection; "
       "here "
       "only if `retry-on` names nothing else",
       {{"timeout server", "24h", "ms", "call.timeout"},
        {"retries", "3", "", "", integer, "0..999"},
        {"retry-on", "conn-failure"},
        {"option redispatch", "false", "", "", choice, "false|true|0|1|-1"},
        {"balance", "roundrobin", "", "", choice, "roundrobin|random"},
        {"check", "false", "", "", boolean},
        {"inter", "2s", "ms", "health_check.interval"},
        {"fall", "3", "", "health_check.unhealthy"},
        {"rise", "2", "", "health_check.healthy"}},
       {{"call.retry.max_attempts", "retries",
         [](Product product) {
           return std::to_string(product.word("retry-on") == "none" ? 1 : product.integer("retries") + 1);
         }},
        {"call.retry.on", "retry-on",
         [](Product product) { return translated(product.word("retry-on"), kConditions); }},
        {"call.retry.previous_hosts", "option redispatch",
         [](Product product) -> std::string { return moves(product) ? "avoid-last" : "same"; }},
        {"call.retry.backoff", "",
         [](Product product) -> std::string {
           return !moves(product) && product.word("retry-on") == "conn-failure" ? "1s..1s" : "0ms..0ms";
         }},
        {"call.retry.non_idempotent", "always"},
        {"call.balance", "balance",
         [](Product product) -> std::string {
           return product.word("balance") == "random" ? "least-request choices=2" : "weighted-round-robin";
         }},
        {"health_check", "", [](Product product) -> std::string { return product.boolean("check") ? "{}" : ""; }},
        {"health_check.timeout", "", [](Product product) { return std::string(product.text("inter")); }}},
       [](Product product) { return unknown_word(product, "retry-on", kConditions); }});
}

}  // namespace orrery::products
