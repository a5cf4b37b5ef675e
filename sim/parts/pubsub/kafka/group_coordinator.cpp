#include "parts/pubsub/kafka/group_coordinator.h"

#include <algorithm>
#include <utility>

namespace orrery::pubsub {

std::optional<GroupCoordinator::Generation> GroupCoordinator::join(MemberId id, const GroupMember& member,
                                                                   Instant now) {
  if (const auto known = members_.find(id);
      known != members_.end() && !known->second.has_joined && member.generation < generation_) {
    known->second.heard = now;
    return Generation{generation_, assignment_};
  }
  if (member.instance && !members_.contains(id)) {
    const auto former = std::find_if(members_.begin(), members_.end(), [&](const auto& known) {
      return known.second.subscription.instance == member.instance;
    });
    if (former != members_.end()) {
      const bool wants_the_same = former->second.subscription.topics == member.topics;
      auto entry = members_.extract(former);
      if (auto owned = assignment_.extract(entry.key()); !owned.empty()) {
        owned.key() = id;
        assignment_.insert(std::move(owned));
      }
      entry.key() = id;
      entry.mapped() = {member, now, false};
      members_.insert(std::move(entry));
      if (wants_the_same && !is_gathering()) return Generation{generation_, assignment_};
    }
  }
  members_[id] = {member, now, true};
  gather(now);
  return {};
}

// A group that was empty waits for others, so that its first members do not bring a rebalance each.
void GroupCoordinator::gather(Instant now) {
  if (is_gathering()) return;
  gathers_until_ = now + settings_.rebalance_max;
  gathers_from_ = assignment_.empty() ? now + settings_.initial_delay : now;
}

GroupCoordinator::Answer GroupCoordinator::heartbeat(MemberId id, std::int32_t generation, Instant now) {
  const auto member = members_.find(id);
  if (member == members_.end()) return Answer::unknown_member;
  if (generation != generation_) return Answer::illegal_generation;
  member->second.heard = now;
  return is_gathering() ? Answer::rebalancing : Answer::ok;
}

GroupCoordinator::Answer GroupCoordinator::may_commit(MemberId id, std::int32_t generation) const {
  if (!has(id)) return Answer::unknown_member;
  return generation == generation_ ? Answer::ok : Answer::illegal_generation;
}

void GroupCoordinator::leave(MemberId id, Instant now) {
  if (members_.erase(id) > 0) gather(now);
}

bool GroupCoordinator::is_complete(Instant now) const {
  if (now >= *gathers_until_) return true;
  return now >= gathers_from_ &&
         std::all_of(members_.begin(), members_.end(), [](const auto& member) { return member.second.has_joined; });
}

Instant GroupCoordinator::due() const {
  Instant due = Instant::max();
  if (is_gathering()) due = std::min(*gathers_until_, is_complete(gathers_from_) ? gathers_from_ : *gathers_until_);
  for (const auto& [id, member] : members_)
    if (!member.has_joined) due = std::min(due, member.heard + settings_.session);
  return due;
}

std::vector<MemberId> GroupCoordinator::expired(Instant now) const {
  std::vector<MemberId> silent;
  for (const auto& [id, member] : members_)
    if (!member.has_joined && member.heard + settings_.session <= now) silent.push_back(id);
  return silent;
}

std::optional<GroupCoordinator::Generation> GroupCoordinator::settle(
    Instant now, const std::map<TopicId, std::int32_t>& partitions) {
  for (const MemberId member : expired(now)) {
    evicted_.push_back(member);
    members_.erase(member);
    gather(now);
  }
  if (!is_gathering() || !is_complete(now)) return {};
  GroupMembers joined;
  for (auto next = members_.begin(); next != members_.end();) {
    const auto member = next++;
    // A static member that has not joined stays, and gets partitions, until its session ends.
    if (!member->second.has_joined && !member->second.subscription.instance) {
      evicted_.push_back(member->first);
      members_.erase(member);
      continue;
    }
    if (std::exchange(member->second.has_joined, false)) member->second.heard = now;
    joined[member->first] = member->second.subscription;
    generation_ = std::max(generation_, member->second.subscription.generation);
  }
  gathers_until_.reset();
  assignment_ = assign(settings_.assignor, partitions, joined);
  return Generation{++generation_, assignment_};
}

}  // namespace orrery::pubsub
