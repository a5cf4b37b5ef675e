#include "engine/conditions.h"

#include <utility>

#include "base/core/hash.h"

namespace orrery {

ConditionId Conditions::add(std::string_view owner, const std::vector<NodeId>& from, const std::vector<NodeId>& to,
                            LinkCondition condition) {
  const ConditionId id{static_cast<std::uint32_t>(contacts_.size())};
  contacts_.push_back(0);
  active_.push_back({id, hash64(owner), NodeSet(node_count_, from), NodeSet(node_count_, to), std::move(condition)});
  return id;
}

void Conditions::meet_cuts(NodeId from, NodeId to) const {
  meet(from, to, [](std::uint64_t, const LinkCondition& condition) { return condition.cut; });
}

void Conditions::meet_losses(NodeId from, NodeId to) const {
  meet(from, to, [](std::uint64_t, const LinkCondition& condition) { return condition.loss > 0; });
}

// Otherwise a limit counts a message when it is queued, and a loss when it leaves.
void Conditions::meet_under_way(ConditionId id, NodeId from, NodeId to, std::int64_t count, bool is_ending) const {
  for (const Active& active : active_)
    if (active.id == id && from != to && active.from.test(from) && active.to.test(to) &&
        (is_ending ? active.condition.loss > 0 : active.condition.bandwidth.has_value()))
      contacts_[static_cast<std::size_t>(id)] += count;
}

void Conditions::remove(ConditionId id) {
  std::erase_if(active_, [id](const Active& active) { return active.id == id; });
}

}  // namespace orrery
