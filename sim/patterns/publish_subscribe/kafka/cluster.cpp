#include "patterns/publish_subscribe/kafka/cluster.h"

#include <algorithm>
#include <set>
#include <utility>

namespace orrery::pubsub {

Cluster::Cluster(const Settings& settings) : settings_(settings), heard_(static_cast<std::size_t>(settings.brokers)) {
  grow(settings.partitions);
}

void Cluster::grow(std::int32_t partitions) {
  while (this->partitions() < partitions) {
    const std::int32_t partition = this->partitions();
    BrokerSet& in_sync = partitions_.emplace_back().leadership.in_sync;
    for (std::int32_t n = 0; n < settings_.replicas_of(partition); ++n)
      in_sync = in_sync | BrokerSet::of(settings_.replica(partition, n));
    ++version_;
    if (began_) elect(partition);
  }
}

// ClusterControlManager.registerBroker and ReplicationControlManager.handleBrokerShutdown.
bool Cluster::begin(BrokerPlace broker, const Process& process, Instant now) {
  now_ = std::max(now_, now);
  expire_sessions();
  Instant& registered = started_.try_emplace(broker, process.started).first->second;
  if (process.started != registered) {
    if (alive_.contains(broker) || process.started < registered) return false;
    if (process.stopped_cleanly != registered)
      for (Partition& one : partitions_) one.eligible = one.eligible - BrokerSet::of(broker);
    registered = process.started;
  }
  beat(broker, now);
  return true;
}

void Cluster::beat(BrokerPlace broker, Instant now) {
  now_ = std::max(now_, now);
  if (!began_) began_ = now_;
  heard_[static_cast<std::size_t>(broker)] = now_;
  alive_ = alive_ | BrokerSet::of(broker);
  for (std::int32_t partition = kCoordination; partition < partitions(); ++partition)
    if (leadership(partition).leader == kNobody) elect(partition);
  expire_sessions();
  check_imbalance();
}

// The oldest session ends first, because the order decides which replicas stay eligible.
void Cluster::expire_sessions() {
  std::set<std::pair<Instant, BrokerPlace>> expired;
  for (BrokerPlace broker = 0; broker < settings_.brokers; ++broker)
    if (const Instant heard = heard_[static_cast<std::size_t>(broker)];
        alive_.contains(broker) && now_ - heard > settings_.session)
      expired.emplace(heard, broker);
  for (const auto& [heard, broker] : expired) fence(broker, true);
}

bool Cluster::is_imbalanced(std::int32_t partition) const {
  const BrokerPlace leader = leadership(partition).leader;
  return leader != kNobody && leader != settings_.replica(partition, 0);
}

void Cluster::check_imbalance() {
  if (imbalanced_since_ && now_ - *imbalanced_since_ >= settings_.imbalance_check) {
    imbalanced_since_.reset();
    elect_preferred();
  }
  for (std::int32_t partition = kCoordination; partition < partitions() && !imbalanced_since_; ++partition)
    if (is_imbalanced(partition)) imbalanced_since_ = now_;
}

bool Cluster::elect_preferred() {
  const std::int64_t before = version_;
  for (std::int32_t partition = kCoordination; partition < partitions(); ++partition) {
    const Leadership current = leadership(partition);
    const BrokerPlace preferred = settings_.replica(partition, 0);
    if (is_imbalanced(partition) && (current.in_sync & alive_).contains(preferred))
      change(partition, {preferred, current.epoch + 1, current.in_sync});
  }
  return version_ != before;
}

bool Cluster::follows_expiry(std::int32_t partition) const {
  return state(partition).expiry_epoch == leadership(partition).epoch;
}

void Cluster::fence(BrokerPlace broker, bool has_expired) {
  alive_ = alive_ - BrokerSet::of(broker);
  for (std::int32_t partition = kCoordination; partition < partitions(); ++partition) {
    Leadership now = leadership(partition);
    now.in_sync = now.in_sync - BrokerSet::of(broker);
    const bool was_leader = now.leader == broker;
    if (was_leader) now.leader = kNobody;
    if (now == leadership(partition)) continue;
    change(partition, now);
    if (was_leader) elect(partition);
    if (has_expired && leadership(partition).epoch > now.epoch)
      state(partition).expiry_epoch = leadership(partition).epoch;
  }
}

// PartitionChangeBuilder.electAnyLeader. At the start, the other replicas wait for the preferred one.
void Cluster::elect(std::int32_t partition) {
  Partition& current = state(partition);
  Leadership next = current.leadership;
  const bool is_first = next.epoch == 0;
  if (is_first && !alive_.contains(settings_.replica(partition, 0)) && now_ - *began_ <= settings_.session) return;
  const auto choose = [&](BrokerSet among) {
    for (std::int32_t n = 0; n < settings_.replicas_of(partition) && next.leader == kNobody; ++n)
      if (const BrokerPlace broker = settings_.replica(partition, n); (among & alive_).contains(broker))
        next.leader = broker;
  };
  const BrokerSet complete = next.in_sync.is_empty() ? current.eligible : next.in_sync;
  choose(complete);
  if (complete.is_empty() && alive_.contains(current.last_leader)) next.leader = current.last_leader;
  if (settings_.allows_unclean) choose(alive_);
  if (next.leader == kNobody) return;
  if (!next.in_sync.contains(next.leader)) next.in_sync = BrokerSet::of(next.leader);
  ++next.epoch;
  change(partition, next);
  if (!complete.contains(next.leader)) current.eligible = {};
}

// PartitionChangeBuilder.maybePopulateTargetElr.
void Cluster::change(std::int32_t partition, const Leadership& to) {
  Partition& current = state(partition);
  const bool can_commit = to.in_sync.size() >= settings_.in_sync_min_of(partition);
  current.eligible = can_commit ? BrokerSet() : (current.eligible | current.leadership.in_sync) - to.in_sync;
  current.leadership = to;
  if (to.leader != kNobody) current.last_leader = to.leader;
  ++current.epoch;
  ++version_;
}

bool Cluster::set_in_sync(std::int32_t partition, std::int32_t epoch, std::int64_t partition_epoch, BrokerSet in_sync) {
  Leadership next = leadership(partition);
  if (next.epoch != epoch || next.leader == kNobody) return false;
  next.in_sync = (in_sync & alive_) | BrokerSet::of(next.leader);
  std::int64_t& current = state(partition).epoch;
  if (partition_epoch != current) return next == leadership(partition);
  if (next == leadership(partition))
    ++current;  // so that a delayed request cannot admit a follower that this one has left out
  else
    change(partition, next);
  return true;
}

}  // namespace orrery::pubsub
