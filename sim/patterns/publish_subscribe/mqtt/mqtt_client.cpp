#include "patterns/publish_subscribe/mqtt/mqtt_client.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "parts/calls/spans.h"
#include "parts/clients/client_events.h"
#include "parts/consumer/work_report.h"
#include "parts/data/journal.h"
#include "parts/events/consumer_events.h"
#include "parts/protocol/service_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/mqtt/mqtt_events.h"
#include "parts/pubsub/mqtt/topic_filter.h"

namespace orrery {

using namespace pubsub;

namespace {

constexpr std::int64_t kSaysOffline = 0, kSaysOnline = 1;

}  // namespace

const Parameters MqttClient::parameters{
    as_link(LinkType::connects,
            {"connects_to", ParameterType::group_name, "", "mqtt-broker", "MQTT broker to connect to"}),
    as_link(
        LinkType::publishes,
        {"topic", ParameterType::text, "none", "",
         "Topic to publish to, in which `{n}` stands for the client's instance number. If unset, the client does not "
         "publish"}),
    {"arrivals", ParameterType::form, "poisson rate=1/s", "",
     "Arrival process that determines when the client publishes to its topic", kNoEffects, &arrival_forms},
    {"retain", ParameterType::boolean, "false", "",
     "Whether the broker retains the last message on the client's topic and sends it to each new subscriber",
     described_as("true: publishes retained messages")},
    as_link(LinkType::reads, {"filter", ParameterType::text, "none", "",
                              "Topics to subscribe to. In home/+/door, + matches one level of a topic name; in home/#, "
                              "# matches all remaining "
                              "levels. Clients that use $share/group/jobs divide the messages of the topic jobs. If "
                              "unset, the client does not "
                              "subscribe"}),
    {"qos", ParameterType::integer, "1", "0..2",
     "Quality of service between client and broker. 0: at most once; 1: at least once; 2: exactly once",
     against(harms::kLoss | harms::kRepeats, "2",
             "0: uses QoS 0[, which never sends a message again]|"
             "1: uses QoS 1[, which resends unacknowledged messages]|"
             "2: uses QoS 2[, which resends messages and discards duplicates]")},
    {"clean_start", ParameterType::boolean, "false", "",
     "Whether the client discards its previous session (the subscriptions and messages that the broker stores for it) "
     "each time it connects (MQTT's Clean Start)",
     against(harms::kLoss, "false")},
    {"session_expiry", ParameterType::duration, "0ms", "0ms..8760h",
     "Time for which the broker stores the client's subscriptions and messages after a disconnect. With 0ms, the "
     "session ends with the connection",
     against(harms::kLoss, "1h")},
    {"receive_maximum", ParameterType::integer, "20", "1..65535",
     "Maximum number of messages that the broker sends to the client without waiting for an acknowledgement; applies "
     "to `qos` 1 and 2. In Mosquitto it replaces max_inflight_messages, which is 20"},
    {"keep_alive", ParameterType::duration, "60s", "1ms..18h",
     "Interval between the client's pings; the broker disconnects a client that is silent for 1.5 intervals"},
    {"reconnect_after", ParameterType::duration, "1s", "1ms..1h",
     "Delay before the client reconnects after losing its connection. A delay below 1s doubles with each failed "
     "attempt, up to 1s"},
    {"client_id", ParameterType::choice, "own", "own|shared|new",
     "MQTT client ID. own: a stable ID per instance; shared: one ID for all instances; new: a fresh ID after each "
     "restart",
     against(harms::kLoss, "own",
             "shared: reuses one client ID[, so a new connection closes the old one at once]|"
             "new: changes its ID[, so its old connection and its last will remain until a timeout]")},
    {"announces", ParameterType::boolean, "false", "",
     "Whether the client publishes its status instead of regular messages. It publishes 'online' on connecting. If the "
     "connection is lost, the broker publishes 'offline' for it (MQTT's last will)"},
    {"will_delay", ParameterType::duration, "0ms", "0ms..24h",
     "Time that the broker waits after losing a client's connection before it publishes the client's last will, a "
     "message that reports the client offline (MQTT's Will Delay Interval)"},
};
const std::vector<Field> MqttClient::fields{kConnection, kAnnounced};
const std::vector<DomainEvent> MqttClient::events{consuming::kMessageBegun, consuming::kMessageDone, service::kEffectApplied, client::kRetried};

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
      qos_(static_cast<std::int32_t>(values.integer("qos"))),
      announces_(values.boolean("announces")),
      topic_(values.word("topic")) {
  if (topic_ != "none" && !announces_) pacer_.emplace(values.form("arrivals"));
}

void MqttClient::on_start(Context& ctx) {
  topic_ = topic_of_instance(std::move(topic_), ctx.position());
  const std::string& name = values_.word("client_id");
  client_ = name == "shared" ? index(ctx.peers().front()) : index(ctx.self());
  if (name == "new") client_ += (ctx.clock().nanoseconds() / 1'000'000 + 1) << 32;
  serial_ = ctx.clock().nanoseconds();
  if (pacer_) pacer_->start(ctx);

  MqttConnection::Settings settings;
  settings.broker = ctx.group(values_.word("connects_to")).front();
  settings.client = client_;
  settings.keep_alive = values_.duration("keep_alive");
  settings.has_random_phase = system_of(values_).find(values_.word("connects_to"))->values.has("keep_alive_check");
  settings.reconnect_after = values_.duration("reconnect_after");
  settings.session = {values_.boolean("clean_start"), values_.duration("session_expiry"),
                      static_cast<std::int32_t>(values_.integer("receive_maximum"))};
  if (announces_) settings.session.will = MqttSessions::Will{announcement(false), values_.duration("will_delay")};
  if (values_.word("filter") != "none") settings.filter = values_.word("filter");
  settings.filter_qos = qos_;
  connection_.start(ctx, std::move(settings));
}

Publication MqttClient::announcement(bool is_online) const {
  return {.topic = topic_,
          .message = {.what = kAnnounce, .value = is_online ? kSaysOnline : kSaysOffline},
          .qos = 1,
          .retain = true};
}

void MqttClient::on_message(Context& ctx, const Envelope& envelope) {
  connection_.on_message(ctx, envelope);
  if (ctx.is_stopping()) disconnect_if_drained(ctx);
}

void MqttClient::on_timer(Context& ctx, TimerId timer) {
  if (pacer_ && pacer_->on_timer(ctx, timer)) return publish_next(ctx);
  connection_.on_timer(ctx, timer);
}

void MqttClient::on_stop(Context& ctx) {
  if (announces_) connection_.publish(ctx, announcement(false), 0);
  disconnect_if_drained(ctx);
}

void MqttClient::disconnect_if_drained(Context& ctx) {
  if (connection_.is_idle() && received_.empty()) connection_.close(ctx);
}

void MqttClient::on_state(Context& ctx, const Word& state) { ctx.expose(kConnection, state); }

void MqttClient::on_connected(Context& ctx) {
  if (announces_ && !ctx.is_stopping()) connection_.publish(ctx, announcement(true), 0);
}

void MqttClient::publish_next(Context& ctx) {
  StoredEvent message{.what = kPublish, .key = static_cast<std::int64_t>(ctx.position()) + 1, .value = ++serial_};
  const OperationNumber operation = ctx.invoke(kPublish, message.key, serial_);
  if (pacer_) pacer_->on_begun(ctx, operation);
  message.origin = spans::origin_of(ctx, operation);
  message.effect = idempotency_key(message.origin);
  journal(ctx).published(ctx.self(), message, ctx.group(values_.word("connects_to")).front(), topic_);
  connection_.publish(ctx, {topic_, std::move(message), qos_, values_.boolean("retain")},
                      static_cast<std::uint64_t>(operation));
}

// An announcement has ticket 0: it is no operation.
void MqttClient::on_published(Context& ctx, std::uint64_t ticket, Outcome outcome) {
  if (ticket == 0 || !pacer_) return;
  ctx.complete(static_cast<OperationNumber>(ticket), outcome);
  pacer_->on_end(ctx, static_cast<OperationNumber>(ticket));
}

void MqttClient::on_delivery(Context& ctx, const MqttPublish& publish) {
  const StoredEvent& message = publish.publication->message;
  const bool is_known = publish.qos == 2 && !is_new(publish.id);
  if (message.what == kAnnounce) {
    ctx.expose(kAnnounced, message.value == kSaysOnline ? kOnline : kOffline);
  } else if (!is_known) {
    WorkReport work({.event = message});
    work.begin(ctx);
    work.take_effect(ctx, {message.origin.client, idempotency_key(message.effect, client_)});
    work.finish(ctx, WorkQueue::Verdict::applied);
  }
  connection_.acknowledge(ctx, publish.qos, publish.id);
}

// At QoS 0 the broker keeps no copy of a message that is on its way.
bool MqttClient::audit(Context& ctx, Audit& audit) {
  for (const Envelope& envelope : audit.inbound())
    if (const auto* publish = envelope.as<MqttPublish>()) audit.offers_to(ctx.self(), publish->publication->message);
  return true;
}

}  // namespace orrery
