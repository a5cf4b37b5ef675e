// What directory, shards, routers and balancers say to one another. The map says everything: an entry with a `next` is
// an order to its owner to copy the range there, and an owner that has done so asks for the range to be given to the
// other.
#pragma once

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "base/core/message.h"
#include "parts/sharding/balance_policy.h"
#include "parts/sharding/keyspace.h"

namespace orrery::sharding {

inline constexpr Bytes kEntrySize = 24;  // of an entry of a map, on the wire
inline constexpr Bytes kOwnerSize = 3;   // the same where the whole map is a table of owners by slot

// To the directory, by whoever has no newer map than this.
struct AskMap {
  static constexpr Name name{"AskMap"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  std::int64_t epoch = 0;     // 0: none
  bool is_new_life = false;   // a shard that has begun anew, and has forgotten what it was about
  std::int64_t replicas = 0;  // of a shard: how many nodes make it up
  bool splits = true;         // whether its ranges can be cut anew
  void describe(Description& out) const { out.add("epoch", epoch); }
};
// The whole map, or what has changed since the epoch that was asked by. Who has all of that uses the memory of `map`,
// as every other reader does.
struct MapTold {
  static constexpr Name name{"Map"};
  static constexpr MessageLook look = MessageLook::reply;
  Keyspace keyspace;
  std::int64_t epoch = 0;
  std::shared_ptr<const ShardMap> map = {};                          // at that epoch
  std::shared_ptr<const std::vector<ShardMap::Entry>> changes = {};  // none: the whole map is sent
  bool is_whole() const { return changes == nullptr; }
  // Changes mean nothing to a reader that has heard no map: it has crashed since it asked for them.
  bool is_of_use_after(std::int64_t heard_to) const { return is_whole() || heard_to > 0; }
  template <class Act>
  void for_each(Act act) const {
    if (is_whole())
      std::for_each(map->entries().begin(), map->entries().end(), act);
    else
      std::for_each(changes->begin(), changes->end(), act);
  }
  void describe(Description& out) const { out.add("epoch", epoch); }
  Bytes wire_size() const {
    if (!is_whole()) return kDefaultWireSize + kEntrySize * static_cast<Bytes>(changes->size());
    return kDefaultWireSize +
           (keyspace.is_ordered ? kEntrySize : kOwnerSize) * static_cast<Bytes>(map->entries().size());
  }
};
// One entry of the map, to those whom it concerns.
struct RangeTold {
  static constexpr Name name{"Range"};
  ShardMap::Entry entry;
  void describe(Description& out) const {
    out.add("from", entry.range.from);
    out.add("to", entry.range.to);
    out.add("epoch", entry.epoch);
  }
};
// From the owner of an entry whose range is copied.
struct CommitMove {
  static constexpr Name name{"CommitMove"};
  ShardMap::Entry entry;
  bool is_done = false;  // the other has it already, whatever the directory has thought of since: so in Redis
  void describe(Description& out) const {
    out.add("from", entry.range.from);
    out.add("to", entry.range.to);
    out.add("epoch", entry.epoch);
  }
};
// From the target of a move: it has waited in vain for the deletion of its orphans in the range.
struct AbortMove {
  static constexpr Name name{"AbortMove"};
  ShardMap::Entry entry;
  void describe(Description& out) const { CommitMove{entry}.describe(out); }
};
// Of a shard that several nodes make up: another than the one that was asked leads.
struct ShardLeader {
  static constexpr Name name{"ShardLeader"};
  static constexpr MessageLook look = MessageLook::reply;
  NodeId leader = kNoNode;
  void describe(Description& out) const { out.add("leader", static_cast<std::int64_t>(index(leader))); }
};
// By how much the ranges of a shard have grown since it told last, for the balancer.
struct SizesTold {
  static constexpr Name name{"Sizes"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  std::vector<std::pair<std::int64_t, Bytes>> sizes;  // by a position of the range
  void describe(Description& out) const { out.add("ranges", static_cast<std::int64_t>(sizes.size())); }
  Bytes wire_size() const { return kDefaultWireSize + 16 * static_cast<Bytes>(sizes.size()); }
};
// From the owner of a range that has grown too large. `at`: half of the data lies before it; the range's first position
// where there is nothing to part.
struct AskSplit {
  static constexpr Name name{"AskSplit"};
  ShardMap::Entry entry;
  std::int64_t at = 0;
  void describe(Description& out) const {
    out.add("from", entry.range.from);
    out.add("to", entry.range.to);
    out.add("at", at);
  }
};
// An operator's order, as a shard passes it on.
struct ShardOrder {
  static constexpr Name name{"ShardOrder"};
  Name what;
  NodeId shard = kNoNode;
  std::int64_t key = 0;     // of a range that is to move or to be split
  std::int64_t number = 0;  // rises with each order of the sender
  std::int64_t after = 0;   // the number of an order that must be carried out first; 0: none
  void describe(Description& out) const { out.add("order", what.text()); }
};
// Entries that a shard takes for its own and does not serve. The directory sends those back that still hold.
struct OrphanedRanges {
  static constexpr Name name{"OrphanedRanges"};
  std::vector<ShardMap::Entry> entries;
  void describe(Description& out) const { out.add("ranges", std::int64_t{std::ssize(entries)}); }
};
struct OrdersKept {
  static constexpr Name name{"OrdersKept"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t up_to = 0;
  void describe(Description&) const {}
};

// What a balancer goes by: the policy's own input, and the entries that its ranges stand for.
struct AskBalance {
  static constexpr Name name{"AskBalance"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  void describe(Description&) const {}
};
struct Balance {
  std::vector<BalancedShard> shards;
  std::vector<BalancedRange> ranges;
  std::vector<ShardMap::Entry> entries;  // one for each range
  std::int64_t under_way = 0;            // moves
  Zones zones;
};
struct BalanceTold {
  static constexpr Name name{"Balance"};
  static constexpr MessageLook look = MessageLook::reply;
  Bytes range_max = 0;
  std::int64_t moves_max = 0;  // more than so many may not be under way
  std::shared_ptr<const Balance> balance;
  void describe(Description& out) const { out.add("ranges", static_cast<std::int64_t>(balance->ranges.size())); }
  Bytes wire_size() const { return kDefaultWireSize + 2 * kEntrySize * static_cast<Bytes>(balance->ranges.size()); }
};
// A balancer wants the range to move to the shard of this number.
struct AskMove {
  static constexpr Name name{"AskMove"};
  ShardMap::Entry entry;
  std::size_t to = 0;
  void describe(Description& out) const {
    out.add("from", entry.range.from);
    out.add("to", entry.range.to);
    out.add("epoch", entry.epoch);
  }
};

}  // namespace orrery::sharding
