#include "patterns/ambassador/connector.h"

#include <algorithm>

#include "parts/calls/connect_timer.h"
#include "parts/calls/held_connections.h"
#include "parts/protocol/stretched.h"
#include "parts/protocol/timer_key.h"

namespace orrery::ambassador {

namespace {

constexpr Name kHandshakeComputed{"tls-handshake"};
// The network has the same bound, so that a caller that reconnects at once cannot stop the clock.
constexpr Duration kLeastRefusalTime = Duration::milliseconds(1);

// Round trips of a full handshake (RFC 5246, section 7.3; RFC 8446, section 2).
std::int64_t tls_round_trips(const ParameterValues& values) { return values.word("tls.version") == "1.2" ? 2 : 1; }

}  // namespace

Connector::Connector(const ParameterValues& values, const Certificate& certificate, Owner& owner)
    : security_(!values.has("tls")                    ? Security::plain
                : values.word("tls.mode") == "mutual" ? Security::mutual_tls
                                                      : Security::tls),
      tls_rounds_(tls_round_trips(values)),
      handshake_time_(values.distribution("tls.handshake_time")),
      certificate_(certificate),
      owner_(owner) {}

// Ids follow the clock, so that a message from before a restart matches no connection.
std::int64_t Connector::connect(Context& ctx, NodeId endpoint, Duration timeout) {
  const Instant now = ctx.clock();
  last_id_ = std::max(last_id_ + 1, now.nanoseconds());
  connecting_[last_id_] = {endpoint, now, now + timeout, TcpConnect(now, timeout)};
  send_syn(ctx, last_id_);
  return last_id_;
}

void Connector::send_syn(Context& ctx, std::int64_t id) {
  Connecting& connecting = connecting_.at(id);
  const auto [reply, wait] = connecting.tcp.send(ctx, connecting.endpoint);
  const Duration least = reply == TcpConnect::Reply::refused ? kLeastRefusalTime : Duration();
  connecting.reply = reply;
  connecting.timer = set_timer(ctx, calls::kConnectTimer, std::max(wait, least), id);
}

void Connector::on_tcp_timer(Context& ctx, std::int64_t id) {
  Connecting& connecting = connecting_.at(id);
  if (connecting.reply == TcpConnect::Reply::refused) return fail(ctx, id, ConnectError::reset);
  if (connecting.reply == TcpConnect::Reply::none)
    return connecting.tcp.has_timed_out(ctx.clock()) ? fail(ctx, id, ConnectError::timeout) : send_syn(ctx, id);
  if (security_ == Security::plain) return open(ctx, id);
  connecting.timer = set_timer(ctx, calls::kConnectTimer, std::max(Duration(), connecting.until - ctx.clock()), id);
  send_next_round(ctx, id);
}

void Connector::send_next_round(Context& ctx, std::int64_t id) {
  Connecting& connecting = connecting_.at(id);
  Handshake handshake{id, ++connecting.round};
  if (security_ == Security::mutual_tls && connecting.round == tls_rounds_) handshake.certificate = certificate_;
  ctx.send(connecting.endpoint, handshake);
}

void Connector::on_reply(Context& ctx, const HandshakeReply& reply) {
  const std::int64_t id = reply.connection;
  if (!connecting_.contains(id)) return;
  if (!reply.certificate.is_valid_at(ctx.clock())) return fail(ctx, id, ConnectError::server_certificate);
  if (!reply.is_accepted) return fail(ctx, id, ConnectError::client_certificate);
  Connecting& connecting = connecting_.at(id);
  if (connecting.round < tls_rounds_) return send_next_round(ctx, id);
  const Duration time = handshake_time_.sample_duration(ctx.random(kHandshakeComputed));
  connecting.computation = ctx.set_work_timer(kHandshakeComputed, stretched(time, ctx.service_slowness()));
  timers_[table_key(connecting.computation)] = id;
}

bool Connector::on_timer(Context& ctx, TimerId timer) {
  const auto due = timers_.extract(table_key(timer));
  if (due.empty()) return false;
  const std::int64_t id = due.mapped();
  if (connecting_.at(id).round == 0)
    on_tcp_timer(ctx, id);
  else if (timer == connecting_.at(id).computation)
    open(ctx, id);
  else
    fail(ctx, id, ConnectError::timeout);
  return true;
}

void Connector::on_reset(Context& ctx, NodeId peer) {
  for (auto next = connecting_.begin(); next != connecting_.end();)
    if (const auto& [id, connecting] = *next++; connecting.endpoint == peer && connecting.round > 0)
      fail(ctx, id, ConnectError::reset);
}

void Connector::abort(Context& ctx, std::int64_t id) {
  const Connecting& connecting = connecting_.at(id);
  for (const TimerId timer : {connecting.timer, connecting.computation})
    if (timers_.erase(table_key(timer)) > 0) ctx.cancel_timer(timer);
  connecting_.erase(id);
}

void Connector::open(Context& ctx, std::int64_t id) {
  const Connecting opened = connecting_.at(id);
  if (ctx.limits_connections(opened.endpoint) && hold_connections(ctx, opened.endpoint, id, 1) == 0)
    return fail(ctx, id, ConnectError::server_full);
  abort(ctx, id);
  ctx.record(kConnectionOpened,
             {.endpoint = opened.endpoint, .connect_time = ctx.clock() - opened.began, .security = security_});
  owner_.on_open(ctx, opened.endpoint, id);
}

void Connector::fail(Context& ctx, std::int64_t id, ConnectError error) {
  const NodeId endpoint = connecting_.at(id).endpoint;
  abort(ctx, id);
  ctx.record(kConnectFailed, {.endpoint = endpoint, .error = error});
  owner_.on_connect_error(ctx, endpoint, id, error);
}

TimerId Connector::set_timer(Context& ctx, Name what, Duration after, std::int64_t id) {
  const TimerId timer = ctx.set_timer(what, after);
  timers_[table_key(timer)] = id;
  return timer;
}

}  // namespace orrery::ambassador
