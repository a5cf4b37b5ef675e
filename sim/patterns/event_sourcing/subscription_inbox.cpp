#include "patterns/event_sourcing/subscription_inbox.h"

#include <deque>
#include <utility>

#include "parts/events/event_sourcing_events.h"

namespace orrery::event_sourcing {

namespace {

class SubscriptionInbox final : public EventInbox {
 public:
  SubscriptionInbox(const ParameterValues& values, NodeId store)
      : store_(store),
        room_(values.integer("max_in_flight")),
        starts_at_latest_(values.word("start_from") == "latest"),
        answers_first_(values.word("answers") == "before") {}

  void start(Context& ctx) override {
    subscription_ = index(ctx.peers().front());
    subscribe(ctx, true);
  }

  // A new subscriber without room: the store takes its events back and sends no more.
  void stop(Context& ctx) override { ctx.send(store_, Subscribe{subscription_, 0, starts_at_latest_, true}); }

  bool on_message(Context& ctx, const Envelope& envelope) override {
    const auto* handed = envelope.as<EventHandedOut>();
    if (handed == nullptr) return false;
    // The store takes the event back when the connection closes.
    if (ctx.is_stopping()) return true;
    waiting_.push_back(*handed);
    if (answers_first_) answer(ctx, *handed, Verdict::done);
    return true;
  }

  bool on_timer(Context& ctx, TimerId timer) override {
    if (timer != subscribe_) return false;
    subscribe(ctx, false);
    return true;
  }

  // The store redelivers every unacknowledged event, perhaps to another handler.
  void on_reset(Context& ctx, NodeId peer) override {
    if (peer != store_) return;
    if (!answers_first_) waiting_.clear();
    ctx.reset_timer(subscribe_, kSubscribeAgain, kReconnectBackoff);
  }

  void replay_parked(Context& ctx) override { ctx.reject_order("the event store holds its parked events"); }

  const Entry* take(Context& ctx) override {
    if (waiting_.empty() || (ctx.is_stopping() && !answers_first_)) return nullptr;
    handed_ = std::move(waiting_.front());
    waiting_.pop_front();
    entry_ = {handed_.event, handed_.position, handed_.end - handed_.position - 1};
    is_handling_ = true;
    return &entry_;
  }

  void finish(Context& ctx, Verdict verdict) override {
    is_handling_ = false;
    if (!answers_first_) answer(ctx, handed_, verdict);
    ctx.expose(kPosition, handed_.position + 1);
  }

  void audit(Context& ctx, Audit& audit) const override {
    for (const EventHandedOut& handed : waiting_) audit.offers_to(ctx.self(), handed.event);
  }

  std::int64_t held() const override { return std::ssize(waiting_) + (is_handling_ ? 1 : 0); }
  bool has_drained() const override { return true; }

 private:
  static constexpr Duration kSubscribeEvery = Duration::seconds(1);
  static constexpr Duration kReconnectBackoff = Duration::milliseconds(200);

  // Repeated, because a store that has restarted knows no subscribers.
  void subscribe(Context& ctx, bool is_first) {
    ctx.send(store_, Subscribe{subscription_, room_, starts_at_latest_, is_first});
    subscribe_ = ctx.set_timer(kSubscribeAgain, kSubscribeEvery);
  }

  void answer(Context& ctx, const EventHandedOut& handed, Verdict verdict) const {
    ctx.send(store_,
             EventAnswered{subscription_, handed.receipt, handed.position, handed.event.key, handed.attempt, verdict});
  }

  const NodeId store_;
  const std::int64_t room_;
  const bool starts_at_latest_, answers_first_;
  std::int64_t subscription_ = 0;
  std::deque<EventHandedOut> waiting_;
  EventHandedOut handed_;  // taken last
  Entry entry_;            // of handed_
  bool is_handling_ = false;
  TimerId subscribe_;
};

}  // namespace

std::unique_ptr<EventInbox> make_subscription_inbox(const ParameterValues& values, NodeId store) {
  return std::make_unique<SubscriptionInbox>(values, store);
}

}  // namespace orrery::event_sourcing
