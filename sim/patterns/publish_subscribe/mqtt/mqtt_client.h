// A client of an MQTT broker, such as a device or a dashboard: it publishes, subscribes, or both, and connects anew by
// itself where its connection ends.
//
//   connecting --CONNACK--> connected --silence, reset, or its name taken over--> connecting
//
// With `announces` it says `online` on its topic when it connects, and leaves a will that says `offline`; both are
// retained, so that whoever subscribes later knows it too.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/node.h"
#include "core/parameters.h"
#include "patterns/publish_subscribe/mqtt/mqtt_messages.h"
#include "services/clients/arrivals.h"

namespace orrery {

class MqttClient : public Node {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);

  explicit MqttClient(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;

 protected:
  // Of QoS 2 a message counts once for each packet id, until that is released.
  virtual bool is_new(pubsub::PacketId id) { return received_.insert(id).second; }

 private:
  struct Sent {  // of QoS 1 and 2, until the handshake is over
    std::shared_ptr<const pubsub::Publication> publication;
    OperationNumber operation = 0;  // 0: an announcement
    bool is_released = false;
    std::int64_t attempts = 0;
  };

  void connect(Context& ctx);
  void on_connack(Context& ctx, const pubsub::MqttConnack& connack);
  void send_unacknowledged(Context& ctx);
  void await_arrival(Context& ctx);
  void publish(Context& ctx, pubsub::Publication publication, OperationNumber operation);
  void on_publish(Context& ctx, const pubsub::MqttPublish& publish);
  void on_ack(Context& ctx, const pubsub::MqttAck& ack);
  void retry_later(Context& ctx, const Word& why);
  pubsub::Publication announcement(Context& ctx, bool is_online) const;
  void acknowledge(Context& ctx, pubsub::MqttAck::Kind kind, pubsub::PacketId id);

  const ParameterValues values_;
  const std::string topic_, filter_;
  const std::int32_t qos_;
  const Duration keep_alive_, reconnect_after_;
  std::optional<OpenLoop> arrivals_;

  NodeId broker_ = kNoNode;
  pubsub::ClientId client_ = 0;
  std::int64_t connection_ = 0;
  bool is_connected_ = false, is_heard_ = false, is_subscribed_ = false;
  Duration patience_;  // with a CONNECT, beyond the usual; it grows while answers come too late
  pubsub::PacketId last_id_ = 0;
  std::map<pubsub::PacketId, Sent> sent_;
  std::set<pubsub::PacketId> received_;  // of QoS 2, until they are released
  std::int64_t serial_ = 0;
  TimerId arrival_, connection_timer_;
};

}  // namespace orrery
