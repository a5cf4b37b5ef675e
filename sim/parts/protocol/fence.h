// A fencing token: the epoch of the map by which a caller goes, as the body of what it asks of a store.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "base/core/name.h"
#include "parts/protocol/operation.h"

namespace orrery {

// A store that was told of a later epoch, under an entity of its own, redirects what bears an earlier one, to nobody in
// particular, and neither reads nor writes.
struct Fence {
  std::int64_t entity = 0;
  std::int64_t epoch = 0;
};

// The entity under which a store of either system keeps the route's latest epoch.
constexpr std::int64_t fence_of(std::size_t route) { return -2 - static_cast<std::int64_t>(route); }
constexpr bool is_fence(std::int64_t entity) { return entity <= fence_of(0); }

// The operation that tells it: the value under the entity is never less from then on.
inline constexpr Name kRaise{"raise"};

// The response to an operation whose fence is outdated. `epoch_of` gives the latest epoch of a fence's entity.
template <class EpochOf>
std::optional<Result> refusal_by_fence(const Operation& operation, const EpochOf& epoch_of) {
  if (!operation.body.holds<Fence>()) return std::nullopt;
  const Fence* fence = operation.body.as<Fence>();
  const std::int64_t latest = epoch_of(fence->entity);
  if (latest <= fence->epoch) return std::nullopt;
  return Result{AnswerStatus::redirected, 0, 0, {kNoNode, latest}};
}

}  // namespace orrery
