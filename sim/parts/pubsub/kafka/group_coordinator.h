// The members of one consumer group and who has which partitions, in generations. After Kafka's classic rebalance
// protocol (KIP-62, KIP-345 for static members, KIP-429 for cooperative rebalances).
//
//   empty --a member joins--> gathering --all members have joined, or their time is over--> stable
//                                 ^                                                           |
//                                 +--- one joins, leaves, or is silent for its session -------+
//
// While it gathers, heartbeats tell the members to join anew; each does when the work that it has begun is over, so
// that the slowest decides how long a rebalance takes. Deviations: the coordinator itself computes the assignment, for
// which the original asks one of the members (SyncGroup); and a generation is higher than any that its members know,
// also where the log has lost it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "base/core/time.h"
#include "parts/pubsub/kafka/assignment.h"

namespace orrery::pubsub {

class GroupCoordinator {
 public:
  struct Settings {
    Assignor assignor = Assignor::range;
    Duration session = Duration::seconds(45);         // session.timeout.ms
    Duration rebalance_max = Duration::seconds(300);  // max.poll.interval.ms of the members
    Duration initial_delay = Duration::seconds(3);    // group.initial.rebalance.delay.ms
  };
  // A generation begins.
  struct Generation {
    std::int32_t number = 0;
    Assignment assignment;
  };
  enum class Answer : std::uint8_t { ok, rebalancing, unknown_member, illegal_generation };

  explicit GroupCoordinator(const Settings& settings) : settings_(settings) {}

  // Another broker continues with a copy. Each member has a whole session to find it (GroupMetadataManager.onLoaded).
  void restart_sessions(Instant now) {
    for (auto& [id, member] : members_) member.heard = now;
  }

  // Begins a rebalance where none is under way. Its end answers. A static member that comes back in place of its former
  // life, whose id it fences, keeps that one's partitions without a rebalance: then it is given the generation at once.
  // So is a member that repeats its request because it has not heard of the generation yet.
  std::optional<Generation> join(MemberId id, const GroupMember& member, Instant now);
  Answer heartbeat(MemberId id, std::int32_t generation, Instant now);
  // Whether the member may commit offsets: also while others gather, as long as it has not been left behind.
  Answer may_commit(MemberId id, std::int32_t generation) const;
  void leave(MemberId id, Instant now);

  // When settle() has something to do; Instant::max(): not before something else happens.
  Instant due() const;
  // Evicts the silent, and ends a rebalance that is complete or out of time.
  std::optional<Generation> settle(Instant now, const std::map<TopicId, std::int32_t>& partitions);
  // The members that settle() would evict because they are silent.
  std::vector<MemberId> expired(Instant now) const;
  // Those that were evicted since the last call, because they were silent or have missed a rebalance.
  std::vector<MemberId> take_evicted() { return std::exchange(evicted_, {}); }

  // Whether it is a member of the present generation.
  bool has(MemberId id) const { return members_.contains(id) && assignment_.contains(id); }
  bool is_gathering() const { return gathers_until_.has_value(); }
  std::int32_t generation() const { return generation_; }
  const Assignment& assignment() const { return assignment_; }

 private:
  struct Member {
    GroupMember subscription;
    Instant heard;
    bool has_joined = false;  // the rebalance that is under way
  };
  void gather(Instant now);
  bool is_complete(Instant now) const;

  Settings settings_;
  std::int32_t generation_ = 0;
  std::map<MemberId, Member> members_;
  Assignment assignment_;
  std::vector<MemberId> evicted_;
  std::optional<Instant> gathers_until_;  // set while it gathers
  Instant gathers_from_;                  // not complete before: others may come
};

}  // namespace orrery::pubsub
