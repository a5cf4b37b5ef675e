#include "services/metrics/duplicate_effects.h"

namespace orrery {

bool DuplicateEffects::is_duplicate(NodeId node, const Origin& origin, IdempotencyKey effect) {
  const auto key = static_cast<std::uint64_t>(effect);
  if (keys_.contains(key)) return true;
  keys_.set(key, true);
  if (system_ == nullptr) return false;
  const GroupSpec* client = system_->group_of(origin.client);
  const GroupSpec* group = system_->group_of(node);
  // A consumer of events has no request path from the client.
  const Reach* reach = client == nullptr || client == group ? nullptr : find_reach(*client, *group);
  if (reach == nullptr) return false;
  const auto slot = static_cast<std::uint64_t>(idempotency_key(idempotency_key(origin), index(group->nodes.front())));
  const std::int64_t* before = counts_.find(slot);
  const std::int64_t count = before == nullptr ? 1 : *before + 1;
  counts_.set(slot, count);
  return count > reach->requests_max;
}

}  // namespace orrery
