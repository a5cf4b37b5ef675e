// What the nodes of a Redis Cluster say to one another: on the cluster bus, about slots that move, and to replicas.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "base/core/message.h"
#include "parts/sharding/sharding_messages.h"
#include "patterns/sharding/redis/redis_slots.h"

namespace orrery::sharding {

// Of the bus: PING and PONG, with the gossip that they carry. Nodes are numbered by their place in the group.
struct ClusterBeat {
  static constexpr Name name{"ClusterBeat"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  bool is_answer = false;
  std::int32_t master = 0;  // whose replica the sender is, or itself
  std::int64_t offset = 0;  // how much of its master's stream it has; of a master that took over: had then
  std::shared_ptr<const RedisSlots::Claim> claim;  // of a master
  Instant started;                                 // of its process, which stands for its replication id
  std::vector<std::int32_t> suspects;
  struct Pong {
    std::int32_t node;
    Duration age;
  };
  std::vector<Pong> pongs;  // the latest that the sender knows of, from some nodes
  void describe(Description& out) const {
    out.add("answer", is_answer);
    out.add("suspects", static_cast<std::int64_t>(suspects.size()));
  }
  // A header with a bit for each of 16384 slots.
  Bytes wire_size() const { return 2256; }
};
// To a node whose claim is out of date: who has the slots now.
struct ClusterUpdate {
  static constexpr Name name{"ClusterUpdate"};
  RedisSlots::Claim claim;
  std::int64_t offset = 0;  // as in the beats of that master
  void describe(Description& out) const { out.add("epoch", claim.epoch); }
};
struct ClusterFail {
  static constexpr Name name{"ClusterFail"};
  std::int32_t node = 0;
  void describe(Description& out) const { out.add("node", static_cast<std::int64_t>(node)); }
};
struct AskPromotion {
  static constexpr Name name{"FailoverAuthRequest"};
  static constexpr MessageLook look = MessageLook::vote;
  std::int32_t master = 0;  // that has failed
  std::int64_t epoch = 0;
  std::shared_ptr<const RedisSlots::Claim> claim;  // of that master, as the replica knows it
  bool is_manual = false;                          // masters vote although that master has not failed
  void describe(Description& out) const { out.add("epoch", epoch); }
};
struct PromotionVote {
  static constexpr Name name{"FailoverAuthAck"};
  static constexpr MessageLook look = MessageLook::vote_reply;
  std::int64_t epoch = 0;
  void describe(Description& out) const { out.add("epoch", epoch); }
};

// A planned failover: the replica asks its master to pause writes, and learns the offset that it has to reach.
struct ManualFailoverStart {
  static constexpr Name name{"ManualFailoverStart"};
  void describe(Description&) const {}
};
struct MasterPaused {
  static constexpr Name name{"MasterPaused"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t offset = 0;
  void describe(Description& out) const { out.add("offset", offset); }
};

// CLUSTER SLOTS, from a client.
struct AskSlotOwners {
  static constexpr Name name{"ClusterSlots"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  void describe(Description&) const {}
};
struct SlotOwners {
  static constexpr Name name{"SlotOwners"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t epoch = 0;       // the highest configuration epoch that the sender knows
  std::vector<NodeId> masters;  // by slot
  void describe(Description& out) const { out.add("epoch", epoch); }
  Bytes wire_size() const { return kDefaultWireSize + kOwnerSize * std::ssize(masters); }
};

// CLUSTER SETSLOT as the operator's tool sends it; here the source acts for the tool.
struct SetSlot {
  static constexpr Name name{"SetSlot"};
  ShardMap::Entry entry;        // the order that it belongs to
  std::int32_t importing = -1;  // from this node; -1: the slot is the receiver's from now on
  void describe(Description& out) const {
    out.add("slot", entry.range.from);
    out.add("importing", importing >= 0);
  }
};
struct SlotWasSet {
  static constexpr Name name{"SlotWasSet"};
  static constexpr MessageLook look = MessageLook::reply;
  ShardMap::Entry entry;
  bool is_importing = false;
  void describe(Description& out) const { out.add("slot", entry.range.from); }
};
// MIGRATE: keys move in one piece, and the source waits.
struct MigrateKeys {
  static constexpr Name name{"Migrate"};
  static constexpr MessageLook look = MessageLook::bulk;
  ShardMap::Entry entry;
  std::int64_t number = 0, batches = 1;  // keys whose remainder by `batches` is `number`
  StoredValue part = {};
  Bytes size = kDefaultWireSize;
  void describe(Description& out) const {
    out.add("slot", entry.range.from);
    out.add("batch", number);
  }
  Bytes wire_size() const { return size; }
};
struct KeysMigrated {
  static constexpr Name name{"Migrated"};
  static constexpr MessageLook look = MessageLook::reply;
  ShardMap::Entry entry;
  std::int64_t number = 0;
  bool is_refused = false;  // the target is a replica, or has paused writes
  void describe(Description& out) const { out.add("batch", number); }
};

// What a master has written, to its replicas, which it does not wait for.
struct ReplicaStream {
  static constexpr Name name{"Replicate"};
  std::int64_t offset = 0;  // after it
  StoredValue written = {};
  // Of each slot that is being moved away: how many of how many batches have gone.
  std::map<std::int64_t, std::pair<std::int64_t, std::int64_t>> gone = {};
  Bytes size = kDefaultWireSize;
  void describe(Description& out) const { out.add("offset", offset); }
  Bytes wire_size() const { return size; }
};
// REPLCONF ACK
struct ReplicaOffset {
  static constexpr Name name{"ReplConfAck"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  std::int64_t offset = 0;
  void describe(Description& out) const { out.add("offset", offset); }
};
struct AskSync {
  static constexpr Name name{"PSync"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  void describe(Description&) const {}
};
struct FullSync {
  static constexpr Name name{"FullResync"};
  static constexpr MessageLook look = MessageLook::bulk;
  std::int64_t offset = 0;
  StoredValue part = {};
  Bytes size = kDefaultWireSize;
  void describe(Description& out) const { out.add("offset", offset); }
  Bytes wire_size() const { return size; }
};

}  // namespace orrery::sharding
