#include "patterns/publish_subscribe/kafka/replica.h"

#include <algorithm>
#include <utility>

namespace orrery::pubsub {

bool Replica::accept_epochs(std::int32_t leader_epoch, std::int64_t partition_epoch) {
  const std::pair known(leadership_.epoch, partition_epoch_), described(leader_epoch, partition_epoch);
  if (described < known) return false;
  if (described > known) forget_proposed();
  partition_epoch_ = partition_epoch;
  return true;
}

bool Replica::adopt(const Leadership& leadership, Instant now) {
  if (leadership.epoch < leadership_.epoch) return false;
  const bool is_new = leadership.epoch > leadership_.epoch;
  leadership_ = leadership;
  end_request();
  if (is_new) {
    epoch_start_ = log_.end();
    for (Follower& follower : followers_) follower = {-1, now, now, 0};
  }
  if (leads()) advance();
  return true;
}

bool Replica::on_fetch(BrokerPlace from_whom, Offset from, Instant now) {
  Follower& follower = followers_[static_cast<std::size_t>(from_whom)];
  if (from >= log_.end())
    follower.level = now;
  else if (from >= follower.end_then)
    follower.level = std::max(follower.level, follower.fetched);
  follower.end = from;
  follower.fetched = now;
  follower.end_then = log_.end();
  return advance();
}

bool Replica::advance() {
  if (leadership_.in_sync.size() < in_sync_min_) return false;
  const BrokerSet counted = leadership_.in_sync | proposed_;
  Offset committed = log_.end();
  for (BrokerPlace broker = 0; broker < static_cast<BrokerPlace>(followers_.size()); ++broker)
    if (broker != self_ && counted.contains(broker))
      committed = std::min(committed, followers_[static_cast<std::size_t>(broker)].end);
  const Offset before = log_.high_watermark();
  log_.raise_high_watermark(committed);
  return log_.high_watermark() > before;
}

std::optional<BrokerSet> Replica::wanted_in_sync(Instant now, Duration lag_max) {
  if (is_requesting_ || !leads()) return {};
  BrokerSet in_sync = BrokerSet::of(self_);
  for (BrokerPlace broker = 0; broker < static_cast<BrokerPlace>(followers_.size()); ++broker) {
    const Follower& follower = followers_[static_cast<std::size_t>(broker)];
    const bool is_in = leadership_.in_sync.contains(broker);
    const bool keeps_up = follower.end == log_.end() || now - follower.level <= lag_max;
    const bool has_caught_up = follower.end >= std::max(log_.high_watermark(), epoch_start_);
    if (broker != self_ && (is_in ? keeps_up : has_caught_up)) in_sync = in_sync | BrokerSet::of(broker);
  }
  // Asking for the unchanged set withdraws an earlier proposal.
  if (in_sync == leadership_.in_sync && (proposed_ - in_sync).is_empty()) return {};
  proposed_ = proposed_ | in_sync;
  is_requesting_ = true;
  return in_sync;
}

}  // namespace orrery::pubsub
