// The idle connections of a pool: which one a request gets, and when they are closed.
//
// Sources: ngx_http_upstream_keepalive_module.c of nginx 1.22.1; connect_server in backend.c and srv_cleanup_idle_conns
// in server.c of HAProxy 2.6.12.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>

#include "base/core/context.h"
#include "base/core/parameters.h"
#include "patterns/ambassador/connection_events.h"

namespace orrery::ambassador {

struct PooledConnection {
  std::int64_t id = 0;
  NodeId endpoint = kNoNode;
  std::int64_t owner = 0;     // the worker or client session that can use it
  std::int64_t requests = 0;  // that it has carried
  bool is_half_open = false;  // the endpoint's machine has rebooted; the proxy cannot know that
  Instant idle_since = {};

  // The server has shown that it supports reuse.
  bool is_proven() const { return requests > 1; }
};

void record_closed(Context& ctx, const PooledConnection& connection, CloseReason reason);

class IdleConnections {
 public:
  using Filter = std::function<bool(const PooledConnection&)>;

  explicit IdleConnections(const ParameterValues& values);

  void put(Context& ctx, PooledConnection connection);
  std::optional<PooledConnection> take(NodeId endpoint, const Filter& fits);
  // Reports a change in the number of the endpoint's connections that are in use. The purge follows that number.
  void add_demand(NodeId endpoint, std::int64_t change);

  void close(Context& ctx, NodeId endpoint, CloseReason reason, const Filter& matches);
  void close_owned(Context& ctx, std::int64_t owner);
  void mark_half_open(NodeId endpoint);
  // Returns false if the timer belongs to another component.
  bool on_timer(Context& ctx, TimerId timer);

 private:
  struct Host {
    std::deque<PooledConnection> idle;  // oldest first
    std::int64_t used = 0;
    std::int64_t peak = 0;  // of `used` since the last purge
    std::int64_t need = 0;  // a peak that decays with each purge
    TimerId idle_timer, purge_timer;
  };

  void evict_beyond_limit(Context& ctx, std::int64_t owner);
  void expire(Context& ctx, NodeId endpoint);
  void purge(Context& ctx, NodeId endpoint);
  TimerId set_timer(Context& ctx, Name what, Duration after, NodeId endpoint);

  const Duration timeout_;
  const bool takes_oldest_;
  std::optional<std::int64_t> limit_;  // for each owner
  std::optional<Duration> purge_interval_;

  std::map<NodeId, Host> hosts_;
  std::map<std::uint64_t, NodeId> timers_;
};

}  // namespace orrery::ambassador
