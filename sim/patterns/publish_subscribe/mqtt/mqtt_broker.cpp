#include "patterns/publish_subscribe/mqtt/mqtt_broker.h"

#include <algorithm>
#include <set>
#include <utility>

#include "parts/calls/spans.h"
#include "parts/data/journal.h"
#include "parts/kit/client_records.h"
#include "parts/kit/store_operations.h"
#include "parts/kit/system_graph.h"
#include "parts/protocol/reset_after.h"
#include "parts/protocol/service_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/mqtt/mqtt_adapters.h"
#include "parts/pubsub/mqtt/mqtt_events.h"
#include "parts/pubsub/publishing.h"

namespace orrery {

using namespace pubsub;

namespace {

constexpr Name kSessionsDue{"sessions-due"};  // a connection has been silent for too long, or a session or will is due

constexpr ClientId kRequestClient = -1;  // the publisher of what arrives as a request

}  // namespace

const Parameters MqttBroker::parameters{
    {"max_queued", ParameterType::integer, "1000", "0..1000000000",
     "Maximum number of messages waiting to be sent to one client; further messages are dropped. 0 means no limit. "
     "Counts only messages "
     "that need an acknowledgement, with `qos` 1 or 2. A connected client can also have `receive_maximum` messages in "
     "flight, and as many more waiting (Mosquitto's max_queued_messages: 1000)",
     against(harms::kLoss, "<max_queued*10>")},
    {"keep_alive_check", ParameterType::duration, "none", "1s..1h",
     "Interval at which the broker looks for clients that have been silent for more than 1.5 keep-alive intervals, "
     "counted in whole seconds (Mosquitto up to 2.0.20: 6s). The checks and the pings of its clients then have random "
     "phases. If unset, it notices a silent client at once"},
    {"persistence", ParameterType::boolean, "false", "",
     "Whether the broker saves sessions, their messages and retained messages to disk, and restores them when it "
     "restarts. It saves when it is stopped, and at each autosave. A crash returns to the latest save, which can lose "
     "and repeat messages of any QoS (Mosquitto's persistence: false)",
     against(harms::kLoss, "true")},
    {"autosave_interval", ParameterType::duration, "30min", "0ms..24h",
     "Interval between saves with `persistence`. With 0ms, the broker saves only when it is stopped (Mosquitto's "
     "autosave_interval: 1800s)",
     against(harms::kLoss, "1s")},
    {"autosave_on_changes", ParameterType::integer, "none", "1..1000000000",
     "Number of subscription changes, retained messages and queued messages after which the broker saves, instead of "
     "at an interval. With 1, it saves after each (Mosquitto's autosave_on_changes, with this number as "
     "autosave_interval)",
     against(harms::kLoss, "1")},
    reset_after_setting("15s"),
    {"disk.sync", ParameterType::distribution, "uniform 1ms..3ms", "0ms..1min",
     "Time to sync a save to disk, excluding the transfer of its bytes; requires `persistence`"},
};
const std::vector<DomainEvent> MqttBroker::events{
    kMessageStored,   kQueued,        kNotQueued,       kMessageForwarded,
    kClientConnected, kTakenOver,     kConnectionLost,  service::kErrorAnswered,
    kMessageReceived, kSessionsSaved, kSessionsRestored};

std::unique_ptr<Node> MqttBroker::make(const ParameterValues& values) { return std::make_unique<MqttBroker>(values); }

std::string MqttBroker::contradiction(const ParameterValues& values) {
  const auto is_set = [&](std::string_view path) {
    return values.has(path) && values.text(path) != parameters.find(path)->default_text;
  };
  for (const std::string_view path : {"autosave_interval", "autosave_on_changes", "disk.sync"})
    if (is_set(path) && !values.boolean("persistence")) return std::string(path) + " requires persistence: true";
  if (is_set("autosave_interval") && is_set("autosave_on_changes"))
    return "autosave_on_changes replaces autosave_interval; set only one of them";
  return {};
}

MqttBroker::MqttBroker(const ParameterValues& values) : sessions_(values.integer("max_queued")), persistence_(values) {
  if (values.has("keep_alive_check")) checks_.emplace(values.duration("keep_alive_check"));
  request_topics_[kNoName] = kDefaultMqttTopic;
  for (const GroupSpec& group : system_of(values).groups())
    for (const Call& call : group.values.calls())
      if (const std::string_view topic = topic_of(call); !topic.empty()) request_topics_[name_id(topic)] = topic;
}

// Section 3.1.2.10: one and a half times the keep-alive; 0 turns it off. The checks are those of keepalive.c.
Instant MqttBroker::silent_until(Instant heard, Duration keep_alive) const {
  if (keep_alive == Duration()) return Instant::max();
  if (!checks_) return heard + keep_alive * 3 / 2;
  const Ticks seconds(Duration::seconds(1), checks_->after(Instant::start()));
  return checks_->at_or_after(seconds.after(heard, keep_alive * 3 / 2 / seconds.period() + 1));
}

void MqttBroker::on_start(Context& ctx) {
  if (checks_) checks_.emplace(checks_->period(), ctx.random(kSessionsDue));
  persistence_.start(ctx, sessions_.changes());
}

void MqttBroker::on_restart(Context& ctx) {
  if (const MqttPersistence::Database* database = MqttPersistence::load(ctx)) {
    sessions_ = database->sessions;
    nodes_ = database->nodes;
    sessions_.end_connections(ctx.clock());
    MqttPackets none;
    sessions_.pass_time(ctx.clock(), none);
    ctx.record(kSessionsRestored, {.sessions = static_cast<std::int64_t>(sessions_.sessions())});
    await(ctx);
  }
  on_start(ctx);
}

void MqttBroker::on_stop(Context& ctx) {
  if (!persistence_.is_enabled()) return;
  connections_.clear();
  ctx.cancel_timer(std::exchange(timer_, {}));
  sessions_.shut_down(ctx.clock());
  note_queued(ctx);
  persistence_.save(ctx, sessions_, nodes_);
}

void MqttBroker::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  if (server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_request(ctx, from, call); }))
    return persistence_.save_if_changed(ctx, sessions_, nodes_);
  if (ctx.is_stopping()) return;  // the last save would miss its effect
  const auto known = [&](const auto& packet, const auto& act) {
    if (const auto client = client_of(ctx, from, packet.connection))
      act(*client);
    else
      ctx.send(from, MqttDisconnect{packet.connection});
  };
  match(
      envelope,  //
      [&](const MqttConnect& connect) { on_connect(ctx, from, connect); },
      [&](const MqttPublish& publish) { known(publish, [&](ClientId client) { on_publish(ctx, client, publish); }); },
      [&](const MqttAck& ack) { known(ack, [&](ClientId client) { on_ack(ctx, client, ack); }); },
      [&](const MqttSubscribe& subscribe) {
        known(subscribe, [&](ClientId client) {
          MqttPackets packets;
          sessions_.subscribe(client, subscribe.filter, subscribe.options, packets);
          journal(ctx).subscribed(from, 0);
          ctx.send(from, MqttAck{subscribe.connection, MqttAck::Kind::suback, 0});
          send(ctx, packets);
        });
      },
      [&](const MqttDisconnect& disconnect) {
        if (const auto client = client_of(ctx, from, disconnect.connection)) on_disconnect(ctx, *client);
      },
      [&](const MqttPing& ping) { known(ping, [&](ClientId) { ctx.send(from, MqttPong{ping.connection}); }); });
  end_handler(ctx);
}

