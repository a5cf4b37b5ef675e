// What the controller of a group of brokers decides, as a machine that a replicated log feeds: who is alive, who leads
// each partition, and who is in sync with it. After Kafka's KRaft controller (KIP-500, KIP-497, KIP-631).
//
//   broker   fenced --heartbeat--> alive --silent for the session--> fenced
//
// A fenced broker leaves the in-sync sets, and its partitions get a new leader with an epoch higher by one. A restarted
// broker cannot register while the session of its previous process lasts.
//
// A partition commits nothing while too few replicas are in sync. So a replica that leaves such a set still has every
// committed message, and is an eligible leader replica until it registers after an unclean shutdown (KIP-966). The
// candidates of an election are, in this order: the in-sync replicas; without any, the eligible ones; without any, the
// last leader. An unclean election finally takes any replica.
//
// A partition's first replica is its preferred leader. Once another replica leads, the controller waits for the check
// interval, then moves leadership back to every preferred replica that is alive and in sync.
//
// Deviation: time is what the brokers' heartbeats say of their clocks, since a machine that a log feeds has none.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "base/core/time.h"
#include "parts/pubsub/kafka/leadership.h"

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
    std::int32_t coordination_replicas = 3;  // offsets.topic.replication.factor
    std::int32_t in_sync_min = 1;            // min.insync.replicas

    std::int32_t replicas_of(std::int32_t partition) const {
      return std::min(brokers, partition == kCoordination ? coordination_replicas : replicas);
    }
    std::int32_t in_sync_min_of(std::int32_t partition) const { return std::min(in_sync_min, replicas_of(partition)); }
    BrokerPlace replica(std::int32_t partition, std::int32_t nth) const {
      return replica_of(partition, nth, brokers, topics);
    }
  };
  // A broker's process is identified by the time at which it started.
  struct Process {
    Instant started;
    std::optional<Instant> stopped_cleanly = {};  // the latest earlier process that did so, according to the disk
  };
  explicit Cluster(const Settings& settings);

  // Registers a process, and counts as its heartbeat. False while another process of the broker has a session.
  bool begin(BrokerPlace broker, const Process& process, Instant now);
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

  const Leadership& leadership(std::int32_t partition) const { return state(partition).leadership; }
  // Rises with every change of the partition's leadership, and with every set_in_sync that names the current value.
  std::int64_t partition_epoch(std::int32_t partition) const { return state(partition).epoch; }
  // Whether its leader has taken over because the session of the previous one expired.
  bool follows_expiry(std::int32_t partition) const;
  std::int32_t partitions() const { return static_cast<std::int32_t>(partitions_.size()) + kCoordination; }
  std::int64_t version() const { return version_; }  // rises with every change of a leadership

 private:
  struct Partition {
    Leadership leadership;
    std::int64_t epoch = 0;
    BrokerSet eligible;
    BrokerPlace last_leader = kNobody;
    std::int32_t expiry_epoch = -1;  // the latest leader epoch that an expired session began
  };

  Partition& state(std::int32_t partition) { return partitions_[static_cast<std::size_t>(partition - kCoordination)]; }
  const Partition& state(std::int32_t partition) const {
    return partitions_[static_cast<std::size_t>(partition - kCoordination)];
  }
  void expire_sessions();
  void fence(BrokerPlace broker, bool has_expired = false);
  void elect(std::int32_t partition);
  bool is_imbalanced(std::int32_t partition) const;
  void check_imbalance();
  void change(std::int32_t partition, const Leadership& to);

  Settings settings_;
  std::vector<Partition> partitions_;       // from kCoordination on
  std::vector<Instant> heard_;              // by broker
  std::map<BrokerPlace, Instant> started_;  // of each broker's registered process
  BrokerSet alive_;
  Instant now_;                   // the latest that a heartbeat said
  std::optional<Instant> began_;  // when the first broker was heard
  std::optional<Instant> imbalanced_since_;
  std::int64_t version_ = 0;
};

}  // namespace orrery::pubsub
