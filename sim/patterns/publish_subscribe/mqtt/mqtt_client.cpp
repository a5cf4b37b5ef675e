#include "patterns/publish_subscribe/mqtt/mqtt_client.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "patterns/publish_subscribe/broker_events.h"
#include "patterns/publish_subscribe/mqtt/mqtt_events.h"
#include "patterns/publish_subscribe/mqtt/topic_filter.h"
#include "services/clients/client_events.h"
#include "services/clients/workload.h"
#include "services/protocol/service_events.h"

namespace orrery {

using namespace pubsub;

namespace {

constexpr Name kConnectionDue{"connection-due"};  // a ping, or the next attempt to connect
constexpr std::int64_t kSaysOffline = 0, kSaysOnline = 1;
constexpr Duration kConnectPatienceMax = Duration::seconds(30);  // Paho's connection timeout
constexpr PacketId kPacketIdMax = 65535;
constexpr Name kAnnounce{"announce"};

}  // namespace

const Parameters MqttClient::parameters{
    {"connects_to", ParameterType::group_name, "", "mqtt-broker", "MQTT broker to connect to"},
    {"topic", ParameterType::text, "none", "",
     "Topic to publish to, in which `{n}` stands for the client's instance number. If unset, the client does not "
     "publish"},
    {"arrivals", ParameterType::form, "poisson rate=1/s", "",
     "Arrival process that determines when the client publishes to its topic", &arrival_forms},
    {"retain", ParameterType::boolean, "false", "",
     "Whether the broker retains the last message on the client's topic and sends it to each new subscriber"},
    {"filter", ParameterType::text, "none", "",
     "Topics to subscribe to. In home/+/door, + matches one level of a topic name; in home/#, # matches all remaining "
     "levels. Clients that use $share/group/jobs divide the messages of the topic jobs. If unset, the client does not "
     "subscribe"},
    {"qos", ParameterType::integer, "1", "0..2",
     "Quality of service between client and broker. 0: at most once; 1: at least once; 2: exactly once"},
    {"clean_start", ParameterType::boolean, "false", "",
     "Whether the client discards its previous session (the subscriptions and messages that the broker stores for it) "
     "each time it connects (MQTT's Clean Start)"},
    {"session_expiry", ParameterType::duration, "0ms", "0ms..8760h",
     "Time for which the broker stores the client's subscriptions and messages after a disconnect. With 0ms, the "
     "session ends with the connection"},
    {"receive_maximum", ParameterType::integer, "20", "1..65535",
     "Maximum number of messages that the broker sends to the client without waiting for an acknowledgement; applies "
     "to `qos` 1 and 2 (Mosquitto's max_inflight_messages: 20)"},
    {"keep_alive", ParameterType::duration, "60s", "1ms..18h",
     "Interval between the client's pings; the broker disconnects a client that is silent for 1.5 intervals"},
    {"reconnect_after", ParameterType::duration, "1s", "1ms..1h",
     "Delay before the client reconnects after losing its connection"},
    {"client_id", ParameterType::choice, "own", "own|shared|new",
     "MQTT client ID. own: a stable ID per instance; shared: one ID for all instances; new: a fresh ID after each "
     "restart"},
    {"announces", ParameterType::boolean, "false", "",
     "Whether the client publishes its status instead of regular messages. It publishes 'online' on connecting. If the "
     "connection is lost, the broker publishes 'offline' for it (MQTT's last will)"},
    {"will_delay", ParameterType::duration, "0ms", "0ms..24h",
     "Time that the broker waits after losing a client's connection before it publishes the client's last will, a "
     "message that reports the client offline (MQTT's Will Delay Interval)"},
};
const std::vector<Field> MqttClient::fields{kConnection, kAnnounced};
const std::vector<DomainEvent> MqttClient::events{kMessageBegun, service::kEffectApplied, client::kRetried};

std::unique_ptr<Node> MqttClient::make(const ParameterValues& values) { return std::make_unique<MqttClient>(values); }

std::string MqttClient::contradiction(const ParameterValues& values) {
  const std::string &topic = values.word("topic"), &filter = values.word("filter");
  if (topic == "none" && filter == "none")
    return "an mqtt-client requires a topic to publish to, a filter to subscribe to, or both";
  if (topic != "none" && !is_valid_topic(topic))
    return fmt::format("topic: '{}' must not be empty or contain the wildcards + and #", topic);
  if (filter != "none" && !is_valid_filter(filter))
    return fmt::format("filter: '{}' is invalid: + must be a whole level, and # must be the whole last level", filter);
  if (values.boolean("retain") && topic == "none") return "retain requires a topic";
  if (values.boolean("announces") && topic == "none") return "announces requires a topic";
  return {};
}

MqttClient::MqttClient(const ParameterValues& values)
    : values_(values),
      topic_(values.word("topic")),
      filter_(values.word("filter")),
      qos_(static_cast<std::int32_t>(values.integer("qos"))),
      keep_alive_(values.duration("keep_alive")),
      reconnect_after_(values.duration("reconnect_after")) {
  const bool publishes = topic_ != "none" && !values.boolean("announces");
  if (publishes) arrivals_.emplace(values.form("arrivals"));
}

void MqttClient::on_start(Context& ctx) {
  broker_ = ctx.group(values_.word("connects_to")).front();
  const std::string& name = values_.word("client_id");
  client_ = name == "shared" ? index(ctx.peers().front()) : index(ctx.self());
  if (name == "new") client_ += (ctx.clock().nanoseconds() / 1'000'000 + 1) << 32;
  connection_ = ctx.clock().nanoseconds();
  serial_ = ctx.clock().nanoseconds();
  if (arrivals_) await_arrival(ctx);
  connect(ctx);
}

void MqttClient::connect(Context& ctx) {
  is_connected_ = is_heard_ = false;
  ctx.expose(kConnection, kConnecting);
  MqttConnect connect{client_, ++connection_, keep_alive_, {}};
  connect.how = {values_.boolean("clean_start"),
                 values_.duration("session_expiry"),
                 static_cast<std::int32_t>(values_.integer("receive_maximum")),
                 {}};
  if (values_.boolean("announces"))
    connect.how.will = MqttSessions::Will{announcement(ctx, false), values_.duration("will_delay")};
  ctx.send(broker_, std::move(connect));
  ctx.reset_timer(connection_timer_, kConnectionDue, std::max(reconnect_after_, Duration::seconds(1)) + patience_);
}

Publication MqttClient::announcement(Context& ctx, bool is_online) const {
  Publication said;
  said.topic = topic_;
  if (const std::size_t at = said.topic.find("{n}"); at != std::string::npos)
    said.topic.replace(at, 3, std::to_string(ctx.position() + 1));
  said.message.what = kAnnounce;
  said.message.value = is_online ? kSaysOnline : kSaysOffline;
  said.qos = 1;
  said.retain = true;
  return said;
}

void MqttClient::on_message(Context& ctx, const Envelope& envelope) {
  match(
      envelope,  //
      [&](const MqttConnack& connack) { on_connack(ctx, connack); },
      [&](const MqttPublish& publish) {
        if (publish.connection == connection_) on_publish(ctx, publish);
      },
      [&](const MqttAck& ack) {
        if (ack.connection == connection_) on_ack(ctx, ack);
      },
      [&](const MqttPong&) { is_heard_ = true; },
      [&](const MqttDisconnect& disconnect) {
        if (disconnect.connection == connection_ && is_connected_)
          retry_later(ctx, disconnect.is_taken_over ? kDisplaced : kConnecting);
      });
}

void MqttClient::retry_later(Context& ctx, const Word& why) {
  is_connected_ = false;
  ctx.expose(kConnection, why);
  ctx.reset_timer(connection_timer_, kConnectionDue, reconnect_after_);
}

// An attempt that was given up may have begun a new session, which the next attempt finds present.
void MqttClient::on_connack(Context& ctx, const MqttConnack& connack) {
  if (!connack.session_present) {
    received_.clear();
    is_subscribed_ = false;
  }
  const bool is_late = connack.connection != connection_;
  patience_ = is_late ? std::min(patience_ + Duration::seconds(1), kConnectPatienceMax) : Duration();
  if (is_late) return;
  is_connected_ = is_heard_ = true;
  ctx.expose(kConnection, kConnected);
  ctx.reset_timer(connection_timer_, kConnectionDue, keep_alive_);
  if (filter_ != "none" && !is_subscribed_) ctx.send(broker_, MqttSubscribe{connection_, filter_, {.qos = qos_}});
  send_unacknowledged(ctx);
  if (values_.boolean("announces")) publish(ctx, announcement(ctx, true), 0);
}

// In the order of publishing (sections 4.4 and 4.6): the ids go round, and the oldest follows the latest.
void MqttClient::send_unacknowledged(Context& ctx) {
  auto next = sent_.upper_bound(last_id_);
  for (std::size_t left = sent_.size(); left > 0; --left) {
    if (next == sent_.end()) next = sent_.begin();
    auto& [id, one] = *next++;
    if (one.is_released) {
      ctx.send(broker_, MqttAck{connection_, MqttAck::Kind::pubrel, id});
      continue;
    }
    if (++one.attempts > 1 && one.operation != 0) ctx.record(client::kRetried, broker_, one.operation, one.attempts);
    ctx.send(broker_, MqttPublish{connection_, id, one.publication->qos, one.attempts > 1, false, one.publication});
  }
}

void MqttClient::on_timer(Context& ctx, TimerId timer) {
  if (timer == arrival_) {
    await_arrival(ctx);
    Publication publication;
    publication.topic = announcement(ctx, true).topic;
    publication.qos = qos_;
    publication.retain = values_.boolean("retain");
    publication.message = {.what = kPublish, .key = static_cast<std::int64_t>(ctx.position()) + 1, .value = ++serial_};
    const OperationNumber operation = ctx.invoke(kPublish, publication.message.key, serial_);
    publication.message.origin = {ctx.self(), operation, 0};
    publication.message.effect = idempotency_key(publication.message.origin);
    publish(ctx, std::move(publication), operation);
  } else if (timer == connection_timer_) {
    // Nothing came since the last ping: the connection is dead.
    if (!is_connected_ || !std::exchange(is_heard_, false)) return connect(ctx);
    ctx.send(broker_, MqttPing{connection_});
    connection_timer_ = ctx.set_timer(kConnectionDue, keep_alive_);
  }
}

void MqttClient::on_reset(Context& ctx, NodeId peer) {
  if (peer == broker_) retry_later(ctx, kConnecting);
}

void MqttClient::await_arrival(Context& ctx) {
  arrival_ = ctx.set_timer(client::kArrival, arrivals_->next(ctx.random(workload::kArrival), ctx.load()));
}

void MqttClient::publish(Context& ctx, Publication publication, OperationNumber operation) {
  const auto shared = std::make_shared<const Publication>(std::move(publication));
  if (shared->qos == 0) {
    if (is_connected_) ctx.send(broker_, MqttPublish{connection_, 0, 0, false, false, shared});
    return ctx.complete(operation, is_connected_ ? Outcome::ok : Outcome::failed);
  }
  if (sent_.size() == kPacketIdMax) {
    if (operation != 0) ctx.complete(operation, Outcome::failed);
    return;
  }
  do last_id_ = last_id_ == kPacketIdMax ? PacketId{1} : static_cast<PacketId>(last_id_ + 1);
  while (sent_.contains(last_id_));
  sent_[last_id_] = {.publication = shared, .operation = operation, .attempts = is_connected_ ? 1 : 0};
  if (is_connected_) ctx.send(broker_, MqttPublish{connection_, last_id_, shared->qos, false, false, shared});
}

void MqttClient::on_publish(Context& ctx, const MqttPublish& publish) {
  const StoredEvent& message = publish.publication->message;
  const bool is_known = publish.qos == 2 && !is_new(publish.id);
  if (message.what == kAnnounce) {
    ctx.expose(kAnnounced, message.value == kSaysOnline ? kOnline : kOffline);
  } else if (!is_known) {
    ctx.record(kMessageBegun, message.origin.client, message.origin.operation, 0, index(message.origin.client));
    ctx.record(service::kEffectApplied, message.origin.client, message.origin.operation,
               idempotency_key(message.effect, client_), index(message.origin.client));
  }
  if (publish.qos == 1) acknowledge(ctx, MqttAck::Kind::puback, publish.id);
  if (publish.qos == 2) acknowledge(ctx, MqttAck::Kind::pubrec, publish.id);
}

void MqttClient::acknowledge(Context& ctx, MqttAck::Kind kind, PacketId id) {
  ctx.send(broker_, MqttAck{connection_, kind, id});
}

void MqttClient::on_ack(Context& ctx, const MqttAck& ack) {
  if (ack.kind == MqttAck::Kind::suback) {
    is_subscribed_ = true;
    return;
  }
  if (ack.kind == MqttAck::Kind::pubrel) {
    received_.erase(ack.id);
    return acknowledge(ctx, MqttAck::Kind::pubcomp, ack.id);
  }
  const auto found = sent_.find(ack.id);
  if (found == sent_.end()) return;
  if (ack.kind == MqttAck::Kind::pubrec) {
    found->second.is_released = true;
    return acknowledge(ctx, MqttAck::Kind::pubrel, ack.id);
  }
  const OperationNumber operation = found->second.operation;
  sent_.erase(found);
  if (operation != 0) ctx.complete(operation, Outcome::ok);
}

}  // namespace orrery
