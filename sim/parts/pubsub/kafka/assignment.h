// How the members of a consumer group share the partitions of their topics: the four strategies of Kafka's clients
// (KIP-54 and KIP-341 for the sticky one, KIP-429 for the cooperative one; racks are left out). Where the result of the
// original depends on the hash order of Java's maps, this one goes by the members' order.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "base/core/name.h"

namespace orrery::pubsub {

using TopicId = std::int32_t;
using MemberId = std::int64_t;  // of a consumer in its group; members are taken in the order of their ids

struct TopicPartition {
  TopicId topic = 0;
  std::int32_t partition = 0;
  friend constexpr auto operator<=>(TopicPartition, TopicPartition) = default;
};

// range               of each topic a block for each member, the first ones larger by one
// round_robin         one partition after the other to one member after the other
// sticky              even, and as many partitions as possible stay where they are
// cooperative_sticky  as sticky, but a partition that moves is free for one rebalance before the next owner has it
enum class Assignor : std::uint8_t { range, round_robin, sticky, cooperative_sticky };

struct GroupMember {
  std::set<TopicId> topics;              // that it subscribes to
  std::optional<std::int64_t> instance;  // of a static member (KIP-345): static members come first, in this order
  std::int32_t generation = -1;          // in which it owned what follows; -1: it is new
  std::set<TopicPartition> owned = {};
};

using GroupMembers = std::map<MemberId, GroupMember>;
using Assignment = std::map<MemberId, std::set<TopicPartition>>;  // every member has an entry

// `partitions` has the number of partitions of each topic that exists.
Assignment assign(Assignor assignor, const std::map<TopicId, std::int32_t>& partitions, const GroupMembers& members);

}  // namespace orrery::pubsub
