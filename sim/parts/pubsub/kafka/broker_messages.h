// What publishers, consumers and brokers say to one another, after Kafka's protocol.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/core/message.h"
#include "parts/pubsub/kafka/group_coordinator.h"
#include "parts/pubsub/kafka/leadership.h"
#include "parts/pubsub/kafka/partition_log.h"

namespace orrery::pubsub {

enum class Acks : std::uint8_t { none, leader, all };

// Which partitions there are, and who leads them.
struct AskMetadata {
  static constexpr Name name{"AskMetadata"};
  std::int32_t requester = 0;  // among the clients on one node; the response repeats it
  void describe(Description&) const {}
};
struct Metadata {
  static constexpr Name name{"Metadata"};
  static constexpr MessageLook look = MessageLook::reply;
  std::vector<Leadership> partitions;  // the first is the partition of the coordinators
  std::int32_t requester = 0;
  void describe(Description& out) const { out.add("partitions", static_cast<std::int64_t>(partitions.size()) - 1); }
};

// From a broker that has restarted or is shutting down, to the others: the controller has named new leaders.
struct LeadersChanged {
  static constexpr Name name{"LeadersChanged"};
  void describe(Description&) const {}
};

enum class BrokerStatus : std::uint8_t {
  ok,
  not_leader,           // another leads the partition, or nobody
  not_enough_in_sync,   // for acks: all
  out_of_order,         // a batch before it is missing
  fenced,               // a later life of the producer has written, or the transaction is another
  offset_out_of_range,  // beyond the end of the leader's log, or deleted there
  unavailable,          // an outage, or the broker is shutting down
};
constexpr Name name_of(BrokerStatus status) {
  constexpr Name names[] = {"ok",     "not-leader",          "not-enough-in-sync", "out-of-order",
                            "fenced", "offset-out-of-range", "unavailable"};
  return names[static_cast<std::size_t>(status)];
}

struct Produce {
  static constexpr Name name{"Produce"};
  static constexpr std::string_view cargo = "messages";
  std::int64_t number = 0;  // of the attempt; the answer bears it too
  std::int32_t partition = 0;
  Acks acks = Acks::all;
  MessageBatch batch;
  Bytes size = kDefaultWireSize;
  void describe(Description& out) const {
    out.add("partition", std::int64_t{partition});
    out.add("messages", std::int64_t{batch.count});
    if (batch.sequence >= 0) out.add("sequence", std::int64_t{batch.sequence});
  }
  Bytes wire_size() const { return size; }
};
struct Produced {
  static constexpr Name name{"Produced"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t number = 0;
  BrokerStatus status = BrokerStatus::ok;
  Offset first = 0;
  std::int32_t partition = 0;
  void describe(Description& out) const {
    out.add("status", name_of(status).text());
    if (status == BrokerStatus::ok) out.add("offset", first);
  }
};

// Of a consumer; answered when there is something, or after a while.
struct FetchMessages {
  static constexpr Name name{"FetchMessages"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  std::int64_t number = 0;
  std::int32_t partition = 0;
  Offset from = 0;  // kLatest: whatever comes next
  std::int64_t max = 500;
  Isolation isolation = Isolation::read_uncommitted;
  static constexpr Offset kLatest = -1;
  void describe(Description& out) const {
    out.add("partition", std::int64_t{partition});
    out.add("from", from);
  }
};
struct FetchedMessages {
  static constexpr Name name{"FetchedMessages"};
  static constexpr MessageLook look = MessageLook::reply;
  static constexpr std::string_view cargo = "messages";
  struct Message {
    Offset offset = 0;
    StoredEvent event;
  };
  std::int64_t number = 0;
  std::int32_t partition = 0;
  BrokerStatus status = BrokerStatus::ok;
  std::vector<Message> messages;
  Offset next = 0;            // from where to go on
  Offset begin = 0, end = 0;  // of what consumers can see
  Bytes size = kDefaultWireSize;
  void describe(Description& out) const {
    out.add("partition", std::int64_t{partition});
    out.add("status", name_of(status).text());
    out.add("messages", static_cast<std::int64_t>(messages.size()));
    out.add("next", next);
    out.add("end", end);
  }
  Bytes wire_size() const { return size; }
};

// Of a follower. `last_epoch` is that of its last batch: a leader whose log differs there says where to cut.
struct CopyLog {
  static constexpr Name name{"CopyLog"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  std::int32_t partition = 0, epoch = 0;
  Offset from = 0;
  std::int32_t last_epoch = -1;
  void describe(Description& out) const {
    out.add("partition", std::int64_t{partition});
    out.add("epoch", std::int64_t{epoch});
    out.add("from", from);
  }
};
struct CopiedLog {
  static constexpr Name name{"CopiedLog"};
  static constexpr MessageLook look = MessageLook::reply;
  static constexpr std::string_view cargo = "batches";
  std::int32_t partition = 0, epoch = 0;
  Offset from = 0;
  PartitionLog::EpochEnd common;  // where the two logs still agree at most; epoch -1: up to `from`
  bool has_diverged = false;
  std::vector<BatchPtr> batches;
  Offset high_watermark = 0, log_start = 0;
  Bytes size = kDefaultWireSize;
  void describe(Description& out) const {
    out.add("partition", std::int64_t{partition});
    out.add("batches", static_cast<std::int64_t>(batches.size()));
    out.add("high_watermark", high_watermark);
    if (has_diverged) out.add("cut_to", common.end);
  }
  Bytes wire_size() const { return size; }
};

// Of a member to the coordinator of its group, which is named by its first node.
struct JoinGroup {
  static constexpr Name name{"JoinGroup"};
  NodeId group = kNoNode;
  MemberId member = 0;
  GroupMember subscription;
  GroupCoordinator::Settings settings;
  std::int32_t partitions = 0;  // that the member knows of: more than the coordinator where they are new
  void describe(Description& out) const { out.add("partitions", static_cast<std::int64_t>(subscription.owned.size())); }
};
// What the member has in the generation that begins.
struct JoinedGroup {
  static constexpr Name name{"JoinedGroup"};
  static constexpr MessageLook look = MessageLook::reply;
  struct Owned {
    std::int32_t partition = 0;
    Offset committed = FetchMessages::kLatest;  // by the group; kLatest: never
    std::optional<Offset> expired = {};         // the offset that the group has lost; only for reporting
  };
  MemberId member = 0;
  std::int32_t generation = 0;
  std::vector<Owned> partitions;
  std::set<std::int64_t> parked_keys = {};  // all that the group has committed
  void describe(Description& out) const {
    out.add("generation", std::int64_t{generation});
    out.add("partitions", static_cast<std::int64_t>(partitions.size()));
  }
};
struct LeaveGroup {
  static constexpr Name name{"LeaveGroup"};
  NodeId group = kNoNode;
  MemberId member = 0;
  void describe(Description&) const {}
};

struct GroupHeartbeat {
  static constexpr Name name{"GroupHeartbeat"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  NodeId group = kNoNode;
  MemberId member = 0;
  std::int32_t generation = 0;
  void describe(Description& out) const { out.add("generation", std::int64_t{generation}); }
};
enum class GroupStatus : std::uint8_t { ok, rebalancing, unknown_member, illegal_generation, not_coordinator };
constexpr Name name_of(GroupStatus status) {
  constexpr Name names[] = {"ok", "rebalancing", "unknown-member", "illegal-generation", "not-coordinator"};
  return names[static_cast<std::size_t>(status)];
}
// To a heartbeat, and at once to a member that wants to join.
struct GroupAnswer {
  static constexpr Name name{"GroupAnswer"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  MemberId member = 0;
  GroupStatus status = GroupStatus::ok;
  void describe(Description& out) const { out.add("status", name_of(status).text()); }
};

struct CommitOffsets {
  static constexpr Name name{"CommitOffsets"};
  struct Position {
    std::int32_t partition = 0;
    Offset next = 0;
  };
  NodeId group = kNoNode;
  MemberId member = 0;
  std::int32_t generation = 0;
  std::int64_t number = 0;
  std::vector<Position> positions;
  std::vector<std::int64_t> parked_keys = {};  // that have got a sequenced dead letter since the last commit
  void describe(Description& out) const {
    out.add("generation", std::int64_t{generation});
    out.add("partitions", static_cast<std::int64_t>(positions.size()));
  }
};
struct CommittedOffsets {
  static constexpr Name name{"CommittedOffsets"};
  static constexpr MessageLook look = MessageLook::reply;
  MemberId member = 0;
  std::int64_t number = 0;
  GroupStatus status = GroupStatus::ok;
  void describe(Description& out) const { out.add("status", name_of(status).text()); }
};

// Of a producer to the coordinator of its transactions.
enum class TransactionStatus : std::uint8_t {
  ok,
  concurrent,  // its latest transaction is still being ended: to be asked again
  fenced,      // another life of the producer has begun, or its transaction was aborted
  refused,     // the positions are not the member's to commit: others have its partitions
  not_coordinator,
};
constexpr Name name_of(TransactionStatus status) {
  constexpr Name names[] = {"ok", "concurrent", "fenced", "refused", "not-coordinator"};
  return names[static_cast<std::size_t>(status)];
}
struct TransactionRequest {
  static constexpr Name name{"TransactionRequest"};
  enum class What : std::uint8_t { begin_producer, add_partition, commit };
  std::int64_t number = 0;
  What what = What::begin_producer;
  ProducerId producer;
  Duration timeout = {};   // of begin_producer: a transaction that is open for longer is aborted
  std::string topic = {};  // of add_partition
  std::int32_t partition = 0;
  std::optional<CommitOffsets> positions = {};  // of commit: what the transaction has read
  void describe(Description& out) const {
    constexpr std::string_view kWhat[] = {"begin producer", "add partition", "commit"};
    out.add("what", kWhat[static_cast<std::size_t>(what)]);
    if (what == What::add_partition) out.add("partition", std::int64_t{partition});
  }
};
struct TransactionAnswer {
  static constexpr Name name{"TransactionAnswer"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t number = 0;
  TransactionStatus status = TransactionStatus::ok;
  ProducerId producer;
  void describe(Description& out) const { out.add("status", name_of(status).text()); }
};

// Of the coordinator to the leader of each partition that a transaction has written to: how it ended.
struct WriteMarker {
  static constexpr Name name{"WriteMarker"};
  std::int64_t number = 0;
  std::int32_t partition = 0;
  ProducerId producer;
  bool is_committed = false;
  std::int32_t coordinator_epoch = 0;
  void describe(Description& out) const {
    out.add("partition", std::int64_t{partition});
    out.add("committed", is_committed);
  }
};
struct MarkerWritten {
  static constexpr Name name{"MarkerWritten"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t number = 0;
  BrokerStatus status = BrokerStatus::ok;
  void describe(Description& out) const { out.add("status", name_of(status).text()); }
};

}  // namespace orrery::pubsub