void MqttBroker::on_request(Context& ctx, NodeId caller, const ServiceCall& call) {
  const Operation& operation = call.operation;
  if (operation.what == client_history::kGet || operation.what == store_operations::kGetMany ||
      operation.what == store_operations::kCount) {
    spans::record_reason(ctx, service::kErrorAnswered, caller, call.origin);
    return server_.respond(ctx, caller, {call.from, AnswerStatus::failed});
  }
  const Publication publication{.topic = request_topics_.at(operation.topic), .message = message_of(call), .qos = 1};
  note_stored(ctx, caller, publication.message);
  MqttPackets packets;
  sessions_.publish(kRequestClient, 0, publication, packets);
  server_.respond(ctx, caller, {call.from, AnswerStatus::ok});
  send(ctx, packets);
}

void MqttBroker::on_disconnect(Context& ctx, ClientId client) {
  connections_.erase(client);
  sessions_.disconnect(client, ctx.clock());
  watch(ctx, sessions_.next_due());
}

// The Records of a session name only the operation, so all messages of one operation share an id.
void MqttBroker::note_stored(Context& ctx, NodeId producer, const StoredEvent& message) {
  const Origin& origin = message.origin;
  if (origin.operation != 0 && !is_from_publisher(message))
    ctx.record(kMessageReceived, {.producer = producer,
                                  .operation = origin.operation,
                                  .message_id = -origin.operation,
                                  .key = message.key});
  ctx.record(kMessageStored, {.producer = origin.operation != 0 ? producer : origin.client,
                              .operation = origin.operation,
                              .place = {0, published_++},
                              .client = origin.client});
}

