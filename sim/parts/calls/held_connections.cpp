#include "parts/calls/held_connections.h"

#include <algorithm>

#include "parts/calls/call_events.h"

namespace orrery {

std::int64_t hold_connections(Context& ctx, NodeId server, std::int64_t pool, std::int64_t wanted) {
  const ConnectionGrant grant = ctx.hold_connections(server, pool, wanted);
  if (grant.change != 0)
    ctx.record(calls::kConnectionsChanged, {.server = server, .change = grant.change, .total = grant.total});
  return wanted - grant.refused;
}

void HeldConnections::set_pool_size(Context& ctx, std::span<const NodeId> servers, std::int64_t size) {
  pool_size_ = size;
  for (const NodeId server : servers) hold(ctx, server, busy_[server]);
}

bool HeldConnections::acquire(Context& ctx, NodeId server) {
  std::int64_t& busy = busy_[server];
  if (hold(ctx, server, busy + 1) <= busy) return false;
  ++busy;
  return true;
}

void HeldConnections::release(Context& ctx, NodeId server) { hold(ctx, server, --busy_[server]); }

std::int64_t HeldConnections::hold(Context& ctx, NodeId server, std::int64_t busy) const {
  return hold_connections(ctx, server, pool_, std::max(busy, pool_size_));
}

}  // namespace orrery
