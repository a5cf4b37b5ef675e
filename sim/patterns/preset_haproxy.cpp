// The preset of HAProxy. tests/differential compares it with the real program.
#include <algorithm>

#include "patterns/preset_proxies.h"

namespace orrery::products {

// HAProxy 2.6.12: defaults.h, back_handle_st_cer in backend.c, do_l7_retry in http_ana.c, check.c and lb_fwrr.c. By
// stream_choose_redispatch in stream.h, the interval of `option redispatch` matters only with persistence, even if 0.
Preset haproxy() {
  static constexpr std::string_view kConditions =
      "conn-failure=connect-failure empty-response=broken-connection response-timeout=timeout 500=500 502=502 503=503 "
      "504=504 all-retryable-errors=5xx junk-response= 0rtt-rejected= 401= 403= 404= 408= 425= 501= none=";
  static constexpr auto failures = [](Product product) { return retried(product, "retry-on", kConditions); };
  static constexpr auto checks = [](Product product) { return product.boolean("check"); };
  return plain_proxy(
      {"haproxy",
       "ambassador",
       "",
       "HAProxy 2.6 in HTTP mode, with a new connection for each request",
       {{"timeout server", "24h", "ms", "call.timeout", duration, "1us..2147483647ms 0=unlimited"},
        {"timeout connect", "24h", "ms", "call.connect_timeout", duration, "1us..2147483647ms 0=unlimited"},
        {"retries", "3", "", "", integer, "0..2147483647"},
        {"retry-on", "conn-failure"},
        {"option redispatch", "none", "", "", integer, "-2147483647..2147483647 true=-1 false=none"},
        {"option abortonclose", "false", "", "", boolean},
        {"balance", "roundrobin", "", "", choice, "roundrobin|random"},
        {"check", "false", "", "", boolean},
        {"option httpchk", "false", "", "", boolean},
        {"inter", "2s", "ms", "health_check.interval"},
        {"fall", "3", "", "health_check.unhealthy", integer, "1.."},
        {"rise", "2", "", "health_check.healthy", integer, "1.."}},
       {{"call.retry.max_attempts", "retries",
         [](Product product) {
           return std::to_string(failures(product).empty() ? 1 : product.integer("retries") + 1);
         }},
        {"call.retry.on", "retry-on", failures},
        {"call.retry.previous_hosts", "option redispatch",
         [](Product product) -> std::string { return product.has("option redispatch") ? "avoid-last" : "same"; }},
        {"call.retry.reconnect_delay", "",
         [](Product product) {
           return duration_text(std::min(product.duration("timeout connect"), Duration::seconds(1)));
         }},
        {"call.retry.non_idempotent", "always"},
        {"call.balance", "balance",
         [](Product product) -> std::string {
           return product.word("balance") == "random" ? "ring-random" : "weighted-round-robin";
         }},
        {"on_client_timeout", "option abortonclose",
         [](Product product) -> std::string { return product.boolean("option abortonclose") ? "cancel" : "continue"; }},
        {"health_check", "", [](Product product) -> std::string { return checks(product) ? "{}" : ""; }},
        {"health_check.type", "option httpchk",
         [](Product product) -> std::string {
           return checks(product) && !product.boolean("option httpchk") ? "tcp" : "http";
         }},
        {"health_check.stagger", "true"},
        {"health_check.timeout", "", [](Product product) { return std::string(product.text("inter")); }}},
       [](Product product) -> Objections {
         return {
             warning_if(lists(product, "retry-on", "none") && listed(product.word("retry-on")).size() > 1, "retry-on",
                        "HAProxy requires 'none' to stand alone in retry-on; the other conditions apply here"),
             unknown_word(product, "retry-on", kConditions)};
       },
       {{"inter,fall,rise,option httpchk", "'check'", checks},
        {"retries,option redispatch", "a condition in 'retry-on'",
         [](Product product) { return !failures(product).empty(); }}},
       {},
       {"m=1min d=24h"}});
}

}  // namespace orrery::products
