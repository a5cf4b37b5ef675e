// The moves by which a database survives the loss of its primary.
#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/settings.h"
#include "study/moves/instances.h"

namespace orrery::moves {

namespace {

bool is_database(const GroupSpec& group) { return replication_of(*group.kind) == StoreRole::Replication::primary; }

// The events and fields that such an expectation names belong to the group's kind.
bool is_inspected(const Site& site) {
  return std::ranges::any_of(items_at(site.root, "expect"), [&](const YamlNode* expected) {
    const std::string of = text_at(*expected, "of");
    return (expected->find("event") != nullptr || expected->find("state") != nullptr) &&
           (of.empty() || of.find(site.group.name) != std::string::npos);
  });
}

// A single service that only stores data means the same as a database, which can have standbys.
bool can_become_database(const Site& site) {
  constexpr std::string_view kCommon[] = {"kind",           "count",           "on",        "data",
                                          "workers",        "service_time",    "disk",      "deduplicate",
                                          "remembers_undo", "initial_balance", "deployment"};
  const GroupSpec& group = site.group;
  return group.kind->name == "service" && executes_operations(group) && group.nodes.size() == 1 &&
         !is_inspected(site) && system_of(group.values).linked_to(group, LinkType::reads).empty() &&
         std::ranges::all_of(node_at_keys(site.root, {"system", group.name})->entries,
                             [&](const YamlEntry& entry) { return std::ranges::count(kCommon, entry.key) > 0; });
}

// The timers of a leader key must keep their order, so they shrink together.
void hasten_failover(Draft& draft, const GroupSpec& group) {
  const ParameterValues& values = group.values;
  const bool has_lease =
      is_database(group) && (values.has("failover.loop_wait") || values.word("failover.arbiter") == "store");
  const Duration step =
      rounded_up(std::max(Duration::seconds(1), is_database(group) ? 5 * values.duration("heartbeat") : Duration()));
  const Duration after = has_lease ? 4 * step : step;
  if (is_database(group) && after * 3 > values.duration("failover.after") * 2) return;
  draft.set(group, "failover.after", duration_text(after));
  for (const std::string_view timer : {"failover.loop_wait", "failover.retry_timeout"})
    if (has_lease && values.has(timer)) draft.set(group, timer, duration_text(step));
  draft.mention("a promotion after " + time_text(after));
}

void follow_failover(Draft& draft, const GroupSpec& group) {
  if (is_database(group)) draft.set(group, "failover.mode", "automatic");
  hasten_failover(draft, group);
  // Where standbys serve reads, the balancing is the user's choice.
  if (is_database(group) && group.values.word("reads") == "any") return;
  for (const Link* call : calls_to(group))
    if (has_all_policies(*call->from->kind) && call->call->policies.form("balance").name == "round-robin")
      draft.set(*call, "balance", "leader");
}

std::vector<Change> with_standbys(const Site& site, bool is_synchronous) {
  const GroupSpec& group = site.group;
  Draft draft(site);
  follow_failover(draft, group);
  // With only one standby, synchronous writes would stop when either server fails.
  if (!set_count(draft, site, group, is_synchronous ? 3 : 2)) return {};
  if (is_synchronous) draft.set(group, "commit", "synchronous");
  if (!system_of(group.values).linked_to(group, LinkType::reads).empty()) draft.set(group, "slots.failover", "true");
  std::vector<Change> changes = draft.offer(is_synchronous ? "two standbys and synchronous commit" : "a standby");
  if (is_database(group) || changes.empty()) return changes;
  Overrides& overrides = changes.front().overrides;
  overrides.emplace(overrides.begin(), path_of(site, "kind"), "database");
  // The two kinds have different defaults.
  for (const char* key : {"workers", "service_time"})
    if (node_at_keys(site.root, {"system", group.name, key}) == nullptr)
      overrides.emplace_back(path_of(site, key), group.values.text(key));
  return changes;
}

std::vector<Change> standby_changes(const Site& site) {
  if (!is_database(site.group) && !can_become_database(site)) return {};
  if (site.group.nodes.size() == 1) return either(with_standbys(site, true), with_standbys(site, false));
  Draft draft(site);
  follow_failover(draft, site.group);
  return draft.offer(site.group.values.word("failover.mode") == "manual" ? "automatic failover" : "a faster failover");
}

std::vector<Change> synchronous_changes(const Site& site) {
  const GroupSpec& group = site.group;
  if (!is_database(group) || group.nodes.size() == 1) return {};
  Draft draft(site);
  if (group.values.word("commit") == "asynchronous") draft.set(group, "commit", "synchronous");
  draft.set(group, "synchronous_timeout", "none");
  draft.set(group, "synchronous_strict", "true");
  if (draft.is_empty()) return {};
  constexpr std::string_view kWhat = "commits that always wait for a standby";
  std::vector<Change> plain = draft.offer(kWhat);
  if (group.nodes.size() > 2 || !set_count(draft, site, group, 3)) return plain;
  draft.mention("a second standby");
  return either(draft.offer(kWhat), plain);
}

}  // namespace

std::vector<Move> database_moves() {
  using enum Sign;
  return {{.id = "standby",
           .name = "Standby with failover",
           .purpose = "Take over after a crash",
           .place = Move::Place::group,
           .signs = {instance_lost},
           .needs = "a single plain store, or a database whose failover is manual or slow",
           .drawback = "a short pause can cause a needless failover",
           .lesson = "cqrs/primary-failover",
           .changes = standby_changes},
          {.id = "synchronous-replication",
           .name = "Synchronous replication",
           .purpose = "Copy before confirming",
           .place = Move::Place::group,
           .signs = {lost_writes},
           .needs = "a database with standbys that can commit without them",
           .drawback = "writes are slower, and stop when no standby is up",
           .lesson = "cqrs/primary-failover",
           .changes = synchronous_changes}};
}

}  // namespace orrery::moves
