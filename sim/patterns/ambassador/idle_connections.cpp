#include "patterns/ambassador/idle_connections.h"

#include <algorithm>

#include "parts/calls/held_connections.h"
#include "parts/protocol/timer_key.h"

namespace orrery::ambassador {

namespace {

constexpr Name kIdleTimeout{"idle-timeout"}, kPoolPurge{"pool-purge"};

}  // namespace

void record_closed(Context& ctx, const PooledConnection& connection, CloseReason reason) {
  ctx.record(kConnectionClosed, {.endpoint = connection.endpoint, .reason = reason});
  if (ctx.limits_connections(connection.endpoint)) hold_connections(ctx, connection.endpoint, connection.id, 0);
}

IdleConnections::IdleConnections(const ParameterValues& values)
    : timeout_(values.duration("connection_pool.idle_timeout")),
      takes_oldest_(values.word("connection_pool.order") == "fifo") {
  if (values.has("connection_pool.max_idle")) limit_ = values.integer("connection_pool.max_idle");
  if (values.has("connection_pool.purge_interval")) purge_interval_ = values.duration("connection_pool.purge_interval");
}

void IdleConnections::put(Context& ctx, PooledConnection connection) {
  const NodeId endpoint = connection.endpoint;
  Host& host = hosts_[endpoint];
  if (purge_interval_ && !host.idle.empty() && host.used + std::ssize(host.idle) >= host.need)
    return record_closed(ctx, connection, CloseReason::surplus);
  connection.idle_since = ctx.clock();
  host.idle.push_back(connection);
  if (host.idle_timer == TimerId{}) host.idle_timer = set_timer(ctx, kIdleTimeout, timeout_, endpoint);
  if (purge_interval_ && host.purge_timer == TimerId{})
    host.purge_timer = set_timer(ctx, kPoolPurge, *purge_interval_, endpoint);
  if (limit_) evict_beyond_limit(ctx, connection.owner);
}

void IdleConnections::evict_beyond_limit(Context& ctx, std::int64_t owner) {
  std::int64_t count = 0;
  PooledConnection oldest{.idle_since = Instant::max()};
  for (const auto& [endpoint, host] : hosts_)
    for (const PooledConnection& connection : host.idle) {
      if (connection.owner != owner) continue;
      ++count;
      if (connection.idle_since < oldest.idle_since) oldest = connection;
    }
  if (count > limit_)
    close(ctx, oldest.endpoint, CloseReason::surplus, [&](const PooledConnection& one) { return one.id == oldest.id; });
}

std::optional<PooledConnection> IdleConnections::take(NodeId endpoint, const Filter& fits) {
  std::deque<PooledConnection>& idle = hosts_[endpoint].idle;
  for (std::ptrdiff_t n = 0; n < std::ssize(idle); ++n) {
    const auto candidate = takes_oldest_ ? idle.begin() + n : idle.end() - 1 - n;
    if (!fits(*candidate)) continue;
    const PooledConnection taken = *candidate;
    idle.erase(candidate);
    return taken;
  }
  return std::nullopt;
}

void IdleConnections::add_demand(NodeId endpoint, std::int64_t change) {
  Host& host = hosts_[endpoint];
  host.used += change;
  host.peak = std::max(host.peak, host.used);
  host.need = std::max(host.need, host.used);
}

void IdleConnections::close(Context& ctx, NodeId endpoint, CloseReason reason, const Filter& matches) {
  const auto host = hosts_.find(endpoint);
  if (host == hosts_.end()) return;
  for (const PooledConnection& connection : host->second.idle)
    if (matches(connection)) record_closed(ctx, connection, reason);
  std::erase_if(host->second.idle, matches);
}

void IdleConnections::close_owned(Context& ctx, std::int64_t owner) {
  for (const auto& [endpoint, host] : hosts_)
    close(ctx, endpoint, CloseReason::client_left, [&](const PooledConnection& one) { return one.owner == owner; });
}

void IdleConnections::mark_half_open(NodeId endpoint) {
  for (PooledConnection& connection : hosts_[endpoint].idle) connection.is_half_open = true;
}

bool IdleConnections::on_timer(Context& ctx, TimerId timer) {
  const auto due = timers_.extract(table_key(timer));
  if (due.empty()) return false;
  if (timer == hosts_[due.mapped()].idle_timer)
    expire(ctx, due.mapped());
  else
    purge(ctx, due.mapped());
  return true;
}

// Each endpoint has one timer, so that reusing a connection sets none.
void IdleConnections::expire(Context& ctx, NodeId endpoint) {
  Host& host = hosts_[endpoint];
  host.idle_timer = {};
  for (; !host.idle.empty(); host.idle.pop_front()) {
    if (const Duration left = host.idle.front().idle_since + timeout_ - ctx.clock(); left > Duration()) {
      host.idle_timer = set_timer(ctx, kIdleTimeout, left, endpoint);
      return;
    }
    record_closed(ctx, host.idle.front(), CloseReason::idle);
  }
}

// HAProxy closes half of the surplus, rounded up, and one more.
void IdleConnections::purge(Context& ctx, NodeId endpoint) {
  Host& host = hosts_[endpoint];
  host.purge_timer = {};
  if (host.idle.empty()) return;
  const std::int64_t surplus = host.used + std::ssize(host.idle) - host.need;
  host.need = (host.need + host.peak) / 2;
  host.peak = host.used;
  for (std::int64_t n = surplus > 0 ? ((surplus + 1) / 2) + 1 : 0; n > 0 && !host.idle.empty(); --n) {
    record_closed(ctx, host.idle.front(), CloseReason::surplus);
    host.idle.pop_front();
  }
  if (purge_interval_ && !host.idle.empty()) host.purge_timer = set_timer(ctx, kPoolPurge, *purge_interval_, endpoint);
}

TimerId IdleConnections::set_timer(Context& ctx, Name what, Duration after, NodeId endpoint) {
  const TimerId timer = ctx.set_timer(what, after);
  timers_[table_key(timer)] = endpoint;
  return timer;
}

}  // namespace orrery::ambassador
