#include "patterns/publish_subscribe/cloud_pubsub/subscription_client.h"

#include <algorithm>
#include <utility>

namespace orrery::pubsub {

namespace {

constexpr Name kStreamDue{"stream-due"};  // the stream to the topic is renewed
constexpr Name kLeasesDue{"leases-due"};  // deadlines are extended
constexpr Name kReconnectDraws{"resubscribe-backoff"};
constexpr Name kLeaseDraws{"lease-renewal"};
constexpr Duration kStreamRenewal = Duration::seconds(5);
constexpr RetryPolicy kReconnectPolicy{0, {Duration::milliseconds(50), Duration::seconds(1)}, Jitter::none};

}  // namespace

void SubscriptionClient::start(Context& ctx, const Settings& settings) {
  settings_ = settings;
  subscribe(ctx, true);
  if (settings_.lease_max > Duration() && !settings_.subscription.is_pushed) renew_leases(ctx);
}

void SubscriptionClient::pause(Context& ctx) {
  settings_.subscription.outstanding_max = 0;
  if (!is_reconnecting_) subscribe(ctx, false);
}

void SubscriptionClient::close(Context& ctx) {
  settings_.subscription.is_closed = true;
  subscribe(ctx, true);
}

void SubscriptionClient::subscribe(Context& ctx, bool is_new) {
  settings_.subscription.is_new = is_new;
  ctx.send(topic(), settings_.subscription);
  for (const auto& [number, acknowledge] : unconfirmed_) ctx.send(topic(), acknowledge);
  ctx.reset_timer(stream_timer_, kStreamDue, kStreamRenewal);
}

SubscriptionClient::Slot SubscriptionClient::hold(Context& ctx, const Deliver& delivered, bool waits_for_key) {
  reconnect_backoff_ = {};
  const Slot slot = held_.add(delivered);
  leases_[slot] = {ctx.clock(), waits_for_key ? Instant::max() : ctx.clock() + settings_.lease_max};
  // The libraries extend a lease on receipt. That is needless if the message already has this deadline.
  if (extends_leases() && extension_ != settings_.subscription.rules.deadline) extend_lease(ctx, slot);
  return slot;
}

void SubscriptionClient::release(Context& ctx, Slot slot, Acknowledge::Verdict verdict) {
  const Deliver delivered = held_.take(slot);
  const Instant received = leases_.extract(slot).mapped().received;
  processing_times_.add((ctx.clock() - received).nanoseconds());
  const Acknowledge acknowledge = response_to(delivered, verdict);
  if (settings_.subscription.rules.is_exactly_once && verdict == Acknowledge::Verdict::ack)
    unconfirmed_[delivered.receipt.number] = acknowledge;
  ctx.send(topic(), acknowledge);
}

bool SubscriptionClient::on_timer(Context& ctx, TimerId timer) {
  if (timer == lease_timer_) {
    renew_leases(ctx);
  } else if (timer != stream_timer_) {
    return false;
  } else if (std::exchange(is_reconnecting_, false)) {
    // Deliveries may have been lost with the connection. A new stream makes the topic redeliver all that is
    // outstanding, with exactly-once delivery after its deadline: necessary to keep the order, and harmless if the
    // client holds nothing.
    subscribe(ctx, settings_.subscription.rules.keeps_order || (held() == 0 && !awaits_confirmation()));
  } else {
    reconnect_backoff_ = {};
    subscribe(ctx, false);
  }
  return true;
}

void SubscriptionClient::on_reset(Context& ctx, NodeId peer) {
  if (peer != topic() || std::exchange(is_reconnecting_, true)) return;
  ctx.reset_timer(stream_timer_, kStreamDue, reconnect_backoff_.next(kReconnectPolicy, ctx.random(kReconnectDraws)));
}

// The libraries wait between 10 ms and 90% of the lease (google-cloud-pubsub for Python, leaser.py).
void SubscriptionClient::renew_leases(Context& ctx) {
  extension_ = std::clamp(Duration::nanoseconds(processing_times_.quantile(Quantile{99, 100})), settings_.extension.low,
                          settings_.extension.high);
  const Duration shortest = std::min(Duration::milliseconds(10), extension_ / 2);
  const auto spread = static_cast<double>((extension_ * 9 / 10 - shortest).nanoseconds());
  const Duration wait =
      shortest + Duration::nanoseconds(static_cast<std::int64_t>(spread * ctx.random(kLeaseDraws).uniform()));
  lease_timer_ = ctx.set_timer(kLeasesDue, wait);
  for (const auto& [slot, lease] : leases_)
    if (ctx.clock() < lease.ends) extend_lease(ctx, slot);
}

void SubscriptionClient::extend_lease(Context& ctx, Slot slot) {
  Acknowledge request = response_to(held_[slot], Acknowledge::Verdict::extend);
  request.deadline = extension_;
  ctx.send(topic(), request);
}

Acknowledge SubscriptionClient::response_to(const Deliver& delivered, Acknowledge::Verdict verdict) const {
  return {.group = subscription(),
          .receipt = delivered.receipt,
          .offset = delivered.offset,
          .attempt = delivered.attempt,
          .verdict = verdict,
          .shares_connection = settings_.shares_connection};
}

void SubscriptionClient::audit(NodeId self, Audit& audit) const {
  for (const auto& [slot, lease] : leases_) audit.offers_to(self, held_[slot].event);
  for (const Envelope& envelope : audit.inbound())
    if (const auto* delivered = envelope.as<Deliver>()) audit.offers_to(self, delivered->event);
}

}  // namespace orrery::pubsub
