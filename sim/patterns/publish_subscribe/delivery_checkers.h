// What topics and their consumer groups promise, held against the Records of a run.
#pragma once

#include <deque>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/core/packed_rows.h"
#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "parts/pubsub/delivery_account.h"

namespace orrery {

// `commit: with-results`. The ledger cannot tell which transactions commit, so this follows the group's offsets.
class ExactlyOnceDelivery final : public Checker {
 public:
  explicit ExactlyOnceDelivery(std::vector<NodeId> consumers);
  std::string name() const override { return "exactly-once-delivery"; }
  std::string claim() const override {
    return "A consumer group that commits offsets and results in one transaction produces exactly one committed result "
           "per message";
  }
  std::string counts() const override { return "messages processed"; }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;
  bool reads_traffic() const override { return false; }

 private:
  void on_taken(const Record& taken);

  CheckedNodes consumers_;
  pubsub::DeliveryAccount account_;
  std::map<std::int32_t, std::int64_t> checked_;  // by partition: up to which offset
};

// Messages of a partition are begun in the order of the log; only what was begun before may come again. A truncated
// log uses its offsets again, so only the order within the current log counts. A consumer that has lost the partition
// without noticing still finishes its batch, and Kafka promises no order for that. A broker that loses its disk also
// loses committed offsets, so from then on an assignment may start anywhere, and only the order within it counts.
class PartitionOrder final : public Checker {
 public:
  explicit PartitionOrder(std::vector<NodeId> consumers) : consumers_(std::move(consumers)) {}
  std::string name() const override { return "partition-order"; }
  std::string claim() const override {
    return "A consumer group starts processing the messages of each partition in offset order";
  }
  std::string counts() const override { return "messages processed for the first time"; }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;
  bool reads_traffic() const override { return false; }

 private:
  static constexpr std::size_t kNoReuse = std::numeric_limits<std::size_t>::max();
  struct Partition {
    const pubsub::TopicLogs::Log* log = nullptr;
    NodeId owner = kNoNode;              // the latest to take it
    std::vector<bool> begun;             // by offset; the last is true
    std::size_t reused_from = kNoReuse;  // the lowest truncation since the partition was last assigned
  };
  static void forget_reused(Partition& partition);
  void on_begun(const Record& record);

