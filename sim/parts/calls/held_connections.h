// A caller's connections to servers with `max_connections`: one for each try in flight, and at least `pool_size`.
#pragma once

#include <cstdint>
#include <map>

#include "base/core/context.h"

namespace orrery {

// Calls Context::hold_connections and records the change. Returns the number of connections that were not refused.
std::int64_t hold_connections(Context& ctx, NodeId server, std::int64_t pool, std::int64_t wanted);

class HeldConnections {
 public:
  explicit HeldConnections(std::int64_t pool) : pool_(pool) {}

  void set_pool_size(Context& ctx, std::span<const NodeId> servers, std::int64_t size);
  // Returns false if no connection is idle and the server refuses a new one.
  bool acquire(Context& ctx, NodeId server);
  void release(Context& ctx, NodeId server);

 private:
  std::int64_t hold(Context& ctx, NodeId server, std::int64_t busy) const;

  std::int64_t pool_;
  std::int64_t pool_size_ = 0;
  std::map<NodeId, std::int64_t> busy_;
};

}  // namespace orrery
