#include "patterns/event_sourcing/effects_once.h"

#include <fmt/format.h>

#include "parts/data/commit_history.h"
#include "parts/events/consumer_events.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/protocol/service_events.h"
#include "parts/pubsub/broker_events.h"

namespace orrery {

using namespace event_sourcing;

namespace {

// A source shows an event some time after it has stored it, so the latest position can lie before a recent one.
constexpr Duration kVisibilityDelayMax = Duration::seconds(1);

std::optional<OperationNumber> operation_stored_by(const Record& event) {
  if (event.name == pubsub::kMessageStored.id()) return event.a;
  if (const auto write = reported_write(event); write && write->form != Commit::Form::event)
    return write->origin.operation;
  return {};
}

}  // namespace

void EffectsOnce::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event) continue;
    if (start_ != Start::with_the_run && source_.position(record.node)) on_source(record);
    if (handlers_.position(record.node)) on_handler(record);
  }
}

void EffectsOnce::on_source(const Record& event) {
  if (!first_new_position_ && event.name == kSubscriptionBegan.id() && handlers_.position(event.peer))
    first_new_position_ = event.a + event.b;
  const auto operation = operation_stored_by(event);
  if (!operation) return;
  if (subscribed_)
    stored_before_.erase(*operation);
  else
    stored_before_[*operation] = event.time;
}

void EffectsOnce::on_handler(const Record& event) {
  if (!subscribed_ && event.name == consuming::kSubscribed.id()) subscribed_ = event.time;
  if (event.name == consuming::kMessageBegun.id() && event.b < first_new_position_.value_or(0))
    violate(event, fmt::format("{} acts on event {}, which was stored before the handler subscribed",
                               handlers_.name(event.node), event.b));
  const bool is_effect = event.name == service::kEffectApplied.id();
  if (!is_effect && event.name != kCallsBegun.id()) return;
  exercise();
  if (is_effect && !effects_.insert(event.b).second)
    violate(event, fmt::format("{} repeats the side effect of an event", handlers_.name(event.node)));
  if (is_old(event.a))
    violate(event, fmt::format("{} acts on an event of operation {}, which was stored before the handler subscribed",
                               handlers_.name(event.node), event.a));
}

bool EffectsOnce::is_old(OperationNumber operation) const {
  const auto stored = stored_before_.find(operation);
  return subscribed_ && stored != stored_before_.end() &&
         (start_ != Start::latest || *subscribed_ - stored->second > kVisibilityDelayMax);
}

}  // namespace orrery
