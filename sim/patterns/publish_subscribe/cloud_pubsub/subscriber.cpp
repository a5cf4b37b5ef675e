#include "patterns/publish_subscribe/cloud_pubsub/subscriber.h"

#include <algorithm>
#include <utility>

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/calls/spans.h"
#include "parts/data/journal.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/timer_key.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "patterns/publish_subscribe/cloud_pubsub/subscription_filter.h"
#include "patterns/publish_subscribe/kafka/consumer_names.h"
#include "patterns/publish_subscribe/poison.h"

namespace orrery {

using namespace pubsub;

namespace {

constexpr Name kMessageWorked{"message-worked"};  // the work on a message is over
constexpr Name kAcknowledgeDue{"acknowledge-due"};
constexpr Name kCallsDue{"calls-due"};  // failed calls are retried

// With the default deadline, these are the limits of the client libraries.
DurationRange extension_range(const ParameterValues& values) {
  Duration low = values.duration("ack_deadline");
  if (values.boolean("exactly_once") && low == Duration::seconds(10)) low = Duration::seconds(60);
  if (values.has("extension_min")) low = values.duration("extension_min");
  const Duration high =
      values.has("extension_max") ? values.duration("extension_max") : std::max(low, Duration::seconds(600));
  return {std::min(low, high), high};
}

NodeId linked_node(const Context& ctx, const ParameterValues& values, std::string_view link) {
  return values.has(link) ? ctx.group(values.word(link)).front() : kNoNode;
}

}  // namespace

const Parameters Subscriber::parameters{
    as_link(LinkType::reads, {"subscribes_to", ParameterType::group_name, "", "topic",
                              "Topic to receive messages from (RabbitMQ: a fanout exchange; AWS: an SNS topic)"}),
    {"subscription", ParameterType::choice, "shared", "shared|own",
     "How the subscriber's instances divide the messages. shared: each message goes to one instance; own: each has its "
     "own subscription and receives every message"},
    {"create_subscription", ParameterType::choice, "on-connect", "on-connect|at-start",
     "When the subscription is created; it never receives earlier messages. on-connect: when its first subscriber "
     "connects; at-start: before the first message, so a subscriber that starts late misses nothing (Cloud Pub/Sub: a "
     "subscription is a separate resource, which usually exists before its subscribers)",
     described_as("on-connect: creates its subscription when it connects|at-start: has a subscription from the start")},
    {"filter", ParameterType::text, "none", "",
     "Condition on message attributes, such as attributes.type = \"order\" AND NOT attributes:test. The topic delivers "
     "only matching messages; the others are not lost messages. Also !=, OR and hasPrefix(attributes.NAME, \"TEXT\") "
     "(Cloud Pub/Sub: filter; SNS: filter policy)",
     described_as("none: has no filter[ on its subscription]")},
    {"delivery", ParameterType::choice, "pull", "pull|push",
     "Delivery mode. pull: the subscriber limits deliveries with max_outstanding; push: the topic sets the pace, "
     "sending more after successes and fewer after failures. A failed push also pauses the whole subscription for "
     "100ms to 60s, depending on the share of recent failures (push backoff)",
     against(harms::kRepeats, "pull",
             "push: lets the topic set the pace[, so it can get more than it finishes in time]|"
             "pull: pulls only what it has room for[, and leaves the rest in the topic]")},
    {"service_time", ParameterType::distribution, "1ms", "0ms..24h",
     "Time to process one message, excluding calls to other services"},
    or_no_limit("unlimited", {"workers", ParameterType::integer, "1", "1..100000",
                              "Number of messages that each instance processes concurrently (Cloud Pub/Sub's Python "
                              "library: 10 threads)"}),
    {"max_outstanding", ParameterType::integer, "1000", "1..1000000000",
     "Maximum number of unacknowledged messages that each subscriber instance holds (flow control); used only with "
     "`delivery: pull` (Cloud Pub/Sub client libraries: 1000; RabbitMQ: prefetch count)",
     against(harms::kRepeats | harms::kBacklog, "<workers*2>", "accepts up to {0} messages at once")},
    {"ack_deadline", ParameterType::duration, "10s", "1ms..12h",
     "Time after which the topic redelivers an unacknowledged message. Without `exactly_once`, it also does so when "
     "the subscriber restarts (Cloud Pub/Sub: 10s by default, limited to 10s..600s; RabbitMQ: consumer_timeout, 30min; "
     "SQS: visibility timeout, 30s)",
     against(harms::kRepeats | harms::kBacklog, "<ack_deadline*4>|<ack_deadline/4>")},
    {"late_acks", ParameterType::choice, "ignored", "ignored|accepted",
     "What the topic does with an acknowledgement that arrives after the deadline, while the message waits for "
     "redelivery. ignored: it redelivers the message; accepted: it does not, which requires pull delivery without "
     "`exactly_once` (Cloud Pub/Sub may do either)"},
    {"max_lease", ParameterType::duration, "60min", "0ms..24h",
     "Total time for which a subscriber postpones the redelivery of an unfinished message by extending its "
     "acknowledgement deadline; used only with `delivery: pull`. It does not limit a message that has waited behind "
     "its ordering key. With 0ms, the deadline is never extended (Cloud "
     "Pub/Sub client libraries: 60min; SQS: ChangeMessageVisibility)",
     against(harms::kRepeats, "60min", "0ms: never extends a deadline|extends deadlines while it works")},
    {"extension_min", ParameterType::duration, "none", "1ms..1h",
     "Minimum length of a lease extension. If unset, it is `ack_deadline`, but 60s instead of 10s with `exactly_once` "
     "(Cloud Pub/Sub: "
     "min_duration_per_lease_extension)"},
    {"extension_max", ParameterType::duration, "none", "1ms..1h",
     "Maximum length of a lease extension. Within these limits, it is the 99th percentile of the times taken to "
     "acknowledge earlier messages. If unset, 10min or a longer minimum (Cloud Pub/Sub: "
     "max_duration_per_lease_extension)",
     described_as("extends leases by up to {0}[, and a crashed node holds its messages for that long]")},
    {"exactly_once", ParameterType::boolean, "false", "",
     "Whether the topic persists and confirms each acknowledgement, so that only a seek redelivers a confirmed "
     "message. An unacknowledged message is not redelivered before its deadline, unless the subscriber returns it, the "
     "topic restarts or, with `ordering`, an earlier message of its key fails. A publisher's retries still add "
     "duplicates. Requires pull delivery (Cloud Pub/Sub: exactly-once delivery)",
     against(harms::kRepeats, "true")},
    {"retry_backoff", ParameterType::duration_range, "0ms..0ms", "0ms..10min",
     "Minimum and maximum backoff before a failed message is redelivered. With 0ms..0ms, there is no delay (Cloud "
     "Pub/Sub: no delay without a retry policy; a policy defaults to 10s..600s and allows 0s..600s)"},
    {"max_attempts", ParameterType::integer, "0", "0..1000",
     "Maximum attempts to deliver a message before the topic gives up and sends it to `dead_letters_to`, if set. With "
     "0, there is no limit (Cloud Pub/Sub: 5..100; RabbitMQ: delivery-limit; SQS: maxReceiveCount)",
     against(harms::kLoss | harms::kBacklog, "0|5|<max_attempts*4>")},
    FailurePolicy::kOnFailure,
    FailurePolicy::kRestartAfter,
    FailurePolicy::kSequenced,
    as_link(LinkType::dead_letters,
            {"dead_letters_to", ParameterType::group_name, "none", "topic",
             "Topic that receives messages whose delivery has failed `max_attempts` times (the dead-letter topic). If "
             "unset, "
             "those messages are discarded (RabbitMQ: dead-letter exchange; SQS: dead-letter queue)"}),
    {"retention", ParameterType::duration, "168h", "1ms..744h",
     "Time after publishing at which the subscription deletes a message, even if it is unacknowledged (Cloud Pub/Sub: "
     "168h, 7 days; RabbitMQ: message TTL; SQS: MessageRetentionPeriod, 96h)",
     against(harms::kLoss, "168h", "lets unread messages expire after {0}")},
    {"retain_acked", ParameterType::boolean, "true", "",
     "Whether acknowledged messages are kept until `retention` ends, so that `seek` can replay them. With false, a "
     "seek redelivers only unacknowledged messages (Cloud Pub/Sub: retain_acked_messages, false by default, or "
     "retention on the topic)"},
    {"ordering", ParameterType::boolean, "false", "",
     "Whether messages with the same key are processed one at a time, in the order in which the topic stored them. "
     "With push delivery, only one message of a key is outstanding (Cloud Pub/Sub: ordering keys; SQS: "
     "MessageGroupId)",
     against(harms::kWrong, "true")},
    {"ack_after", ParameterType::duration, "0ms", "0ms..1h",
     "Delay between processing a message and acknowledging it, which models batched acknowledgements; a subscriber "
     "that crashes loses its unsent acknowledgements (SQS: DeleteMessageBatch)",
     against(harms::kRepeats, "0ms",
             "0ms: acknowledges each message as soon as it is done|batches acknowledgements for {0}")},
    {"connection_of", ParameterType::group_name, "none", "publisher",
     "Publisher whose connection this subscriber shares. When the topic runs low on memory and blocks that publisher, "
     "the subscriber's acknowledgements are blocked too. If unset, the subscriber has its own connection (RabbitMQ: "
     "two channels on one connection)",
     described_as("acknowledges on the connection of {0}")},
    {"poison_rate", ParameterType::percent, "0%", "",
     "Percentage of keys whose messages always fail processing (poison messages)",
     against(harms::kBacklog | harms::kLoss, "0%")},
};
const std::vector<Field> Subscriber::fields{kHeld, calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone,
                                            calls::kProbesFailed};
const std::vector<DomainEvent> Subscriber::events =
    calls::events_with({kSubscribed, kMessageBegun, kMessageDone, kWorkFailed, kConsumerBlocked,
                        service::kEffectApplied, calls::kPartAnswered});
const std::vector<std::string_view> Subscriber::orders = calls::orders_with({kSeek});

std::unique_ptr<Node> Subscriber::make(const ParameterValues& values) { return std::make_unique<Subscriber>(values); }

std::string Subscriber::contradiction(const ParameterValues& values) {
  const bool is_pushed = values.word("delivery") == "push";
  const std::int64_t workers = values.integer("workers");
  if (!is_pushed && !is_unlimited(workers) && workers > values.integer("max_outstanding"))
    return "workers must not exceed max_outstanding, or some workers are always idle";
  if (is_pushed && values.boolean("exactly_once")) return "exactly_once requires delivery: pull";
  if (values.word("late_acks") == "accepted" && (is_pushed || values.boolean("exactly_once")))
    return "late_acks: accepted requires delivery: pull and exactly_once: false";
  if (values.boolean("sequenced_dead_letters") && !values.boolean("ordering"))
    return "sequenced_dead_letters requires ordering: true";
  if (values.has("extension_min")) {
    if (is_pushed || values.duration("max_lease") == Duration())
      return "extension_min requires delivery: pull and a max_lease above 0ms";
    if (values.has("extension_max") && values.duration("extension_min") > values.duration("extension_max"))
      return "extension_min must not exceed extension_max";
  }
  if (std::string text = FailurePolicy::contradiction(values); !text.empty()) return text;
  return contradiction_of_calls(values.calls());
}

Subscriber::Subscriber(const ParameterValues& values)
    : values_(values),
      acknowledges_after_(values.duration("ack_after")),
      poison_(values.number("poison_rate")),
      keeps_order_(values.boolean("ordering")),
      failure_policy_(FailurePolicy::of(values)),
      workers_(values, kMessageWorked),
      calls_(values, *this) {}

Subscribe Subscriber::subscription_of(const Context& ctx, const ParameterValues& values, NodeId group) {
  const FailurePolicy policy = FailurePolicy::of(values);
  const bool is_pushed = values.word("delivery") == "push";
  const bool is_sequenced = values.boolean("sequenced_dead_letters");
  const DeliveryRules rules{.deadline = values.duration("ack_deadline"),
                            .pause = policy.backoff,
                            .failures_max = policy.keeps_event() ? 0 : policy.attempts_max,
                            .keeps_order = values.boolean("ordering"),
                            .is_exactly_once = values.boolean("exactly_once"),
                            .has_one_per_key = is_pushed || is_sequenced,
                            .retries_last = is_pushed,
                            .accepts_late_acks = values.word("late_acks") == "accepted",
                            .parks_key = is_sequenced};
  std::shared_ptr<const SubscriptionFilter> filter;
  if (const std::string& text = values.word("filter"); text != "none")
    filter = std::make_shared<const SubscriptionFilter>(SubscriptionFilter::read(text).value());
  return {.group = group,
          .rules = rules,
          .outstanding_max = values.integer("max_outstanding"),
          .retention = values.duration("retention"),
          .retains_acked = values.boolean("retain_acked"),
          .dead_letters_to = linked_node(ctx, values, "dead_letters_to"),
          .is_pushed = is_pushed,
          .filter = filter};
}

SubscriptionClient::Settings Subscriber::settings(Context& ctx) const {
  const NodeId group = values_.word("subscription") == "own" ? ctx.self() : ctx.peers().front();
  return {.topic = linked_node(ctx, values_, "subscribes_to"),
          .subscription = subscription_of(ctx, values_, group),
          .lease_max = values_.duration("max_lease"),
          .extension = extension_range(values_),
          .shares_connection = values_.has("connection_of")};
}

void Subscriber::on_start(Context& ctx) {
  calls_.callers().start(ctx);
  const SubscriptionClient::Settings subscription = settings(ctx);
  ctx.record(kSubscribed, subscription.topic);
  client_.start(ctx, subscription);
  settle(ctx);
}

void Subscriber::on_message(Context& ctx, const Envelope& envelope) {
  if (!calls_.callers().on_message(ctx, envelope))
    match(
        envelope,  //
        [&](const Deliver& delivered) { on_delivered(ctx, delivered); },
        [&](const Confirmed& confirmed) { client_.on_confirmed(confirmed); });
  settle(ctx);
}

// A push endpoint that takes no more work responds with an error.
void Subscriber::on_delivered(Context& ctx, const Deliver& delivered) {
  const std::int64_t key = delivered.event.key;
  const Slot slot = client_.hold(ctx, delivered, keys_at_work_.contains(key) || waiting_by_key_.contains(key));
  if ((ctx.is_stopping() || is_blocked_) && values_.word("delivery") == "push")
    return client_.release(ctx, slot, Verdict::nack);
  workers_.push(ctx, slot);
  if (keeps_order_) ++waiting_by_key_[key];
}

void Subscriber::on_timer(Context& ctx, TimerId timer) {
  if (const auto slot = workers_.on_timer(ctx, timer)) {
    on_worked(ctx, *slot);
  } else if (const auto due = pending_.extract(table_key(timer)); !due.empty()) {
    const Pending& pending = due.mapped();
    if (pending.verdict) {
      client_.release(ctx, pending.slot, *pending.verdict);
    } else {
      spans::begin_processing(ctx, client_.event(pending.slot));
      calls_.call(ctx, client_.subscription(), client_[pending.slot].event, pending.slot);
    }
  } else if (!client_.on_timer(ctx, timer)) {
    calls_.on_timer(ctx, timer);
  }
  settle(ctx);
}

void Subscriber::on_reset(Context& ctx, NodeId peer) {
  client_.on_reset(ctx, peer);
  calls_.callers().on_reset(ctx, peer);
  settle(ctx);
}

void Subscriber::on_order(Context& ctx, const Order& order) {
  if (order.what != kSeek) return calls_.callers().on_order(ctx, order);
  if (client_.is_reconnecting()) return ctx.reject_order("it has no connection to the topic");
  ctx.send(client_.topic(), Seek{client_.subscription(), Duration::nanoseconds(order.value)});
}

void Subscriber::on_stop(Context& ctx) {
  client_.pause(ctx);
  settle(ctx);
}

void Subscriber::settle(Context& ctx) {
  if (ctx.is_stopping() || is_blocked_)
    drain(ctx);
  else
    begin_waiting(ctx);
  // The waiting messages are part of the backlog that the ledger reports.
  ctx.report_load({LoadSample::Kind::workers, workers_.busy(), 0, values_.integer("workers")});
  ctx.hold_events(client_.held());
  ctx.expose(kHeld, client_.held());
}

void Subscriber::begin_waiting(Context& ctx) {
  const auto may_start = [&](Slot slot) { return !keeps_order_ || !keys_at_work_.contains(client_[slot].event.key); };
  // Redeliveries can queue very many messages of a few busy keys, so the keys are searched before the queue.
  const auto is_free = [&](const auto& waiting) { return !keys_at_work_.contains(waiting.first); };
  while (!keeps_order_ || std::ranges::any_of(waiting_by_key_, is_free)) {
    const auto slot = workers_.next_if(ctx, may_start);
    if (!slot) return;
    if (keeps_order_) {
      const std::int64_t key = client_[*slot].event.key;
      keys_at_work_.insert(key);
      if (--waiting_by_key_.at(key) == 0) waiting_by_key_.erase(key);
    }
    note(ctx, kMessageBegun, *slot, place_of(0, client_[*slot].offset));
    spans::begin_processing(ctx, client_.event(*slot));
    workers_.start(ctx, *slot,
                   calls_.service_time(client_[*slot].event).sample_duration(ctx.random(service::kServiceTimeDraws)));
  }
}

// Messages in progress are finished and acknowledged. Closing the stream returns all others to the topic.
void Subscriber::drain(Context& ctx) {
  for (const auto& [key, pending] : std::exchange(pending_, {})) {
    ctx.cancel_timer(pending.timer);
    if (pending.verdict)
      client_.release(ctx, pending.slot, *pending.verdict);
    else
      free_worker(pending.slot);
  }
  if (workers_.busy() == 0 && !client_.awaits_confirmation() && !std::exchange(is_closed_, true)) client_.close(ctx);
}

void Subscriber::on_worked(Context& ctx, Slot slot) {
  const StoredEvent& event = client_[slot].event;
  if (!is_poison(event.key, poison_)) return calls_.call(ctx, client_.subscription(), event, slot);
  spans::end_processing(ctx, client_.event(slot), Span::End::failed);
  note(ctx, kWorkFailed, slot, client_[slot].attempt);
  send_back(ctx, slot);
}

void Subscriber::on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) {
  const auto slot = static_cast<Slot>(ticket);
  const Deliver& delivered = client_[slot];
  spans::end_processing(ctx, client_.event(slot), outcome == CallsOutcome::failed ? Span::End::failed : Span::End::ok);
  if (outcome == CallsOutcome::failed) {
    note(ctx, kWorkFailed, slot, delivered.attempt);
    return keeps_order_ ? retry_in_order(ctx, slot) : send_back(ctx, slot);
  }
  free_worker(slot);
  journal(ctx).handled(ctx.self(), delivered.event, Handling::processed);
  if (calls_.empty())
    note(ctx, service::kEffectApplied, slot, idempotency_key(delivered.event.effect, index(client_.subscription())));
  else
    note(ctx, kMessageDone, slot, place_of(0, delivered.offset));
  if (acknowledges_after_ == Duration())
    client_.release(ctx, slot, Verdict::ack);
  else
    postpone(ctx, acknowledges_after_, slot, Verdict::ack);
}

