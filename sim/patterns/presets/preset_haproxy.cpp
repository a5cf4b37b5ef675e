// The preset of HAProxy. tests/differential compares it with the real program.
#include <algorithm>

#include "base/text/words.h"
#include "patterns/presets/preset_proxies.h"

namespace orrery::products {

namespace {

bool has_maxconn(Product product) { return !server_values(product, "maxconn").empty(); }
bool has_backup(Product product) { return !server_values(product, "backup").empty(); }

// Among equal servers without limits, both kinds of round robin are a plain rotation.
std::string haproxy_balance(Product product) {
  if (product.word("balance") == "random") return "ring-random";
  if (product.word("balance") == "source") return "client-hash";
  if (product.word("balance") == "leastconn") return "least-connections like=haproxy";
  const bool is_plain = server_values(product, "weight").empty() && !has_maxconn(product) && !has_backup(product) &&
                        product.duration("slowstart") == Duration();
  return is_plain ? "weighted-round-robin" : "spaced-round-robin";
}

// A negative interval counts back from the last retry.
std::string redispatch_interval(Product product) {
  if (!has_maxconn(product) || !product.has("option redispatch")) return {};
  const std::int64_t interval = product.integer("option redispatch");
  return std::to_string(interval >= 0 ? interval : std::abs(product.integer("retries") + 1 + interval));
}

// It is set only where it can matter: such retries occur, and the balancer or a limit counts requests.
std::string haproxy_keeps_place(Product product) {
  const bool retries_after_close = lists(product, "retry-on", "response-timeout") ||
                                   lists(product, "retry-on", "empty-response") ||
                                   lists(product, "retry-on", "all-retryable-errors");
  const bool counts =
      has_maxconn(product) || (product.word("balance") != "roundrobin" && !product.has("option redispatch"));
  return retries_after_close && counts ? "false" : "";
}

std::string haproxy_queue_timeout(Product product) {
  return has_maxconn(product)
             ? std::string(product.text(product.has("timeout queue") ? "timeout queue" : "timeout connect"))
             : "";
}

std::string haproxy_backup_mode(Product product) {
  if (!has_backup(product)) return {};
  return product.boolean("option allbackups") ? "all" : "first";
}

bool has_http_checks(Product product) { return product.boolean("check") && product.word("option httpchk") != "false"; }

// tcpcheck.c, proxy_parse_httpchk_req: the arguments are URI, or METHOD URI [VERSION]. Empty if there is no valid URI.
std::string httpchk_uri(Product product) {
  const std::vector<std::string_view> arguments = words(product.word("option httpchk"));
  const std::string_view uri = arguments.empty() ? "" : arguments[arguments.size() > 1 ? 1 : 0];
  return uri == "*" || uri.find('/') != std::string_view::npos ? std::string(uri) : "";
}

Objection wrong_httpchk(Product product) {
  const std::string& text = product.word("option httpchk");
  return error_if(text != "true" && text != "false" && httpchk_uri(product).empty(), "option httpchk",
                  "option httpchk: " + unexpected("true, false, or a request such as GET /health", text).text);
}

// tcpcheck.c, tcpcheck_eval_connect: `inter` limits a whole check. With `timeout check`, it limits only connecting.
std::string check_timeout(Product product) {
  return std::string(product.text(product.has("timeout check") ? "timeout check" : "inter"));
}

std::string check_connect_timeout(Product product) {
  if (!has_http_checks(product) && !product.has("timeout check")) return {};
  if (product.is_given("health_check.timeout")) return std::string(product.text("health_check.timeout"));
  if (!product.has("timeout check")) return std::string(product.text("inter"));
  return duration_text(std::min(product.duration("inter"), product.duration("timeout connect")));
}

// backend.c, connect_server: a first request may reuse any connection if every failure of that is retried.
std::string haproxy_sharing(Product product) {
  const auto retries = [&](std::string_view condition) { return lists(product, "retry-on", condition); };
  const bool retries_all = retries("all-retryable-errors") ||
                           (retries("conn-failure") && retries("empty-response") && retries("response-timeout"));
  const std::string& mode = product.word("http-reuse");
  return retries_all && mode != "never" ? "always" : mode;
}

bool closes_after_response(Product product) {
  return product.boolean("option http-server-close") || product.boolean("option httpclose");
}

// The purge leaves out the connections that belong to one client.
bool shares_connections(Product product) {
  return product.word("http-reuse") != "never" && !closes_after_response(product);
}

// With a delay of zero, HAProxy keeps no idle connection.
bool keeps_idle_connections(Product product) {
  return product.duration("pool-purge-delay") > Duration() && !closes_after_response(product);
}

// The manual, "timeout http-keep-alive": each stands in for the one before it.
std::string client_idle_timeout(Product product) {
  for (const std::string_view name : {"timeout http-keep-alive", "timeout http-request", "timeout client"})
    if (product.has(name)) return std::string(product.text(name));
  return {};
}

std::string haproxy_purge(Product product) {
  return std::string(shares_connections(product) && keeps_idle_connections(product) ? product.text("pool-purge-delay")
                                                                                    : "");
}

}  // namespace

// HAProxy 2.6.12: defaults.h, back_handle_st_cer in backend.c, do_l7_retry in http_ana.c, check.c and lb_fwrr.c. By
// stream_choose_redispatch in stream.h, the interval of `option redispatch` matters only with persistence or one
// server.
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
       "HAProxy 2.6 in HTTP mode",
       {{"timeout server", "24h", "ms", "call.timeout", duration, "1us..2147483647ms 0=unlimited"},
        {"timeout connect", "24h", "ms", "call.connect_timeout", duration, "1us..2147483647ms 0=unlimited"},
        {"timeout client", "none", "ms", "idle_timeout", duration, "1us..2147483647ms 0=none"},
        {"timeout http-keep-alive", "none", "ms", "", duration, "1us..2147483647ms 0=none"},
        {"timeout http-request", "none", "ms", "", duration, "1us..2147483647ms 0=none"},
        {"http-reuse", "safe", "", "", choice, "never|safe|aggressive|always"},
        {"option http-server-close", "false", "", "", boolean},
        {"option httpclose", "false", "", "", boolean},
        {"pool-purge-delay", "5s", "ms", "", duration, "0ms..2147483647ms"},
        {"retries", "3", "", "", integer, "0..2147483647"},
        {"retry-on", "conn-failure"},
        {"option redispatch", "none", "", "", integer, "-2147483647..2147483647 true=-1 false=none"},
        {"option abortonclose", "false", "", "", boolean},
        {"balance", "roundrobin", "", "", choice, "roundrobin|random|leastconn|source"},
        {"weight", "none"},
        {"backup", "none"},
        {"option allbackups", "false", "", "", boolean},
        {"maxconn", "none", "", "", text, "0=none"},
        {"timeout queue", "none", "ms", "", duration, "1us..2147483647ms 0=none"},
        {"slowstart", "0s", "ms", "call.slow_start", duration, "0ms..2147483647ms"},
        {"check", "false", "", "", boolean},
        {"option httpchk", "false", "", "", text,
         "True=true TRUE=true yes=true on=true FALSE=false no=false off=false"},
        {"timeout check", "none", "ms", "", duration, "1us..2147483647ms 0=none"},
        {"", "2s", "", "health_check.timeout"},
        {"fastinter", "none", "ms", "health_check.transition_interval"},
        {"downinter", "none", "ms", "health_check.unhealthy_interval"},
        {"inter", "2s", "ms", "health_check.interval"},
        {"fall", "3", "", "health_check.unhealthy", integer, "1.."},
        {"rise", "2", "", "health_check.healthy", integer, "1.."},
        not_modelled("mode", "the proxy always runs in HTTP mode", "", "http"),
        not_modelled("maxqueue", "the queue has no length limit", "timeout queue", "0"),
        not_modelled("minconn,fullconn", "a server's limit does not follow the load", "maxconn"),
        not_modelled("pool-max-conn", "idle connections have no limit", "pool-purge-delay", "-1"),
        not_modelled("cookie,stick-table", "no client sticks to a server", "balance"),
        not_modelled("observe,agent-check,http-check expect", "only a check's status marks a server down", "check"),
        not_modelled("option http-keep-alive", "it is the default mode", "option http-server-close", "true"),
        harmless("bind,default_backend,log,log-format,stats,errorfile,option httplog,option dontlognull,"
                 "option forwardfor,option log-health-checks,timeout tunnel")},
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
        {"connection_pool.sharing", "http-reuse", haproxy_sharing},
        {"connection_pool.order", "fifo"},
        {"idle_timeout", "timeout client,timeout http-keep-alive,timeout http-request", client_idle_timeout},
        {"connection_pool.purge_interval", "pool-purge-delay", haproxy_purge},
        {"connection_pool.max_requests_per_connection", "pool-purge-delay,option http-server-close,option httpclose",
         [](Product product) -> std::string { return keeps_idle_connections(product) ? "" : "1"; }},
        {"call.balance", "balance", haproxy_balance},
        {"call.weights", "weight", [](Product product) { return server_values(product, "weight"); }},
        {"call.backups.hosts", "backup", [](Product product) { return server_values(product, "backup"); }},
        {"call.host_limit.requests", "maxconn", [](Product product) { return server_values(product, "maxconn"); }},
        {"call.host_limit.queue_timeout", "timeout queue", haproxy_queue_timeout},
        {"call.host_limit.requeue_every", "", redispatch_interval},
        {"call.retry.keeps_place", "", haproxy_keeps_place},
        {"call.backups.mode", "option allbackups", haproxy_backup_mode},
        {"on_client_timeout", "option abortonclose",
         [](Product product) -> std::string { return product.boolean("option abortonclose") ? "cancel" : "continue"; }},
        {"health_check", "", [](Product product) -> std::string { return checks(product) ? "{}" : ""; }},
        {"health_check.type", "option httpchk",
         [](Product product) -> std::string { return checks(product) && !has_http_checks(product) ? "tcp" : "http"; }},
        {"health_check.stagger", "true"},
        {"health_check.queued", "true"},
        {"health_check.path", "option httpchk", httpchk_uri},
        {"health_check.connect_timeout", "", check_connect_timeout},
        {"health_check.timeout", "timeout check", check_timeout}},
       [](Product product) -> Objections {
         return {error_if(lists(product, "retry-on", "none") && listed(product.word("retry-on")).size() > 1, "retry-on",
                          "HAProxy requires 'none' to stand alone in retry-on"),
                 wrong_server_values(product, "weight", {1, 256, 1}),
                 wrong_server_values(product, "backup", kHostFlags),
                 wrong_server_values(product, "maxconn", kHostLimits),
                 unknown_word(product, "retry-on", kConditions),
                 wrong_httpchk(product)};
       },
       {{"inter,fastinter,downinter,fall,rise,option httpchk,timeout check", "'check'", checks},
        {"timeout queue", "'maxconn'", has_maxconn},
        {"option allbackups", "'backup'", has_backup},
        {"pool-purge-delay", "shared idle connections", shares_connections},
        {"slowstart", "'balance: source'", [](Product product) { return product.word("balance") != "source"; }, "with"},
        {"retries,option redispatch", "a condition in 'retry-on'",
         [](Product product) { return !failures(product).empty(); }}},
       {{"`timeout client` during a slow transfer (here it only closes idle connections)", "",
         [](Product product) { return product.has("timeout client"); }},
        {"the addresses that `balance: source` hashes, or that most clients move when a server fails (here only its "
         "own do)",
         "", [](Product product) { return product.word("balance") == "source"; }}},
       {"m=1min d=24h"}});
}

}  // namespace orrery::products
