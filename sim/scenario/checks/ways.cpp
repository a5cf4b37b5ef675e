#include "scenario/checks/ways.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "kit/node_kind.h"

namespace orrery {

namespace {

// What becomes of the requests that arrive at one group, as far as the target is concerned.
struct Reach {
  bool reaches = false;
  std::vector<std::vector<KeyShare>> paths;  // on which the target's result becomes the response
  Ways ways;                                 // without observers

  void add_reasons(const Ways& other) {
    for (const auto reason : {&Ways::stale_reads, &Ways::hidden_writes, &Ways::hidden_reads})
      if ((ways.*reason).empty()) ways.*reason = other.*reason;
    if (ways.split_by == nullptr) ways.split_by = other.split_by;
  }
};

bool divides_keys(const GroupSpec& group) {
  return group.kind->divides_keys && group.kind->divides_keys(group.values) && group.values.calls().size() > 1;
}

// Searches once from each group, because calls form no cycle but may meet again.
class WaySearch {
 public:
  WaySearch(const SystemGraph& system, const GroupSpec& target) : system_(system) {
    known_[&target] = {true, {{}}, {}};
  }

  const Reach& from(const GroupSpec& group) {
    if (const auto found = known_.find(&group); found != known_.end()) return found->second;
    Reach reach;
    bool has_other_side = false;
    for (std::size_t position = 0; position < group.values.calls().size(); ++position) {
      const Reach next = over_call(group, position);
      has_other_side = has_other_side || next.paths.empty();
      reach.reaches = reach.reaches || next.reaches;
      reach.add_reasons(next.ways);
      for (const auto& path : next.paths)
        if (std::ranges::count(reach.paths, path) == 0) reach.paths.push_back(path);
    }
    if (!reach.paths.empty() && group.kind->weakens_reads)
      reach.ways.stale_reads = fmt::format("{} serves reads from copies", group.name);
    if (!reach.paths.empty() && group.kind->chooses && has_other_side) reach.ways.split_by = &group;
    return known_[&group] = std::move(reach);
  }

  Reach over_call(const GroupSpec& group, std::size_t position) {
    const Call& call = group.values.calls()[position];
    const GroupSpec& called = *system_.find(call.target);
    // A broker's own calls are not made on behalf of its callers.
    Reach reach = called.kind->is_broker && !known_.contains(&called) ? Reach() : from(called);
    if (!reach.reaches) return {};
    // What a program makes of a result is unknown.
    if (group.kind->make_host != nullptr) {
      Reach opaque = hidden(group, call);
      opaque.ways.hidden_reads.clear();
      return opaque;
    }
    if (!returns_result(group, call)) return hidden(group, call);
    if (divides_keys(group))
      for (auto& path : reach.paths)
        path.push_back({std::ssize(group.values.calls()), static_cast<std::int64_t>(position)});
    for (const std::string_view policy : {"fallback", "cache"})
      if (call.policies.has(policy))
        reach.ways.stale_reads = fmt::format("the call from {} to {} has a {}", group.name, call.target, policy);
    if (call.policies.integer("times") != 1)
      reach.ways.hidden_writes = fmt::format("{} calls {} several times for each request", group.name, call.target);
    return reach;
  }

 private:
  bool returns_result(const GroupSpec& group, const Call& call) const {
    const NodeKind& kind = *group.kind;
    if (!kind.serves) return kind.sends && !kind.chooses;
    const bool is_store = system_.stores_behind(group.name) == SystemGraph::Groups{&group};
    if (is_store || kind.is_read_replica || kind.is_broker || !operation_of(call).empty()) return false;
    if (kind.chooses || kind.weakens_reads || divides_keys(group)) return true;
    // Of several calls, the first that forwards the request to a store.
    for (const Call& other : group.values.calls())
      if (operation_of(other).empty() && !system_.stores_behind(other.target).empty()) return &other == &call;
    return true;
  }

  static Reach hidden(const GroupSpec& group, const Call& call) {
    Reach reach{true, {}, {}};
    const bool only_reads = operation_of(call) == client_history::kGet.text();
    const bool forwards_reads = operation_of(call).empty() && call.policies.word("when") != "after-commit";
    if (!only_reads) reach.ways.hidden_writes = fmt::format("the writes of {} appear in no history", group.name);
    if (group.kind->serves && !group.kind->is_broker && (only_reads || forwards_reads))
      reach.ways.hidden_reads =
          fmt::format("{} does not return the results of {} to any client", group.name, call.target);
    return reach;
  }

  const SystemGraph& system_;
  std::map<const GroupSpec*, Reach> known_;
};

// Adds what happens between a router and its stores, and what reaches those stores past the router.
void add_ways_behind(const SystemGraph& system, const GroupSpec& router, Reach& all) {
  for (const GroupSpec* store : system.stores_behind(router.name)) {
    WaySearch search(system, *store), to_router(system, router);
    Ways behind = search.from(router).ways;
    behind.split_by = nullptr;
    behind.hidden_reads.clear();
    for (const GroupSpec& group : system.groups()) {
      if (!group.kind->sends || !search.from(group).reaches || to_router.from(group).reaches) continue;
      const auto writes = [&](const Call& call) {
        return group.kind->sends(group.values, call) != std::vector<Name>{client_history::kGet};
      };
      if (std::ranges::any_of(group.values.calls(), writes))
        behind.hidden_writes = fmt::format("{} writes to {} without passing {}", group.name, store->name, router.name);
    }
    all.add_reasons(behind);
  }
}

}  // namespace

bool Observer::has_key(std::int64_t key) const {
  return std::ranges::any_of(paths, [&](const std::vector<KeyShare>& path) {
    return std::ranges::all_of(path, [&](KeyShare share) { return share.has(key); });
  });
}

Ways ways_to(const SystemGraph& system, const GroupSpec& target) {
  WaySearch search(system, target);
  Reach all;
  for (const GroupSpec& group : system.groups()) {
    if (&group == &target || (group.kind->serves && !group.kind->is_broker)) continue;
    for (std::size_t position = 0; position < group.values.calls().size(); ++position) {
      Reach reach = search.over_call(group, position);
      all.add_reasons(reach.ways);
      if (reach.paths.empty() || reach.ways.split_by != nullptr) continue;
      all.ways.observers.push_back({&group, system.find(group.values.calls()[position].target), std::move(reach.paths),
                                    !reach.ways.stale_reads.empty()});
    }
  }
  if (target.kind->chooses && target.kind->serves && target.kind->make_host == nullptr)
    add_ways_behind(system, target, all);
  return all.ways;
}

}  // namespace orrery
