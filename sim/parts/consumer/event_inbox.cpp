#include "parts/consumer/event_inbox.h"

#include "parts/calls/spans.h"
#include "parts/events/event_calls.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/protocol/service_events.h"

namespace orrery {

void EventInbox::note_poison(Context& ctx, const StoredEvent& event) const {
  spans::record_reason(ctx, service::kErrorAnswered, source_, event.origin);
}

WorkQueue::SideEffect EventInbox::side_effect(const Context& ctx, const StoredEvent& event) const {
  return {source_, EventCalls::key_of(subscription(ctx), event)};
}

void EventInbox::expose_reading(Context& ctx, std::int64_t behind) {
  using namespace event_sourcing;
  ctx.expose(kReading, behind > 1 ? kCatchingUp : kLive);
}

}  // namespace orrery
