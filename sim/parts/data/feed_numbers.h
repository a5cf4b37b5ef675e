// A store that has lost events never gives their feed positions to others. It continues behind them, and readers pass
// them as holes.
//
// Real feeds achieve this with a timestamp or an epoch in each position, as in MongoDB's resume token. Positions here
// are consecutive, so that their difference is a lag. The simulator therefore remembers how far each node has counted.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>

#include "base/core/log_holds.h"

namespace orrery {

// This node's feed has reached `end`.
inline void mark_feed_end(Context& ctx, std::int64_t end) {
  if (auto* own = dynamic_cast<ContextWithHolds*>(&ctx)) {
    std::int64_t& mark = own->feed_mark(ctx.self());
    mark = std::max(mark, end);
  }
}

// The first position that the feed of these replicas has never reached.
inline std::int64_t first_unused_position(Context& ctx, std::span<const NodeId> replicas) {
  std::int64_t position = 0;
  if (auto* own = dynamic_cast<ContextWithHolds*>(&ctx))
    for (const NodeId replica : replicas) position = std::max(position, own->feed_mark(replica));
  return position;
}

inline std::int64_t first_unused_position(Context& ctx) {
  const NodeId self = ctx.self();
  return first_unused_position(ctx, {&self, 1});
}

}  // namespace orrery
