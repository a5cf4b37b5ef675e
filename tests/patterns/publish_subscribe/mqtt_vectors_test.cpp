// What Mosquitto sent and answered, replayed on our broker (tests/vectors/pubsub/README.md).
#include <deque>
#include <map>
#include <string>

#include "parts/pubsub/mqtt/mqtt_sessions.h"
#include "parts/pubsub/mqtt/topic_filter.h"
#include "support/vectors.h"

using namespace orrery;
using namespace orrery::pubsub;
using orrery::test::replay_vectors;

namespace {

using Json = nlohmann::json;

void check_topic(const Json& line) {
  const std::string filter = line.value("filter", ""), topic = line.value("topic", "");
  if (line.contains("match"))
    CHECK(matches(filter, topic) == line.value("mqtt5_match", line["match"].get<bool>()));
  else if (line.contains("filter"))
    CHECK(is_valid_filter(filter) == line.value("mqtt5_valid", line["valid"].get<bool>()));
  else
    CHECK(is_valid_topic(topic) == line.value("mqtt5_valid", line["valid"].get<bool>()));
}

// Clients that talk to the broker as a trace says; those that acknowledge by themselves do so at once.
class Replay {
 public:
  explicit Replay(const Json& clients) {
    for (const auto& [name, client] : clients.items()) {
      const auto id = static_cast<ClientId>(names_.size());
      names_.push_back(name);
      ids_[name] = id;
      acknowledges_.push_back(client["acks"] == "auto");
    }
  }

  void step(const Json& step) {
    got_ = Json::object();
    const std::string op = step["op"];
    const ClientId client = step.contains("client") ? ids_.at(step["client"]) : 0;
    MqttPackets out;
    if (op == "connect") {
      const auto connected = broker_.connect(client, connect_of(step), now_, out);
      CHECK(connected.session_present == step["session_present"].get<bool>());
      CHECK(connected.takes_over == step.contains("taken_over"));
    } else if (op == "subscribe") {
      CHECK(step["granted"] == step["qos"]);
      broker_.subscribe(client, step["filter"].get<std::string>(), options_of(step), out);
    } else if (op == "unsubscribe") {
      CHECK(static_cast<int>(broker_.unsubscribe(client, step["filter"].get<std::string>())) == step["code"]);
    } else if (op == "publish") {
      publish(client, step, out);
    } else if (op == "pubrel") {
      broker_.release(client, step["id"], out);
    } else if (op == "ack") {
      broker_.acknowledge(client, ack_of(step["with"]), step["id"], out);
    } else if (op == "disconnect") {
      std::optional<Duration> expiry;
      if (step.contains("session_expiry")) expiry = expiry_of(step);
      broker_.disconnect(client, now_, expiry);
    } else if (op == "drop") {
      broker_.lose(client, now_, out);
    } else {
      REQUIRE(op == "wait");
      now_ += Duration::milliseconds(step["ms"]);
      broker_.pass_time(now_, out);
    }
    hand_over(std::move(out));
    CHECK(got_ == step.value("got", Json::object()));
  }

 private:
  static Duration expiry_of(const Json& step) {
    const std::int64_t seconds = step.value("session_expiry", std::int64_t{0});
    return seconds == 4294967295 ? MqttSessions::kNever : Duration::seconds(seconds);
  }
  static MqttSessions::Connect connect_of(const Json& step) {
    return {step.value("clean_start", false), expiry_of(step),
            step.value("receive_maximum", MqttSessions::kInFlightMax)};
  }
  static SubscriptionOptions options_of(const Json& step) {
    return {step["qos"], step.value("no_local", false), step.value("retain_as_published", false),
            static_cast<SubscriptionOptions::Retained>(step.value("retain_handling", 0))};
  }
  static MqttSessions::Ack ack_of(const std::string& with) {
    if (with == "puback") return MqttSessions::Ack::puback;
    return with == "pubrec" ? MqttSessions::Ack::pubrec : MqttSessions::Ack::pubcomp;
  }

  void publish(ClientId client, const Json& step, MqttPackets& out) {
    Publication publication;
    publication.topic = step["topic"];
    publication.qos = step["qos"];
    publication.retain = step.value("retain", false);
    publication.is_empty = step["payload"] == "";
    publication.message.value = static_cast<std::int64_t>(payloads_.size());
    payloads_.push_back(step["payload"]);
    const PacketId id = step.value("id", PacketId{0});
    const MqttReason reason = broker_.publish(client, id, publication, out);
    if (step.contains("code")) CHECK(static_cast<int>(reason) == step["code"]);
    if (publication.qos == 2 && !step.value("hold", false)) broker_.release(client, id, out);
  }

  void hand_over(MqttPackets packets) {
    std::deque<MqttPacket> queue(packets.begin(), packets.end());
    for (; !queue.empty(); queue.pop_front()) {
      const MqttPacket packet = queue.front();
      got_[names_[static_cast<std::size_t>(packet.to)]].push_back(json_of(packet));
      if (!acknowledges_[static_cast<std::size_t>(packet.to)] || packet.id == 0) continue;
      MqttPackets further;
      using Ack = MqttSessions::Ack;
      const bool is_pubrel = packet.kind == MqttPacket::Kind::pubrel;
      broker_.acknowledge(packet.to,
                          is_pubrel         ? Ack::pubcomp
                          : packet.qos == 1 ? Ack::puback
                                            : Ack::pubrec,
                          packet.id, further);
      queue.insert(queue.end(), further.begin(), further.end());
    }
  }
  Json json_of(const MqttPacket& packet) const {
    if (packet.kind == MqttPacket::Kind::pubrel) return {{"pubrel", packet.id}};
    Json json{{"topic", packet.publication->topic},
              {"payload", payloads_[static_cast<std::size_t>(packet.publication->message.value)]}};
    if (packet.qos != 0) json["qos"] = packet.qos;
    if (packet.id != 0) json["id"] = packet.id;
    if (packet.is_duplicate) json["dup"] = 1;
    if (packet.is_retained) json["retain"] = 1;
    return json;
  }

  MqttSessions broker_;
  Instant now_;
  std::vector<std::string> names_, payloads_;
  std::map<std::string, ClientId> ids_;
  std::vector<bool> acknowledges_;
  Json got_;
};

void replay_clients(const Json& line) {
  Replay replay(line["clients"]);
  std::size_t number = 0;
  for (const Json& step : line["steps"]) {
    INFO(line["id"] << " step " << ++number << ": " << step.dump());
    replay.step(step);
  }
}

}  // namespace

TEST_CASE("topics match filters as MQTT 5 says: vectors") {
  CHECK(replay_vectors("pubsub/mqtt-topics.jsonl", check_topic) > 0);
}

TEST_CASE("sessions get what Mosquitto sends them: vectors") {
  CHECK(replay_vectors("pubsub/mqtt-sessions.jsonl", replay_clients) > 0);
}

TEST_CASE("members of a shared subscription take turns as Mosquitto has them: vectors") {
  CHECK(replay_vectors("pubsub/mqtt-shared.jsonl", replay_clients) > 0);
}
