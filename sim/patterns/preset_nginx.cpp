// The preset of nginx. tests/differential compares it with the real program.
#include "patterns/preset_proxies.h"

namespace orrery::products {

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

}  // namespace orrery::products
