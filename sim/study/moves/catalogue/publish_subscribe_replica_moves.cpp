// Synchronous replication for a Kafka broker, which its producers must ask for.
#include <algorithm>

#include "study/moves/draft.h"

namespace orrery::moves {

namespace {

std::vector<Change> in_sync_changes(const Site& site) {
  const GroupSpec& broker = site.group;
  if (broker.kind->name != "broker" || broker.nodes.size() == 1 || broker.values.calls().empty()) return {};
  Draft draft(site);
  for (const GroupSpec* producer : system_of(broker.values).publishers_to(broker))
    if (producer->values.has("acks")) draft.set(*producer, "acks", "all");
  const std::int64_t replicas = std::min<std::int64_t>(3, std::ssize(broker.nodes));
  if (broker.values.integer("replication_factor") < replicas)
    draft.set(broker, "replication_factor", std::to_string(replicas));
  if (broker.values.integer("min_in_sync") < 2) draft.set(broker, "min_in_sync", "2");
  return draft.offer("acknowledgements from at least two replicas");
}

}  // namespace

std::vector<Move> replica_moves() {
  return {{.id = "in-sync-replicas",
           .name = "In-sync replicas",
           .purpose = "Copy each message first",
           .place = Move::Place::group,
           .signs = {Sign::lost_writes},
           .needs = "several brokers with a controller that can acknowledge a single copy",
           .drawback = "publishing is slower, and stops without two replicas",
           .lesson = "lessons/publish-subscribe",
           .changes = in_sync_changes}};
}

}  // namespace orrery::moves
