// The moves that protect a caller from a slow or failing dependency.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "study/moves/instances.h"

namespace orrery::moves {

namespace {

std::vector<Change> timeout_changes(const Site& site) {
  // A client that gives up sooner, and does not try again, only fails sooner.
  if (site.group.kind->has_operations && !site.call->call->policies.has("retry")) return {};
  Draft draft(site);
  draft.shorten_timeout(*site.call);
  return draft.offer("a timeout of " + time_text(shortened_timeout(site, *site.call)));
}

std::vector<Change> with_breaker(const Site& site, bool is_per_endpoint) {
  const Link& call = *site.call;
  // The window should fill within a few seconds, and the probes should occupy the caller for little of the time.
  const int window = !is_per_endpoint && rate_on(site, call) >= 10 ? 20 : 10;
  const Duration wait = rounded_up(std::max(Duration::seconds(1), 3 * shortened_timeout(site, call)));
  Draft draft(site);
  draft.set(call, "breaker",
            fmt::format("{{ {}window: {{ calls: {} }}, wait_open: {}, half_open_calls: 3 }}",
                        is_per_endpoint ? "per: endpoint, " : "", window, duration_text(wait)));
  draft.shorten_timeout(call);
  return draft.offer(is_per_endpoint ? "a circuit breaker for each instance" : "a circuit breaker");
}

std::vector<Change> breaker_changes(const Site& site) {
  if (!takes_policies(*site.call) || site.call->call->policies.has("breaker")) return {};
  // The worker processes of a proxy cannot share a breaker.
  if (site.group.values.has("processes") && site.group.values.integer("processes") > 1) return {};
  if (!has_equal_endpoints(*site.call)) return with_breaker(site, false);
  return either(with_breaker(site, false), with_breaker(site, true));
}

// A proxy that only clients call gives its substitute straight to them.
bool is_at_client(const GroupSpec& group) {
  if (!group.kind->server) return true;
  return is_proxy(*group.kind) &&
         std::ranges::any_of(calls_to(group), [](const Link* call) { return is_at_client(*call->from); });
}

bool ignores_failures(const Link& call) {
  if (!steps::awaits_call(*call.from, static_cast<std::size_t>(&call - call.from->links.data()))) return true;
  bool ignores = !call.from->handlers.empty();
  for (const steps::Handler& handler : call.from->handlers)
    steps::for_each_call(handler, [&](const steps::Step& step, std::int64_t, bool) {
      if (&call.from->links[step.call] == &call && !step.on_failure.ignores) ignores = false;
    });
  return ignores;
}

std::vector<Change> fallback_changes(const Site& site) {
  const Link& call = *site.call;
  const ParameterValues& policies = call.call->policies;
  if (!takes_policies(call) || policies.has("fallback") || is_at_client(site.group) || ignores_failures(call) ||
      may_write(call))
    return {};
  Draft draft(site);
  draft.set(call, "fallback", "{ answer: static }");
  draft.shorten_timeout(call);
  // The fallback comes after the last attempt, when the caller's own caller may have given up.
  const Duration deadline = rounded_up(2 * shortened_timeout(site, call));
  if (policies.has("retry") && policies.integer("retry.max_attempts") > 2 &&
      (!policies.has("deadline") || policies.duration("deadline") > deadline)) {
    draft.set(call, "deadline", duration_text(deadline));
    draft.mention("a deadline of " + time_text(deadline));
  }
  return draft.offer("a fallback");
}

std::vector<Change> bulkhead_changes(const Site& site) {
  const Link& call = *site.call;
  if (!is_on(site.group.values, "hold_worker") || call.call->policies.has("bulkhead")) return {};
  // Little's law, with four standard deviations of a Poisson count. The p99 allows for the target's queue.
  const double busy = rate_on(site, call) * figures_at(site, *call.to).p99.seconds();
  const auto workers = static_cast<double>(site.group.values.integer("workers"));
  const std::int64_t limit =
      rounded_up(std::max(busy + 4 * std::sqrt(busy) + 2, has_worker_limit(site.group) ? workers / 4 : 0));
  if (static_cast<double>(limit) > 0.8 * workers) return {};
  Draft draft(site);
  draft.set(call, "bulkhead", fmt::format("{{ max_concurrent: {}, max_pending: 0 }}", limit));
  return draft.offer(fmt::format("a bulkhead of {} calls", limit));
}

}  // namespace

std::vector<Move> circuit_breaker_moves() {
  using enum Sign;
  return {{.id = "timeout",
           .name = "Timeout",
           .purpose = "Stop waiting",
           .signs = {failing, instance_lost},
           .needs = "a call whose timeout is far above its usual latency, and retries if a client makes it",
           .drawback = "slow calls fail even if they would have succeeded",
           .lesson = "lessons/circuit-breaker",
           .changes = timeout_changes},
          {.id = "circuit-breaker",
           .name = "Circuit breaker",
           .purpose = "Stop calling what fails",
           .signs = {failing, overloaded},
           .needs = "a call that supports a breaker and has none",
           .drawback = "calls are rejected while it is open",
           .lesson = "lessons/circuit-breaker",
           .changes = breaker_changes},
          {.id = "fallback",
           .name = "Fallback",
           .purpose = "Give a substitute answer",
           .signs = {failing, instance_lost},
           .needs = "a call from a service that only reads, and whose failure is not handled yet",
           .drawback = "users get a substitute instead of the real answer",
           .lesson = "circuit-breaker/hystrix",
           .changes = fallback_changes},
          {.id = "bulkhead",
           .name = "Bulkhead",
           .purpose = "Limit the calls in flight",
           .signs = {failing},
           .needs = "a call without one, from a service with many more workers than the call occupies",
           .drawback = "calls above the limit are rejected",
           .lesson = "composed/online-boutique",
           .changes = bulkhead_changes}};
}

}  // namespace orrery::moves
