#include "parts/consumer/work_report.h"

#include "base/core/check.h"
#include "parts/calls/spans.h"
#include "parts/data/journal.h"
#include "parts/events/consumer_events.h"
#include "parts/protocol/service_events.h"

namespace orrery {

void WorkReport::begin(Context& ctx) {
  ORRERY_CHECK(!is_processed_, "an attempt to begin only after the previous one has ended");
  const Origin& origin = taken_.event.origin;
  ctx.record(
      consuming::kMessageBegun,
      {.client = origin.client, .operation = origin.operation, .number = taken_.number, .behind = taken_.behind});
  is_processed_ = !taken_.follows_dead_letter;
  if (is_processed_) spans::begin_processing(ctx, taken_.event);
}

void WorkReport::end_processing(Context& ctx, Span::End end) {
  if (std::exchange(is_processed_, false)) spans::end_processing(ctx, taken_.event, end);
}

void WorkReport::fail(Context& ctx, std::int64_t attempts) const {
  const StoredEvent& event = taken_.event;
  ctx.record(
      consuming::kWorkFailed,
      {.client = event.origin.client, .operation = event.origin.operation, .attempts = attempts, .key = event.key});
}

void WorkReport::finish(Context& ctx, WorkQueue::Verdict verdict, std::int64_t attempts,
                        const WorkQueue::Custody& custody) {
  using enum WorkQueue::Verdict;
  end_processing(ctx, Span::End::ok);
  const StoredEvent& event = taken_.event;
  const auto [client, operation] = std::pair(event.origin.client, event.origin.operation);
  switch (verdict) {
    case applied:
    case done:
    case recognised:
    case superseded:
      if (custody.is_transactional) return;
      commit(ctx);
      return journal(ctx).handled(ctx.self(), event,
                                  verdict == recognised   ? Handling::recognised
                                  : verdict == superseded ? Handling::discarded
                                                          : Handling::processed);
    case dead_letter:
    case skip:
      if (!custody.source_gives_up)
        ctx.record(consuming::kDeadLettered,
                   {.party = client, .operation = operation, .attempts = attempts, .subject = event.key});
      else if (verdict == dead_letter)
        return;
      return journal(ctx).handled(
          ctx.self(), event,
          verdict == dead_letter && custody.keeps_dead_letters ? Handling::set_aside : Handling::discarded);
    case block:
      return ctx.record(consuming::kConsumerBlocked,
                        {.client = client, .operation = operation, .attempts = attempts, .key = event.key});
    case redeliver:
    case abandon: return;
  }
}

void WorkReport::take_effect(Context& ctx, const WorkQueue::SideEffect& effect) const {
  const Origin& origin = taken_.event.origin;
  ctx.record(
      service::kEffectApplied,
      {.caller = effect.caller, .operation = origin.operation, .idempotency_key = effect.key, .client = origin.client});
}

void WorkReport::stage(Context& ctx) const { journal(ctx).handled(ctx.self(), taken_.event, Handling::provisional); }

void WorkReport::commit(Context& ctx) const {
  const StoredEvent& event = taken_.event;
  ctx.record(
      consuming::kMessageDone,
      {.client = event.origin.client, .operation = event.origin.operation, .number = taken_.number, .key = event.key});
}

}  // namespace orrery
