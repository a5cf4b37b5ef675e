// What the controller of a group of brokers decides, as a machine that a replicated log feeds: who is alive, who leads
// each partition, and who is in sync with it. After Kafka's KRaft controller (KIP-500, KIP-497, KIP-631).
//
//   broker   fenced --heartbeat--> alive --silent for the session--> fenced
//
// A broker that is fenced, or comes back from a crash, leads nothing: the next of the partition's in-sync replicas
// does, with an epoch higher by one. The last one that is in sync stays so, and its partition waits for it, unless an
// unclean election may choose a replica that lacks committed records.
//
// A partition's first replica is its preferred leader. Once another replica leads, the controller waits for the check
// interval, then moves leadership back to every preferred replica that is alive and in sync.
//
// Deviation: time is what the brokers' heartbeats say of their clocks, since a machine that a log feeds has none.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/time.h"
#include "patterns/publish_subscribe/kafka/leadership.h"

namespace orrery::pubsub {

class Cluster {
 public:
  struct Settings {
    std::int32_t brokers = 3;
    std::int32_t partitions = 1;  // of all topics; there is another for what brokers coordinate
    std::int32_t replicas = 3;
    Duration session = Duration::seconds(9);  // broker.session.timeout.ms
    bool allows_unclean = false;              // unclean.leader.election.enable
    std::int32_t topics = 1;
    // leader.imbalance.check.interval.seconds; Duration::max() turns auto.leader.rebalance.enable off.
    Duration imbalance_check = Duration::seconds(300);
  };
  explicit Cluster(const Settings& settings);

  // A broker begins, with what its disk has kept: it may lack the end of its logs.
  void begin(BrokerPlace broker, Instant now);
  void beat(BrokerPlace broker, Instant now);
  // Controlled shutdown: in-sync replicas take over the broker's partitions at once.
  void shut_down(BrokerPlace broker) { fence(broker); }
  // Preferred leader election. Returns false if it moves no partition.
  bool elect_preferred();
  // The leader of that epoch says who is in sync. False if it leads no more, or asks for a change in an outdated
  // partition epoch.
  bool set_in_sync(std::int32_t partition, std::int32_t epoch, std::int64_t partition_epoch, BrokerSet in_sync);
  // The topic has so many partitions from now on, or more where it had more.
  void grow(std::int32_t partitions);

  const Leadership& leadership(std::int32_t partition) const {
    return partitions_[static_cast<std::size_t>(partition - kCoordination)];
  }
  // Rises with every change of the partition's leadership, and with every set_in_sync that names the current value.
  std::int64_t partition_epoch(std::int32_t partition) const {
    return partition_epochs_[static_cast<std::size_t>(partition - kCoordination)];
  }
  // Whether its leader has taken over because the session of the previous one expired.
  bool follows_expiry(std::int32_t partition) const;
  std::int32_t partitions() const { return static_cast<std::int32_t>(partitions_.size()) + kCoordination; }
  std::int64_t version() const { return version_; }  // rises with every change of a leadership

 private:
  BrokerPlace replica(std::int32_t partition, std::int32_t nth) const {
    return replica_of(partition, nth, settings_.brokers, settings_.topics);
  }
  void fence(BrokerPlace broker, bool has_expired = false);
  void elect(std::int32_t partition);
  bool is_imbalanced(std::int32_t partition) const;
  void check_imbalance();
  void change(std::int32_t partition, const Leadership& to);

  Settings settings_;
  std::vector<Leadership> partitions_;  // from kCoordination on
  std::vector<Instant> heard_;          // by broker
  std::vector<std::int64_t> partition_epochs_;
  std::map<std::int32_t, std::int32_t> expiry_epochs_;  // by partition: the latest epoch that an expiry began
  BrokerSet alive_;
  Instant now_;                   // the latest that a heartbeat said
  std::optional<Instant> began_;  // when the first broker was heard
  std::optional<Instant> imbalanced_since_;
  std::int64_t version_ = 0;
};

}  // namespace orrery::pubsub
