#include "parts/pubsub/kafka/sticky_assignment.h"

#include <algorithm>
#include <deque>
#include <iterator>
#include <utility>

#include "base/core/check.h"

namespace orrery::pubsub {
namespace {

using Topics = std::map<TopicId, std::int32_t>;

// What each member owned and may keep, as far as the topics still exist. Of two that claim one partition the one of the
// later generation keeps it; of the same generation neither does.
struct Owned {
  Assignment by_member;
  std::set<TopicPartition> disputed;
};

Owned owned_before(const Topics& partitions, const GroupMembers& members) {
  Owned owned;
  std::map<TopicPartition, MemberId> owners;
  for (const auto& [id, member] : members) {
    owned.by_member[id];
    for (const TopicPartition partition : member.owned) {
      if (!partitions.contains(partition.topic)) continue;
      const auto other = owners.find(partition);
      if (other != owners.end()) {
        const std::int32_t others = members.at(other->second).generation;
        if (others > member.generation) continue;
        owned.by_member[other->second].erase(partition);
        if (others == member.generation) {
          owned.disputed.insert(partition);
          other->second = id;
          continue;
        }
      }
      owned.by_member[id].insert(partition);
      owners[partition] = id;
    }
  }
  return owned;
}

bool all_subscribe_alike(const GroupMembers& members) {
  return std::all_of(members.begin(), members.end(),
                     [&](const auto& entry) { return entry.second.topics == members.begin()->second.topics; });
}

// Every member has the mean, rounded down or up.
Assignment share_evenly(const Topics& partitions, const Owned& owned) {
  std::size_t total = 0;
  for (const auto& [topic, count] : partitions) total += static_cast<std::size_t>(count);
  const std::size_t members = owned.by_member.size();
  const std::size_t least = total / members, most = least + (total % members == 0 ? 0 : 1);
  std::size_t larger_left = total % members;  // members that may have one more than the least

  Assignment assignment;
  std::set<TopicPartition> kept;
  std::deque<MemberId> below, at_least;  // members that have room
  for (const auto& [id, partitions_owned] : owned.by_member) {
    std::vector<TopicPartition> mine(partitions_owned.begin(), partitions_owned.end());
    std::sort(mine.begin(), mine.end(), [](TopicPartition a, TopicPartition b) {
      return std::pair(a.partition, a.topic) < std::pair(b.partition, b.topic);
    });
    if (mine.size() < least) {
      below.push_back(id);
    } else if (mine.size() >= most && larger_left > 0) {
      mine.resize(most);
      --larger_left;
    } else {
      mine.resize(least);
      at_least.push_back(id);
    }
    kept.insert(mine.begin(), mine.end());
    assignment[id].insert(mine.begin(), mine.end());
  }

  std::size_t turn = 0;
  for (const auto& [topic, count] : partitions) {
    for (std::int32_t partition = 0; partition < count; ++partition) {
      const TopicPartition free{topic, partition};
      if (kept.contains(free)) continue;
      if (below.empty()) {
        ORRERY_CHECK(!at_least.empty(), "a member with room for every partition");
        assignment[at_least.front()].insert(free);
        at_least.pop_front();
        continue;
      }
      turn %= below.size();
      const MemberId next = below[turn];
      assignment[next].insert(free);
      if (assignment[next].size() < least) {
        ++turn;
        continue;
      }
      below.erase(below.begin() + static_cast<std::ptrdiff_t>(turn));
      at_least.push_back(next);
    }
  }
  return assignment;
}

// For members with different subscriptions: Kafka's general algorithm.
class Balancing {
 public:
  Balancing(const Topics& partitions, const GroupMembers& members, Assignment owned)
      : partitions_(partitions), members_(members), current_(std::move(owned)) {
    for (const auto& [topic, count] : partitions) subscribers_[topic];
    for (const auto& [id, member] : members)
      for (const TopicId topic : member.topics)
        if (partitions.contains(topic)) subscribers_[topic].push_back(id);
  }

