#include "parts/pubsub/kafka/producer_writer.h"

#include "parts/kit/node_kind.h"
#include "parts/pubsub/kafka/producer.h"

namespace orrery::pubsub {
namespace {

// In a node without `acks`, such as a consumer, `retry_backoff` has another purpose.
ParameterValues producer_settings(const ParameterValues& values) {
  ParameterValues own{Parameters(Producer::parameters())};
  for (const Parameter& parameter : Producer::parameters())
    if (values.has(parameter.path) && (parameter.path != "retry_backoff" || values.has("acks")))
      own.set(parameter.path, values.text(parameter.path));
  return own;
}

Duration metadata_age_of(const ParameterValues& values) {
  return values.has("metadata_age") ? values.duration("metadata_age") : Duration::max();
}

class ProducerWriter final : public TopicWriter, private ProducerOwner {
 public:
  ProducerWriter(const WriterSettings& settings, WriterOwner& owner)
      : brokers_(settings.broker->name),
        owner_(owner),
        producer_(producer_settings(settings.values), metadata_age_of(settings.values), *this) {
    producer_.use_topic(slot_of(*settings.broker, settings.topic));
    if (settings.values.has("retries")) producer_.limit_retries(settings.values.integer("retries"));
    // Cloud Pub/Sub has no idempotent publisher.
    if (settings.broker->kind->name == "topic" && !settings.values.has("idempotent")) producer_.allow_duplicates();
  }

  void start(Context& ctx) override { producer_.start(ctx, ctx.group(brokers_)); }
  void publish(Context& ctx, const StoredEvent& message, std::uint64_t ticket) override {
    producer_.publish(ctx, message, static_cast<std::int64_t>(ticket));
  }
  bool on_message(Context& ctx, const Envelope& envelope) override { return producer_.on_message(ctx, envelope); }
  bool on_timer(Context& ctx, TimerId timer) override { return producer_.on_timer(ctx, timer); }
  void on_reset(Context& ctx, NodeId peer) override { producer_.on_reset(ctx, peer); }

 private:
  void on_published(Context& ctx, std::int64_t ticket, Outcome outcome) override {
    owner_.on_written(ctx, static_cast<std::uint64_t>(ticket), outcome);
  }

  const std::string brokers_;
  WriterOwner& owner_;
  Producer producer_;
};

}  // namespace

std::unique_ptr<TopicWriter> make_producer_writer(const WriterSettings& settings, WriterOwner& owner) {
  return std::make_unique<ProducerWriter>(settings, owner);
}

}  // namespace orrery::pubsub
