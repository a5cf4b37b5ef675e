#include "patterns/publish_subscribe/kafka/cluster_machine.h"

#include "services/protocol/digest.h"

namespace orrery::pubsub {
namespace {

// False where the operation is refused.
bool carry_out(std::optional<Cluster>& cluster, Name what, std::int64_t key, std::int64_t value,
               const StoredValue& body) {
  if (what == ClusterMachine::kRegister) {
    if (!cluster) cluster.emplace(*body.as<Cluster::Settings>());
    cluster->begin(static_cast<BrokerPlace>(key), Instant::nanoseconds(value));
    return true;
  }
  if (!cluster) return false;
  if (what == ClusterMachine::kBeat) {
    cluster->beat(static_cast<BrokerPlace>(key), Instant::nanoseconds(value));
    return true;
  }
  if (what == ClusterMachine::kCreatePartitions) {
    cluster->grow(static_cast<std::int32_t>(value));
    return true;
  }
  const Leadership asked = Leadership::unpacked(value);
  return cluster->set_in_sync(static_cast<std::int32_t>(key), asked.epoch, asked.in_sync);
}

}  // namespace

Result ClusterMachine::read(const Operation& operation) const {
  if (!cluster_) return {AnswerStatus::failed};
  const Leadership& leadership = cluster_->leadership(static_cast<std::int32_t>(operation.key));
  return {AnswerStatus::ok, leadership.packed(), leadership.epoch};
}

Result ClusterMachine::decide(const Operation& operation, std::vector<StoredEvent>& events) const {
  if (operation.what == kDescribe) return read(operation);
  std::optional<Cluster> after = cluster_;
  if (!carry_out(after, operation.what, operation.key, operation.value, operation.body))
    return {AnswerStatus::conflict, after ? after->version() : 0};
  events.push_back({.what = operation.what,
                    .key = operation.key,
                    .version = after->version(),
                    .value = operation.value,
                    .body = operation.body});
  return {AnswerStatus::ok, Version{after->version(), after->partitions()}.packed(), after->version()};
}

void ClusterMachine::evolve(const StoredEvent& event) {
  carry_out(cluster_, event.what, event.key, event.value, event.body);
}

std::int64_t ClusterMachine::digest() const {
  Digest digest;
  if (cluster_)
    for (std::int32_t n = kCoordination; n < cluster_->partitions(); ++n) digest.add(cluster_->leadership(n).packed());
  return digest.add(cluster_ ? cluster_->version() : -1).value();
}

StateMachine::Part ClusterMachine::part(const KeyTest&) const {
  constexpr Bytes kPerPartition = 32;
  return {StoredValue::of(cluster_), kPerPartition * (cluster_ ? cluster_->partitions() + 1 : 1)};
}

void ClusterMachine::drop(const KeyTest& is_gone) {
  if (!is_gone) cluster_.reset();
}

}  // namespace orrery::pubsub
