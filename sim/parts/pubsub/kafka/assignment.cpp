#include "parts/pubsub/kafka/assignment.h"

#include <algorithm>

#include "base/core/check.h"
#include "parts/pubsub/kafka/sticky_assignment.h"

namespace orrery::pubsub {
namespace {

// Static members first, by their instance, then the others by their id.
std::vector<MemberId> in_order(const GroupMembers& members) {
  std::vector<MemberId> order;
  for (const auto& [id, member] : members) order.push_back(id);
  std::stable_sort(order.begin(), order.end(), [&](MemberId a, MemberId b) {
    const auto &of_a = members.at(a).instance, &of_b = members.at(b).instance;
    if (of_a && of_b) return *of_a < *of_b;
    return of_a.has_value() && !of_b.has_value();
  });
  return order;
}

void assign_ranges(const std::map<TopicId, std::int32_t>& partitions, const GroupMembers& members,
                   Assignment& assignment) {
  const std::vector<MemberId> order = in_order(members);
  for (const auto& [topic, count] : partitions) {
    std::vector<MemberId> subscribed;
    for (const MemberId id : order)
      if (members.at(id).topics.contains(topic)) subscribed.push_back(id);
    if (subscribed.empty()) continue;
    const auto size = static_cast<std::int32_t>(subscribed.size());
    std::int32_t next = 0;
    for (std::int32_t place = 0; place < size; ++place)
      for (std::int32_t n = count / size + (place < count % size ? 1 : 0); n > 0; --n)
        assignment[subscribed[static_cast<std::size_t>(place)]].insert({topic, next++});
  }
}

void assign_in_turns(const std::map<TopicId, std::int32_t>& partitions, const GroupMembers& members,
                     Assignment& assignment) {
  const std::vector<MemberId> order = in_order(members);
  std::size_t turn = 0;
  for (const auto& [topic, count] : partitions) {
    const auto wants = [&](MemberId id) { return members.at(id).topics.contains(topic); };
    if (std::none_of(order.begin(), order.end(), wants)) continue;
    for (std::int32_t partition = 0; partition < count; ++partition) {
      while (!wants(order[turn])) turn = (turn + 1) % order.size();
      assignment[order[turn]].insert({topic, partition});
      turn = (turn + 1) % order.size();
    }
  }
}

}  // namespace

Assignment assign(Assignor assignor, const std::map<TopicId, std::int32_t>& partitions, const GroupMembers& members) {
  Assignment assignment;
  std::map<TopicId, std::int32_t> wanted;  // that somebody subscribes to
  for (const auto& [id, member] : members) {
    assignment[id];
    for (const TopicId topic : member.topics)
      if (const auto found = partitions.find(topic); found != partitions.end()) wanted.insert(*found);
  }
  if (members.empty()) return assignment;
  switch (assignor) {
    case Assignor::range: assign_ranges(wanted, members, assignment); break;
    case Assignor::round_robin: assign_in_turns(wanted, members, assignment); break;
    case Assignor::sticky: return assign_sticky(wanted, members);
    case Assignor::cooperative_sticky: return assign_cooperatively(wanted, members);
  }
  return assignment;
}

}  // namespace orrery::pubsub
