#include "parts/consumer/consumer.h"

#include <utility>

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/kit/node_kind.h"

namespace orrery {

namespace {

constexpr Name kDeploymentDue{"consumer-start"};

}  // namespace

bool starts_at_latest(const ParameterValues& consumer) {
  return consumer.declared().find("start_from") != nullptr && consumer.word("start_from") == "latest";
}

Duration deployment_time(const ParameterValues& consumer) {
  return consumer.has(Consumer::kBeginsAt.path) ? consumer.duration(Consumer::kBeginsAt.path) : Duration();
}

std::string Consumer::contradiction(const ParameterValues& values) {
  if (std::string text = FailurePolicy::contradiction(values); !text.empty()) return text;
  return contradiction_of_calls(values.calls());
}

Consumer::Consumer(const ParameterValues& values, MakeInbox make, Name draws, Name timer)
    : FencedTask(values),
      values_(values),
      make_inbox_(std::move(make)),
      calls_(values, *this),
      loop_({values.has(FailurePolicy::kOnFailure.path) ? FailurePolicy::of(values) : FailurePolicy(),
             values.has("workers") ? values.integer("workers") : 1, timer, draws},
            *this) {}

void Consumer::on_start(Context& ctx) {
  calls_.callers().start(ctx);
  const Duration left = deployment_time(values_) - ctx.clock().since_start();
  is_deployed_ = left <= Duration();
  if (!is_deployed_) deployment_ = ctx.set_timer(kDeploymentDue, left);
  settle(ctx);
}

void Consumer::on_message(Context& ctx, const Envelope& envelope) {
  const auto is_taken_by = [&](auto& writer) { return writer && writer->on_message(ctx, envelope); };
  if (!calls_.callers().on_message(ctx, envelope) && !is_taken_by(results_) && !is_taken_by(dead_letters_) && inbox_)
    inbox_->on_message(ctx, envelope);
  settle(ctx);
}

void Consumer::on_timer(Context& ctx, TimerId timer) {
  const auto is_taken_by = [&](auto& writer) { return writer && writer->on_timer(ctx, timer); };
  if (timer == deployment_)
    is_deployed_ = true;
  else if (!loop_.on_timer(ctx, timer) && !is_taken_by(results_) && !is_taken_by(dead_letters_) &&
           !calls_.on_timer(ctx, timer) && inbox_)
    inbox_->on_timer(ctx, timer);
  settle(ctx);
}

void Consumer::on_synced(Context& ctx, SyncId sync) {
  if (inbox_) inbox_->on_synced(ctx, sync);
  settle(ctx);
}

void Consumer::on_reset(Context& ctx, NodeId peer) {
  if (inbox_) inbox_->on_reset(ctx, peer);
  calls_.callers().on_reset(ctx, peer);
  if (results_) results_->on_reset(ctx, peer);
  if (dead_letters_) dead_letters_->on_reset(ctx, peer);
  settle(ctx);
}

void Consumer::on_order(Context& ctx, const Order& order) {
  if (std::ranges::count(calls::orders_with({}), order.what.text()) > 0) {
    if (calls_.empty()) return ctx.reject_order("it makes no calls");
    calls_.callers().on_order(ctx, order);
  } else {
    if (!inbox_) return ctx.reject_order(is_deployed_ ? "it is not the leader" : "it is not deployed yet");
    inbox_->on_order(ctx, order);
  }
  settle(ctx);
}

void Consumer::on_stop(Context& ctx) {
  if (inbox_) inbox_->on_stop(ctx);
  settle(ctx);
}

// Calls that are in flight cannot be recalled. Every other event is left to the next leader.
void Consumer::on_leadership_changed(Context& ctx) {
  loop_.drop_recallable(ctx);
  results_.reset();
  settle(ctx);
}

// An inbox is replaced only when none of its events is in progress.
void Consumer::follow_election(Context& ctx) {
  if (inbox_ && is_work_stale() && loop_.is_idle()) {
    loop_.use(nullptr);
    inbox_->leave(ctx);
    inbox_.reset();
    ctx.hold_events(0);
  }
  if (inbox_ || !is_deployed_ || !is_active() || ctx.is_stopping()) return;
  begin_work();
  inbox_ = make_inbox_(values_);
  inbox_->start(ctx, resume_from({}));
  loop_.use(inbox_.get());
  subscription_ = inbox_->subscription(ctx);
  has_results_ = spec_of(values_).linked(LinkType::publishes) != nullptr && !inbox_->custody().is_transactional;
  if (has_results_) results_ = std::make_unique<ResultWriter>(ctx, values_, static_cast<ResultWriter::Owner&>(*this));
  if (!dead_letters_ && !inbox_->custody().source_gives_up)
    dead_letters_ = DeadLetterWriter::start(ctx, values_, loop_);
}

void Consumer::settle(Context& ctx) {
  loop_.abandon_retries(ctx);
  follow_election(ctx);
  loop_.take_work(ctx);
  if (results_) results_->settle(ctx);
  if (const std::int64_t busy = loop_.busy_workers(); std::exchange(reported_busy_, busy) != busy)
    ctx.report_load({LoadSample::Kind::workers, busy, 0, loop_.rules().workers});
  if (!inbox_) return;
  inbox_->settle(ctx);
  if (token() != 0 && !is_work_stale()) hand_down(ctx, inbox_->finished_positions());
}

void Consumer::apply(Context& ctx, Slot slot) { calls_.call(ctx, subscription_, taken(slot).event, slot); }

// A call that failed may or may not have had its effect, so the event is processed again with the same keys.
void Consumer::on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) {
  const auto slot = static_cast<Slot>(ticket);
  if (outcome == CallsOutcome::failed) return loop_.fail(ctx, slot);
  complete(ctx, slot, calls_.empty() ? Inbox::Verdict::applied : Inbox::Verdict::done);
}

void Consumer::complete(Context& ctx, Slot slot, Inbox::Verdict verdict) {
  if (!has_results_) return loop_.finish(ctx, slot, verdict);
  if (!results_) return loop_.drop(ctx, slot);
  loop_.end_processing(ctx, slot, Span::End::ok);
  loop_.pend(ctx, slot);
  StoredEvent result = taken(slot).event;
  result.effect = result_key(result);
  results_->publish(ctx, result, slot);
}

// The same for every instance of the group, and another for each group.
IdempotencyKey Consumer::result_key(const StoredEvent& event) const {
  return idempotency_key(event.effect, index(subscription_));
}

void Consumer::on_result_written(Context& ctx, std::uint64_t ticket) {
  const auto slot = static_cast<Slot>(ticket);
  const StoredEvent& event = taken(slot).event;
  note_published(ctx, values_, LinkType::publishes, event);
  if (const IdempotencyKey key = result_key(event); key != event.effect) journal(ctx).forwarded(ctx.self(), event, key);
  loop_.finish(ctx, slot, Inbox::Verdict::done);
}

bool Consumer::set_aside(Context& ctx, Slot slot) {
  if (dead_letters_) dead_letters_->publish(ctx, slot);
  return dead_letters_ != nullptr;
}

bool Consumer::audit(Context& ctx, Audit& audit) {
  if (inbox_) inbox_->audit(ctx, audit);
  return true;
}

}  // namespace orrery
