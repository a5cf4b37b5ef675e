#include "patterns/event_sourcing/subscription_inbox.h"

#include <deque>
#include <utility>

#include "parts/consumer/event_inbox.h"
#include "parts/events/event_sourcing_events.h"
#include "patterns/event_sourcing/event_messages.h"

namespace orrery::event_sourcing {

namespace {

class SubscriptionInbox final : public EventInbox {
 public:
  explicit SubscriptionInbox(const ParameterValues& values)
      : EventInbox(values),
        room_(values.integer("max_in_flight")),
        starts_at_latest_(values.word("start_from") == "latest"),
        answers_first_(values.word("commit") == "before") {}

  void start(Context& ctx, const Positions&) override {
    ctx.expose(kReading, kCatchingUp);
    subscription_ = index(subscription(ctx));
    subscribe(ctx, true);
  }

  // A new subscriber without room: the store takes its events back and sends no more.
  void leave(Context& ctx) override { ctx.send(source(), Subscribe{subscription_, 0, starts_at_latest_, true}); }

  void on_message(Context& ctx, const Envelope& envelope) override {
    const auto* handed = envelope.as<EventHandedOut>();
    // The store takes the event back when the connection closes.
    if (handed == nullptr || ctx.is_stopping()) return;
    waiting_.push_back(*handed);
    if (answers_first_) answer(ctx, *handed, Answer::done);
  }

  void on_timer(Context& ctx, TimerId timer) override {
    if (timer == subscribe_) subscribe(ctx, false);
  }

  // The store redelivers every unacknowledged event, perhaps to another handler.
  void on_reset(Context& ctx, NodeId peer) override {
    if (peer != source()) return;
    if (!answers_first_) waiting_.clear();
    ctx.reset_timer(subscribe_, kSubscribeAgain, kReconnectBackoff);
  }

  void on_order(Context& ctx, const Order&) override { ctx.reject_order("the event store holds its parked events"); }

  std::optional<Taken> take(Context& ctx) override {
    if (waiting_.empty() || (ctx.is_stopping() && !answers_first_)) return {};
    handed_ = std::move(waiting_.front());
    waiting_.pop_front();
    is_handling_ = true;
    return Taken{.event = handed_.event, .number = handed_.position, .behind = behind()};
  }

  std::optional<std::int64_t> deliveries(Receipt, bool) const override { return handed_.attempt; }

  Custody custody() const override { return {.source_gives_up = true}; }

  void on_failed(Context& ctx, Receipt, const Failure& failure) override {
    if (failure.is_poison) note_poison(ctx, handed_.event);
  }

  void finish(Context& ctx, Receipt, const StoredEvent&, Verdict verdict) override {
    expose_reading(ctx, behind());
    is_handling_ = false;
    if (!answers_first_)
      answer(ctx, handed_,
             verdict == Verdict::redeliver     ? Answer::retry
             : verdict == Verdict::dead_letter ? Answer::park
             : verdict == Verdict::skip        ? Answer::skip
                                               : Answer::done);
    ctx.expose(kPosition, handed_.position + 1);
  }

  void settle(Context& ctx) override { ctx.hold_events(std::ssize(waiting_) + (is_handling_ ? 1 : 0)); }

  void audit(Context& ctx, Audit& audit) const override {
    if (is_handling_) audit.offers_to(ctx.self(), handed_.event);
    for (const EventHandedOut& handed : waiting_) audit.offers_to(ctx.self(), handed.event);
  }

  bool has_drained() const override { return true; }

 private:
  using Answer = EventAnswered::Verdict;

  static constexpr Duration kSubscribeEvery = Duration::seconds(1);
  static constexpr Duration kReconnectBackoff = Duration::milliseconds(200);

  std::int64_t behind() const { return handed_.end - handed_.position - 1; }

  // Repeated, because a store that has restarted knows no subscribers.
  void subscribe(Context& ctx, bool is_first) {
    ctx.send(source(), Subscribe{subscription_, room_, starts_at_latest_, is_first});
    subscribe_ = ctx.set_timer(kSubscribeAgain, kSubscribeEvery);
  }

  void answer(Context& ctx, const EventHandedOut& handed, Answer verdict) const {
    ctx.send(source(),
             EventAnswered{subscription_, handed.receipt, handed.position, handed.event.key, handed.attempt, verdict});
  }

  const std::int64_t room_;
  const bool starts_at_latest_, answers_first_;
  std::int64_t subscription_ = 0;
  std::deque<EventHandedOut> waiting_;
  EventHandedOut handed_;  // taken last
  bool is_handling_ = false;
  TimerId subscribe_;
};

}  // namespace

std::unique_ptr<Inbox> make_subscription_inbox(const ParameterValues& handler) {
  return make_inbox<SubscriptionInbox>(handler);
}

}  // namespace orrery::event_sourcing
