// What the recorded traces of Mosquitto do not cover: wills (MQTT 5, section 3.1.2.5) and full queues.
#include <catch2/catch.hpp>

#include "parts/pubsub/mqtt/mqtt_sessions.h"

using namespace orrery;
using namespace orrery::pubsub;

namespace {

constexpr ClientId kSensor = 1, kDashboard = 2;
constexpr Instant second(std::int64_t count) { return Instant::at(Duration::seconds(count)); }

struct House {
  MqttSessions broker;
  MqttPackets packets;

  explicit House(Duration delay = {}, Duration expiry = {}) {
    broker.connect(kDashboard, {}, second(0), packets);
    broker.subscribe(kDashboard, "home/#", {.qos = 1}, packets);
    connect(delay, expiry, second(0));
  }
  void connect(Duration delay, Duration expiry, Instant now) {
    MqttSessions::Connect how;
    how.session_expiry = expiry;
    how.will = MqttSessions::Will{{.topic = "home/sensor", .message = {}, .qos = 1}, delay};
    broker.connect(kSensor, how, now, packets);
  }
  std::size_t wills() const { return packets.size(); }
};

}  // namespace

TEST_CASE("a will is published when the connection ends without a word, and not after a good-bye") {
  House house;
  house.broker.lose(kSensor, second(1), house.packets);
  CHECK(house.wills() == 1);

  House polite;
  polite.broker.disconnect(kSensor, second(1));
  polite.broker.pass_time(second(100), polite.packets);
  CHECK(polite.wills() == 0);
}

TEST_CASE("a will that waits is forgotten when its client returns in time, and comes with the end of the session") {
  House house(Duration::seconds(10), Duration::seconds(5));
  house.broker.lose(kSensor, second(1), house.packets);
  CHECK(house.wills() == 0);
  house.connect(Duration::seconds(10), Duration::seconds(5), second(3));
  house.broker.pass_time(second(20), house.packets);
  CHECK(house.wills() == 0);

  house.broker.lose(kSensor, second(30), house.packets);
  CHECK(house.broker.next_due() == second(35));
  house.broker.pass_time(second(35), house.packets);
  CHECK(house.wills() == 1);
  CHECK_FALSE(house.broker.is_connected(kSensor));
}

TEST_CASE("who takes a name over ends the older connection, and its will comes first") {
  House house;
  house.connect({}, {}, second(1));
  CHECK(house.wills() == 1);
}

// Counted at Mosquitto 2.0.20: a client that is there may have as many more as are in flight.
TEST_CASE("a session holds a thousand messages for a client that is away, and drops what comes then") {
  for (const bool is_away : {true, false}) {
    MqttSessions broker;
    MqttPackets packets;
    broker.connect(kDashboard, {.session_expiry = Duration::seconds(3600)}, second(0), packets);
    broker.subscribe(kDashboard, "home/#", {.qos = 1}, packets);
    if (is_away) broker.lose(kDashboard, second(1), packets);
    for (int n = 0; n < 1100; ++n) broker.publish(kSensor, 1, {.topic = "home/x", .message = {}, .qos = 1}, packets);
    if (is_away) broker.connect(kDashboard, {.session_expiry = Duration::seconds(3600)}, second(2), packets);
    for (std::size_t next = 0; next < packets.size(); ++next)
      broker.acknowledge(kDashboard, MqttSessions::Ack::puback, PacketId(packets[next].id), packets);
    CHECK(packets.size() == (is_away ? 1000 : 1040));
    CHECK(packets.back().id == packets.size());
  }
}
