#include "run/findings/availability.h"

#include <utility>

namespace orrery::findings {

namespace {

Name share_field(const GroupSpec& group) { return group.kind->store.value_or(StoreRole()).share; }

}  // namespace

AvailabilityLog::AvailabilityLog(const SystemGraph& system) : system_(system) {
  for (const GroupSpec& group : system.groups()) {
    const std::optional<LeaderRole> leadership = leadership_of(group);
    const bool has_quorum = leadership || replication_of(*group.kind) == StoreRole::Replication::leaderless;
    if (has_quorum) leaders_.try_emplace(&group, group, leadership);
    const bool tells_share = share_field(group) != Name();
    is_watched_.insert(is_watched_.end(), group.nodes.size(), leadership || tells_share ? 1 : 0);
  }
  nodes_.resize(is_watched_.size());
}

void AvailabilityLog::follow(const Record& record) {
  using enum RecordKind;
  Node& node = nodes_[index(record.node)];
  const GroupSpec* group = system_.group_of(record.node);
  if (record.kind == started || record.kind == restarted || record.kind == resumed) node.is_running = true;
  if ((record.kind == crashed || record.kind == paused) && std::exchange(node.is_running, false))
    node.stopped = record.time;
  if (record.kind == state && record.name == share_field(*group).id())
    node.has_share = record.as<records::State>().value > 0;
  if (const auto watch = leaders_.find(group); watch != leaders_.end()) watch->second.take(record);
}

void AvailabilityLog::add_fault(const Record& record, const FaultVictims& victims) {
  for (auto& [group, watch] : leaders_) watch.take_fault(record, victims);
}

const LeaderWatch* AvailabilityLog::leaders(const GroupSpec& group) const {
  const auto watch = leaders_.find(&group);
  return watch != leaders_.end() ? &watch->second : nullptr;
}

}  // namespace orrery::findings
