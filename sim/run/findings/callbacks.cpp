#include "run/findings/callbacks.h"

#include <algorithm>
#include <set>

#include "parts/kit/call_cycles.h"

namespace orrery::findings {

namespace {

bool awaits_step(const steps::Step& outer, const steps::Step& call) {
  if (!outer.is_awaited) return false;
  for (const auto* list : {&outer.steps, &outer.on_failure.steps, &outer.on_refusal.steps, &outer.undo})
    for (const steps::Step& inner : *list)
      if (awaits_step(inner, call)) return true;
  return &outer == &call;
}

// A store has released its worker before the calls that follow its commit.
bool holds_worker_of(const GroupSpec& pool, const NestedRequest& request) {
  const Link& link = *request.link;
  const bool is_own = link.from == &pool;
  if (request.handler == nullptr)
    return !is_own || pool.operations.empty() || link.call == nullptr || !is_after_commit(*link.call);
  return awaits_step(request.handler->before_commit, *request.step) ||
         (!is_own && awaits_step(request.handler->after_commit, *request.step));
}

void add_callback_links(const GroupSpec& pool, std::vector<const Link*>& links) {
  std::set<std::pair<const Link*, NameId>> visited;
  for (std::vector<NestedRequest> open = nested_requests(pool, {}); !open.empty();) {
    const NestedRequest request = open.back();
    open.pop_back();
    const GroupSpec& target = *request.link->to;
    if (!share_cycle(pool, target) || !holds_worker_of(pool, request) ||
        !visited.emplace(request.link, request.operation.id()).second)
      continue;
    if (&target == &pool)
      links.push_back(request.link);
    else
      std::ranges::copy(nested_requests(target, request.operation), std::back_inserter(open));
  }
}

}  // namespace

CallbackWatch::CallbackWatch(const SystemGraph& system) : system_(system) {
  for (const GroupSpec& group : system.groups())
    if (group.cycle != nullptr && group.values.has("hold_worker") && group.values.boolean("hold_worker") &&
        group.values.integer("workers") != kNoCountLimit)
      add_callback_links(group, links_);
}

bool CallbackWatch::is_starved(const SpanNode& attempt) const {
  const SpanNode* serving = attempt.last_child;
  if (serving == nullptr || serving->began >= std::min(serving->started, attempt.ended)) return false;
  const GroupSpec *caller = system_.group_of(attempt.node), *pool = system_.group_of(attempt.peer);
  if (std::ranges::none_of(links_, [&](const Link* link) { return link->from == caller && link->to == pool; }))
    return false;
  for (const SpanNode* above = &attempt; above != nullptr; above = above->above)
    if (system_.group_of(above->node) == pool) return true;
  return false;
}

}  // namespace orrery::findings
