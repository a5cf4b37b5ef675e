#include "patterns/publish_subscribe/cloud_pubsub/subscriber.h"

#include <algorithm>
#include <limits>

#include "patterns/publish_subscribe/broker_events.h"
#include "patterns/publish_subscribe/handout_events.h"
#include "patterns/publish_subscribe/poison.h"
#include "services/protocol/service_events.h"
#include "services/protocol/stretched.h"
#include "services/protocol/timer_key.h"

namespace orrery {

using namespace pubsub;

namespace {

constexpr Name kStreamDue{"stream-due"};          // the stream to the topic is renewed
constexpr Name kLeasesDue{"leases-due"};          // deadlines are extended
constexpr Name kMessageWorked{"message-worked"};  // the work on a message is over
constexpr Name kAcknowledgeDue{"acknowledge-due"};
constexpr Duration kStreamRenewal = Duration::seconds(5);

}  // namespace

const Parameters Subscriber::parameters{
    {"subscribes_to", ParameterType::group_name, "", "topic",
     "Topic to receive messages from (RabbitMQ: a fanout exchange; AWS: an SNS topic)"},
    {"subscription", ParameterType::choice, "shared", "shared|own",
     "How the subscriber's instances divide the messages. shared: each message goes to one instance; own: each has its "
     "own subscription and receives every message"},
    {"delivery", ParameterType::choice, "pull", "pull|push",
     "Delivery mode. pull: the subscriber limits deliveries with max_outstanding; push: the topic sets the pace, "
     "sending more after successes and fewer after failures"},
    {"service_time", ParameterType::distribution, "1ms", "0ms..24h", "Time to process one message"},
    {"workers", ParameterType::integer, "1", "1..100000",
     "Number of messages that each instance processes concurrently"},
    {"max_outstanding", ParameterType::integer, "1000", "1..1000000000",
     "Maximum number of unacknowledged messages that each subscriber instance holds (flow control); used only with "
     "`delivery: pull` (Cloud Pub/Sub client libraries: 1000; RabbitMQ: prefetch count)"},
    {"ack_deadline", ParameterType::duration, "10s", "1ms..10min",
     "Time after which the topic redelivers an unacknowledged message (Cloud Pub/Sub: 10s..600s; RabbitMQ: "
     "consumer_timeout, 30min; SQS: visibility timeout, 30s)"},
    {"max_lease", ParameterType::duration, "60min", "0ms..24h",
     "Total time for which a subscriber postpones the redelivery of an unfinished message by extending its "
     "acknowledgement deadline; used only with `delivery: pull`. With 0ms, the deadline is never extended (Cloud "
     "Pub/Sub client libraries: 60min; SQS: ChangeMessageVisibility)"},
    {"extension", ParameterType::choice, "deadline", "deadline|learned",
     "Extra time that a subscriber requests whenever it needs longer to acknowledge a message. deadline: the value of "
     "`ack_deadline`; learned: the 99th percentile of the times taken to acknowledge earlier messages, as in the Cloud "
     "Pub/Sub client libraries"},
    {"extension_max", ParameterType::duration, "10min", "1ms..1h",
     "Maximum time by which a subscriber extends a message's acknowledgement deadline in one step; used only with "
     "`extension: learned`"},
    {"exactly_once", ParameterType::boolean, "false", "",
     "Whether the topic persists and confirms each acknowledgement, so that a confirmed message is never redelivered; "
     "requires pull delivery (Cloud Pub/Sub: exactly-once delivery)"},
    {"retry_backoff", ParameterType::duration_range, "0ms..0ms", "0ms..10min",
     "Minimum and maximum backoff before a failed message is redelivered. With 0ms..0ms, there is no delay (Cloud "
     "Pub/Sub: immediately, or a retry policy that defaults to 10s..600s)"},
    {"max_attempts", ParameterType::integer, "0", "0..100",
     "Maximum attempts to deliver a message before the topic gives up and sends it to `dead_letters_to`, if set. With "
     "0, there is no limit (Cloud Pub/Sub: 5..100; RabbitMQ: delivery-limit; SQS: maxReceiveCount)"},
    {"dead_letters_to", ParameterType::group_name, "none", "topic",
     "Topic that receives messages whose delivery has failed `max_attempts` times (the dead-letter topic). If unset, "
     "those messages are discarded (RabbitMQ: dead-letter exchange; SQS: dead-letter queue)"},
    {"retention", ParameterType::duration, "168h", "1ms..744h",
     "Time for which the subscription retains an unacknowledged message (Cloud Pub/Sub: 7 days; RabbitMQ: message TTL; "
     "SQS: MessageRetentionPeriod, 4 days)"},
    {"ordering", ParameterType::boolean, "false", "",
     "Whether messages with the same key are processed one at a time, in publish order (Cloud Pub/Sub: ordering keys; "
     "SQS: MessageGroupId)"},
    {"ack_after", ParameterType::duration, "0ms", "0ms..1h",
     "Delay between processing a message and acknowledging it, which models batched acknowledgements; a subscriber "
     "that crashes loses its unsent acknowledgements (SQS: DeleteMessageBatch)"},
    {"connection_of", ParameterType::group_name, "none", "publisher",
     "Publisher whose connection this subscriber shares. When the topic runs low on memory and blocks that publisher, "
     "the subscriber's acknowledgements are blocked too. If unset, the subscriber has its own connection (RabbitMQ: "
     "two channels on one connection)"},
    {"poison_rate", ParameterType::percent, "0%", "",
     "Percentage of keys whose messages always fail processing (poison messages)"},
};
const std::vector<Field> Subscriber::fields{kHeld};
const std::vector<DomainEvent> Subscriber::events{kSubscribed, kMessageBegun, kWorkFailed, service::kEffectApplied};
const std::vector<std::string_view> Subscriber::orders{kSeek.text()};

std::unique_ptr<Node> Subscriber::make(const ParameterValues& values) { return std::make_unique<Subscriber>(values); }

std::string Subscriber::contradiction(const ParameterValues& values) {
  if (values.integer("workers") > values.integer("max_outstanding"))
    return "workers must not exceed max_outstanding, or some workers are always idle";
  if (values.word("delivery") == "push" && values.boolean("exactly_once"))
    return "exactly_once requires delivery: pull";
  if (!values.has("dead_letters_to")) return {};
  if (values.integer("max_attempts") == 0) return "dead_letters_to requires max_attempts of at least 1";
  if (values.word("dead_letters_to") == values.word("subscribes_to"))
    return "dead_letters_to must name a different topic from subscribes_to";
  return {};
}

Subscriber::Subscriber(const ParameterValues& values)
    : values_(values),
      service_time_(values.distribution("service_time")),
      workers_(values.integer("workers")),
      outstanding_max_(values.integer("max_outstanding")),
      rules_{values.duration("ack_deadline"), values.duration_range("retry_backoff"), values.integer("max_attempts"),
             values.boolean("ordering"), values.boolean("exactly_once")},
      extends_(values.duration("max_lease")),
      acknowledges_after_(values.duration("ack_after")),
      poison_(values.number("poison_rate")),
      is_pushed_(values.word("delivery") == "push"),
      learns_(values.word("extension") == "learned") {}

void Subscriber::on_start(Context& ctx) {
  topic_ = ctx.group(values_.word("subscribes_to")).front();
  subscription_ = values_.word("subscription") == "own" ? ctx.self() : ctx.peers().front();
  ctx.record(kSubscribed, topic_);
  subscribe(ctx, true);
  if (extends_ > Duration() && !is_pushed_) lease_timer_ = ctx.set_timer(kLeasesDue, rules_.deadline / 2);
  show(ctx);
}

void Subscriber::on_restart(Context& ctx) { on_start(ctx); }

void Subscriber::subscribe(Context& ctx, bool is_new) {
  const NodeId dead_letters_to =
      values_.has("dead_letters_to") ? ctx.group(values_.word("dead_letters_to")).front() : kNoNode;
  ctx.send(topic_, Subscribe{subscription_, rules_, outstanding_max_, values_.duration("retention"), dead_letters_to,
                             is_pushed_, is_new});
  for (const auto& [number, acknowledge] : unconfirmed_) ctx.send(topic_, acknowledge);
  stream_timer_ = ctx.set_timer(kStreamDue, kStreamRenewal);
}

void Subscriber::on_message(Context& ctx, const Envelope& envelope) {
  match(
      envelope,
      [&](const Deliver& delivered) {
        const std::uint32_t slot = held_.add(delivered);
        slots_[slot] = ctx.clock();
        waiting_.push_back(slot);
        take_up(ctx);
      },
      [&](const Confirmed& confirmed) { unconfirmed_.erase(confirmed.receipt.number); });
  show(ctx);
}

void Subscriber::on_order(Context& ctx, const Order& order) {
  ctx.send(topic_, Seek{subscription_, Duration::nanoseconds(order.value)});
}

void Subscriber::on_timer(Context& ctx, TimerId timer) {
  if (timer == stream_timer_) {
    subscribe(ctx, false);
  } else if (timer == lease_timer_) {
    extend(ctx);
  } else if (const auto slot = working_.take(table_key(timer))) {
    on_worked(ctx, *slot);
  } else if (const auto done = answering_.take(table_key(timer))) {
    answer(ctx, *done, Acknowledge::Verdict::ack);
  }
  show(ctx);
}

void Subscriber::take_up(Context& ctx) {
  for (auto next = waiting_.begin(); busy_ < workers_ && next != waiting_.end();) {
    const std::uint32_t slot = *next;
    if (rules_.keeps_order && !keys_at_work_.insert(held_[slot].event.key).second) {
      ++next;
      continue;
    }
    next = waiting_.erase(next);
    ++busy_;
    const Deliver& delivered = held_[slot];
    const Origin& origin = delivered.event.origin;
    ctx.record(kMessageBegun, origin.client, origin.operation, place_of(0, delivered.offset), index(origin.client));
    const Duration time = service_time_.sample_duration(ctx.random(service::kServiceTimeDraws));
    working_.set(table_key(ctx.set_timer(kMessageWorked, stretched(time, ctx.service_slowness()))), slot);
  }
}

void Subscriber::on_worked(Context& ctx, std::uint32_t slot) {
  --busy_;
  const Deliver& delivered = held_[slot];
  const StoredEvent& event = delivered.event;
  keys_at_work_.erase(event.key);
  if (is_poison(event.key, poison_)) {
    ctx.record(kWorkFailed, event.origin.client, event.origin.operation, delivered.attempt, index(event.origin.client));
    answer(ctx, slot, Acknowledge::Verdict::nack);
  } else {
    ctx.record(service::kEffectApplied, event.origin.client, event.origin.operation,
               idempotency_key(event.effect, index(subscription_)), index(event.origin.client));
    if (acknowledges_after_ == Duration())
      answer(ctx, slot, Acknowledge::Verdict::ack);
    else
      answering_.set(table_key(ctx.set_timer(kAcknowledgeDue, acknowledges_after_)), slot);
  }
  take_up(ctx);
}

void Subscriber::answer(Context& ctx, std::uint32_t slot, Acknowledge::Verdict verdict) {
  const Deliver delivered = held_.take(slot);
  if (learns_) held_for_.add((ctx.clock() - slots_.at(slot)).nanoseconds());
  slots_.erase(slot);
  const Acknowledge acknowledge = answer_to(delivered, verdict);
  if (rules_.is_exactly_once && verdict == Acknowledge::Verdict::ack)
    unconfirmed_[delivered.receipt.number] = acknowledge;
  ctx.send(topic_, acknowledge);
}

Acknowledge Subscriber::answer_to(const Deliver& delivered, Acknowledge::Verdict verdict) const {
  return {.group = subscription_,
          .receipt = delivered.receipt,
          .offset = delivered.offset,
          .attempt = delivered.attempt,
          .verdict = verdict,
          .shares_connection = values_.has("connection_of")};
}

Duration Subscriber::extension() const {
  if (!learns_) return rules_.deadline;
  return std::clamp(Duration::nanoseconds(held_for_.quantile(Quantile{99, 100})), rules_.deadline,
                    std::max(rules_.deadline, values_.duration("extension_max")));
}

void Subscriber::extend(Context& ctx) {
  lease_timer_ = ctx.set_timer(kLeasesDue, rules_.deadline / 2);
  for (const auto& [slot, since] : slots_) {
    if (ctx.clock() - since >= extends_) continue;
    Acknowledge more_time = answer_to(held_[slot], Acknowledge::Verdict::extend);
    more_time.deadline = extension();
    ctx.send(topic_, more_time);
  }
}

void Subscriber::show(Context& ctx) { ctx.expose(kHeld, static_cast<std::int64_t>(slots_.size())); }

}  // namespace orrery
