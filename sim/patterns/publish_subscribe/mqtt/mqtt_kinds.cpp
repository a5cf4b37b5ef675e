#include "patterns/publish_subscribe/kinds.h"

#include "parts/protocol/health_probe.h"
#include "parts/pubsub/mqtt/mqtt_adapters.h"
#include "parts/pubsub/mqtt/topic_filter.h"
#include "patterns/publish_subscribe/delivery_checkers.h"
#include "patterns/publish_subscribe/followed_products.h"
#include "patterns/publish_subscribe/mqtt/mqtt_broker.h"
#include "patterns/publish_subscribe/mqtt/mqtt_client.h"

namespace orrery {

using namespace pubsub;

namespace {

std::vector<std::unique_ptr<Checker>> mqtt_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  if (group.values->word("filter") != "none" && group.values->integer("qos") > 0)
    checkers.push_back(std::make_unique<SessionDelivery>(group.nodes));
  return checkers;
}

}  // namespace

NodeKind mqtt_broker_kind() {
  return {
      .name = "mqtt-broker",
      .pattern = "publish-subscribe",
      .help =
          "Broker for MQTT 5, a messaging protocol for devices. It forwards messages to subscribed clients and "
          "can store them for offline clients",
      .parameters = &MqttBroker::parameters,
      .uses = {.disk = true},
      .events = MqttBroker::events,
      .messages =
          message_types<MqttConnack, MqttDisconnect, MqttPublish, MqttAck, MqttPong, ServiceAnswer, HealthReport>(),
      .make = MqttBroker::make,
      .contradiction = MqttBroker::contradiction,
      .misfit = mqtt_link_misfit,
      .server = ServerRole{},
      .source = SourceRole{.make_reader = make_mqtt_reader,
                           .make_writer = make_mqtt_writer,
                           .topics = SourceRole::Topics::any,
                           .selects =
                               [](std::string_view read, std::string_view published) {
                                 return read.empty() || matches(split_shared(read).filter,
                                                                published.empty() ? kDefaultMqttTopic : published);
                               },
                           .can_replay = false},
      .is_single = true,
      .main_settings = {"max_queued", "persistence"},
      .follows = kMqttBrokerFollows,
      .conditions = {{"autosave_interval autosave_on_changes disk.sync", "persistence"}},
      .risks = {{LossCause::gone, 120, "session_full", "max_queued", "", "dropped", "limits the queue of a session"},
                {LossCause::gone, 120, Risk::kCrash, "persistence", "false", "erased", "keeps its sessions in memory"},
                {LossCause::gone, 120, Risk::kCrash, "", "", "erased", "restarts from its last save"},
                {LossCause::gone, 140, Risk::kCrash, "", "", "missed after a crash",
                 "restarts without a subscription that it had not saved", false, Risk::When::around}}};
}

NodeKind mqtt_client_kind() {
  return {
      .name = "mqtt-client",
      .pattern = "publish-subscribe",
      .help = "MQTT client, such as a device or a dashboard, that publishes, subscribes or both",
      .parameters = &MqttClient::parameters,
      .fields = MqttClient::fields,
      .events = MqttClient::events,
      .messages = message_types<MqttConnect, MqttSubscribe, MqttPublish, MqttAck, MqttPing, MqttDisconnect>(),
      .make = MqttClient::make,
      .make_checkers = mqtt_checkers,
      .contradiction = MqttClient::contradiction,
      .has_operations = true,
      .consumer = ConsumerRole{.effect = ConsumerRole::Effect::none,
                               .shares_work =
                                   [](const ParameterValues& values) {
                                     return !split_shared(values.word("filter")).group.empty() ||
                                            values.word("client_id") == "shared";
                                   }},
      .main_settings = {"connects_to", "topic", "filter", "qos", "retain", "session_expiry"},
      .follows = kMqttClientFollows,
      .conditions = {{"will_delay", "announces"},
                     {"will_delay", "session_expiry"},
                     {"arrivals", "topic"},
                     {"arrivals", "announces: false"}},
      .risks = {
          {LossCause::gone, 10, "", "qos", "0", "not delivered", "uses at-most-once delivery", true},
          {LossCause::gone, 130, Risk::kCrash, "session_expiry", "0ms", "missed after a crash",
           "loses its session while it is offline", false, Risk::When::around},
          {LossCause::gone, 150, "", "clean_start", "true", "not delivered", "discards its session when it connects"},
          {LossCause::gone, 150, "", "client_id", "new", "not delivered", "starts a new session after each restart"},
          {LossCause::gone, 150, "", "session_expiry", "", "not delivered", "loses its session while it is offline"}}};
}

}  // namespace orrery
