// The packets of MQTT 5 between clients and their broker. Each bears the number of its connection: what an older one
// still has on its way counts for nothing.
#pragma once

#include <cstdint>
#include <memory>

#include "core/message.h"
#include "patterns/publish_subscribe/mqtt/mqtt_sessions.h"

namespace orrery::pubsub {

struct MqttConnect {
  static constexpr Name name{"CONNECT"};
  ClientId client = 0;
  std::int64_t connection = 0;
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
  std::int64_t connection = 0;
  bool session_present = false;
  void describe(Description& out) const { out.add("session_present", session_present); }
};
// Of the broker: another connection has taken the client's name over (reason 142). It also stands for TCP's reset of a
// connection that the broker does not know.
struct MqttDisconnect {
  static constexpr Name name{"DISCONNECT"};
  std::int64_t connection = 0;
  bool is_taken_over = false;
  void describe(Description& out) const { out.add("taken_over", is_taken_over); }
};
struct MqttSubscribe {
  static constexpr Name name{"SUBSCRIBE"};
  std::int64_t connection = 0;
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
  std::int64_t connection = 0;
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
  std::int64_t connection = 0;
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
  std::int64_t connection = 0;
  void describe(Description&) const {}
};
struct MqttPong {
  static constexpr Name name{"PINGRESP"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  std::int64_t connection = 0;
  void describe(Description&) const {}
};

}  // namespace orrery::pubsub
