// The moves by which a server survives more load than it can serve.
#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "run/name_list.h"
#include "study/moves/instances.h"

namespace orrery::moves {

namespace {

std::vector<Change> queue_limit_changes(const Site& site) {
  const ParameterValues& values = site.group.values;
  if (values.declared().find("queue.limit") == nullptr || calls_to(site.group).empty() || !has_worker_limit(site.group))
    return {};
  Duration patience = patience_for(site.group);
  if (is_unlimited(patience)) patience = timeout_for(site, site.group);
  // A full queue drains in half of the time that the least patient caller can spare.
  const Duration work = worker_time(site, site.group);
  const std::int64_t limit =
      rounded_down(static_cast<double>(values.integer("workers")) * (patience - work).seconds() / 2 / work.seconds());
  if (patience <= work || (values.has("queue.limit") && values.integer("queue.limit") < 2 * limit)) return {};
  Draft draft(site);
  draft.set(site.group, "queue.limit", std::to_string(limit));
  return draft.offer(fmt::format("a queue limit of {}", limit));
}

// Unlike a queue limit, this also works when a fault has changed the service time.
std::vector<Change> load_shedding_changes(const Site& site) {
  const ParameterValues& values = site.group.values;
  if (!values.has("queue.discipline") || values.word("queue.discipline") != "fifo" || !has_worker_limit(site.group))
    return {};
  const auto tells_timeout = [](const Link* call) {
    const ParameterValues& policies = call->call->policies;
    return !is_off(policies, "propagate_deadline") &&
           (!is_unlimited(policies.duration("timeout")) || policies.has("deadline"));
  };
  if (std::ranges::none_of(calls_to(site.group), tells_timeout)) return {};
  Draft draft(site);
  draft.set(site.group, "queue.discipline", "lifo");
  draft.set(site.group, "queue.drop_expired", "true");
  return draft.offer("serving the newest requests and dropping expired ones");
}

bool has_awaited_work(const steps::Step& step) {
  if (!step.is_awaited) return false;
  for (const auto* parts : {&step.steps, &step.on_failure.steps, &step.on_refusal.steps, &step.undo})
    if (std::ranges::any_of(*parts, has_awaited_work)) return true;
  return step.type == steps::Step::Type::work;
}

bool can_release_workers(const GroupSpec& group) {
  // A handler that has released its worker cannot do further work.
  for (const steps::Handler& handler : group.handlers)
    if (has_awaited_work(handler.before_commit) || has_awaited_work(handler.after_commit)) return false;
  return is_on(group.values, "hold_worker") && setting_has_effect(group, "hold_worker") && has_worker_limit(group);
}

std::vector<Change> non_blocking_changes(const Site& site) {
  if (!can_release_workers(site.group)) return {};
  constexpr std::string_view kWhat = "calls that hold no worker";
  Draft draft(site);
  draft.set(site.group, "hold_worker", "false");
  std::vector<Change> alone = draft.offer(kWhat);
  // The deadlock can move to another pool of the same cycle.
  std::vector<std::string> others;
  for (const GroupSpec& other : system_of(site.group.values).groups()) {
    if (&other == &site.group || !share_cycle(site.group, other) || !can_release_workers(other)) continue;
    draft.set(other, "hold_worker", "false");
    others.push_back(other.name);
  }
  if (others.empty()) return alone;
  draft.mention("the same at " + name_list(others));
  return either(std::move(alone), draft.offer(kWhat));
}

std::vector<Change> coalescing_changes(const Site& site) {
  Draft draft(site);
  if (is_off(site.group.values, "coalesce")) draft.set(site.group, "coalesce", "true");
  return draft.offer("one call for concurrent misses of a key");
}

std::vector<Change> more_workers_changes(const Site& site) {
  const GroupSpec& group = site.group;
  if (!has_worker_limit(group) || !setting_has_effect(group, "workers")) return {};
  const std::int64_t now = group.values.integer("workers");
  const double busy =
      figures_at(site, group).rate * worker_time(site, group).seconds() / static_cast<double>(group.count());
  const std::int64_t workers = std::max(4 * now, rounded_up(1.5 * busy));
  Draft draft(site);
  draft.set(group, "workers", std::to_string(workers));
  return draft.offer(fmt::format("{} workers instead of {}", workers, now));
}

std::vector<Change> more_instances_changes(const Site& site) {
  const GroupSpec& group = site.group;
  const std::string_view rule = group.kind->count.safer;
  if (rule.empty() || has_separate_stores(group)) return {};
  ORRERY_CHECK(rule == "<count*2>" || rule == "<count+2>", "a kind to double its instances, or to keep a majority");
  const std::int64_t now = static_cast<std::int64_t>(group.count()), count = rule == "<count*2>" ? now * 2 : now + 2;
  Draft draft(site);
  if (!set_count(draft, site, group, count)) return {};
  return draft.offer(fmt::format("{} instances instead of {}", count, now));
}

}  // namespace

std::vector<Move> server_moves() {
  using enum Sign;
  return {{.id = "queue-limit",
           .name = "Queue limit",
           .purpose = "Reject the excess early",
           .place = Move::Place::group,
           .signs = {overloaded},
           .needs = "a queue that can hold more requests than its callers will wait for",
           .drawback = "requests are rejected while the queue is full",
           .lesson = "composed/metastable-failure",
           .changes = queue_limit_changes},
          {.id = "load-shedding",
           .name = "Load shedding",
           .purpose = "Serve the newest first",
           .place = Move::Place::group,
           .signs = {overloaded},
           .needs = "a service that serves the oldest request first, and knows its callers' timeouts",
           .drawback = "the oldest requests starve during an overload",
           .lesson = "composed/metastable-failure",
           .changes = load_shedding_changes},
          {.id = "non-blocking",
           .name = "Non-blocking calls",
           .purpose = "Free the waiting workers",
           .place = Move::Place::group,
           .signs = {deadlocked},
           .needs = "a service whose limited workers wait for calls, and whose handlers have no `work` step",
           .drawback = "the workers no longer limit the calls in flight",
           .lesson = "circuit-breaker/cascade",
           .changes = non_blocking_changes},
          {.id = "coalescing",
           .name = "Request coalescing",
           .purpose = "Fetch each key once",
           .place = Move::Place::group,
           .signs = {overloaded, failing, instance_lost},
           .needs = "a shared cache without it",
           .drawback = "one failed call fails all requests that share it",
           .lesson = "composed/social-network",
           .changes = coalescing_changes}};
}

std::vector<Move> capacity_moves() {
  using enum Sign;
  return {{.id = "more-workers",
           .name = "More workers",
           .purpose = "Serve more at once",
           .type = Move::Type::capacity,
           .place = Move::Place::group,
           .signs = {overloaded, behind},
           .needs = "a group with a pool of workers",
           .drawback = "it needs larger machines, and passes more load on",
           .lesson = "experiments/m-m-c",
           .changes = more_workers_changes},
          {.id = "more-instances",
           .name = "More instances",
           .purpose = "Add machines",
           .type = Move::Type::capacity,
           .place = Move::Place::group,
           .signs = {overloaded, behind, instance_lost},
           .needs = "a group whose instances share their work and their data",
           .drawback = "it needs more machines",
           .lesson = "sharding/scale-out",
           .changes = more_instances_changes}};
}

}  // namespace orrery::moves