std::optional<ClientId> MqttBroker::client_of(Context& ctx, NodeId node, ConnectionId connection) {
  const auto client = clients_.find({node, connection.port});
  if (client == clients_.end()) return {};
  const auto found = connections_.find(client->second);
  if (found == connections_.end() || found->second.node != node || found->second.id != connection) return {};
  found->second.heard = ctx.clock();
  return client->second;
}

void MqttBroker::on_connect(Context& ctx, NodeId node, const MqttConnect& connect) {
  const auto former = connections_.find(connect.client);
  if (former != connections_.end()) {
    const Connection ended = former->second;
    connections_.erase(former);
    if (ended.node != node) {
      ctx.record(kTakenOver, {.client = ended.node, .client_id = connect.client});
      ctx.send(ended.node, MqttDisconnect{ended.id, true});
    }
  }
  MqttPackets packets;
  const auto connected = sessions_.connect(connect.client, connect.how, ctx.clock(), packets);
  connections_[connect.client] = {node, connect.connection, connect.keep_alive, ctx.clock()};
  watch(ctx, silent_until(ctx.clock(), connect.keep_alive));
  clients_[{node, connect.connection.port}] = connect.client;
  nodes_[connect.client] = node;
  ctx.record(kClientConnected, {.client = node, .has_session = connected.session_present, .client_id = connect.client});
  ctx.send(node, MqttConnack{connect.connection, connected.session_present});
  send(ctx, packets);
}

void MqttBroker::on_publish(Context& ctx, ClientId client, const MqttPublish& publish) {
  const Origin& origin = publish.publication->message.origin;
  if (const double outage = ctx.outage(); outage > 0 && ctx.random(service::kOutageDraws).chance(outage)) {
    const NodeId node = connections_.at(client).node;
    ctx.record(service::kErrorAnswered,
               {.caller = node, .operation = origin.operation, .is_outage = true, .client = origin.client});
    ctx.send(node, MqttDisconnect{publish.connection});
    connections_.erase(client);
    return end_connection(ctx, client);
  }
  if (publish.qos < 2 || !sessions_.awaits_release(client, publish.id))
    note_stored(ctx, connections_.at(client).node, publish.publication->message);
  MqttPackets packets;
  sessions_.publish(client, publish.id, *publish.publication, packets);
  if (publish.qos > 0) {
    const auto kind = publish.qos == 1 ? MqttAck::Kind::puback : MqttAck::Kind::pubrec;
    ctx.send(connections_.at(client).node, MqttAck{publish.connection, kind, publish.id});
  }
  send(ctx, packets);
}

void MqttBroker::on_ack(Context& ctx, ClientId client, const MqttAck& ack) {
  MqttPackets packets;
  if (ack.kind == MqttAck::Kind::pubrel) {
    sessions_.release(client, ack.id, packets);
    ctx.send(connections_.at(client).node, MqttAck{ack.connection, MqttAck::Kind::pubcomp, ack.id});
  } else {
    using Ack = MqttSessions::Ack;
    sessions_.acknowledge(client,
                          ack.kind == MqttAck::Kind::puback   ? Ack::puback
                          : ack.kind == MqttAck::Kind::pubrec ? Ack::pubrec
                                                              : Ack::pubcomp,
                          ack.id, packets);
  }
  send(ctx, packets);
}

void MqttBroker::note_queued(Context& ctx) {
  for (const auto& [client, qos, publication, is_dropped] : sessions_.take_given())
    if (const Origin& origin = publication->message.origin; origin.operation != 0)
      ctx.record(is_dropped ? kNotQueued : kQueued,
                 {.subscriber = nodes_.at(client), .operation = origin.operation, .qos = qos, .client_id = client});
}

