#include "patterns/publish_subscribe/kafka/cluster_machine.h"

#include "parts/protocol/digest.h"

namespace orrery::pubsub {
namespace {

std::int64_t cluster_in(std::int64_t key) { return (key - kCoordination) / ClusterMachine::kKeysPerCluster; }
std::int32_t subject_in(std::int64_t key) {
  return static_cast<std::int32_t>(key - ClusterMachine::key_of(cluster_in(key), 0));
}

// False where the operation is refused.
bool carry_out(Cluster& cluster, Name what, std::int32_t subject, std::int64_t value, const StoredValue& body) {
  if (what == ClusterMachine::kSetInSync) {
    const Leadership asked = Leadership::unpacked(value);
    return cluster.set_in_sync(subject, asked.epoch, *body.as<std::int64_t>(), asked.in_sync);
  }
  if (what == ClusterMachine::kElectLeaders) return cluster.elect_preferred();
  if (what == ClusterMachine::kRegister)
    return cluster.begin(subject, body.as<ClusterMachine::Registration>()->process, Instant::nanoseconds(value));
  if (what == ClusterMachine::kBeat) cluster.beat(subject, Instant::nanoseconds(value));
  if (what == ClusterMachine::kShutDown) cluster.shut_down(subject);
  if (what == ClusterMachine::kCreatePartitions) cluster.grow(static_cast<std::int32_t>(value));
  return true;
}

}  // namespace

Result ClusterMachine::read(const Operation& operation) const {
  const auto cluster = clusters_.find(cluster_in(operation.key));
  const std::int32_t partition = subject_in(operation.key);
  if (cluster == clusters_.end() || partition >= cluster->second.partitions()) return {AnswerStatus::failed};
  const Cluster& state = cluster->second;
  return {AnswerStatus::ok, state.leadership(partition).packed() | (state.follows_expiry(partition) ? kAfterExpiry : 0),
          state.partition_epoch(partition)};
}

Result ClusterMachine::decide(const Operation& operation, std::vector<StoredEvent>& events) const {
  if (operation.what == kDescribe) return read(operation);
  const auto known = clusters_.find(cluster_in(operation.key));
  if (known == clusters_.end() && operation.what != kRegister) return {AnswerStatus::conflict};
  Cluster after = known != clusters_.end() ? known->second : Cluster(operation.body.as<Registration>()->settings);
  if (!carry_out(after, operation.what, subject_in(operation.key), operation.value, operation.body))
    return {AnswerStatus::conflict, after.version()};
  events.push_back({.what = operation.what,
                    .key = operation.key,
                    .version = after.version(),
                    .value = operation.value,
                    .body = operation.body});
  return {AnswerStatus::ok, Version{after.version(), after.partitions()}.packed(), after.version()};
}

void ClusterMachine::evolve(const StoredEvent& event) {
  if (event.what == kRegister) clusters_.try_emplace(cluster_in(event.key), event.body.as<Registration>()->settings);
  if (const auto cluster = clusters_.find(cluster_in(event.key)); cluster != clusters_.end())
    carry_out(cluster->second, event.what, subject_in(event.key), event.value, event.body);
}

std::int64_t ClusterMachine::digest() const {
  Digest digest;
  if (clusters_.empty()) digest.add(-1);
  for (const auto& [number, cluster] : clusters_) {
    for (std::int32_t n = kCoordination; n < cluster.partitions(); ++n) digest.add(cluster.leadership(n).packed());
    digest.add(cluster.version());
  }
  return digest.value();
}

StateMachine::Part ClusterMachine::part(const KeyTest&) const {
  constexpr Bytes kPerPartition = 32;
  Bytes size = kPerPartition;
  for (const auto& [number, cluster] : clusters_) size += kPerPartition * cluster.partitions();
  return {StoredValue::of(clusters_), size};
}

void ClusterMachine::drop(const KeyTest& is_gone) {
  if (!is_gone) clusters_.clear();
}

}  // namespace orrery::pubsub
