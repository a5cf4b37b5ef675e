// A proxy's connections to its endpoints, by default after Envoy's HTTP/1.1 connection pool. A connection carries one
// request at a time. A request takes an idle connection, or waits while the pool opens one.
//
//   connecting (connector.h) --> busy <--> idle (idle_connections.h) --> closed
//
// A connection is also closed when its request is cancelled, and after its last permitted request.
//
// Deviation: idle connections do not count towards `limits.connections`.
#pragma once

#include <deque>
#include <map>
#include <optional>

#include "base/core/context.h"
#include "base/core/parameters.h"
#include "parts/calls/caller.h"
#include "parts/protocol/connection_close.h"
#include "patterns/ambassador/client_sessions.h"
#include "patterns/ambassador/connector.h"
#include "patterns/ambassador/idle_connections.h"

namespace orrery::ambassador {

// The time limit for opening a connection, given the proxy's settings and the `connect_timeout` of its call.
Duration pool_connect_timeout(const ParameterValues& values, std::optional<Duration> of_call);

class ConnectionPool final : private Connector::Owner {
 public:
  // `certificate` is the proxy's current one. It and the values outlive the pool.
  ConnectionPool(const ParameterValues& values, const Certificate& certificate);

  // A client's request arrives, and ends. `is_awaited`: the client has not timed out.
  ClientSession begin_request(Context& ctx, NodeId client);
  void end_request(Context& ctx, NodeId client, ClientSession session, bool is_awaited);

  // Returns true if the try gets an idle connection. Otherwise a result follows. Processes share no connections.
  bool acquire(Context& ctx, const ConnectionRequest& request, ClientSession session, std::size_t process);
  // The try must have a connection.
  void send(Context& ctx, ServiceCall call);
  // The response has arrived: the connection can be reused.
  void release(Context& ctx, const ReturnAddress& request);
  // The proxy no longer waits for the response. Does nothing for a request that was released.
  void cancel(Context& ctx, NodeId endpoint, const ReturnAddress& request);
  // Closes the idle connections to an endpoint that has left the endpoint list.
  void drain(Context& ctx, NodeId endpoint);
  // The number of requests that wait for a connection.
  std::int64_t pending(NodeId endpoint) const {
    const auto host = hosts_.find(endpoint);
    return host == hosts_.end() ? 0 : std::ssize(host->second.pending);
  }

  // After each of these and after `release`, the owner must pass all results on to the callers.
  void on_reply(Context& ctx, const HandshakeReply& reply) { connector_.on_reply(ctx, reply); }
  void on_close(Context& ctx, NodeId peer, const ConnectionClose& close);
  void on_reset(Context& ctx, NodeId peer);
  // Returns false if the timer is not the pool's.
  bool on_timer(Context& ctx, TimerId timer) { return connector_.on_timer(ctx, timer) || idle_.on_timer(ctx, timer); }
  std::optional<ConnectionResult> next_result();

 private:
  enum class Sharing : std::uint8_t { always, aggressive, safe, never };
  struct User {
    ReturnAddress address;
    OperationNumber operation = 0;
    std::int64_t owner = 0;    // PooledConnection::owner
    bool is_first = false;     // of its client's session
    std::int64_t opening = 0;  // the connection that was begun for it
  };
  struct Busy {
    User user;
    PooledConnection connection;
  };
  struct Host {
    std::deque<User> pending;
    std::size_t connecting = 0;  // at least one for each pending request
  };
  using RequestId = std::pair<std::uint32_t, std::int64_t>;
  static RequestId id_of(const ReturnAddress& request) { return {request.caller, request.number}; }
  static Sharing sharing_named(std::string_view word);

  void on_open(Context& ctx, NodeId endpoint, std::int64_t id) override;
  void on_connect_error(Context& ctx, NodeId endpoint, std::int64_t id, ConnectError error) override;
  bool may_use(const User& user, const PooledConnection& connection) const;
  void assign(const User& user, PooledConnection connection);
  std::optional<Busy> take_busy(const ReturnAddress& request);
  void offer(Context& ctx, const PooledConnection& connection);
  void break_busy(Context& ctx, CloseReason reason, const IdleConnections::Filter& matches);
  void expire_sessions(Context& ctx, NodeId client, Duration timeout);

  const ParameterValues& values_;
  const std::int64_t requests_max_;  // per connection; 0: no limit
  const Sharing sharing_;
  const bool has_shared_queue_, grants_attempt_;
  const Duration session_timeout_;

  Connector connector_;
  IdleConnections idle_;
  ClientSessions sessions_;
  std::map<NodeId, Host> hosts_;
  std::map<RequestId, Busy> busy_;
  std::deque<ConnectionResult> results_;
};

}  // namespace orrery::ambassador
