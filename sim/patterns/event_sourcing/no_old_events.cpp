#include "patterns/event_sourcing/no_old_events.h"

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
  if (const auto stored = pubsub::kMessageStored.in(event)) return stored->operation;
  if (const auto write = reported_write(event); write && write->form != Commit::Form::event)
    return write->origin.operation;
  return {};
}

}  // namespace

void NoOldEvents::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event) continue;
    if (start_ != Start::with_the_run && source_.position(record.node)) on_source(record);
    if (handlers_.position(record.node)) on_handler(record);
  }
}

void NoOldEvents::on_source(const Record& event) {
  if (const auto began = kSubscriptionBegan.in(event);
      began && !first_new_position_ && handlers_.position(began->handler))
    first_new_position_ = began->position + began->backlog;
  const auto operation = operation_stored_by(event);
  if (!operation) return;
  if (subscribed_)
    stored_before_.erase(*operation);
  else
    stored_before_[*operation] = event.time;
}

void NoOldEvents::on_handler(const Record& event) {
  if (!subscribed_ && event.name == consuming::kSubscribed.id()) subscribed_ = event.time;
  if (const auto begun = consuming::kMessageBegun.in(event); begun && begun->number < first_new_position_.value_or(0))
    violate(event, fmt::format("{} acts on event {}, which was stored before the handler subscribed",
                               handlers_.name(event.node), begun->number));
  const auto effect = service::kEffectApplied.in(event);
  if (!effect && !kCallsBegun.is(event)) return;
  exercise();
  const OperationNumber operation = effect ? effect->operation : kCallsBegun.of(event).operation;
  if (is_old(operation))
    violate(event, fmt::format("{} acts on an event of operation {}, which was stored before the handler subscribed",
                               handlers_.name(event.node), operation));
}

bool NoOldEvents::is_old(OperationNumber operation) const {
  const auto stored = stored_before_.find(operation);
  return subscribed_ && stored != stored_before_.end() &&
         (start_ != Start::latest || *subscribed_ - stored->second > kVisibilityDelayMax);
}

}  // namespace orrery
