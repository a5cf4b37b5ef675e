// An MQTT 5 broker: its rules are in mqtt_sessions.h, here are its connections. Sessions and retained messages are in
// memory. A restart loses them, or with persistence restores the latest save (mqtt_persistence.h).
//
// It also serves requests, like the HTTP publish API of EMQX: each write is published at QoS 1. During an outage it
// closes the connection of a client that publishes, so that the client resends its messages in order.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/core/node.h"
#include "base/core/parameters.h"
#include "parts/protocol/ticks.h"
#include "parts/pubsub/mqtt/mqtt_messages.h"
#include "parts/server/server.h"
#include "patterns/publish_subscribe/mqtt/mqtt_persistence.h"

namespace orrery {

class MqttBroker : public Node {
 public:
  static const Parameters parameters;
  static const std::vector<DomainEvent> events;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  static std::string contradiction(const ParameterValues& values);

  explicit MqttBroker(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_synced(Context& ctx, SyncId) override { persistence_.on_synced(ctx); }
  void on_stop(Context& ctx) override;
  bool has_drained() const override { return !persistence_.is_saving(); }
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  bool audit(Context& ctx, Audit& audit) override;
  void on_reset(Context& ctx, NodeId peer) override;

 protected:
  // What a former connection left unacknowledged goes out again on the next one.
  virtual bool sends_again() const { return true; }

 private:
  struct Connection {
    NodeId node = kNoNode;
    pubsub::ConnectionId id;
    Duration keep_alive;
    Instant heard;
  };

  void on_request(Context& ctx, NodeId caller, const ServiceCall& call);
  void on_disconnect(Context& ctx, pubsub::ClientId client);
  void note_stored(Context& ctx, NodeId producer, const StoredEvent& message);
  void on_connect(Context& ctx, NodeId node, const pubsub::MqttConnect& connect);
  void on_publish(Context& ctx, pubsub::ClientId client, const pubsub::MqttPublish& publish);
  void on_ack(Context& ctx, pubsub::ClientId client, const pubsub::MqttAck& ack);
  // Whose connection it is; nothing where it has ended.
  std::optional<pubsub::ClientId> client_of(Context& ctx, NodeId node, pubsub::ConnectionId connection);
  void note_queued(Context& ctx);
  void lose(Context& ctx, pubsub::ClientId client);
  void end_connection(Context& ctx, pubsub::ClientId client);
  void send(Context& ctx, const pubsub::MqttPackets& packets);
  Instant silent_until(Instant heard, Duration keep_alive) const;
  void await(Context& ctx);
  void end_handler(Context& ctx);
  void watch(Context& ctx, Instant due);

  Server server_;
  std::map<NameId, std::string> request_topics_;  // the topics that calls to this broker name
  pubsub::MqttSessions sessions_;
  pubsub::MqttPersistence persistence_;
  std::map<pubsub::ClientId, Connection> connections_;
  std::map<std::pair<NodeId, std::uint32_t>, pubsub::ClientId> clients_;  // the latest at each node and port
  std::map<pubsub::ClientId, NodeId> nodes_;  // where each client connected last
  std::int64_t published_ = 0;
  std::optional<Ticks> checks_;  // of the keep-alives
  TimerId timer_;
  Instant timer_due_;
};

}  // namespace orrery
