#include "parts/pubsub/mqtt/mqtt_adapters.h"

#include <deque>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "parts/data/journal.h"
#include "parts/kit/node_kind.h"
#include "parts/pubsub/kafka/producer.h"
#include "parts/pubsub/mqtt/mqtt_connection.h"
#include "parts/pubsub/mqtt/mqtt_events.h"
#include "parts/pubsub/mqtt/topic_filter.h"

namespace orrery::pubsub {

namespace {

// A consumer acknowledges only what it has saved, so the window has to cover the time between two saves.
constexpr std::int32_t kReaderWindow = 10'000;
// A reader's port is its number. A writer's is this bit and a hash of its topic.
constexpr std::uint32_t kWriterPorts = 1U << 30;

MqttConnection::Settings adapter_settings(Context& ctx, NodeId broker, std::uint32_t port) {
  MqttConnection::Settings settings;
  settings.broker = broker;
  settings.client = ClientId{port} << 32 | index(ctx.self());
  settings.port = port;
  return settings;
}

class MqttWriter final : public TopicWriter, private MqttConnection::Owner {
 public:
  MqttWriter(const WriterSettings& settings, WriterOwner& owner)
      : broker_(settings.broker->nodes.front()),
        topic_(settings.topic.empty() ? kDefaultMqttTopic : std::string_view(settings.topic)),
        owner_(owner) {}

  void start(Context& ctx) override {
    connection_.start(ctx, adapter_settings(ctx, broker_, kWriterPorts | (hash32(topic_) % kWriterPorts)));
  }
  void publish(Context& ctx, const StoredEvent& message, std::uint64_t ticket) override {
    waiting_.emplace_back(message, ticket);
    send_waiting(ctx);
  }
  bool on_message(Context& ctx, const Envelope& envelope) override { return connection_.on_message(ctx, envelope); }
  bool on_timer(Context& ctx, TimerId timer) override { return connection_.on_timer(ctx, timer); }
  void on_reset(Context& ctx, NodeId peer) override { connection_.on_reset(ctx, peer); }

 private:
  void send_waiting(Context& ctx) {
    for (; !waiting_.empty() && !connection_.is_full(); waiting_.pop_front())
      connection_.publish(ctx, {topic_, waiting_.front().first, 1}, waiting_.front().second);
  }
  void on_published(Context& ctx, std::uint64_t ticket, Outcome outcome) override {
    send_waiting(ctx);
    owner_.on_written(ctx, ticket, outcome);
  }

  const NodeId broker_;
  const std::string topic_;
  WriterOwner& owner_;
  MqttConnection connection_{*this};
  std::deque<std::pair<StoredEvent, std::uint64_t>> waiting_;  // for a free packet id, with their tickets
};

class MqttReader final : public EventReader, private MqttConnection::Owner {
 public:
  MqttReader(const ReaderSettings& settings, EventSink& sink)
      : broker_(settings.source->nodes.front()),
        filter_(settings.topic.empty() ? "#" : settings.topic),
        port_(static_cast<std::uint32_t>(settings.number)),
        sink_(sink) {}

  void start(Context& ctx, const Positions& from, const FeedHoles&) override {
    next_ = from.empty() ? 0 : from.front();
    MqttConnection::Settings settings = adapter_settings(ctx, broker_, port_);
    settings.session = {.session_expiry = MqttSessions::kNever, .receive_maximum = kReaderWindow};
    settings.filter = filter_;
    connection_.start(ctx, std::move(settings));
  }
  bool on_message(Context& ctx, const Envelope& envelope) override { return connection_.on_message(ctx, envelope); }
  bool on_timer(Context& ctx, TimerId timer) override { return connection_.on_timer(ctx, timer); }
  void on_reset(Context& ctx, NodeId peer) override { connection_.on_reset(ctx, peer); }

  void audit(NodeId self, Audit& audit) const override {
    for (const Envelope& envelope : audit.inbound())
      if (const auto* publish = envelope.as<MqttPublish>()) audit.offers_to(self, publish->publication->message);
  }

  void acknowledge(Context& ctx, std::int32_t, std::int64_t next) override {
    for (; !unacknowledged_.empty() && unacknowledged_.front().position < next; unacknowledged_.pop_front()) {
      ids_.erase(unacknowledged_.front().id);
      connection_.acknowledge(ctx, 1, unacknowledged_.front().id);
    }
  }

