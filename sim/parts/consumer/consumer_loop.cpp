#include "parts/consumer/consumer_loop.h"

#include <utility>

#include "base/core/check.h"
#include "parts/protocol/stretched.h"
#include "parts/protocol/timer_key.h"

namespace orrery {

namespace {
constexpr Name kRetryDue{"retry-due"};
}  // namespace

void ConsumerLoop::abandon_retries(Context& ctx) {
  for (Slot slot = 0; backing_off_ > 0 && slot < jobs_.size() && queue_->is_closing(ctx); ++slot) {
    if (jobs_[slot].stage != Stage::backing_off) continue;
    cancel_timer(ctx, slot);
    finish(ctx, slot, Verdict::abandon);
  }
}

void ConsumerLoop::take_work(Context& ctx) {
  while (queue_ != nullptr && busy_ + backing_off_ < rules_.workers && !effect_.is_deposed()) {
    std::optional<WorkQueue::Taken> next = queue_->take(ctx);
    if (!next) break;
    if (free_slots_.empty()) {
      free_slots_.push_back(static_cast<Slot>(jobs_.size()));
      jobs_.emplace_back();
    }
    const Slot slot = free_slots_.back();
    free_slots_.pop_back();
    jobs_[slot].report = WorkReport(std::move(*next));
    jobs_[slot].attempts = {};
    begin(ctx, slot);
  }
}

void ConsumerLoop::begin(Context& ctx, Slot slot) {
  Job& job = jobs_[slot];
  job.report.begin(ctx);
  if (taken(slot).follows_dead_letter) return set_aside(ctx, slot);
  enter(slot, Stage::working);
  const StoredEvent& event = taken(slot).event;
  const FailurePolicy& policy = rules_.failure;
  const Duration time = policy.poison_time && policy.is_poison(event.key)
                            ? *policy.poison_time
                            : effect_.service_time(event).sample_duration(ctx.random(rules_.draws));
  job.timer = ctx.set_work_timer(rules_.timer, stretched(time, ctx.service_slowness()));
  timed_.set(table_key(job.timer), slot);
}

bool ConsumerLoop::on_timer(Context& ctx, TimerId timer) {
  const std::optional<Slot> slot = timed_.take(table_key(timer));
  if (!slot) return false;
  if (jobs_[*slot].stage == Stage::backing_off) {
    queue_->on_retry(ctx, taken(*slot).receipt);
    begin(ctx, *slot);
  } else if (rules_.failure.is_poison(taken(*slot).event.key)) {
    fail(ctx, *slot, true);
  } else {
    enter(*slot, Stage::applying);
    effect_.apply(ctx, *slot);
  }
  return true;
}

void ConsumerLoop::pend(Context& ctx, Slot slot) {
  enter(slot, Stage::pending);
  queue_->on_pending(ctx, taken(slot).receipt);
}

void ConsumerLoop::finish(Context& ctx, Slot slot, Verdict verdict) {
  Job& job = jobs_[slot];
  const WorkQueue::Custody custody = queue_->custody();
  enter(slot, Stage::free);
  job.report.finish(ctx, verdict, job.attempts.count(), custody);
  if (verdict == Verdict::applied && !custody.is_transactional)
    job.report.take_effect(ctx, queue_->side_effect(ctx, taken(slot).event));
  queue_->finish(ctx, taken(slot).receipt, taken(slot).event, verdict);
}

void ConsumerLoop::fail(Context& ctx, Slot slot, bool is_poison) {
  using Action = FailurePolicy::Action;
  Job& job = jobs_[slot];
  end_processing(ctx, slot, Span::End::failed);
  if (effect_.is_deposed()) return drop(ctx, slot);
  const std::optional<std::int64_t> deliveries = queue_->deliveries(taken(slot).receipt, is_poison);
  const auto [action, backoff] = job.attempts.add(ctx, rules_.failure, is_poison, deliveries);
  job.report.fail(ctx, job.attempts.count());
  queue_->on_failed(ctx, taken(slot).receipt, {action, job.attempts.count(), is_poison});
  switch (action) {
    case Action::retry: return deliveries ? finish(ctx, slot, Verdict::redeliver) : retry(ctx, slot, backoff);
    case Action::skip: return finish(ctx, slot, Verdict::skip);
    case Action::block: return finish(ctx, slot, Verdict::block);
    case Action::dead_letter: return set_aside(ctx, slot);
    case Action::crash: return;
  }
}

void ConsumerLoop::set_aside(Context& ctx, Slot slot) {
  enter(slot, Stage::applying);
  if (!effect_.set_aside(ctx, slot)) finish(ctx, slot, Verdict::dead_letter);
}

void ConsumerLoop::retry(Context& ctx, Slot slot, Duration backoff) {
  if (effect_.is_deposed()) return drop(ctx, slot);
  enter(slot, Stage::backing_off);
  jobs_[slot].timer = ctx.set_timer(kRetryDue, backoff);
  timed_.set(table_key(jobs_[slot].timer), slot);
}

void ConsumerLoop::drop(Context& ctx, Slot slot) {
  end_processing(ctx, slot, Span::End::cancelled);
  enter(slot, Stage::free);
}

void ConsumerLoop::drop_recallable(Context& ctx) {
  for (Slot slot = 0; slot < jobs_.size(); ++slot) {
    const Stage stage = jobs_[slot].stage;
    if (stage == Stage::free || stage == Stage::applying) continue;
    if (stage != Stage::pending) cancel_timer(ctx, slot);
    drop(ctx, slot);
  }
}

void ConsumerLoop::enter(Slot slot, Stage stage) {
  const auto count = [&](Stage counted, std::int64_t change) {
    if (counted == Stage::backing_off)
      backing_off_ += change;
    else if (counted == Stage::working || counted == Stage::applying)
      busy_ += change;
  };
  ORRERY_CHECK(stage != Stage::free || jobs_[slot].stage != Stage::free, "an event to leave the loop only once");
  count(std::exchange(jobs_[slot].stage, stage), -1);
  count(stage, 1);
  ORRERY_CHECK(busy_ + backing_off_ <= rules_.workers, "a worker for each event in progress");
  if (stage == Stage::free) free_slots_.push_back(slot);
}

void ConsumerLoop::cancel_timer(Context& ctx, Slot slot) {
  timed_.take(table_key(jobs_[slot].timer));
  ctx.cancel_timer(jobs_[slot].timer);
}

}  // namespace orrery
