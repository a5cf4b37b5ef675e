// The packets of MQTT 5 between clients and their broker. Each bears the number of its connection: what an older one
// still has on its way counts for nothing.
#pragma once

#include <cstdint>
#include <memory>

#include "base/core/message.h"
#include "parts/pubsub/mqtt/mqtt_sessions.h"

namespace orrery::pubsub {

// A node may have several connections to one broker: each has its own port.
struct ConnectionId {
  std::uint32_t port = 0;
  std::int64_t number = 0;  // rises with each attempt to connect
  friend constexpr bool operator==(ConnectionId, ConnectionId) = default;
};

struct MqttConnect {
  static constexpr Name name{"CONNECT"};
  ClientId client = 0;
  ConnectionId connection;
  Duration keep_alive;  // the broker ends a connection that is silent for one and a half times as long
  MqttSessions::Connect how;
  void describe(Description& out) const {
    out.add("client", client);
    out.add("clean_start", how.clean_start);
    out.add("will", how.will.has_value());
  }
};
struct MqttConnack {
  static constexpr Name name{"CONNACK"};
  static constexpr MessageLook look = MessageLook::reply;
  ConnectionId connection;
  bool session_present = false;
  void describe(Description& out) const { out.add("session_present", session_present); }
};
// From a client: a clean disconnect, which deletes its will. From the broker: another connection has taken over the
// client ID (reason 142), or the broker is unavailable or does not know the connection.
struct MqttDisconnect {
  static constexpr Name name{"DISCONNECT"};
  ConnectionId connection;
  bool is_taken_over = false;
  void describe(Description& out) const { out.add("taken_over", is_taken_over); }
};
struct MqttSubscribe {
  static constexpr Name name{"SUBSCRIBE"};
  ConnectionId connection;
  std::string filter;
  SubscriptionOptions options;
  void describe(Description& out) const {
    out.add("filter", filter);
    out.add("qos", std::int64_t{options.qos});
  }
};
// In both directions.
struct MqttPublish {
  static constexpr Name name{"PUBLISH"};
  ConnectionId connection;
  PacketId id = 0;
  std::int32_t qos = 0;
  bool is_duplicate = false, is_retained = false;
  std::shared_ptr<const Publication> publication;
  void describe(Description& out) const {
    out.add("topic", publication->topic);
    out.add("qos", std::int64_t{qos});
    if (id != 0) out.add("id", std::int64_t{id});
    if (is_duplicate) out.add("duplicate", true);
    if (is_retained) out.add("retained", true);
  }
};
// The answers of the handshakes, in both directions.
struct MqttAck {
  static constexpr Name name{"ACK"};
  static constexpr MessageLook look = MessageLook::reply;
  enum class Kind : std::uint8_t { puback, pubrec, pubrel, pubcomp, suback };
  ConnectionId connection;
  Kind kind = Kind::puback;
  PacketId id = 0;
  void describe(Description& out) const {
    constexpr std::string_view kKinds[] = {"PUBACK", "PUBREC", "PUBREL", "PUBCOMP", "SUBACK"};
    out.add("kind", kKinds[static_cast<std::size_t>(kind)]);
    out.add("id", std::int64_t{id});
  }
};
struct MqttPing {
  static constexpr Name name{"PINGREQ"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  ConnectionId connection;
  void describe(Description&) const {}
};
struct MqttPong {
  static constexpr Name name{"PINGRESP"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  ConnectionId connection;
  void describe(Description&) const {}
};

}  // namespace orrery::pubsub