 private:
  struct Delivered {
    std::int64_t position = 0;
    PacketId id = 0;
  };

  void on_session_lost() override {
    unacknowledged_.clear();
    ids_.clear();
  }

  void on_delivery(Context& ctx, const MqttPublish& publish) override {
    const StoredEvent& event = publish.publication->message;
    if (event.what == kAnnounce) return connection_.acknowledge(ctx, publish.qos, publish.id);
    if (publish.qos > 0) {
      // After a reconnect the broker resends what the consumer is still processing.
      if (!ids_.insert(publish.id).second) return;
      unacknowledged_.push_back({next_, publish.id});
    }
    const std::int64_t position = next_++;
    sink_.on_events(ctx, {.source = broker_,
                          .from = position,
                          .next = next_,
                          .end = next_,
                          .events = std::make_shared<const std::vector<StoredEvent>>(1, event),
                          .places = {{position, {}}}});
  }

  const NodeId broker_;
  const std::string filter_;
  const std::uint32_t port_;
  EventSink& sink_;
  MqttConnection connection_{*this};
  std::int64_t next_ = 0;
  std::deque<Delivered> unacknowledged_;
  std::set<PacketId> ids_;  // of unacknowledged_
};

std::string mqtt_topic_misfit(const GroupSpec& publisher, std::string_view topic) {
  if (topic.empty() || is_valid_topic(topic)) return {};
  return fmt::format("'{}' publishes to '{}', but an MQTT topic must not contain the wildcards + and #", publisher.name,
                     topic);
}

std::string mqtt_publisher_misfit(const GroupSpec& publisher, const GroupSpec& broker) {
  const ParameterValues& values = publisher.values;
  for (const Link& link : publisher.links)
    if (link.to == &broker && link.call != nullptr)
      if (std::string text = mqtt_topic_misfit(publisher, link.topic); !text.empty()) return text;
  const Link& link = publisher.link(LinkType::publishes);
  if (link.to != &broker || !link.names_group) return {};
  // A consumer has settings of the same names for its own purposes, and Debezium's preset sets some of them.
  if (effect_of(*publisher.kind) == ConsumerRole::Effect::calls ||
      (values.has("like") && values.word("like") == "debezium"))
    return mqtt_topic_misfit(publisher, link.topic);
  for (const Parameter& setting : Producer::parameters())
    if (values.has(setting.path) && values.text(setting.path) != setting.default_text)
      return fmt::format("'{}' sets {}, which does not apply to MQTT: it publishes at QoS 1; remove the setting",
                         publisher.name, setting.path);
  return mqtt_topic_misfit(publisher, link.topic);
}

std::string mqtt_consumer_misfit(const GroupSpec& consumer) {
  const Link& link = consumer.link(LinkType::reads);
  const std::string_view filter = link.topic;
  // An MQTT client validates its own filter.
  if (filter.empty() || !link.names_group) return {};
  if (!is_valid_filter(filter))
    return fmt::format(
        "'{}' subscribes to the invalid filter '{}': + must be a whole level, and # must be the whole "
        "last level",
        consumer.name, filter);
  if (split_shared(filter).group.empty()) return {};
  return fmt::format(
      "'{}' cannot use the shared subscription '{}', because each of its instances needs every message; "
      "use '{}'",
      consumer.name, filter, split_shared(filter).filter);
}

}  // namespace

std::unique_ptr<TopicWriter> make_mqtt_writer(const WriterSettings& settings, WriterOwner& owner) {
  return std::make_unique<MqttWriter>(settings, owner);
}

std::unique_ptr<EventReader> make_mqtt_reader(const ReaderSettings& settings, EventSink& sink) {
  return std::make_unique<MqttReader>(settings, sink);
}

std::string mqtt_link_misfit(const GroupSpec& broker) {
  const SystemGraph& system = system_of(broker.values);
  for (const GroupSpec* publisher : system.publishers_to(broker))
    if (std::string text = mqtt_publisher_misfit(*publisher, broker); !text.empty()) return text;
  for (const GroupSpec* consumer : system.linked_to(broker, LinkType::reads))
    if (std::string text = mqtt_consumer_misfit(*consumer); !text.empty()) return text;
  return {};
}

}  // namespace orrery::pubsub
