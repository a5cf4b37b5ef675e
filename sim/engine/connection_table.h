// The open connections of the servers that limit them.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "base/core/context.h"

namespace orrery {

class ConnectionTable {
 public:
  using Pool = std::pair<NodeId, std::int64_t>;  // a caller, and the pool's number there

  void set_limit(NodeId server, std::int64_t limit) { servers_[server].limit = limit; }
  bool has_limit(NodeId server) const { return servers_.contains(server); }
  // See Context::hold_connections.
  ConnectionGrant hold(NodeId server, Pool pool, std::int64_t wanted, bool is_reachable);
  // A process has ended. A crashed machine closes nothing, so its servers go on counting its connections.
  void on_end(NodeId node, bool is_crash);

 private:
  struct Connections {
    std::int64_t limit = 0, total = 0;
    std::map<Pool, std::int64_t> held;
  };
  std::map<NodeId, Connections> servers_;
};

}  // namespace orrery
