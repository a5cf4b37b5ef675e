#include "patterns/publish_subscribe/publisher.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "parts/calls/spans.h"
#include "parts/clients/client_events.h"
#include "parts/clients/workload.h"
#include "parts/data/journal.h"
#include "parts/kit/node_kind.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/kafka/producer_writer.h"

namespace orrery {

using namespace pubsub;

namespace {

constexpr Name kTransactionOver{"transaction-over"};
constexpr Name kAttributeDraws{"attributes"};

std::vector<Parameter> with_producer(std::vector<Parameter> own) {
  own.insert(own.end(), Producer::parameters().begin(), Producer::parameters().end());
  return own;
}

}  // namespace

const Parameters Publisher::parameters{with_producer({
    as_link(LinkType::publishes, {"publishes_to", ParameterType::group_name, "", "",
                                  "Destination of the messages: a group of kind broker, topic or mqtt-broker. "
                                  "GROUP/TOPIC names one of its topics"}),
    {"arrivals", ParameterType::form, "poisson rate=100/s", "",
     "Arrival process that determines when messages are published", kNoEffects, &arrival_forms},
    {"keys", ParameterType::form, "uniform items=1000", "",
     "Distribution of message keys; messages with the same key go to the same partition",
     described_as("hot-spot: concentrates its messages on hot keys[, and each key has one partition]"), &key_forms},
    {"attributes", ParameterType::text, "none", "",
     "Attributes of each message, for subscription filters: [region=eu|us, type=order:90%|refund:10%]. Each message "
     "gets a random value of each; values without a percentage share the remainder. If the percentages sum to less "
     "than 100%, the other messages lack the attribute (Cloud Pub/Sub: attributes)"},
    {"transaction", ParameterType::duration, "0ms", "0ms..1h",
     "Length of each transaction: all messages published during this time are committed together or not at all. 0ms "
     "disables transactions. Transactions require `publishes_to` to name a broker group"},
    {"transaction_timeout", ParameterType::duration, "60s", "1ms..15min",
     "Time after which the brokers abort a transaction that is still open (Kafka's transaction.timeout.ms: 60s)"},
    {"retries", ParameterType::integer, "none", "0..2147483647",
     "Number of times that a failed batch is sent again. Failures to connect do not count. If unset, only "
     "`delivery_timeout` ends the retries (Kafka's retries: 2147483647)"},
    {"metadata_age", ParameterType::duration, "5min", "1ms..24h",
     "Interval at which this node asks a broker for the topic's list of partitions, to discover new ones (Kafka's "
     "metadata.max.age.ms: 5min)"},
})};
const std::vector<DomainEvent> Publisher::events{client::kRetried, client::kGaveUp, client::kStartedLate};

std::unique_ptr<Node> Publisher::make(const ParameterValues& values) { return std::make_unique<Publisher>(values); }

std::string Publisher::contradiction(const ParameterValues& values) {
  const bool is_idempotent = !values.has("idempotent") || values.boolean("idempotent");
  if (values.has("retries") && values.integer("retries") == 0 && values.duration("transaction") > Duration())
    return "transaction requires retries above 0";
  if (values.duration("transaction") > Duration() && (values.word("acks") != "all" || !is_idempotent))
    return "transaction requires acks: all and idempotent: true";
  const auto attributes = AttributeMix::read(values.word("attributes"));
  return attributes ? std::string() : "attributes: " + attributes.error().text;
}

// The MQTT broker checks the settings that all producers have.
std::string Publisher::misfit(const GroupSpec& group) {
  const GroupSpec* target = system_of(group.values).linked(group.values, "publishes_to");
  if (target == nullptr || target->kind->name == "broker") return {};
  if (group.values.duration("transaction") > Duration())
    return fmt::format("transaction requires a Kafka broker, but '{}' is of kind {}; remove the setting", target->name,
                       target->kind->name);
  if (as_source(*target).make_writer == make_producer_writer) return {};
  for (const std::string_view path : {"metadata_age", "transaction_timeout", "retries"})
    if (group.values.has(path) && group.values.text(path) != parameters.find(path)->default_text)
      return fmt::format("{} does not apply to '{}', which is of kind {}; remove the setting", path, target->name,
                         target->kind->name);
  return {};
}

Publisher::Publisher(const ParameterValues& values)
    : values_(values),
      pacer_(values.form("arrivals")),
      transaction_(values.duration("transaction")),
      attributes_(AttributeMix::read(values.word("attributes")).value()) {}

void Publisher::on_start(Context& ctx) {
  keys_.emplace(values_.form("keys"), static_cast<std::int64_t>(ctx.position()),
                static_cast<std::int64_t>(ctx.peers().size()));
  const GroupSpec* broker = system_of(values_).linked(values_, "publishes_to");
  const std::string topic(topic_of(values_, "publishes_to"));
  if (transaction_ > Duration()) {
    producer_.emplace(values_, values_.duration("metadata_age"), static_cast<ProducerOwner&>(*this));
    producer_->use_topic(slot_of(*broker, topic));
    if (values_.has("retries")) producer_->limit_retries(values_.integer("retries"));
    producer_->use_transactions(broker->name, values_.duration("transaction_timeout"));
    producer_->start(ctx, ctx.group(broker->name));
  } else {
    writer_ = as_source(*broker).make_writer({broker, topic, values_}, *this);
    writer_->start(ctx);
  }
  serial_ = ctx.clock().nanoseconds();
  pacer_.start(ctx);
}

void Publisher::on_message(Context& ctx, const Envelope& envelope) {
  writer_ ? writer_->on_message(ctx, envelope) : producer_->on_message(ctx, envelope);
}

void Publisher::on_reset(Context& ctx, NodeId peer) {
  writer_ ? writer_->on_reset(ctx, peer) : producer_->on_reset(ctx, peer);
}

// It publishes nothing new, and exits when every message has an outcome.
void Publisher::on_stop(Context& ctx) {
  if (transaction_over_ != TimerId{}) ctx.reset_timer(transaction_over_, kTransactionOver, Duration());
}

void Publisher::on_timer(Context& ctx, TimerId timer) {
  if (const auto beginning = pacer_.on_timer(ctx, timer)) {
    publish(ctx, beginning->intended);
  } else if (timer == transaction_over_) {
    transaction_over_ = {};
    commit(ctx);
  } else {
    writer_ ? writer_->on_timer(ctx, timer) : producer_->on_timer(ctx, timer);
  }
}

void Publisher::publish(Context& ctx, Instant intended) {
  StoredEvent message{.what = kPublish, .key = keys_->next(ctx.random(workload::kKeys), ++serial_), .value = serial_};
  const OperationNumber number = ctx.invoke(kPublish, message.key, message.value);
  pacer_.on_begun(ctx, number);
  if (const Duration late = ctx.clock() - intended; late > client::kLateness)
    ctx.record(client::kStartedLate, {.operation = number, .delay = late});
  message.origin = spans::origin_of(ctx, number);
  message.effect = idempotency_key(message.origin);
  if (!attributes_.is_empty()) message.body = attributes_.draw(ctx.random(kAttributeDraws));
  ++open_;
  note_published(ctx, values_, LinkType::publishes, message);
  if (writer_) return writer_->publish(ctx, message, static_cast<std::uint64_t>(number));
  together_.push_back(number);
  if (committed_.empty() && transaction_over_ == TimerId{})
    transaction_over_ = ctx.set_timer(kTransactionOver, transaction_);
  producer_->publish(ctx, message);
}

void Publisher::commit(Context& ctx) {
  committed_ = std::exchange(together_, {});
  producer_->commit(ctx, std::nullopt);
}

// What was published meanwhile is the next transaction, unless this one has failed before it was to be committed.
void Publisher::on_transaction_ended(Context& ctx, TransactionClient::Outcome outcome) {
  const bool is_committed = outcome == TransactionClient::Outcome::committed;
  std::vector<OperationNumber> ended = std::exchange(committed_, {});
  if (ended.empty()) {
    ended = std::exchange(together_, {});
    ctx.cancel_timer(std::exchange(transaction_over_, {}));
  }
  for (const OperationNumber operation : ended)
    on_published(ctx, operation, is_committed ? Outcome::ok : Outcome::failed);
  if (!together_.empty() && transaction_over_ == TimerId{})
    transaction_over_ = ctx.set_timer(kTransactionOver, ctx.is_stopping() ? Duration() : transaction_);
}

void Publisher::on_published(Context& ctx, OperationNumber operation, Outcome outcome) {
  --open_;
  ctx.complete(operation, outcome);
  pacer_.on_end(ctx, operation);
}

}  // namespace orrery