  CheckedNodes consumers_;
  pubsub::TopicLogs logs_;
  std::map<std::int32_t, Partition> partitions_;
  bool is_disk_lost_ = false;
};

// In one generation of a consumer group no partition has two owners, and nobody else says how far the group is.
class OneOwner final : public Checker {
 public:
  explicit OneOwner(std::vector<NodeId> consumers) : consumers_(std::move(consumers)) {}
  std::string name() const override { return "partition-owner"; }
  std::string claim() const override {
    return "Each assignment of partitions in a consumer group gives a partition to one consumer. A consumer with an "
           "outdated assignment cannot save its position (commit an offset)";
  }
  std::string counts() const override { return "partition assignments"; }
  void on_start(const RunInfo& info) override { consumers_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;
  bool reads_traffic() const override { return false; }

 private:
  CheckedNodes consumers_;
  void take(const Record& taken);
  void commit(const Record& committed);

  std::map<std::pair<std::int64_t, std::int64_t>, NodeId> owners_;  // by generation and partition
  // The latest of each coordinator. A former coordinator may still take positions down, but cannot commit them.
  std::map<NodeId, std::int64_t> generations_;
  bool is_disk_lost_ = false;  // a coordinator with a new disk uses the numbers of generations again
};

// Readers of committed messages see a transaction as a whole, when it is committed.
class CommittedReads final : public Checker {
 public:
  CommittedReads(std::vector<NodeId> consumers, std::vector<NodeId> brokers)
      : consumers_(std::move(consumers)), brokers_(std::move(brokers)) {}
  std::string name() const override { return "committed-reads"; }
  std::string claim() const override {
    return "A read-committed consumer never processes a message from an open or aborted transaction";
  }
  std::string counts() const override { return "transactional messages processed"; }
  void on_start(const RunInfo& info) override { consumers_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;
  bool reads_traffic() const override { return false; }

 private:
  struct Transaction {  // of one producer in one partition
    NodeId producer = kNoNode;
    std::int64_t first = 0, marker = kOpen;  // offsets
    bool is_committed = false;
  };
  static constexpr std::int64_t kOpen = std::numeric_limits<std::int64_t>::max();
  void on_begun(const Record& begun);

  CheckedNodes consumers_, brokers_;
  pubsub::PartitionLeaders leaders_;
  std::map<std::int64_t, std::pair<NodeId, std::int64_t>> stored_;  // by place: publisher and operation
  std::map<std::int64_t, std::vector<Transaction>> partitions_;
};

// A topic that hands messages out keeps to flow control, and hands none out that is acknowledged or still out. A crash
// makes it forget acknowledgements, but none that it has confirmed.
class DeliveryLimits final : public Checker {
 public:
  // `outstanding_max`: of one subscriber. `has_own`: whether each has a subscription of its own.
  DeliveryLimits(std::vector<NodeId> subscribers, NodeId topic, std::int64_t outstanding_max, bool has_own);
  std::string name() const override { return "delivery-limits"; }
  std::string claim() const override {
    return "A topic respects a subscriber's limit on unacknowledged messages. It does not resend a message while "
           "waiting for its acknowledgement. It resends an acknowledged message only after a rewind (seek) or a topic "
           "crash";
  }
  std::string counts() const override { return "deliveries"; }
  void on_start(const RunInfo& info) override { subscribers_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;
  bool reads_traffic() const override { return false; }

 private:
  enum class State : std::uint8_t { free, out, acknowledged, confirmed };
  struct Lease {
    std::size_t holder = 0;
    bool is_detached = false;  // it is leased to an earlier stream, so flow control ignores it
  };
  void on_event(const Record& event, std::size_t subscriber);
  void hand_out(const Record& handed_out, std::size_t subscriber, State state);
  void forget(State up_to);
  void detach(std::size_t subscriber);

  CheckedNodes subscribers_;
  const NodeId topic_;
  const std::int64_t outstanding_max_;
  const bool has_own_;
  std::vector<std::int64_t> outstanding_;                             // by subscriber
  std::map<std::size_t, std::vector<State>> states_;                  // by subscription and offset
  std::map<std::pair<std::size_t, std::size_t>, Lease> leases_;       // by the same, of the messages that are out
};

// A subscription that keeps the order hands the messages of a key out one behind the other; what follows a message that
// failed comes again behind it.
class KeyOrder final : public Checker {
 public:
  KeyOrder(std::vector<NodeId> subscribers, NodeId topic, bool has_own);
  std::string name() const override { return "key-order"; }
  std::string claim() const override {
    return "With ordering enabled, a topic delivers a message only after all earlier messages with the same key were "
           "delivered, dead-lettered or expired";
  }
  std::string counts() const override {
    return "deliveries made while an earlier message with the same key is unacknowledged";
  }
  void on_start(const RunInfo& info) override { subscribers_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;
  bool reads_traffic() const override { return false; }

 private:
  enum class State : std::uint8_t { waiting, out, settled, put_aside };
  using Line = std::map<std::int64_t, State>;  // messages of a key by offset, from the first that is not settled
  struct Subscription {
    std::map<std::int64_t, Line> lines;  // by key
    std::optional<std::int64_t> failed;  // offset: the next Record says whether it was put aside
  };
  void on_event(const Record& event, Subscription& subscription);
  void call_back(std::int64_t offset, Subscription& subscription);
  void hand_out(const Record& handed_out, std::int64_t offset, Line& line);

  CheckedNodes subscribers_;
  const NodeId topic_;
  const bool has_own_;
  PackedMap<1> keys_;  // by offset
  std::map<std::size_t, Subscription> subscriptions_;
};

// The sessions of an MQTT broker: what is queued for a client with QoS 1 or 2 comes to it, in order; with QoS 2 once.
// What it still had to come is sent as soon as the client is back (section 4.4), and begins to arrive before long on a
// connection that nothing disturbs.
class SessionDelivery final : public Checker {
 public:
  explicit SessionDelivery(std::vector<NodeId> clients) : clients_(std::move(clients)) {}
  std::string name() const override { return "session-delivery"; }
  std::string claim() const override {
    return "Within an MQTT session, the client receives queued messages in order: at least once at QoS 1 and exactly "
           "once at QoS 2. This does not apply to sessions that a crashed broker restores from an earlier save";
  }
  std::string counts() const override { return "QoS 1 and QoS 2 messages received by clients"; }
  void on_start(const RunInfo& info) override { clients_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

 private:
  struct Queued {
    std::int64_t operation = 0, qos = 0;
  };
  struct Session {
    std::deque<Queued> expected;
    PackedMap<1> received;  // QoS by operation
    // Since its client is back nothing has come, and something was to: this Record says that it is back.
    std::optional<Record> owes;
    bool is_rolled_back = false;  // the broker restored it from an outdated save
  };
  void on_received(const Record& received);
  void on_connected(const Record& connected);
  void on_restored();
  void follow_fault(const Record& record);
  void judge(Instant now);

  CheckedNodes clients_;
  std::map<NodeId, std::int64_t> names_;      // of clients, as the broker knows them
  std::map<std::int64_t, Session> sessions_;  // by name
  std::int64_t faults_ = 0;                   // in force
  Instant quiet_since_;
  NodeId broker_ = kNoNode;
  bool is_saved_ = false;  // the broker has not run since its latest save
};

// What is committed is in the log of every later leader, as long as one copy that was in sync has not lost its disk's
// latest writes. A deposed leader can commit after its successor's election, so both orders are checked.
class CommittedIsDurable final : public Checker {
 public:
  explicit CommittedIsDurable(std::vector<NodeId> brokers);
  std::string name() const override { return "committed-is-durable"; }
  std::string claim() const override {
    return "A new partition leader has every message that earlier leaders committed (Kafka's KIP-101)";
  }
  std::string counts() const override { return "partition leader changes"; }
  void on_start(const RunInfo& info) override { brokers_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;

 private:
  struct Epoch {
    NodeId leader = kNoNode;
    std::int64_t start = 0;        // the end of its log at the election
    bool has_lost_writes = false;  // before the election
    std::int64_t committed = 0;    // up to this offset, without what was reported as lost
    bool is_reported = false;
  };
  struct Partition {
    std::map<std::int64_t, Epoch> epochs;
    std::map<NodeId, std::int64_t> latest_led;  // each broker's epoch
  };

  void on_elected(const Record& event);
  void on_committed(const Record& event);
  void check(const Record& event, Epoch& earlier, Epoch& later);

  CheckedNodes brokers_;
  std::vector<bool> has_lost_writes_;  // by broker, in a crash
  std::map<std::int64_t, Partition> partitions_;
};

}  // namespace orrery
