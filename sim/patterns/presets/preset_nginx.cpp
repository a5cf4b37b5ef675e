// The preset of nginx. tests/differential compares it with the real program.
#include <algorithm>

#include "base/text/ascii.h"
#include "base/text/words.h"
#include "parts/calls/policies/host_set.h"
#include "patterns/presets/preset_proxies.h"

namespace orrery::products {

namespace {

// 0 if the value is invalid. With `auto`, a caveat states the assumed number.
std::int64_t nginx_workers(Product product) {
  const std::string& text = product.word("worker_processes");
  const auto count = read_integer(text == "auto" ? "4" : text);
  return count && *count >= 1 && *count <= 1024 ? *count : 0;
}

bool has_shared_zone(Product product) { return product.word("zone") != "none" && product.word("zone") != "off"; }

// The arguments of a directive that may be absent.
std::vector<std::string> arguments_of(Product product, std::string_view name) {
  return listed(server_values(product, name));
}

bool hashes_key(Product product) { return !arguments_of(product, "hash").empty(); }
bool picks_at_random(Product product) { return !arguments_of(product, "random").empty(); }

int balancing_methods(Product product) {
  return int{product.boolean("least_conn")} + int{product.boolean("ip_hash")} + int{hashes_key(product)} +
         int{picks_at_random(product)};
}

Objection wrong_random(Product product) {
  const std::string text = server_values(product, "random");
  return error_if(!text.empty() && text != "true" && text != "two" && text != "two least_conn", "random",
                  "random: " + unexpected("true, two or two least_conn", text).text);
}

Objection wrong_hash(Product product) {
  const std::vector<std::string> arguments = arguments_of(product, "hash");
  const bool is_valid = arguments.empty() || (arguments.front().find('$') != std::string::npos &&
                                              (arguments.size() == 1 || arguments.back() == "consistent"));
  return error_if(
      !is_valid, "hash",
      "hash: " + unexpected("a key with a variable, such as $request_uri consistent", product.word("hash")).text);
}

std::string nginx_balance(Product product) {
  if (hashes_key(product))
    return lists(product, "hash", "$remote_addr") || lists(product, "hash", "$binary_remote_addr") ? "client-hash"
                                                                                                   : "ring-hash";
  if (lists(product, "random", "two")) return "weighted-random choices=2";
  if (picks_at_random(product)) return "weighted-random";
  if (product.boolean("least_conn")) return "least-connections";
  return product.boolean("ip_hash") ? "client-hash" : "weighted-round-robin";
}

bool has_keepalive(Product product) { return product.has("keepalive"); }

std::string with_keepalive(Product product, std::string_view name, std::string_view otherwise = {}) {
  return std::string(has_keepalive(product) ? product.text(name) : otherwise);
}

// In lower case. `proxy_set_header` is a map, or lines as nginx has them.
std::string connection_header(Product product) {
  const std::string headers = ascii::lower(product.word("proxy_set_header"));
  const std::vector<std::string_view> all = words(headers);
  for (auto word = all.begin(); word != all.end(); ++word) {
    if (word->starts_with("connection=")) return std::string(word->substr(word->find('=') + 1));
    if (*word == "connection" && word + 1 != all.end()) {
      std::string value(word[1]);
      std::erase_if(value, [](char letter) { return letter == '"' || letter == '\''; });
      return value;
    }
  }
  return "close";
}

// Otherwise the server closes the connection after its response.
bool asks_to_keep_alive(Product product) {
  const std::string header = connection_header(product);
  return header == "keep-alive" ||
         (product.word("proxy_http_version") == "1.1" && header != "close" && !header.starts_with('$'));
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
       "nginx 1.22 as an HTTP proxy",
       {{"proxy_read_timeout", "60s", "s", "call.timeout", duration, "0ms.."},
        {"proxy_connect_timeout", "60s", "s", "call.connect_timeout", duration, "0ms.."},
        {"proxy_send_timeout", "60s", "s", "", duration, "0ms.."},
        {"keepalive", "none", "", "connection_pool.max_idle", integer, "1.."},
        {"proxy_http_version", "1.0", "", "", choice, "1.0|1.1"},
        {"proxy_set_header", "none"},
        {"keepalive_timeout", "60s", "s", "", duration, "0ms.."},
        {"keepalive_requests", "1000", "", "", integer, "1.. 0=1"},
        {"proxy_next_upstream", "error timeout"},
        {"proxy_next_upstream_tries", "0", "", "", integer, "0.."},
        {"proxy_next_upstream_timeout", "none", "s", "call.retry.within", duration, "1ms.. 0=none"},
        {"worker_processes", "1"},
        {"zone", "none"},
        {"least_conn", "false", "", "", boolean},
        {"ip_hash", "false", "", "", boolean},
        {"hash", "none"},
        {"random", "none", "", "", text, "True=true TRUE=true yes=true on=true"},
        {"weight", "none"},
        {"backup", "none"},
        {"max_conns", "none", "", "", text, "0=none"},
        {"proxy_ignore_client_abort", "false", "", "", boolean},
        {"max_fails", "1", "", "call.max_fails", integer, "0.."},
        {"fail_timeout", "10s", "s", "call.fail_timeout"},
        not_modelled("worker_connections", "a worker's connections have no limit", "limits.requests"),
        not_modelled("keepalive_time", "the age of a connection has no limit", "keepalive_requests", "1h..|3600.."),
        not_modelled("proxy_buffering,proxy_request_buffering", "the proxy forwards only whole messages", "", "on"),
        not_modelled("send_timeout", "sending a response has no time limit", "proxy_read_timeout", "60s..|60.."),
        not_modelled("proxy_cache", "nginx's cache is not simulated", "cache", "off"),
        not_modelled("limit_req,limit_conn", "nginx's limits on clients are not simulated", "rate_limit"),
        not_modelled("client_max_body_size", "no request is too large", "", "0"),
        not_modelled("gzip", "nothing is compressed", "answer_size", "off"),
        harmless("listen,server_name,proxy_pass,proxy_redirect,add_header,proxy_hide_header,server_tokens,access_log,"
                 "error_log,log_format,pid,user")},
       {{"call.fail_timeout", "fail_timeout",
         [](Product product) {
           return std::string(ejects(product) && product.has("fail_timeout") ? product.text("fail_timeout") : "");
         }},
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
        {"connection_pool.idle_timeout", "keepalive_timeout",
         [](Product product) { return with_keepalive(product, "keepalive_timeout"); }},
        {"connection_pool.max_requests_per_connection", "keepalive_requests",
         [](Product product) { return with_keepalive(product, "keepalive_requests", "1"); }},
        {"connection_pool.extra_attempt", "",
         [](Product product) -> std::string { return retries(product) ? "true" : ""; }},
        {"status.unreachable", "502"},
        {"status.connect_timeout", "504"},
        {"call.retry.previous_hosts", "exclude"},
        {"call.weights", "weight", [](Product product) { return server_values(product, "weight"); }},
        {"call.backups.hosts", "backup", [](Product product) { return server_values(product, "backup"); }},
        {"call.host_limit.requests", "max_conns", [](Product product) { return server_values(product, "max_conns"); }},
        {"processes", "worker_processes", [](Product product) { return std::to_string(nginx_workers(product)); }},
        {"shared_state", "zone", [](Product product) -> std::string { return has_shared_zone(product) ? "true" : ""; }},
        {"call.balance", "least_conn,ip_hash,hash,random", nginx_balance}},
       [](Product product) -> Objections {
         return {
             error_if(
                 product.has("fail_timeout") && product.duration("fail_timeout") % Duration::seconds(1) != Duration(),
                 "fail_timeout", "nginx requires fail_timeout to be a whole number of seconds"),
             error_if(nginx_workers(product) == 0, "worker_processes",
                      "worker_processes: expected auto or a whole number from 1 to 1024"),
             error_if(product.boolean("least_conn") && product.boolean("ip_hash"), "ip_hash",
                      "ip_hash and least_conn each set the balancing method; remove one of the two"),
             error_if(balancing_methods(product) > 1, "random,hash",
                      "hash, random, ip_hash and least_conn each set the balancing method; keep only one"),
             wrong_hash(product),
             wrong_random(product),
             error_if((hashes_key(product) || picks_at_random(product)) && !server_values(product, "backup").empty(),
                      "backup", "nginx does not support backup servers with hash or random"),
             error_if(product.boolean("ip_hash") && !server_values(product, "backup").empty(), "backup",
                      "nginx does not support backup servers with ip_hash"),
             wrong_server_values(product, "weight", {1, kWeightMax, 1}),
             wrong_server_values(product, "backup", kHostFlags),
             wrong_server_values(product, "max_conns", kHostLimits),
             unknown_word(product, "proxy_next_upstream", kConditions),
             not_modelled_if(has_keepalive(product) && connection_header(product).starts_with('$'), "proxy_set_header",
                             "a variable in the Connection header counts as `close`", "keepalive"),
             not_modelled_if(product.is_given("proxy_send_timeout") &&
                                 product.duration("proxy_send_timeout") <
                                     std::min(product.duration("proxy_read_timeout"), Duration::seconds(60)),
                             "proxy_send_timeout", "a request always fits into the socket buffers",
                             "proxy_read_timeout")};
       },
       {{"fail_timeout", "'max_fails' above 0", ejects},
        {"keepalive", "'proxy_http_version: 1.1' and 'proxy_set_header: { Connection: \"\" }'", asks_to_keep_alive},
        {"keepalive_timeout,keepalive_requests", "'keepalive'", has_keepalive},
        {"proxy_next_upstream_tries,proxy_next_upstream_timeout", "a condition in 'proxy_next_upstream'", retries}},
       {{"the number of cores for `worker_processes: auto` (here there are 4 workers)", "",
         [](Product product) {
           return product.word("worker_processes") == "auto" && (!has_shared_zone(product) || has_keepalive(product));
         }},
        {"the addresses that `ip_hash` hashes (here each calling node is one /24 network)", "",
         [](Product product) { return product.boolean("ip_hash"); }},
        {"the text that `hash` hashes (here it is the calling node for a client's address, and otherwise the request's "
         "key, on a consistent ring)",
         "", hashes_key}},
       {"m=1min d=24h w=168h M=720h y=8760h", true}});
}

}  // namespace orrery::products
