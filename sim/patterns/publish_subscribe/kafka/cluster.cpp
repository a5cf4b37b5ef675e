#include "patterns/publish_subscribe/kafka/cluster.h"

#include <algorithm>

namespace orrery::pubsub {

Cluster::Cluster(const Settings& settings) : settings_(settings), heard_(static_cast<std::size_t>(settings.brokers)) {
  grow(settings.partitions);
}

void Cluster::grow(std::int32_t partitions) {
  while (this->partitions() < partitions) {
    const std::int32_t partition = this->partitions();
    partition_epochs_.push_back(0);
    BrokerSet& in_sync = partitions_.emplace_back().in_sync;
    for (std::int32_t n = 0; n < settings_.replicas; ++n) in_sync = in_sync | BrokerSet::of(replica(partition, n));
    ++version_;
    if (began_) elect(partition);
  }
}

void Cluster::begin(BrokerPlace broker, Instant now) {
  if (alive_.contains(broker)) fence(broker);
  beat(broker, now);
}

void Cluster::beat(BrokerPlace broker, Instant now) {
  now_ = std::max(now_, now);
  if (!began_) began_ = now_;
  heard_[static_cast<std::size_t>(broker)] = now_;
  alive_ = alive_ | BrokerSet::of(broker);
  for (std::int32_t partition = kCoordination; partition < partitions(); ++partition)
    if (leadership(partition).leader == kNobody) elect(partition);
  for (BrokerPlace other = 0; other < settings_.brokers; ++other)
    if (alive_.contains(other) && now_ - heard_[static_cast<std::size_t>(other)] > settings_.session)
      fence(other, true);
  check_imbalance();
}

bool Cluster::is_imbalanced(std::int32_t partition) const {
  const BrokerPlace leader = leadership(partition).leader;
  return leader != kNobody && leader != replica(partition, 0);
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
    const BrokerPlace preferred = replica(partition, 0);
    if (is_imbalanced(partition) && (current.in_sync & alive_).contains(preferred))
      change(partition, {preferred, current.epoch + 1, current.in_sync});
  }
  return version_ != before;
}

bool Cluster::follows_expiry(std::int32_t partition) const {
  const auto known = expiry_epochs_.find(partition);
  return known != expiry_epochs_.end() && known->second == leadership(partition).epoch;
}

void Cluster::fence(BrokerPlace broker, bool has_expired) {
  alive_ = alive_ - BrokerSet::of(broker);
  for (std::int32_t partition = kCoordination; partition < partitions(); ++partition) {
    Leadership now = leadership(partition);
    if (now.in_sync != BrokerSet::of(broker)) now.in_sync = now.in_sync - BrokerSet::of(broker);
    const bool was_leader = now.leader == broker;
    if (was_leader) now.leader = kNobody;
    if (now == leadership(partition)) continue;
    change(partition, now);
    if (was_leader) elect(partition);
    if (has_expired && leadership(partition).epoch > now.epoch) expiry_epochs_[partition] = leadership(partition).epoch;
  }
}

// The first in the order of the replicas that is in sync and alive. At the start the others wait for the preferred one.
void Cluster::elect(std::int32_t partition) {
  Leadership next = leadership(partition);
  const bool is_first = next.epoch == 0;
  if (is_first && !alive_.contains(replica(partition, 0)) && now_ - *began_ <= settings_.session) return;
  const auto choose = [&](BrokerSet among) {
    for (std::int32_t n = 0; n < settings_.replicas && next.leader == kNobody; ++n)
      if (const BrokerPlace broker = replica(partition, n); among.contains(broker)) next.leader = broker;
  };
  choose(next.in_sync & alive_);
  if (next.leader == kNobody && settings_.allows_unclean) {
    choose(alive_);
    next.in_sync = next.leader == kNobody ? next.in_sync : BrokerSet::of(next.leader);
  }
  if (next.leader == kNobody) return;
  ++next.epoch;
  change(partition, next);
}

void Cluster::change(std::int32_t partition, const Leadership& to) {
  partitions_[static_cast<std::size_t>(partition - kCoordination)] = to;
  ++partition_epochs_[static_cast<std::size_t>(partition - kCoordination)];
  ++version_;
}

bool Cluster::set_in_sync(std::int32_t partition, std::int32_t epoch, std::int64_t partition_epoch, BrokerSet in_sync) {
  Leadership next = leadership(partition);
  if (next.epoch != epoch || next.leader == kNobody) return false;
  next.in_sync = (in_sync & alive_) | BrokerSet::of(next.leader);
  std::int64_t& current = partition_epochs_[static_cast<std::size_t>(partition - kCoordination)];
  if (partition_epoch != current) return next == leadership(partition);
  if (next == leadership(partition))
    ++current;  // so that a delayed request cannot admit a follower that this one has left out
  else
    change(partition, next);
  return true;
}

}  // namespace orrery::pubsub
