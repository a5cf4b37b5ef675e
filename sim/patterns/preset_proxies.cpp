// The presets of nginx and HAProxy. tests/differential compares them with the real programs.
#include <algorithm>

#include "patterns/preset_table.h"

namespace orrery::products {

namespace {

// nginx and HAProxy limit neither connections to a server nor retries by default, and have no panic mode.
Preset plain_proxy(Preset preset) {
  preset.values.insert(preset.values.end(), {{"call.retry", "{}"},
                                             {"call.retry.jitter", "none"},
                                             {"call.retry.backoff", "0ms..0ms"},
                                             {"call.panic_threshold", "0%"},
                                             {"status.broken_connection", "502"},
                                             {"limits.connections", "1000000"},
                                             {"limits.requests", "1000000"},
                                             {"limits.retries", "1000000"}});
  preset.unmodelled = {
      {"a timeout that begins again with each part of a slow response", "call.bandwidth call.link_saturated"},
      {"the round trip that opens a connection, unless connection_pool is set", "call.delay"},
      {"retries of responses with a 4xx status", "call.request_denied"}};
  return preset;
}

bool lists(Product product, std::string_view name, std::string_view word) {
  return std::ranges::count(listed(product.word(name)), word) > 0;
}

// Empty if the list names nothing that a simulated server does.
std::string retried(Product product, std::string_view name, std::string_view conditions) {
  const std::string failures = translated(product.word(name), conditions);
  return listed(failures).empty() ? "" : failures;
}

}  // namespace

// nginx 1.22.1: ngx_http_proxy_module.c, ngx_http_upstream_next in ngx_http_upstream.c, ngx_http_upstream_round_robin.c
// and ngx_parse.c.
Preset nginx() {
  static constexpr std::string_view kConditions =
      "error=connection-error timeout=timeout+connect-timeout http_500=500 http_502=502 http_503=503 http_504=504 "
      "invalid_header= http_403= http_404= http_429= non_idempotent= off=";
  static constexpr auto failures = [](Product product) { return retried(product, "proxy_next_upstream", kConditions); };
  static constexpr auto retries = [](Product product) {
    return !lists(product, "proxy_next_upstream", "off") && !failures(product).empty();
  };
  static constexpr auto ejects = [](Product product) { return product.integer("max_fails") > 0; };
  return plain_proxy(
      {"nginx",
       "ambassador",
       "",
       "nginx 1.22 as an HTTP proxy with one worker",
       {{"proxy_read_timeout", "60s", "s", "call.timeout", duration, "0ms.."},
        {"proxy_connect_timeout", "60s", "s", "call.connect_timeout", duration, "0ms.."},
        {"proxy_next_upstream", "error timeout"},
        {"proxy_next_upstream_tries", "0", "", "", integer, "0.."},
        {"proxy_ignore_client_abort", "false", "", "", boolean},
        {"max_fails", "1", "", "call.max_fails", integer, "0.."},
        {"fail_timeout", "none", "s", "call.fail_timeout"}},
       {{"call.fail_timeout", "", [](Product product) -> std::string { return ejects(product) ? "10s" : ""; }},
        {"call.retry.max_attempts", "proxy_next_upstream_tries",
         [](Product product) {
           const std::int64_t tries = retries(product) ? product.integer("proxy_next_upstream_tries") : 1;
           return std::to_string(tries == 0 ? 1000 : tries);
         }},
        {"call.retry.on", "proxy_next_upstream", failures},
        {"call.retry.non_idempotent", "",
         [](Product product) -> std::string {
           return lists(product, "proxy_next_upstream", "non_idempotent") ? "always" : "unsent";
         }},
        {"on_client_timeout", "proxy_ignore_client_abort",
         [](Product product) -> std::string {
           return product.boolean("proxy_ignore_client_abort") ? "continue" : "cancel";
         }},
        {"status.unreachable", "502"},
        {"status.connect_timeout", "504"},
        {"call.retry.previous_hosts", "exclude"},
        {"call.balance", "weighted-round-robin"}},
       [](Product product) -> Objections {
         return {warning_if(product.has("fail_timeout") &&
                                product.duration("fail_timeout") % Duration::seconds(1) != Duration(),
                            "fail_timeout", "nginx requires fail_timeout to be a whole number of seconds"),
                 unknown_word(product, "proxy_next_upstream", kConditions)};
       },
       {{"fail_timeout", "'max_fails' above 0", ejects},
        {"proxy_next_upstream_tries", "a condition in 'proxy_next_upstream'", retries}},
       {},
       {"m=1min d=24h w=168h M=720h y=8760h", true}});
}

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
