#include "parts/metrics/duplicate_effects.h"

namespace orrery {

bool DuplicateEffects::is_duplicate(NodeId node, const Origin& origin, IdempotencyKey effect) {
  if (keys_.find({effect})) return true;
  keys_.set({effect});
  if (system_ == nullptr) return false;
  const GroupSpec* client = system_->group_of(origin.client);
  const GroupSpec* group = system_->group_of(node);
  // A consumer of events has no request path from the client.
  const Reach* reach = client == nullptr || client == group ? nullptr : find_reach(*client, *group);
  if (reach == nullptr) return false;
  const PackedMap<3>::Key slot{origin.operation, index(origin.client), index(group->nodes.front())};
  const auto before = counts_.find(slot);
  const std::int64_t count = before ? before->front() + 1 : 1;
  counts_.set(slot, {count});
  return count > reach->requests_max;
}

}  // namespace orrery