// The topic counts the deliveries, and itself dead-letters or discards a message after the last one.
void Subscriber::send_back(Context& ctx, Slot slot) {
  if (failure_policy_.keeps_event() && client_[slot].attempt >= failure_policy_.attempts_max) {
    if (failure_policy_.exhausted == FailurePolicy::Action::crash)
      return ctx.exit_with_error(failure_policy_.restart_after);
    if (!std::exchange(is_blocked_, true)) note(ctx, kConsumerBlocked, slot, client_[slot].attempt);
    client_.pause(ctx);
  }
  free_worker(slot);
  // Without processing time, backoff and network latency, redeliveries would never let time advance.
  if (client_.received(slot) == ctx.clock() && failure_policy_.backoff.low == Duration())
    postpone(ctx, FailurePolicy::kBackoffMin, slot, Verdict::nack);
  else
    client_.release(ctx, slot, Verdict::nack);
}

void Subscriber::retry_in_order(Context& ctx, Slot slot) {
  const auto [action, backoff] = retried_[slot].add(ctx, failure_policy_);
  if (action == FailurePolicy::Action::retry) {
    client_.count_attempt(slot);
    return postpone(ctx, backoff, slot, std::nullopt);
  }
  if (failure_policy_.keeps_event()) return send_back(ctx, slot);
  free_worker(slot);
  client_.release(ctx, slot, Verdict::reject);
}

void Subscriber::free_worker(Slot slot) {
  workers_.release();
  keys_at_work_.erase(client_[slot].event.key);
  retried_.erase(slot);
}

void Subscriber::postpone(Context& ctx, Duration delay, Slot slot, std::optional<Verdict> verdict) {
  const TimerId timer = ctx.set_timer(verdict ? kAcknowledgeDue : kCallsDue, delay);
  pending_[table_key(timer)] = {timer, slot, verdict};
}

void Subscriber::note(Context& ctx, Name event, Slot slot, std::int64_t b) const {
  const Origin& origin = client_[slot].event.origin;
  ctx.record(event, origin.client, origin.operation, b, index(origin.client));
}

bool Subscriber::audit(Context& ctx, Audit& audit) {
  client_.audit(ctx.self(), audit);
  return true;
}

}  // namespace orrery
