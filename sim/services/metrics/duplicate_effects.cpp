#include "services/metrics/duplicate_effects.h"

#include <algorithm>

#include "kit/node_kind.h"

namespace orrery {

bool DuplicateEffects::is_duplicate(NodeId node, const Origin& origin, IdempotencyKey effect) {
  const auto key = static_cast<std::uint64_t>(effect);
  if (keys_.contains(key)) return true;
  keys_.set(key, true);
  if (system_ == nullptr) return false;
  const GroupSpec* client = system_->group_of(origin.client);
  const GroupSpec* group = system_->group_of(node);
  // A consumer of events has no request path from the client.
  const std::int64_t expected = client == nullptr || client == group ? 0 : requests(*client, *group);
  if (expected == 0) return false;
  const auto slot = static_cast<std::uint64_t>(idempotency_key(idempotency_key(origin), index(group->nodes.front())));
  const std::int64_t* before = counts_.find(slot);
  const std::int64_t count = before == nullptr ? 1 : *before + 1;
  counts_.set(slot, count);
  return count > expected;
}

std::int64_t DuplicateEffects::requests(const GroupSpec& from, const GroupSpec& to) {
  constexpr std::int64_t kMany = std::int64_t{1} << 40;
  if (&from == &to || system_->linked(from.values, "store") == &to) return 1;
  if (const auto known = requests_.find({&from, &to}); known != requests_.end()) return known->second;
  const NodeKind& kind = *from.kind;
  // Routers pick one target, and each call of a client is an operation of its own.
  const bool picks_one = !kind.serves || kind.chooses || (kind.divides_keys && kind.divides_keys(from.values));
  std::int64_t total = 0;
  for (const Call& call : kind.is_broker ? std::span<const Call>() : from.values.calls()) {
    const std::int64_t over_call = call.policies.integer("times") * requests(*system_->find(call.target), to);
    total = std::min(kMany, picks_one ? std::max(total, over_call) : total + over_call);
  }
  return requests_[{&from, &to}] = total;
}

}  // namespace orrery
