#include "patterns/ambassador/connection_pool.h"

#include <algorithm>
#include <utility>

#include "parts/calls/call_events.h"

namespace orrery::ambassador {

Duration pool_connect_timeout(const ParameterValues& values, std::optional<Duration> of_call) {
  if (!values.has("connection_pool.connect_timeout")) return of_call.value_or(Duration::seconds(5));
  return std::min(values.duration("connection_pool.connect_timeout"), of_call.value_or(Duration::max()));
}

ConnectionPool::Sharing ConnectionPool::sharing_named(std::string_view word) {
  if (word == "always") return Sharing::always;
  if (word == "aggressive") return Sharing::aggressive;
  return word == "safe" ? Sharing::safe : Sharing::never;
}

ConnectionPool::ConnectionPool(const ParameterValues& values, const Certificate& certificate)
    : values_(values),
      requests_max_(values.integer("connection_pool.max_requests_per_connection")),
      sharing_(sharing_named(values.word("connection_pool.sharing"))),
      has_shared_queue_(values.word("connection_pool.wait_for") == "any"),
      grants_attempt_(values.boolean("connection_pool.extra_attempt")),
      session_timeout_(values.has("idle_timeout") ? values.duration("idle_timeout") : Duration::max()),
      connector_(values, certificate, *this),
      idle_(values) {}

ClientSession ConnectionPool::begin_request(Context& ctx, NodeId client) {
  expire_sessions(ctx, client, session_timeout_);
  return sessions_.take(client);
}

void ConnectionPool::end_request(Context& ctx, NodeId client, ClientSession session, bool is_awaited) {
  if (is_awaited) return sessions_.put(client, session, ctx.clock());
  if (sharing_ == Sharing::never) idle_.close_owned(ctx, session.id);
}

void ConnectionPool::expire_sessions(Context& ctx, NodeId client, Duration timeout) {
  for (const std::int64_t session : sessions_.expire(client, timeout, ctx.clock()))
    if (sharing_ == Sharing::never) idle_.close_owned(ctx, session);
}

bool ConnectionPool::acquire(Context& ctx, const ConnectionRequest& request, ClientSession session,
                             std::size_t process) {
  const auto worker = static_cast<std::int64_t>(process);
  User user{request.address, request.operation, sharing_ == Sharing::never ? session.id : worker, session.is_new};
  if (const auto idle = idle_.take(request.instance, [&](const PooledConnection& one) { return may_use(user, one); })) {
    assign(user, *idle);
    return true;
  }
  Host& host = hosts_[request.instance];
  if (host.connecting <= host.pending.size()) {
    ++host.connecting;
    user.opening = connector_.connect(ctx, request.instance, pool_connect_timeout(values_, request.timeout));
  }
  host.pending.push_back(user);
  return false;
}

bool ConnectionPool::may_use(const User& user, const PooledConnection& connection) const {
  if (connection.requests == 0) return true;
  if (connection.owner != user.owner) return false;
  if (user.is_first && sharing_ == Sharing::aggressive) return connection.is_proven();
  return !user.is_first || sharing_ != Sharing::safe;
}

void ConnectionPool::assign(const User& user, PooledConnection connection) {
  ++connection.requests;
  connection.owner = user.owner;
  busy_[id_of(user.address)] = {user, connection};
  idle_.add_demand(connection.endpoint, 1);
}

std::optional<ConnectionPool::Busy> ConnectionPool::take_busy(const ReturnAddress& request) {
  const auto busy = busy_.extract(id_of(request));
  if (busy.empty()) return std::nullopt;
  idle_.add_demand(busy.mapped().connection.endpoint, -1);
  return busy.mapped();
}

void ConnectionPool::send(Context& ctx, ServiceCall call) {
  const PooledConnection& connection = busy_.at(id_of(call.from)).connection;
  call.from.connection = connection.id;
  if (connection.requests > 1) call.connection_use = ConnectionUse::reused;
  if (connection.is_half_open) call.connection_use = ConnectionUse::half_open;
  ctx.send(connection.endpoint, call);
}

void ConnectionPool::release(Context& ctx, const ReturnAddress& request) {
  const std::optional<Busy> busy = take_busy(request);
  if (!busy) return;
  if (busy->connection.requests == requests_max_)
    return record_closed(ctx, busy->connection, CloseReason::request_limit);
  offer(ctx, busy->connection);
}

void ConnectionPool::cancel(Context& ctx, NodeId endpoint, const ReturnAddress& request) {
  if (const auto busy = take_busy(request)) return record_closed(ctx, busy->connection, CloseReason::abandoned);
  Host& host = hosts_[endpoint];
  const auto user = std::ranges::find(host.pending, id_of(request), [](const User& one) { return id_of(one.address); });
  if (user == host.pending.end()) return;
  if (!has_shared_queue_) {
    connector_.abort(ctx, user->opening);
    --host.connecting;
  }
  host.pending.erase(user);
}

void ConnectionPool::offer(Context& ctx, const PooledConnection& connection) {
  std::deque<User>& pending = hosts_[connection.endpoint].pending;
  const auto user = std::ranges::find_if(pending, [&](const User& one) {
    return has_shared_queue_ ? may_use(one, connection) : one.opening == connection.id;
  });
  if (user == pending.end()) return idle_.put(ctx, connection);
  assign(*user, connection);
  results_.push_back({user->address});
  pending.erase(user);
}

void ConnectionPool::on_open(Context& ctx, NodeId endpoint, std::int64_t id) {
  --hosts_[endpoint].connecting;
  offer(ctx, {id, endpoint});
}

// In Envoy, one failed connection fails all requests that wait for that endpoint (purgePendingStreams).
void ConnectionPool::on_connect_error(Context& ctx, NodeId endpoint, std::int64_t id, ConnectError error) {
  Host& host = hosts_[endpoint];
  --host.connecting;
  const Failure failure = error == ConnectError::timeout ? Failure::connect_timeout : Failure::connect_failure;
  const auto fails = [&](const User& user) { return has_shared_queue_ || user.opening == id; };
  for (const User& user : host.pending) {
    if (!fails(user)) continue;
    if (error == ConnectError::server_full)
      ctx.record(calls::kTooManyConnections, {.target = endpoint, .operation = user.operation});
    results_.push_back({user.address, failure});
  }
  std::erase_if(host.pending, fails);
}

void ConnectionPool::on_close(Context& ctx, NodeId peer, const ConnectionClose& close) {
  const auto is_closed = [&](const PooledConnection& one) { return one.id == close.connection; };
  idle_.close(ctx, peer, CloseReason::by_server, is_closed);
  break_busy(ctx, CloseReason::by_server, is_closed);
}

void ConnectionPool::drain(Context& ctx, NodeId endpoint) {
  idle_.close(ctx, endpoint, CloseReason::unlisted, [](const PooledConnection&) { return true; });
}

// An idle connection sends nothing. So it cannot time out in a partition, and it does not notice a reboot.
void ConnectionPool::on_reset(Context& ctx, NodeId peer) {
  expire_sessions(ctx, peer, Duration());
  if (!hosts_.contains(peer)) return;
  const auto is_to_peer = [&](const PooledConnection& one) { return one.endpoint == peer; };
  connector_.on_reset(ctx, peer);
  break_busy(ctx, CloseReason::reset, is_to_peer);
  if (ctx.reset_cause() == ResetCause::reboot)
    idle_.mark_half_open(peer);
  else if (ctx.reset_cause() != ResetCause::timeout)
    idle_.close(ctx, peer, CloseReason::reset, is_to_peer);
}

// nginx 1.22.1, ngx_http_upstream_next: an error on a cached connection gives the request one more try.
void ConnectionPool::break_busy(Context& ctx, CloseReason reason, const IdleConnections::Filter& matches) {
  for (auto next = busy_.begin(); next != busy_.end();) {
    const auto [user, connection] = next++->second;
    if (!matches(connection)) continue;
    take_busy(user.address);
    record_closed(ctx, connection, reason);
    if (reason == CloseReason::by_server)
      ctx.record(
          kStaleConnection,
          {.endpoint = connection.endpoint, .operation = user.operation, .is_half_open = connection.is_half_open});
    const bool is_reused = connection.requests > 1, grants_attempt = is_reused && grants_attempt_;
    if (grants_attempt) ctx.record(kAttemptGranted, {.endpoint = connection.endpoint, .operation = user.operation});
    const Failure failure = ctx.was_refused() && !is_reused ? Failure::connect_failure : Failure::reset;
    const Name event = reason == CloseReason::by_server ? kStaleConnection.name : Name();
    results_.push_back({user.address, failure, grants_attempt, event, connection.is_half_open ? 1 : 0});
  }
}

std::optional<ConnectionResult> ConnectionPool::next_result() {
  if (results_.empty()) return std::nullopt;
  const ConnectionResult result = results_.front();
  results_.pop_front();
  return result;
}

}  // namespace orrery::ambassador
