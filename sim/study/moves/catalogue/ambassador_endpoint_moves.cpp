// The moves that repeat a call, or route it around one slow or failed instance.
#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/calls/policies/isolation.h"
#include "study/moves/instances.h"

namespace orrery::moves {

namespace {

void add_retries(Draft& draft, const Site& site, int attempts, Duration base) {
  const Link& call = *site.call;
  const Duration cap = rounded_up(10 * base);
  // A call that is unsafe to repeat is retried only if the target never began it.
  draft.set(call, "retry",
            fmt::format("{{ max_attempts: {}, backoff: {}..{}{} }}", attempts, duration_text(base), duration_text(cap),
                        call.call->policies.boolean("idempotent") ? "" : ", non_idempotent: unstarted"));
  // A proxy allows few retries at once.
  const ParameterValues& values = site.group.values;
  const std::int64_t at_once = rounded_up(rate_on(site, call) * cap.seconds() + 10);
  if (values.has("limits.retries") && values.integer("limits.retries") < at_once)
    draft.set(site.group, "limits.retries", std::to_string(at_once));
}

// It outlasts a short outage or a failover. The four waits take 7.5 times the base on average.
std::vector<Change> retry_changes(const Site& site) {
  const std::optional<CallerRole>& role = site.group.kind->caller;
  const bool can_retry = role && (role->policies.empty() || std::ranges::count(role->policies, "retry") > 0);
  if (!can_retry || site.call->call->policies.has("retry")) return {};
  const Duration base = rounded_up(std::min(Duration::milliseconds(500), patience_for(site.group) / 10));
  Draft draft(site);
  add_retries(draft, site, 5, base);
  draft.mention("a backoff from " + time_text(base));
  return draft.offer("up to 5 attempts");
}

std::vector<Change> retry_elsewhere_changes(const Site& site) {
  const Link& call = *site.call;
  const ParameterValues& policies = call.call->policies;
  if (!may_go_elsewhere(call)) return {};
  Draft draft(site);
  if (!policies.has("retry")) {
    add_retries(draft, site, 3, rounded_up(shortened_timeout(site, call) / 10));
    // A proxy's preset may return to the same host.
    if (site.group.values.has("like") && site.group.values.text("like") != "none")
      draft.set(call, "retry.previous_hosts", "avoid-last");
  } else {
    if (policies.integer("retry.max_attempts") == 1) draft.set(call, "retry.max_attempts", "3");
    const std::string& hosts = policies.word("retry.previous_hosts");
    if (hosts == "allow" || hosts == "same")
      draft.set(call, "retry.previous_hosts", hosts == "same" ? "avoid-last" : "avoid");
  }
  if (call.to->count() == 1) {
    if (executes_operations(*call.to) || call.to->kind->count.safer.empty() || !set_count(draft, site, *call.to, 2))
      return {};
    draft.mention("a second instance of " + call.to->name);
  }
  if (draft.is_empty()) return {};
  draft.shorten_timeout(call);
  return draft.offer("retries at another instance");
}

std::vector<Change> outlier_changes(const Site& site) {
  const Link& call = *site.call;
  const ParameterValues& policies = call.call->policies;
  if (!has_equal_endpoints(call) || policies.has("outlier_detection") || policies.integer("max_fails") > 0) return {};
  Draft draft(site);
  draft.set(call, "outlier_detection", "{ consecutive: 3, interval: 1s, ejection: 5s..30s, max_ejected: 50% }");
  draft.shorten_timeout(call);
  return draft.offer("outlier detection");
}

std::vector<Change> hedging_changes(const Site& site) {
  const Link& call = *site.call;
  const ParameterValues& policies = call.call->policies;
  if (!has_equal_endpoints(call) || policies.has("hedge") || outlives_timeout(policies)) return {};
  if (!policies.boolean("idempotent") || may_write(call)) return {};
  // The p99 may be the very tail that hedging is to cut.
  const Duration delay = rounded_up(2 * figures_at(site, *call.to).p90);
  if (2 * delay > policies.duration("timeout")) return {};
  Draft draft(site);
  draft.set(call, "hedge", fmt::format("{{ delay: {} }}", duration_text(delay)));
  return draft.offer("a second request after " + time_text(delay));
}

}  // namespace

std::vector<Move> endpoint_moves() {
  using enum Sign;
  return {{.id = "retry-elsewhere",
           .name = "Retry elsewhere",
           .purpose = "Try another instance",
           .signs = {instance_lost, failing},
           .needs = "a call without such retries, to a group whose instances can replace each other",
           .drawback = "retries add load, and can repeat side effects",
           .lesson = "ambassador/slow-replica",
           .changes = retry_elsewhere_changes},
          {.id = "retry",
           .name = "Retry with backoff",
           .purpose = "Wait, and try again",
           .signs = {failing, instance_lost},
           .needs = "a call that supports retries and has none",
           .drawback = "callers wait longer, and retries can sustain an overload",
           .lesson = "ambassador/first-retry",
           .changes = retry_changes},
          {.id = "outlier-detection",
           .name = "Outlier detection",
           .purpose = "Avoid a bad instance",
           .signs = {instance_lost},
           .needs = "a call without it, to several equal instances",
           .drawback = "the other instances take the load of an ejected one",
           .lesson = "ambassador/outlier-detection",
           .changes = outlier_changes},
          {.id = "hedging",
           .name = "Hedging",
           .purpose = "Ask twice if it is slow",
           .signs = {instance_lost, failing},
           .needs = "a read without it, from several equal instances, with time for a second request",
           .drawback = "the load can double when every instance is slow",
           .lesson = "ambassador/hedging-helps",
           .changes = hedging_changes}};
}

}  // namespace orrery::moves
