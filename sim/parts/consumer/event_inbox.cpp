#include "parts/consumer/event_inbox.h"

#include "parts/calls/spans.h"
#include "parts/events/event_calls.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/protocol/service_events.h"

namespace orrery {

void EventInbox::note_poison(Context& ctx, const StoredEvent& event) const {
  spans::record_reason(ctx, service::kErrorAnswered, source_, event.origin);
}

void EventInbox::note_verdict(Context& ctx, const StoredEvent& event, Verdict verdict, std::int64_t behind) const {
  using namespace event_sourcing;
  if (verdict == Verdict::applied)
    ctx.record(service::kEffectApplied, {.caller = source_,
                                         .operation = event.origin.operation,
                                         .idempotency_key = EventCalls::key_of(subscription(ctx), event),
                                         .client = event.origin.client});
  if (verdict == Verdict::applied || verdict == Verdict::done)
    journal(ctx).handled(ctx.self(), event, Handling::processed);
  if (verdict == Verdict::recognised) journal(ctx).handled(ctx.self(), event, Handling::recognised);
  if (verdict == Verdict::skip) journal(ctx).handled(ctx.self(), event, Handling::discarded);
  ctx.expose(kReading, behind > 1 ? kCatchingUp : kLive);
}

}  // namespace orrery
