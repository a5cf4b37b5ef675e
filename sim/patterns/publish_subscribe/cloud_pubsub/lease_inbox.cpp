#include "patterns/publish_subscribe/cloud_pubsub/lease_inbox.h"

#include <algorithm>
#include <utility>

#include "parts/events/consumer_events.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/timer_key.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "patterns/publish_subscribe/cloud_pubsub/subscription_filter.h"

namespace orrery {

using namespace pubsub;

namespace {

constexpr Name kAcknowledgeDue{"acknowledge-due"};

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

LeaseInbox::LeaseInbox(const ParameterValues& values)
    : values_(values),
      acknowledges_after_(values.duration("ack_after")),
      keeps_order_(values.boolean("ordering")),
      has_backoff_(values.duration_range("retry_backoff").low > Duration()) {}

Subscribe LeaseInbox::subscription_of(const Context& ctx, const ParameterValues& values, NodeId group) {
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
          .outstanding_max = values.integer("max_in_flight"),
          .retention = values.duration("retention"),
          .retains_acked = values.boolean("retain_acked"),
          .dead_letters_to = linked_node(ctx, values, "dead_letters_to"),
          .is_pushed = is_pushed,
          .filter = filter};
}

SubscriptionClient::Settings LeaseInbox::settings(Context& ctx) const {
  const NodeId group = values_.word("subscription") == "own" ? ctx.self() : ctx.peers().front();
  return {.topic = linked_node(ctx, values_, "subscribes_to"),
          .subscription = subscription_of(ctx, values_, group),
          .lease_max = values_.duration("max_lease"),
          .extension = extension_range(values_),
          .shares_connection = values_.has("connection_of")};
}

void LeaseInbox::start(Context& ctx, const Positions&) {
  const SubscriptionClient::Settings subscription = settings(ctx);
  ctx.record(consuming::kSubscribed, {.source = subscription.topic});
  client_.start(ctx, subscription);
}

void LeaseInbox::leave(Context& ctx) {
  client_.pause(ctx);
  close(ctx);
  ctx.expose(kHeld, 0);
}

void LeaseInbox::on_message(Context& ctx, const Envelope& envelope) {
  match(
      envelope,  //
      [&](const Deliver& delivered) { on_delivered(ctx, delivered); },
      [&](const Confirmed& confirmed) { client_.on_confirmed(confirmed); });
}

// A push endpoint that takes no more work responds with an error.
void LeaseInbox::on_delivered(Context& ctx, const Deliver& delivered) {
  const std::int64_t key = delivered.event.key;
  const Slot slot = client_.hold(ctx, delivered, keys_at_work_.contains(key) || waiting_by_key_.contains(key));
  if (is_closing(ctx) && values_.word("delivery") == "push") return client_.release(ctx, slot, Response::nack);
  waiting_.push_back(slot);
  if (keeps_order_) ++waiting_by_key_[key];
}

void LeaseInbox::on_timer(Context& ctx, TimerId timer) {
  if (const auto due = pending_.extract(table_key(timer)); !due.empty())
    client_.release(ctx, due.mapped().slot, due.mapped().response);
  else
    client_.on_timer(ctx, timer);
}

// seek
void LeaseInbox::on_order(Context& ctx, const Order& order) {
  if (client_.is_reconnecting()) return ctx.reject_order("it has no connection to the topic");
  ctx.send(client_.topic(), Seek{client_.subscription(), Duration::nanoseconds(order.value)});
}

std::optional<Inbox::Taken> LeaseInbox::take(Context& ctx) {
  if (is_closing(ctx) || waiting_.empty()) return {};
  auto next = waiting_.begin();
  if (keeps_order_) {
    const auto is_free = [&](std::int64_t key) { return !keys_at_work_.contains(key); };
    // Redeliveries can queue very many messages of a few busy keys, so the keys are searched before the queue.
    if (std::ranges::none_of(waiting_by_key_, [&](const auto& waiting) { return is_free(waiting.first); })) return {};
    next = std::ranges::find_if(waiting_, [&](Slot slot) { return is_free(client_[slot].event.key); });
    const std::int64_t key = client_[*next].event.key;
    keys_at_work_.insert(key);
    if (--waiting_by_key_.at(key) == 0) waiting_by_key_.erase(key);
  }
  const Slot slot = *next;
  waiting_.erase(next);
  ++taken_;
  return Taken{.receipt = slot, .event = client_[slot].event, .number = LogPlace{0, client_[slot].offset}.number()};
}

std::optional<std::int64_t> LeaseInbox::deliveries(Receipt receipt, bool is_poison) const {
  if (keeps_order_ && !is_poison) return {};
  return client_[static_cast<Slot>(receipt)].attempt;
}

// The topic itself dead-letters or discards a message that is rejected, or has had its last delivery.
void LeaseInbox::finish(Context& ctx, Receipt receipt, const StoredEvent& event, Verdict verdict) {
  const auto slot = static_cast<Slot>(receipt);
  --taken_;
  keys_at_work_.erase(event.key);
  if (verdict == Verdict::abandon) return;
  if (verdict == Verdict::dead_letter || verdict == Verdict::skip) return client_.release(ctx, slot, Response::reject);
  if (verdict == Verdict::block) {
    is_blocked_ = true;
    client_.pause(ctx);
  }
  if (verdict == Verdict::block || verdict == Verdict::redeliver) {
    // Without processing time, backoff and network latency, redeliveries would never let time advance.
    const bool is_instant = client_.received(slot) == ctx.clock() && !has_backoff_;
    return respond(ctx, is_instant ? FailurePolicy::kBackoffMin : Duration(), slot, Response::nack);
  }
  respond(ctx, acknowledges_after_, slot, Response::ack);
}

void LeaseInbox::respond(Context& ctx, Duration delay, Slot slot, Response response) {
  if (delay == Duration()) return client_.release(ctx, slot, response);
  const TimerId timer = ctx.set_timer(kAcknowledgeDue, delay);
  pending_[table_key(timer)] = {timer, slot, response};
}

// The waiting messages are part of the backlog that the ledger reports.
void LeaseInbox::settle(Context& ctx) {
  if (is_closing(ctx)) {
    send_pending(ctx);
    if (taken_ == 0 && !client_.awaits_confirmation()) close(ctx);
  }
  ctx.hold_events(client_.held());
  ctx.expose(kHeld, client_.held());
}

void LeaseInbox::send_pending(Context& ctx) {
  for (const auto& [key, pending] : std::exchange(pending_, {})) {
    ctx.cancel_timer(pending.timer);
    client_.release(ctx, pending.slot, pending.response);
  }
}

// Closing the stream returns all unacknowledged messages to the topic.
void LeaseInbox::close(Context& ctx) {
  send_pending(ctx);
  if (!std::exchange(is_closed_, true)) client_.close(ctx);
}

}  // namespace orrery
