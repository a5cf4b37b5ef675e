// The move that lets one of several instances work at a time, and fences off a deposed one.
#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/coordination/fencing_support.h"
#include "scenario/document/yaml_nodes.h"
#include "study/moves/rewiring.h"
#include "study/moves/site.h"

namespace orrery::moves {

namespace {

bool reaches_fence(const GroupSpec& group) {
  return std::ranges::any_of(group.values.calls(), [&](const Call& call) {
    return checks_fencing_tokens(system_of(group.values), call.target);
  });
}

// A successor must be able to go on where the leader stopped.
bool can_hand_over(const GroupSpec& group) {
  // Their brokers already give the work of a failed instance to another.
  if (group.kind->name == "consumer" || group.kind->name == "subscriber") return false;
  // Every instance of a read model can answer, and a change capture delays only the migration.
  const GroupSpec* source = event_source(group.values);
  if (is_view(*group.kind) || (group.kind->consumer && source == nullptr)) return false;
  if (source != nullptr && !can_replay(*source)) return false;
  if (group.kind->name == "relay") return !group.values.has("confirm_every");
  return group.kind->name != "event-handler" || !group.values.boolean("sequenced_dead_letters");
}

// It uses the system's coordinator if there is one, with a short lease. Writes carry a fencing token by default.
void start_election(Rewiring& edit, const GroupSpec& group) {
  const auto groups = system_of(group.values).groups();
  const auto found = std::ranges::find_if(
      groups, [](const GroupSpec& other) { return other.kind->name == "etcd" || other.kind->name == "zookeeper"; });
  Duration lease = Duration::seconds(2);
  if (found != groups.end() && found->kind->name == "etcd")
    lease = std::max(lease, found->values.duration("min_ttl"));
  else if (found != groups.end())
    lease = std::clamp(lease, 2 * found->values.duration("tick_time"), 20 * found->values.duration("tick_time"));
  edit.set(group, "election.coordinator",
           found != groups.end() ? found->name : edit.add("etcd", group, "{ kind: etcd, count: 3 }"));
  edit.set(group, "election.lease_duration", duration_text(lease));
  if (child(edit.entry_of(group), "shares") != nullptr) edit.set(group, "shares", "entities");
}

std::vector<Change> add_election(const Site& site) {
  const GroupSpec& group = site.group;
  const ParameterValues& values = group.values;
  if (values.declared().find("election") == nullptr || !can_hand_over(group)) return {};
  Rewiring edit(site.root);
  const bool is_alone = group.count() == 1, is_new = !values.has("election"), fences = reaches_fence(group);
  const bool lacks_fencing = fences && is_off(values, "election.fencing");
  if (is_alone ? !edit.can_resize(group) : !is_new && !lacks_fencing) return {};
  if (is_new) start_election(edit, group);
  if (is_alone) edit.set(group, "count", "2");
  if (lacks_fencing) edit.set(group, "election.fencing", "true");
  if (!is_new && !is_alone) return {edit.change("fencing tokens on the writes of " + group.name)};
  return {edit.change(fmt::format("one leader among {} instances of {}{}", is_alone ? 2 : group.count(), group.name,
                                  fences ? ", with fencing tokens" : ""))};
}

}  // namespace

std::vector<Move> election_moves() {
  return {{.id = "leader-election",
           .name = "Leader election with fencing",
           .purpose = "Let only one work",
           .place = Move::Place::group,
           .signs = {Sign::repeated_work, Sign::instance_lost, Sign::lost_writes},
           .needs = "a scheduled job, relay, event handler or balancer that lacks an election, a standby or fencing",
           .drawback = "work pauses until a lost leader's lease expires",
           .lesson = "leader-election/fencing-token",
           .changes = add_election}};
}

}  // namespace orrery::moves