  Assignment run() {
    const bool has_revoked = drop_unsubscribed();
    find_former_owners();
    std::vector<TopicPartition> all = in_order_of_choice(), free;
    for (const TopicPartition partition : all)
      if (!owner_.contains(partition)) free.push_back(partition);
    const bool is_first =
        std::all_of(current_.begin(), current_.end(), [](const auto& of) { return of.second.empty(); });
    for (const TopicPartition partition : free)
      if (!subscribers_.at(partition.topic).empty()) give(partition, least_loaded(partition.topic));

    const auto is_fixed = [&](TopicPartition partition) { return subscribers_.at(partition.topic).size() < 2; };
    std::erase_if(all, is_fixed);
    std::erase_if(free, is_fixed);
    Assignment fixed;
    for (const auto& [id, member] : members_)
      if (!can_change(id)) fixed.insert(current_.extract(id));

    if (!current_.empty()) {
      const Assignment before = current_;
      if (!has_revoked) move(free);
      if (move(all) && !is_first && unevenness(current_) >= unevenness(before)) current_ = before;
    }
    current_.merge(fixed);
    return std::move(current_);
  }

 private:
  bool drop_unsubscribed() {
    bool has_revoked = false;
    for (auto& [id, owned] : current_) {
      const std::size_t dropped = std::erase_if(
          owned, [&](TopicPartition partition) { return !members_.at(id).topics.contains(partition.topic); });
      has_revoked = has_revoked || dropped > 0;
      for (const TopicPartition partition : owned) owner_[partition] = id;
    }
    return has_revoked;
  }

  // Who owned a partition in a generation before the latest: it goes back there first.
  void find_former_owners() {
    std::int32_t latest = -1;
    for (const auto& [id, member] : members_) latest = std::max(latest, member.generation);
    for (const auto& [id, member] : members_)
      for (const TopicPartition partition : member.owned)
        if (member.generation < latest && member.topics.contains(partition.topic)) {
          const auto known = former_.find(partition);
          if (known == former_.end() || members_.at(known->second).generation < member.generation)
            former_[partition] = id;
        }
  }

  // Those that fewest members can take first.
  std::vector<TopicPartition> in_order_of_choice() const {
    std::vector<std::pair<std::size_t, TopicId>> topics;
    for (const auto& [topic, subscribers] : subscribers_) topics.emplace_back(subscribers.size(), topic);
    std::sort(topics.begin(), topics.end());
    std::vector<TopicPartition> all;
    for (const auto& [size, topic] : topics)
      for (std::int32_t n = 0; n < partitions_.at(topic); ++n) all.push_back({topic, n});
    return all;
  }

  std::size_t load(MemberId id) const { return current_.at(id).size(); }
  MemberId least_loaded(TopicId topic) const {
    const auto& subscribers = subscribers_.at(topic);
    return *std::min_element(subscribers.begin(), subscribers.end(), [&](MemberId a, MemberId b) {
      const auto rank = [&](MemberId id) {
        const auto found = current_.find(id);
        return std::pair(found == current_.end() ? SIZE_MAX : found->second.size(), id);
      };
      return rank(a) < rank(b);
    });
  }

  void give(TopicPartition partition, MemberId to) {
    current_.at(to).insert(partition);
    owner_[partition] = to;
  }

  std::size_t load_max(MemberId id) const {
    std::size_t sum = 0;
    for (const TopicId topic : members_.at(id).topics)
      if (const auto found = partitions_.find(topic); found != partitions_.end())
        sum += static_cast<std::size_t>(found->second);
    return sum;
  }
  bool can_change(MemberId id) const {
    const auto& mine = current_.at(id);
    return mine.size() < load_max(id) || std::any_of(mine.begin(), mine.end(), [&](TopicPartition partition) {
             return subscribers_.at(partition.topic).size() >= 2;
           });
  }

