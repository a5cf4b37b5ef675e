// An MQTT 5 broker: its rules are in mqtt_sessions.h, here are its connections. Sessions and retained messages are in
// memory and gone after a crash, as Mosquitto's are without persistence.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "core/node.h"
#include "core/parameters.h"
#include "patterns/publish_subscribe/mqtt/mqtt_messages.h"

namespace orrery {

class MqttBroker : public Node {
 public:
  static const Parameters parameters;
  static const std::vector<DomainEvent> events;
  static std::unique_ptr<Node> make(const ParameterValues& values);

  explicit MqttBroker(const ParameterValues& values) : sessions_(values.integer("max_queued")) {}

  void on_start(Context&) override {}
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;

 protected:
  // What a former connection left unacknowledged goes out again on the next one.
  virtual bool sends_again() const { return true; }

 private:
  struct Connection {
    NodeId node = kNoNode;
    std::int64_t number = 0;
    Duration keep_alive;
    Instant heard;
  };

  void on_connect(Context& ctx, NodeId node, const pubsub::MqttConnect& connect);
  void on_publish(Context& ctx, pubsub::ClientId client, const pubsub::MqttPublish& publish);
  void on_ack(Context& ctx, pubsub::ClientId client, const pubsub::MqttAck& ack);
  // Whose connection it is; nothing where it has ended.
  std::optional<pubsub::ClientId> client_of(Context& ctx, NodeId node, std::int64_t connection);
  void note_queued(Context& ctx);
  void lose(Context& ctx, pubsub::ClientId client);
  void send(Context& ctx, const pubsub::MqttPackets& packets);
  void await(Context& ctx);
  void watch(Context& ctx, Instant due);

  pubsub::MqttSessions sessions_;
  std::map<pubsub::ClientId, Connection> connections_;
  std::map<NodeId, pubsub::ClientId> clients_;  // by the node that has connected with that name last
  std::map<pubsub::ClientId, NodeId> nodes_;    // the other way round
  std::int64_t published_ = 0;
  TimerId timer_;
  Instant timer_due_;
};

}  // namespace orrery
