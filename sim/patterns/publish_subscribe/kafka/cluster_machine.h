// The controller's decisions as a machine that a replicated log feeds: brokers call it, and it tells each who leads
// what.
#pragma once

#include <map>
#include <vector>

#include "parts/data/state_machine.h"
#include "patterns/publish_subscribe/kafka/cluster.h"

namespace orrery::pubsub {

class ClusterMachine final : public StateMachine {
 public:
  // What all but `describe_partition` answer: it changes with every leadership, and with the number of partitions.
  struct Version {
    std::int64_t version = 0;
    std::int32_t partitions = 0;
    constexpr std::int64_t packed() const { return version << 16 | partitions; }
    static constexpr Version unpacked(std::int64_t value) {
      return {value >> 16, static_cast<std::int32_t>(value & 0xffff)};
    }
  };
  // One controller can serve several broker groups. The key of every operation has the group's number, from 0, and a
  // subject: a broker's place or a partition.
  static constexpr std::int64_t kKeysPerCluster = 2048;
  // A flag in the result of kDescribe, above the packed Leadership: see Cluster::follows_expiry.
  static constexpr std::int64_t kAfterExpiry = std::int64_t{1} << 56;
  static constexpr std::int64_t key_of(std::int64_t cluster, std::int64_t subject) {
    return cluster * kKeysPerCluster + subject;
  }
  struct Registration {
    Cluster::Settings settings;  // those of the first registration count
    Cluster::Process process;
  };
  // key: the broker's place, value: its clock, body: Registration. A conflict while its previous session lasts.
  static constexpr Name kRegister{"register_broker"};
  static constexpr Name kBeat{"broker_heartbeat"};      // as register_broker, without a body
  static constexpr Name kShutDown{"shut_down_broker"};  // key: its place
  // key: partition, value: Leadership::packed of the leader that asks, with the brokers that are to be in sync.
  // body: the partition epoch that it knows.
  static constexpr Name kSetInSync{"alter_partition"};
  static constexpr Name kCreatePartitions{"create_partitions"};  // value: how many the topics have from now on
  static constexpr Name kElectLeaders{"elect_leaders"};          // a conflict if it moves no partition
  // key: partition. Answers its Leadership::packed, with the partition epoch as the version.
  static constexpr Name kDescribe{"describe_partition"};

  bool is_read(Name operation) const override { return operation == kDescribe; }
  Result read(const Operation& operation) const override;
  Result decide(const Operation& operation, std::vector<StoredEvent>& events) const override;
  void evolve(const StoredEvent& event) override;
  std::int64_t digest() const override;
  // All of it: who leads a partition depends on who is alive, so that no part stands for itself.
  Part part(const KeyTest& is_wanted = nullptr) const override;
  void join(const StoredValue& part) override { clusters_ = *part.as<Clusters>(); }
  void drop(const KeyTest& is_gone = nullptr) override;

 private:
  using Clusters = std::map<std::int64_t, Cluster>;
  Clusters clusters_;  // each from the registration of its first broker
};

}  // namespace orrery::pubsub
