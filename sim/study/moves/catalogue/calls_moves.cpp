// The moves by which callers stop feeding an overload.
#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "study/moves/draft.h"

namespace orrery::moves {

namespace {

std::vector<Change> retry_budget_changes(const Site& site) {
  const Link& call = *site.call;
  const ParameterValues& policies = call.call->policies;
  if (!policies.has("retry") || policies.integer("retry.max_attempts") == 1) return {};
  const bool adds_budget = takes_policies(call) && !policies.has("retry_budget");
  const bool lacks_backoff = policies.duration_range("retry.backoff").low == Duration();
  const bool lacks_jitter = policies.word("retry.jitter") == "none";
  Draft draft(site);
  if (adds_budget) draft.set(call, "retry_budget", "tokens");
  if (lacks_backoff) {
    const Duration base = rounded_up(figures_at(site, *call.to).mean);
    draft.set(call, "retry.backoff", fmt::format("{}..{}", duration_text(base), duration_text(rounded_up(50 * base))));
  }
  if (lacks_jitter) draft.set(call, "retry.jitter", "full");
  if (!adds_budget) return draft.offer("a randomised backoff");
  if (lacks_backoff || lacks_jitter) draft.mention("a randomised backoff");
  return draft.offer("a retry budget");
}

// It keeps one caller from crowding out the others.
std::vector<Change> rate_limit_changes(const Site& site) {
  const Link& call = *site.call;
  if (!takes_policies(call) || call.call->policies.has("rate_limit") || calls_to(*call.to).size() < 2) return {};
  const double rate = rate_on(site, call);
  const std::int64_t limit = rounded_up(2 * rate),
                     burst = rounded_up(
                         std::max(rate / 4, 15.0 * static_cast<double>(reach_over(call, *call.to).requests_max)));
  Draft draft(site);
  draft.set(call, "rate_limit", fmt::format("token-bucket rate={}/s burst={}", limit, burst));
  return draft.offer(fmt::format("a rate limit of {}/s", limit));
}

// A burst is spread over at most two thirds of its period, so that it has drained before the next one.
std::vector<Change> pacing_changes(const Site& site) {
  const Link& call = *site.call;
  if (!takes_policies(call) || call.call->policies.has("rate_limit") || !site.group.values.has("arrivals")) return {};
  const auto& [form, burst] = site.group.values.form("arrivals");
  if (form != "burst") return {};
  const Duration period = burst->duration("every");
  const std::int64_t rate = rounded_up(1.5 * static_cast<double>(burst->integer("size")) / period.seconds());
  if (static_cast<double>(rate) >= burst->number("rate")) return {};
  Draft draft(site);
  draft.set(call, "rate_limit", fmt::format("token-bucket rate={}/s wait={}", rate, duration_text(period)));
  return draft.offer(fmt::format("bursts paced at {}/s", rate));
}

std::vector<Change> deadline_changes(const Site& site) {
  const auto gives_up = [](const Link* call) {
    return !is_unlimited(call->call->policies.duration("timeout")) || call->call->policies.has("deadline");
  };
  if (calls_to(site.group).empty() || std::ranges::none_of(calls_towards(site.group), gives_up)) return {};
  Draft draft(site);
  const bool can_drop = site.group.values.has("queue.drop_expired") && has_worker_limit(site.group);
  if (can_drop) draft.set(site.group, "queue.drop_expired", "true");
  for (const Link* call : calls_towards(site.group)) {
    const ParameterValues& policies = call->call->policies;
    // By default a timeout reaches the target, but not the target's own calls.
    const bool ends_here = call->to == &site.group && site.group.values.calls().empty();
    if (takes_policies(*call) && (!ends_here || (can_drop && is_off(policies, "propagate_deadline"))))
      draft.set(*call, "propagate_deadline", "true");
  }
  return draft.offer("abandoning work whose caller has given up");
}

}  // namespace

std::vector<Move> call_moves() {
  using enum Sign;
  return {{.id = "retry-budget",
           .name = "Retry budget and backoff",
           .purpose = "Limit the retries",
           .signs = {overloaded, failing},
           .needs = "a call whose retries lack a budget or a randomised backoff",
           .drawback = "some calls fail that a retry would have saved",
           .lesson = "ambassador/retry-storm",
           .changes = retry_budget_changes},
          {.id = "rate-limit",
           .name = "Rate limit",
           .purpose = "Limit one caller's rate",
           .signs = {overloaded},
           .needs = "a call without one, to a group that has other callers too",
           .drawback = "this caller's bursts are rejected even with spare capacity",
           .lesson = "circuit-breaker/rate-limit",
           .changes = rate_limit_changes},
          {.id = "pacing",
           .name = "Rate limit with a queue",
           .purpose = "Spread out a burst",
           .signs = {overloaded, failing},
           .needs = "a call without a rate limit, from a client that sends in bursts",
           .drawback = "the calls of a burst wait for their turn",
           .lesson = "circuit-breaker/rate-limit",
           .changes = pacing_changes},
          {.id = "deadline-propagation",
           .name = "Deadline propagation",
           .purpose = "Drop what nobody awaits",
           .place = Move::Place::group,
           .signs = {overloaded},
           .needs = "a service that goes on working after its callers have given up",
           .drawback = "a request can be abandoned halfway",
           .lesson = "composed/metastable-failure",
           .changes = deadline_changes}};
}

}  // namespace orrery::moves