  // No member could take over a partition of one that has at least two more.
  bool is_balanced() const {
    std::size_t low = SIZE_MAX, high = 0;
    for (const auto& [id, mine] : current_) {
      low = std::min(low, mine.size());
      high = std::max(high, mine.size());
    }
    if (low + 1 >= high) return true;
    for (const auto& [id, mine] : current_)
      for (const TopicId topic : members_.at(id).topics) {
        if (!partitions_.contains(topic)) continue;
        for (std::int32_t n = 0; n < partitions_.at(topic); ++n) {
          const TopicPartition partition{topic, n};
          if (!mine.contains(partition) && mine.size() + 1 < load(owner_.at(partition))) return false;
        }
      }
    return true;
  }

  // Whether any was moved.
  bool move(const std::vector<TopicPartition>& movable) {
    bool has_moved = false;
    for (bool again = true; again;) {
      again = false;
      for (const TopicPartition partition : movable) {
        if (is_balanced()) break;
        const std::size_t owners_load = load(owner_.at(partition));
        const auto former = former_.find(partition);
        const bool goes_back =
            former != former_.end() && current_.contains(former->second) && owners_load > load(former->second) + 1;
        const MemberId to = goes_back ? former->second : least_loaded(partition.topic);
        if (owners_load <= load(to) + 1) continue;
        hand_over(partition, to);
        has_moved = again = true;
      }
    }
    return has_moved;
  }

  // Where a partition of the topic has come the opposite way, it goes back in place of this one.
  void hand_over(TopicPartition partition, MemberId to) {
    MemberId from = owner_.at(partition);
    if (const auto way = ways_.find(partition); way != ways_.end()) from = way->second.first;
    for (const auto& [moved, way] : ways_)
      if (moved.topic == partition.topic && way == std::pair(to, from)) {
        partition = moved;
        break;
      }
    from = owner_.at(partition);
    const auto way = ways_.find(partition);
    if (way == ways_.end())
      ways_[partition] = {from, to};
    else if (way->second.first == to)
      ways_.erase(way);
    else
      way->second.second = to;
    current_.at(from).erase(partition);
    give(partition, to);
  }

  static std::size_t unevenness(const Assignment& assignment) {
    std::size_t sum = 0;
    for (auto a = assignment.begin(); a != assignment.end(); ++a)
      for (auto b = std::next(a); b != assignment.end(); ++b)
        sum += std::max(a->second.size(), b->second.size()) - std::min(a->second.size(), b->second.size());
    return sum;
  }

  const Topics& partitions_;
  const GroupMembers& members_;
  Assignment current_;
  std::map<TopicPartition, MemberId> owner_, former_;
  std::map<TopicId, std::vector<MemberId>> subscribers_;
  std::map<TopicPartition, std::pair<MemberId, MemberId>> ways_;  // of what has moved: from whom to whom
};

}  // namespace

Assignment assign_sticky(const Topics& partitions, const GroupMembers& members) {
  Owned owned = owned_before(partitions, members);
  if (all_subscribe_alike(members)) return share_evenly(partitions, owned);
  return Balancing(partitions, members, std::move(owned.by_member)).run();
}

// Which claims count differs between Kafka's two algorithms: the first knows whose are valid, the general one looks at
// all.
Assignment assign_cooperatively(const Topics& partitions, const GroupMembers& members) {
  Owned owned;
  if (all_subscribe_alike(members))
    owned = owned_before(partitions, members);
  else
    for (const auto& [id, member] : members) owned.by_member[id] = member.owned;
  Assignment assignment = assign_sticky(partitions, members);
  std::set<TopicPartition> given_up = owned.disputed;
  for (const auto& [id, before] : owned.by_member)
    std::set_difference(before.begin(), before.end(), assignment.at(id).begin(), assignment.at(id).end(),
                        std::inserter(given_up, given_up.end()));
  for (auto& [id, mine] : assignment)
    std::erase_if(mine, [&](TopicPartition partition) {
      return given_up.contains(partition) && !owned.by_member.at(id).contains(partition);
    });
  return assignment;
}

}  // namespace orrery::pubsub
