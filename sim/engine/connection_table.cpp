#include "engine/connection_table.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery {

ConnectionGrant ConnectionTable::hold(NodeId server, Pool pool, std::int64_t wanted, bool is_reachable) {
  ORRERY_CHECK(wanted >= 0, "a number of connections");
  Connections& open = servers_.at(server);
  std::int64_t& held = open.held[pool];
  const std::int64_t change = std::min(wanted - held, is_reachable ? open.limit - open.total : 0);
  held += change;
  open.total += change;
  const std::int64_t refused = is_reachable ? wanted - held : 0;
  if (held == 0) open.held.erase(pool);
  return {.change = change, .total = open.total, .refused = refused};
}

void ConnectionTable::on_end(NodeId node, bool is_crash) {
  for (auto& [server, open] : servers_) {
    for (auto& [pool, held] : open.held) {
      if (pool.first != node && server != node) continue;
      if (!is_crash) open.total -= held;
      held = 0;
    }
    if (server == node) open.total = 0;
  }
}

}  // namespace orrery
