// What a publisher or a consumer knows of a topic: who leads which partition. It asks one broker after the other, and
// again when what it knows proves wrong.
#pragma once

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include "base/core/context.h"
#include "parts/pubsub/kafka/broker_messages.h"

namespace orrery::pubsub {

class TopicView {
 public:
  static constexpr Name kMetadataDue{"metadata-due"};
  // Between two questions (Kafka's retry.backoff.ms).
  static constexpr Duration kPause = Duration::milliseconds(100);
  static constexpr std::int32_t kReader = -1;

  // `age_max`: it asks as often at least, so that it hears of new partitions (Kafka's metadata.max.age.ms).
  explicit TopicView(Duration patience, Duration age_max = Duration::max()) : patience_(patience), age_max_(age_max) {}

  // `requester` tells apart the views that one node has of the same brokers. Producers use their topic's index.
  void start(Context& ctx, std::span<const NodeId> brokers, std::int32_t requester = kReader) {
    requester_ = requester;
    brokers_ = brokers;
    turn_ = ctx.position();
    ask(ctx);
  }
  // What is known is out of date.
  void refresh(Context& ctx) {
    if (timer_ != TimerId{}) return;
    timer_ = ctx.set_timer(kMetadataDue, std::max(Duration(), answered_ + kPause - ctx.clock()));
  }
  bool on_timer(Context& ctx, TimerId timer) {
    if (timer != timer_ && timer != aged_) return false;
    ctx.cancel_timer(timer_);
    ask(ctx);
    return true;
  }
  // If the open request is lost, asks the next broker after a pause instead of waiting for the timeout.
  void on_reset(Context& ctx, NodeId peer) {
    if (peer != asked_) return;
    asked_ = kNoNode;
    ctx.reset_timer(timer_, kMetadataDue, kPause);
  }
  bool has_requested(NodeId broker, const Metadata& metadata) const {
    return metadata.requester == requester_ && is_of(broker);
  }
  void on_metadata(Context& ctx, const Metadata& metadata) {
    asked_ = kNoNode;
    ctx.cancel_timer(std::exchange(timer_, {}));
    answered_ = ctx.clock();
    if (age_max_ != Duration::max()) ctx.reset_timer(aged_, kMetadataDue, age_max_);
    // A broker that is cut off still tells of former leaders (KIP-320), and lacks new partitions.
    partitions_.resize(std::max(partitions_.size(), metadata.partitions.size()));
    for (std::size_t n = 0; n < metadata.partitions.size(); ++n)
      if (metadata.partitions[n].epoch >= partitions_[n].epoch) partitions_[n] = metadata.partitions[n];
  }

  bool is_of(NodeId broker) const { return std::find(brokers_.begin(), brokers_.end(), broker) != brokers_.end(); }
  // Of messages; 0 where nothing is known yet.
  std::int32_t partitions() const { return std::max(0, static_cast<std::int32_t>(partitions_.size()) - 1); }
  // kNoNode where nobody is known to lead it.
  NodeId leader_of(std::int32_t partition) const {
    if (partition - kCoordination >= std::ssize(partitions_)) return kNoNode;
    const BrokerPlace leader = partitions_[static_cast<std::size_t>(partition - kCoordination)].leader;
    return leader == kNobody ? kNoNode : brokers_[static_cast<std::size_t>(leader)];
  }
  // Of consumer groups and transactions.
  NodeId coordinator() const { return leader_of(kCoordination); }

 private:
  void ask(Context& ctx) {
    asked_ = brokers_[turn_++ % brokers_.size()];
    ctx.send(asked_, AskMetadata{requester_});
    timer_ = ctx.set_timer(kMetadataDue, patience_);
  }

  const Duration patience_;  // with a broker that does not answer
  const Duration age_max_;
  std::span<const NodeId> brokers_;
  std::int32_t requester_ = kReader;
  std::size_t turn_ = 0;
  NodeId asked_ = kNoNode;  // of the open request
  std::vector<Leadership> partitions_;
  TimerId timer_;  // of the next question
  TimerId aged_;
  Instant answered_;
};

}  // namespace orrery::pubsub
