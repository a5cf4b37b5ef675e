#include "parts/pubsub/mqtt/mqtt_connection.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "parts/calls/spans.h"
#include "parts/clients/client_events.h"
#include "parts/protocol/ticks.h"
#include "parts/pubsub/mqtt/mqtt_events.h"

namespace orrery::pubsub {

namespace {

constexpr Name kConnectionDue{"connection-due"};                 // a ping, or the next attempt to connect
constexpr Duration kConnectInterval = Duration::seconds(1);      // unless reconnect_after is longer
constexpr Duration kConnectPatienceMax = Duration::seconds(30);  // Paho's connection timeout

}  // namespace

void MqttConnection::start(Context& ctx, Settings settings) {
  settings_ = std::move(settings);
  id_ = {settings_.port, ctx.clock().nanoseconds()};
  backoff_ = {};
  connect(ctx);
}

void MqttConnection::connect(Context& ctx) {
  state_ = State::connecting;
  is_heard_ = false;
  owner_.on_state(ctx, kConnecting);
  ++id_.number;
  ctx.send(settings_.broker, MqttConnect{settings_.client, id_, settings_.keep_alive, settings_.session});
  ctx.reset_timer(timer_, kConnectionDue, std::max(settings_.reconnect_after, kConnectInterval) + patience_);
}

void MqttConnection::reconnect_later(Context& ctx, const Word& why) {
  state_ = State::waiting;
  owner_.on_state(ctx, why);
  const Duration first = settings_.reconnect_after;
  ctx.reset_timer(timer_, kConnectionDue, backoff_.next({first, std::max(first, kConnectInterval)}));
}

void MqttConnection::close(Context& ctx) {
  if (is_connected()) ctx.send(settings_.broker, MqttDisconnect{id_});
  state_ = State::closed;
  ctx.cancel_timer(timer_);
}

bool MqttConnection::on_message(Context& ctx, const Envelope& envelope) {
  if (envelope.from() != settings_.broker) return false;
  bool is_own = false;
  const auto accepts = [&](ConnectionId id) {
    is_own = id.port == id_.port;
    return is_own && !is_closed();
  };
  match(
      envelope,
      [&](const MqttConnack& connack) {
        if (accepts(connack.connection)) on_connack(ctx, connack);
      },
      [&](const MqttPublish& publish) {
        if (accepts(publish.connection) && publish.connection == id_) owner_.on_delivery(ctx, publish);
      },
      [&](const MqttAck& ack) {
        if (accepts(ack.connection) && ack.connection == id_) on_ack(ctx, ack);
      },
      [&](const MqttPong& pong) {
        if (accepts(pong.connection)) is_heard_ = true;
      },
      [&](const MqttDisconnect& disconnect) {
        if (accepts(disconnect.connection) && disconnect.connection == id_ && is_connected())
          reconnect_later(ctx, disconnect.is_taken_over ? kDisplaced : kConnecting);
      });
  return is_own;
}

bool MqttConnection::on_timer(Context& ctx, TimerId timer) {
  if (timer != timer_) return false;
  // Without a response to the last ping, the connection is dead.
  if (is_connected() && std::exchange(is_heard_, false)) {
    ctx.send(settings_.broker, MqttPing{id_});
    timer_ = ctx.set_timer(kConnectionDue, settings_.keep_alive);
  } else {
    connect(ctx);
  }
  return true;
}

void MqttConnection::on_reset(Context& ctx, NodeId peer) {
  if (peer == settings_.broker && (is_connected() || state_ == State::connecting)) reconnect_later(ctx, kConnecting);
}

// An attempt that was given up may have started a new session, which the next attempt finds present.
void MqttConnection::on_connack(Context& ctx, const MqttConnack& connack) {
  if (!connack.session_present) {
    owner_.on_session_lost();
    is_subscribed_ = false;
  }
  const bool is_late = connack.connection != id_;
  patience_ = is_late ? std::min(patience_ + Duration::seconds(1), kConnectPatienceMax) : Duration();
  if (is_late) return;
  state_ = State::connected;
  is_heard_ = true;
  backoff_ = {};
  owner_.on_state(ctx, kConnected);
  const Ticks pings = settings_.has_random_phase ? Ticks(settings_.keep_alive, ctx.random(kConnectionDue))
                                                 : Ticks(settings_.keep_alive, ctx.clock());
  ctx.reset_timer(timer_, kConnectionDue, pings.after(ctx.clock()) - ctx.clock());
  if (!settings_.filter.empty() && !is_subscribed_)
    ctx.send(settings_.broker, MqttSubscribe{id_, settings_.filter, {.qos = settings_.filter_qos}});
  send_unacknowledged(ctx);
  owner_.on_connected(ctx);
}

// In the order of publishing (sections 4.4 and 4.6): the ids wrap around, and the oldest follows the latest.
void MqttConnection::send_unacknowledged(Context& ctx) {
  auto next = sent_.upper_bound(last_id_);
  for (std::size_t left = sent_.size(); left > 0; --left) {
    if (next == sent_.end()) next = sent_.begin();
    auto& [id, one] = *next++;
    if (one.is_released) {
      send_ack(ctx, MqttAck::Kind::pubrel, id);
      continue;
    }
    const OperationNumber operation = one.publication->message.origin.operation;
    if (++one.attempts > 1 && operation != 0)
      ctx.record(client::kRetried, {.target = settings_.broker, .operation = operation, .attempt = one.attempts});
    log(ctx, one);
    ctx.send(settings_.broker, MqttPublish{id_, id, one.publication->qos, one.attempts > 1, false, one.publication});
  }
}

void MqttConnection::publish(Context& ctx, Publication publication, std::uint64_t ticket) {
  const auto shared = std::make_shared<const Publication>(std::move(publication));
  if (shared->qos == 0) {
    if (is_connected()) ctx.send(settings_.broker, MqttPublish{id_, 0, 0, false, false, shared});
    return owner_.on_published(ctx, ticket, is_connected() ? Outcome::ok : Outcome::failed);
  }
  if (is_full()) return owner_.on_published(ctx, ticket, Outcome::failed);
  do last_id_ = last_id_ == kPacketIdMax ? PacketId{1} : static_cast<PacketId>(last_id_ + 1);
  while (sent_.contains(last_id_));
  sent_[last_id_] = {.publication = shared, .ticket = ticket, .attempts = is_connected() ? 1 : 0};
  log(ctx, sent_[last_id_]);
  if (is_connected()) ctx.send(settings_.broker, MqttPublish{id_, last_id_, shared->qos, false, false, shared});
}

// A message is sent again only after its connection has broken.
void MqttConnection::log(const Context& ctx, Sent& sent) const {
  spans::end(ctx, sent.span, sent.attempts > 1 ? Span::End::reset : Span::End::ok);
  const bool is_sent = sent.attempts > 0;
  sent.span = spans::begin(ctx, sent.publication->message.origin.trace,
                           {is_sent ? Span::Role::attempt : Span::Role::wait, kNoNode, settings_.broker,
                            is_sent ? MqttPublish::name : spans::kSendBuffer,
                            static_cast<std::int32_t>(std::max<std::int64_t>(sent.attempts, 1)), sent.call,
                            Span::Need::required, Span::Form::protocol});
  if (sent.call == kNoSpan) sent.call = CallLog::id_of(sent.span);
}

void MqttConnection::acknowledge(Context& ctx, std::int32_t qos, PacketId id) {
  if (qos > 0 && is_connected()) send_ack(ctx, qos == 1 ? MqttAck::Kind::puback : MqttAck::Kind::pubrec, id);
}

void MqttConnection::send_ack(Context& ctx, MqttAck::Kind kind, PacketId id) const {
  ctx.send(settings_.broker, MqttAck{id_, kind, id});
}

void MqttConnection::on_ack(Context& ctx, const MqttAck& ack) {
  if (ack.kind == MqttAck::Kind::suback) {
    is_subscribed_ = true;
    return;
  }
  if (ack.kind == MqttAck::Kind::pubrel) {
    owner_.on_released(ack.id);
    return send_ack(ctx, MqttAck::Kind::pubcomp, ack.id);
  }
  const auto found = sent_.find(ack.id);
  if (found == sent_.end()) return;
  if (ack.kind == MqttAck::Kind::pubrec) {
    found->second.is_released = true;
    return send_ack(ctx, MqttAck::Kind::pubrel, ack.id);
  }
  const std::uint64_t ticket = found->second.ticket;
  spans::end(ctx, found->second.span);
  sent_.erase(found);
  owner_.on_published(ctx, ticket, Outcome::ok);
}

}  // namespace orrery::pubsub