void MqttBroker::send(Context& ctx, const MqttPackets& packets) {
  note_queued(ctx);
  for (const MqttPacket& packet : packets) {
    const auto found = connections_.find(packet.to);
    if (found == connections_.end() || (packet.is_duplicate && !sends_again())) continue;
    const auto& [node, number, keep_alive, heard] = found->second;
    if (packet.kind == MqttPacket::Kind::pubrel) {
      ctx.send(node, MqttAck{number, MqttAck::Kind::pubrel, packet.id});
      continue;
    }
    if (const OperationNumber operation = packet.publication->message.origin.operation; operation != 0)
      ctx.record(kMessageForwarded,
                 {.subscriber = node, .operation = operation, .qos = packet.qos, .is_duplicate = packet.is_duplicate});
    ctx.send(node,
             MqttPublish{number, packet.id, packet.qos, packet.is_duplicate, packet.is_retained, packet.publication});
  }
}

void MqttBroker::lose(Context& ctx, ClientId client) {
  const auto connection = connections_.extract(client);
  ctx.record(kConnectionLost, {.client = connection.mapped().node});
  end_connection(ctx, client);
}

void MqttBroker::end_connection(Context& ctx, ClientId client) {
  MqttPackets packets;
  sessions_.lose(client, ctx.clock(), packets);
  send(ctx, packets);
  watch(ctx, sessions_.next_due());
}

void MqttBroker::on_reset(Context& ctx, NodeId peer) {
  std::vector<ClientId> ended;
  for (const auto& [client, connection] : connections_)
    if (connection.node == peer) ended.push_back(client);
  for (const ClientId client : ended) lose(ctx, client);
  end_handler(ctx);
}

void MqttBroker::on_timer(Context& ctx, TimerId timer) {
  if (persistence_.is_autosave(timer)) return persistence_.save(ctx, sessions_, nodes_);
  if (timer != timer_) return;
  timer_ = {};
  std::vector<ClientId> silent;
  for (const auto& [client, connection] : connections_)
    if (silent_until(connection.heard, connection.keep_alive) <= ctx.clock()) silent.push_back(client);
  for (const ClientId client : silent) lose(ctx, client);
  MqttPackets packets;
  sessions_.pass_time(ctx.clock(), packets);
  send(ctx, packets);
  end_handler(ctx);
  // A lost connection may have set the timer to its session's expiry, past the deadlines of the others.
  if (!ctx.is_stopping()) await(ctx);
}

void MqttBroker::end_handler(Context& ctx) {
  if (ctx.is_stopping()) return;
  persistence_.save_if_changed(ctx, sessions_, nodes_);
  // Every packet moves a deadline: the timer stays where it is, and looks again when it fires.
  if (timer_ == TimerId{}) await(ctx);
}

void MqttBroker::await(Context& ctx) {
  Instant due = sessions_.next_due();
  for (const auto& [client, connection] : connections_)
    due = std::min(due, silent_until(connection.heard, connection.keep_alive));
  watch(ctx, due);
}

void MqttBroker::watch(Context& ctx, Instant due) {
  if (due == Instant::max() || (timer_ != TimerId{} && timer_due_ <= due)) return;
  timer_due_ = due;
  ctx.reset_timer(timer_, kSessionsDue, std::max(Duration::nanoseconds(1), due - ctx.clock()));
}

// A client that has come back under a new id does not return to its former session.
bool MqttBroker::audit(Context&, Audit& audit) {
  for (const Envelope& envelope : audit.inbound())
    if (const auto* publish = envelope.as<MqttPublish>()) audit.carries(publish->publication->message.origin);
  std::set<ClientId> latest;
  for (const auto& [port, client] : clients_) latest.insert(client);
  sessions_.for_each_message([&](std::optional<ClientId> client, const Publication& publication) {
    if (!client) return audit.carries(publication.message.origin);
    const auto node = nodes_.find(*client);
    if (node != nodes_.end() && (latest.contains(*client) || !clients_.contains({node->second, 0})))
      audit.offers_to(node->second, publication.message);
  });
  return true;
}

}  // namespace orrery
