// After nginx's modules split_clients, mirror and proxy (1.22). What the facade's split decides nginx decides to the
// letter (patterns/strangler_fig/splitter.h), where users are told apart by the same texts.
#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "base/core/time.h"
#include "bridges/export/call_limits.h"
#include "bridges/export/call_settings.h"
#include "bridges/export/settings_notes.h"
#include "parts/calls/policies.h"
#include "parts/calls/policies/failure.h"
#include "parts/calls/policies/host_values.h"

namespace orrery {

namespace {

constexpr MissingSetting kOfFacades[] = {
    {"shadow.control", "nginx does not compare responses; use a separate tool"},
    {"shadow.largest", "nginx buffers the whole request before mirroring it, up to client_max_body_size"},
    {"captures", "use a change data capture tool such as Debezium to synchronise the data"},
    {"fencing", "nginx has no routing epochs; a new configuration takes effect on reload"},
    {"dual_writes", "nginx sends a request to one system"},
    {"translation", "the new service must implement the translation"},
    {"overhead", "the setting models the proxy's own latency"},
    {"noise", "the setting models the responses, not the proxy"},
    {"answer_size", "the setting models the responses, not the proxy"}};

std::string variable(std::string name) {
  std::replace(name.begin(), name.end(), '-', '_');
  return name;
}

std::string balancing_method(const ParameterValues& policies, SettingsNotes& notes) {
  const FormValue& balance = policies.form("balance");
  if (balance.name == "least-connections") {
    if (balance.arguments->word("like") != "nginx") notes.add("balance: nginx's least_conn breaks ties differently");
    return "    least_conn;\n";
  }
  if (balance.name == "weighted-random" && !policies.has("backups"))
    return balance.arguments->integer("choices") == 2 ? "    random two;\n" : "    random;\n";
  if (balance.name == "client-hash" && !policies.has("backups")) return "    ip_hash;\n";
  if (balance.name == "client-hash")
    notes.add("balance is omitted: nginx does not support backup servers with ip_hash");
  else if (balance.name != "round-robin" && balance.name != "weighted-round-robin")
    notes.add("balance is omitted: this file uses nginx's round robin");
  return {};
}

std::string server_parameters(const ParameterValues& policies, std::size_t position) {
  const auto value = [&](std::string_view path, const HostValueSyntax& syntax) {
    const std::string_view section = path.substr(0, path.find('.'));
    if (!policies.has(section) || policies.word(path) == "none") return std::int64_t{0};
    return host_value_at(host_values(policies.word(path), syntax), position);
  };
  std::string text;
  if (const auto weight = host_value_at(weights_of(policies), position); weight > 1)
    text += fmt::format(" weight={}", weight);
  if (const auto limit = value("host_limit.requests", kHostLimits); limit > 0)
    text += fmt::format(" max_conns={}", limit);
  return value("backups.hosts", kHostFlags) != 0 ? text + " backup" : text;
}

std::string worker_processes(const ExportedCall& call) {
  const std::int64_t count = call.kind == "ambassador" ? call.own->integer("processes") : 1;
  return count > 1 ? fmt::format("worker_processes {};\n", count) : "";
}

bool reuses_connections(const ExportedCall& call) {
  return call.kind == "ambassador" && call.own->has("connection_pool") && call.own->has("connection_pool.max_idle");
}

// The directives of an upstream block that follow its balancing method.
std::string worker_state(const ExportedCall& call, SettingsNotes& notes) {
  std::string text;
  if (call.kind == "ambassador" && call.own->boolean("shared_state"))
    text = fmt::format("    zone {} 64k;\n", variable(call.target));
  if (!reuses_connections(call)) {
    if (call.kind == "ambassador" && call.own->has("connection_pool") &&
        call.own->integer("connection_pool.max_requests_per_connection") != 1)
      notes.add("connection_pool is omitted: nginx reuses connections only with a limit, so set its max_idle");
    return text;
  }
  const std::int64_t requests = call.own->integer("connection_pool.max_requests_per_connection");
  const Duration idle = notes.time_limit("keepalive_timeout", call.own->duration("connection_pool.idle_timeout"));
  return text + fmt::format("    keepalive {};\n    keepalive_timeout {}ms;\n    keepalive_requests {};\n",
                            call.own->integer("connection_pool.max_idle"), idle / Duration::milliseconds(1),
                            requests > 0 ? requests : 1'000'000'000);
}

// What the file is made of: declarations, and what one server does with requests.
struct Configuration {
  std::string declarations, locations;
  int port = 8081;  // of the next instance

  // nginx does not start where it cannot find the name of a server. By default it leaves one out for ten seconds after
  // one failure, of a copy too.
  void add_upstream(const std::string& name, const std::vector<std::string>& instances, const ParameterValues& policies,
                    SettingsNotes& notes, std::string_view more = {}) {
    std::string check = fmt::format("max_fails={}", policies.integer("max_fails"));
    if (policies.has("fail_timeout"))
      check += fmt::format(" fail_timeout={}s", policies.duration("fail_timeout") / Duration::seconds(1));
    declarations += fmt::format("  upstream {} {{\n{}{}", name, balancing_method(policies, notes), more);
    for (std::size_t position = 0; position < instances.size(); ++position)
      declarations += fmt::format("    server 127.0.0.1:{} {}{};  # {}\n", port++, check,
                                  server_parameters(policies, position), instances[position]);
    declarations += "  }\n";
  }
};

constexpr std::string_view kShadow = "shadow";

// The first step of the plan is in force, the others stand beside it.
std::string split(const std::string& old, const std::string& target, const std::vector<std::string>& steps,
                  const ParameterValues& facade) {
  const bool has_groups = facade.integer("users.together") > 1;
  std::string id = has_groups ? "$cookie_group" : "$cookie_user", text;
  if (facade.integer("users.first") > 0) {
    const std::string all = std::exchange(id, "$id_for_" + variable(target));
    text = fmt::format(
        "  # Requests with the X-New-System header, such as those from staff, get an empty id.\n"
        "  map $http_x_new_system {} {{\n    \"\"      {};\n    default \"\";\n  }}\n",
        id, all);
  }
  text += fmt::format("  split_clients \"{}\" $system_of_{} {{\n", id, variable(target));
  for (const std::string& step : steps) {
    if (step == kShadow || step == "legacy") continue;
    const bool is_share = step.ends_with('%');
    text += fmt::format("    {}{:<6} {};{}\n", step == steps.front() ? "" : "# ", is_share ? step : "100%", target,
                        is_share ? "" : "  # " + step);
  }
  return text + fmt::format("    {:<6} {};\n  }}\n", "*", old);
}

std::vector<MissingSetting> unexported(const ParameterValues& values) {
  std::vector<MissingSetting> missing{{"backups.mode", "nginx uses all backups whenever no primary is available"},
                                      {"host_limit.queue_timeout", "only NGINX Plus has a queue"},
                                      {"host_limit.requeue_every", "only NGINX Plus has a queue"},
                                      {"retry.keeps_place", "nginx counts every attempt"},
                                      {"slow_start", "only NGINX Plus has a slow start"}};
  constexpr std::string_view kExported[] = {"timeout",   "connect_timeout", "retry",    "max_fails",  "fail_timeout",
                                            "like",      "balance",         "weights",  "backups",    "host_limit",
                                            "processes", "shared_state",    "deadline", "rate_limit", "bulkhead"};
  for (const Parameter& row : values.declared())
    if (row.path.starts_with("idempotent"))
      missing.push_back({row.path, "nginx treats requests with the methods POST, LOCK and PATCH as not idempotent"});
    else if (row.path == "connection_pool" || row.path == "connection_pool.max_idle" ||
             row.path == "connection_pool.idle_timeout" || row.path == "connection_pool.max_requests_per_connection" ||
             row.path == "limits.connections" || row.path == "limits.requests" ||
             (row.path == "pool_size" && values.has("pool_size") && values.integer("pool_size") == 0))
      continue;
    else if (std::ranges::count(kExported, row.path.substr(0, row.path.find('.'))) == 0 && row.path != "slow_start")
      missing.push_back(
          {row.path, "this file covers only timeouts, retries, limits, balancing, splitting and mirroring"});
  return missing;
}

std::string retrying(const ParameterValues& policies, const ExportedLimits& limits, SettingsNotes& notes) {
  if (!policies.has("retry") || policies.integer("retry.max_attempts") == 1) return {};
  if (!limits.retry_cap.empty()) {
    notes.add(fmt::format("retry is omitted: nginx has nothing like {}, so it would retry more", limits.retry_cap));
    return {};
  }
  if (limits.retry_period && *limits.retry_period < Duration::milliseconds(1)) {
    notes.add("retry is omitted: the deadline leaves no time for a second timeout");
    return {};
  }
  const RetryClasses classes(policies);
  std::string conditions;
  if (classes.on.has(Failure::connect_failure) || classes.on.has(Failure::reset)) conditions += " error";
  if (classes.on.has(Failure::timeout) || (classes.on.has(Failure::connect_timeout) && policies.has("connect_timeout")))
    conditions += " timeout";
  for (const int status : {500, 502, 504, 503})
    if (classes.on.has(failure_of_status(status)) || (status == 503 && classes.on.has(Failure::refused)))
      conditions += fmt::format(" http_{}", status);
  if (conditions.empty()) {
    notes.add("retry is omitted: nginx cannot retry the failures in retry.on");
    return {};
  }
  if (classes.on.has(Failure::connect_failure) != classes.on.has(Failure::reset))
    notes.add("retry.on: nginx's `error` retries both refused and broken connections");
  if (policies.has("connect_timeout") && classes.on.has(Failure::connect_timeout) != classes.on.has(Failure::timeout))
    notes.add("retry.on: nginx's `timeout` retries both connect and read timeouts");
  if (classes.unsafe == RetryUnsafe::always) conditions += " non_idempotent";
  if (classes.unsafe == RetryUnsafe::never && !policies.boolean("idempotent"))
    notes.add("retry.non_idempotent is omitted: nginx retries any request that it has not begun to send");
  if (policies.duration_range("retry.backoff").high > Duration()) {
    notes.add("retry.backoff is omitted: nginx retries at once");
    notes.add_missing(policies, std::array{MissingSetting{"retry.jitter", "nginx retries at once"}});
  }
  notes.add_missing(policies, std::array{MissingSetting{"retry.reconnect_delay", "nginx retries at once"}});
  if (policies.word("retry.previous_hosts") != "exclude")
    notes.add("retry.previous_hosts is omitted: nginx tries each server at most once for a request");
  std::string text = fmt::format("      proxy_next_upstream{};\n      proxy_next_upstream_tries {};\n", conditions,
                                 policies.integer("retry.max_attempts"));
  if (!limits.retry_period) return text;
  const Duration within = notes.time_limit("proxy_next_upstream_timeout", *limits.retry_period);
  return text + fmt::format("      proxy_next_upstream_timeout {}ms;\n", within / Duration::milliseconds(1));
}

Duration read_timeout(const ParameterValues& policies, Duration timeout, SettingsNotes& notes) {
  if (policies.has("deadline")) notes.add("deadline is replaced: no attempt begins unless its timeout ends in time");
  if (!is_unlimited(timeout)) return notes.time_limit("proxy_read_timeout", timeout);
  notes.add("timeout is 24 h instead of none: nginx cannot switch off proxy_read_timeout");
  if (!policies.has("connect_timeout")) notes.add("connecting usually fails within 75 s, despite proxy_connect_timeout");
  return Duration::seconds(86'400);
}

// The directives of a location that limit its requests. Their zones go into `declarations`.
std::string admission(const ExportedCall& call, std::string& declarations, SettingsNotes& notes) {
  constexpr std::int64_t kConnectionsMax = 65'535;
  const ExportedLimits limits(call);
  const std::string zone = variable(call.target);
  std::string text;
  if (limits.concurrent_calls) {
    notes.add(fmt::format("{} is replaced: limit_conn lets no request wait",
                          call.policies->has("bulkhead") ? "bulkhead" : "limits"));
    declarations += fmt::format("  limit_conn_zone $server_port zone=calls_to_{}:64k;\n", zone);
    text +=
        fmt::format("      limit_conn calls_to_{} {};\n", zone, std::min(*limits.concurrent_calls, kConnectionsMax));
  }
  if (!limits.rate) return text;
  constexpr double kRoundingError = 1e-9;
  const std::int64_t per_minute = std::llround(std::floor(limits.rate->per_second * 60 + kRoundingError));
  notes.add(
      "rate_limit is replaced: limit_req counts no retries, lets no request wait, and allows at least one a minute");
  declarations += fmt::format("  limit_req_zone $server_port zone=rate_of_{}:64k rate={}r/m;\n", zone,
                              std::max<std::int64_t>(1, per_minute));
  // nginx counts only the requests after the first as a burst.
  const std::string burst = limits.rate->burst > 1 ? fmt::format(" burst={} nodelay", limits.rate->burst - 1) : "";
  return text + fmt::format("      limit_req zone=rate_of_{}{};\n", zone, burst);
}

std::string proxying(const std::string& upstream, const ExportedCall& call, SettingsNotes& notes) {
  const ParameterValues& policies = *call.policies;
  const ExportedLimits limits(call);
  const Duration timeout = read_timeout(policies, limits.attempt_time, notes);
  const Duration connect = policies.has("connect_timeout")
                               ? notes.time_limit("proxy_connect_timeout", policies.duration("connect_timeout"))
                               : timeout;
  return fmt::format(
      "      proxy_connect_timeout {3}ms;\n      proxy_read_timeout {0}ms;\n{2}      proxy_pass "
      "http://{1}$request_uri;\n",
      timeout / Duration::milliseconds(1), upstream, retrying(policies, limits, notes),
      connect / Duration::milliseconds(1));
}

// The directives of the location that sends the shadow's copies. Its servers begin at `port`.
std::string mirroring(const ExportedCall& call, int port, Configuration& written, SettingsNotes& notes) {
  const std::string name = variable(call.target);
  std::string text;
  if (is_changed_setting(*call.own, "shadow.sample")) {
    constexpr double kHundredths = 100, kRoundingError = 1e-9;
    const double percent =
        std::floor(call.own->number("shadow.sample") * kPercent * kHundredths + kRoundingError) / kHundredths;
    written.declarations += fmt::format("  split_clients $request_id $is_copied_to_{} {{\n{}    * 0;\n  }}\n", name,
                                        percent > 0 ? fmt::format("    {}% 1;\n", percent) : "");
    text = fmt::format("      if ($is_copied_to_{} = 0) {{ return 204; }}\n", name);
  }
  if (!is_changed_setting(*call.own, "shadow.max_in_flight")) return text + proxying(call.target, call, notes);
  // limit_conn does not count a mirror's requests reliably, so the copies get an upstream with limits of its own.
  const auto copies = static_cast<std::size_t>(call.own->integer("shadow.max_in_flight"));
  const std::size_t servers = std::min(copies, call.endpoints.size());
  written.declarations += fmt::format("  upstream copies_for_{} {{\n", name);
  for (std::size_t position = 0; position < servers; ++position)
    written.declarations += fmt::format("    server 127.0.0.1:{} max_fails=0 max_conns={};  # {}\n", port++,
                                        copies / servers, call.endpoints[position]);
  written.declarations += "  }\n";
  return text + proxying("copies_for_" + name, call, notes);
}

}  // namespace

std::string nginx_routes(const std::vector<ExportedCall>& calls) {
  SettingsNotes notes("nginx");
  const ExportedCall& first = calls.front();
  const bool is_facade = first.kind == "facade";
  const std::string old = is_facade && !first.own->calls().empty() ? first.own->calls().front().target : first.target;
  const bool is_split = old != first.target;
  if (first.own != nullptr && !is_facade) notes.add_missing(*first.own, unexported(*first.own));
  Configuration written;
  std::string to_old;
  if (is_split) {
    notes.add_missing(*first.own, kOfFacades);
    notes.add(
        "nginx delays the next request on a connection until the mirror responds; asynchronous mirroring needs another "
        "proxy, such as Envoy");
    notes.add(
        fmt::format("browsers must send the id of {} as a cookie; requests without it join every rollout step; raising "
                    "the percentage moves no user back",
                    first.own->integer("users.together") > 1 ? "the user's group" : "the user"));
    if (first.steps.empty()) notes.add("no migration defines a first step, so 5% of users is assumed");
    written.add_upstream(old, first.old_endpoints, first.own->calls().front().policies, notes);
    ExportedCall old_call = first;
    old_call.target = old;
    old_call.policies = &first.own->calls().front().policies;
    notes.add_missing(*old_call.policies, unexported(*old_call.policies));
    to_old = admission(old_call, written.declarations, notes);
    to_old += proxying(old, old_call, notes);
  }
  notes.add("nginx limits the wait for each read, whereas the scenario limits the whole request");
  notes.add("replace 127.0.0.1 with the addresses of your servers");
  const std::vector<std::string> steps = first.steps.empty() ? std::vector<std::string>{"5%"} : first.steps;
  std::vector<std::string_view> targets;
  for (const ExportedCall& call : calls) {
    targets.push_back(call.target);
    notes.add_missing(*call.policies, unexported(*call.policies));
    const std::string& target = call.target;
    if (is_split) written.declarations += split(old, target, steps, *call.own);
    const int first_port = written.port;
    written.add_upstream(target, call.endpoints, *call.policies, notes, worker_state(call, notes));
    std::string to_new = admission(call, written.declarations, notes);
    to_new += proxying(target, call, notes);
    if (!is_split) {
      written.locations += fmt::format("    location /{}/ {{\n{}    }}\n", target, to_new);
      continue;
    }
    const std::string to_shadow = mirroring(call, first_port, written, notes);
    // A timeout cannot be a variable, so each system has a location of its own.
    written.locations += fmt::format(
        "    location /{0}/ {{\n      rewrite ^ /send-{0}-to-$system_of_{1} last;\n    }}\n"
        "    location = /send-{0}-to-{2} {{\n      internal;\n"
        "      {3}mirror /copy-for-{0};  # enable only during the shadow stage\n{4}    }}\n"
        "    location = /send-{0}-to-{0} {{\n      internal;\n{5}    }}\n"
        "    location = /copy-for-{0} {{\n      internal;\n"
        "      if ($request_method !~ ^(GET|HEAD)$) {{ return 204; }}  # mirrored requests must not write\n{6}    }}\n",
        target, variable(target), old, steps.front() == kShadow ? "" : "# ", to_old, to_new, to_shadow);
  }
  if (reuses_connections(first))
    written.declarations += "  proxy_http_version 1.1;\n  proxy_set_header Connection \"\";\n";
  ExportedCall named = first;
  named.target = fmt::format("{}", fmt::join(targets, ", "));
  return notes.above(
      named, fmt::format(
                 "{}events {{}}\nhttp {{\n{}"
                 "  proxy_next_upstream off;  # one attempt, unless a location says otherwise\n"
                 "  server {{\n    listen 127.0.0.1:8000;\n{}  }}\n}}\n",
                 worker_processes(first), written.declarations, written.locations));
}

std::string nginx_settings(const ExportedCall& call) { return nginx_routes({call}); }

}  // namespace orrery
