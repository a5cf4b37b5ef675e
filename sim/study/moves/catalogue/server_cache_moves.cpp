// The move that puts a shared cache in front of a group.
#include <algorithm>

#include <fmt/format.h>

#include "study/moves/rewiring.h"
#include "study/moves/site.h"

namespace orrery::moves {

namespace {

// The reads end at the group, so a hit skips no other work.
bool is_cacheable(const GroupSpec& group) {
  const bool has_effects = is_on(group.values, "effects");
  const auto is_of_writes = [](const Call& call) { return is_after_commit(call); };
  const bool is_router = is_proxy(*group.kind) && group.linked(LinkType::uses) != nullptr && leads_to_data(group);
  return !has_effects && !is_broker(*group.kind) &&
         (is_router || std::ranges::all_of(group.values.calls(), is_of_writes)) && received_by(group).contains("get");
}

// All callers pass through one instance, so that each write invalidates its entry. The cache starts empty.
std::vector<Change> add_shared_cache(const Site& site) {
  const GroupSpec& store = site.group;
  const Links calls = calls_to(store);
  Rewiring edit(site.root);
  const auto is_from_cache = [](const Link* call) { return serves_copies(*call->from); };
  if (!edit.can_redirect(calls) || std::ranges::any_of(calls, is_from_cache) || !is_cacheable(store)) return {};
  // The writes of a view do not pass through the cache, so only expiry limits how stale it gets.
  const int ttl_seconds = is_view(*store.kind) ? 1 : 30;
  constexpr double kRatePerWorker = 5000;  // keeps it half busy
  const std::string cache = edit.add(
      store.name + "-cache", store,
      fmt::format(
          "{{ kind: shared-cache, workers: {}, service_time: 100us, ttl: {}s, coalesce: true, calls: {{ {}: {} }} }}",
          rounded_up(std::max(1.0, figures_at(site, store).rate / kRatePerWorker)), ttl_seconds, store.name,
          edit.only(edit.onward(calls))));
  for (const Link* call : calls) edit.redirect(*call, cache);
  return {edit.change(fmt::format("a cache in front of {}, with entries that last {} s", store.name, ttl_seconds))};
}

}  // namespace

std::vector<Move> cache_moves() {
  return {{.id = "cache",
           .name = "Cache",
           .purpose = "Answer repeated reads",
           .place = Move::Place::group,
           .signs = {Sign::overloaded},
           .needs = "a store that gets reads (`get`), and has no cache or query router yet",
           .drawback = "reads can be stale, and the cache can fail",
           .lesson = "composed/social-network",
           .changes = add_shared_cache}};
}

}  // namespace orrery::moves
