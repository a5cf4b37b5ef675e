// One broker's copy of a partition: its log, and what a leader keeps of its followers. Followers fetch; what they ask
// for next tells the leader how far they are, and what every in-sync replica has is committed: the high watermark.
//
// After Kafka's replication (KIP-101, KIP-392, KIP-497): a replica that joins the in-sync set counts for the high
// watermark as soon as the leader asks for it, one that leaves does so until the controller has agreed. A request
// that times out may still take effect, so only a later partition epoch settles it (Partition.scala:
// handleAlterPartitionError and handleAlterPartitionUpdate).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "parts/pubsub/kafka/leadership.h"
#include "parts/pubsub/kafka/partition_log.h"

namespace orrery::pubsub {

class Replica {
 public:
  // With fewer than `in_sync_min` copies in sync nothing is committed (KIP-966).
  Replica(BrokerPlace self, std::int32_t brokers, std::int32_t in_sync_min)
      : self_(self), in_sync_min_(in_sync_min), followers_(static_cast<std::size_t>(brokers)) {}

  PartitionLog& log() { return log_; }
  const PartitionLog& log() const { return log_; }

  // What the controller has decided. An older epoch than the known one changes nothing; false then.
  bool adopt(const Leadership& leadership, Instant now);
  // Call it before adopting what the controller has described. False if the description is older than the known one.
  bool accept_epochs(std::int32_t leader_epoch, std::int64_t partition_epoch);
  std::int64_t partition_epoch() const { return partition_epoch_; }
  const Leadership& leadership() const { return leadership_; }
  bool leads() const { return leadership_.leader == self_; }

  // Of a leader. A follower has everything before `from`: true where that commits something.
  bool on_fetch(BrokerPlace follower, Offset from, Instant now);
  // After an append: true where that commits something, as a leader alone in sync does.
  bool advance();
  // The in-sync set that the controller is to be asked for: without followers that have not been level with the leader
  // for `lag_max`, with those that have caught up. Nothing where it is as it should be, or has been asked for.
  std::optional<BrokerSet> wanted_in_sync(Instant now, Duration lag_max);
  // The request has ended, with or without a response. The controller can be asked again.
  void end_request() { is_requesting_ = false; }
  // Safe only when none of the requests so far can take effect any more.
  void forget_proposed() { proposed_ = {}; }

 private:
  struct Follower {
    Offset end = -1;      // of its log, as far as the leader knows; -1: it has not fetched in this epoch
    Instant level;        // when it was last level with the leader
    Instant fetched;      // when it asked last
    Offset end_then = 0;  // of the leader's log, when it asked last
  };

  const BrokerPlace self_;
  std::int32_t in_sync_min_;
  PartitionLog log_;
  Leadership leadership_{kNobody, -1, {}};
  std::vector<Follower> followers_;  // by broker
  Offset epoch_start_ = 0;           // the end of the log when the leader's epoch began
  std::int64_t partition_epoch_ = 0;
  BrokerSet proposed_;  // by any request in this partition epoch; the controller may have admitted them
  bool is_requesting_ = false;
};

}  // namespace orrery::pubsub
