// A fencing token: the epoch of the map by which a caller goes, as the body of what it asks of a key-value store.
#pragma once

#include <cstdint>

#include "base/core/name.h"

namespace orrery {

// A store that was told of a later epoch, under an entity of its own, redirects what bears an earlier one, to nobody in
// particular, and neither reads nor writes.
struct Fence {
  std::int64_t entity = 0;
  std::int64_t epoch = 0;
};

// The operation that tells it: the value under the entity is never less from then on.
inline constexpr Name kRaise{"raise"};

}  // namespace orrery
