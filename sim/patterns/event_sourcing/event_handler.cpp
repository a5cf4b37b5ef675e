#include "patterns/event_sourcing/event_handler.h"

#include <utility>

#include <fmt/format.h>

#include "parts/calls/call_events.h"
#include "parts/consumer/reader_inbox.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/kit/node_kind.h"
#include "patterns/event_sourcing/event_log.h"
#include "patterns/event_sourcing/sagas.h"
#include "patterns/event_sourcing/store_orders.h"
#include "patterns/event_sourcing/subscription_inbox.h"

namespace orrery {

using namespace event_sourcing;

namespace {

MakeInbox inbox_of_handler(const ParameterValues& values) {
  return has_event_log(*event_source(values)->kind) ? make_subscription_inbox : make_reader_inbox;
}

bool differs_from_default(const ParameterValues& values, std::string_view path) {
  return values.text(path) != values.declared().find(path)->default_text;
}

}  // namespace

const Parameters EventHandler::parameters{
    kSubscribesTo,
    {"start_from", ParameterType::choice, "earliest", "earliest|latest",
     "Start position of a new subscription. earliest: the first event in the log; latest: the next event appended "
     "(KurrentDB: startFrom)",
     against(harms::kLoss, "earliest",
             "earliest: starts from the earliest event[, however old]|starts from the {0} event")},
    kBeginsAt,
    {"service_time", ParameterType::distribution, "5ms", "0ns..24h",
     "Processing time per event, excluding any command that the handler sends"},
    {"max_in_flight", ParameterType::integer, "10", "1..1000000",
     "Maximum number of events delivered to one handler but not yet acknowledged. The handler processes them one at a "
     "time. Applies only to an event store",
     against(harms::kBacklog, "<max_in_flight*4>")},
    {"idempotent", ParameterType::boolean, "true", "",
     "Do not repeat an event's side effect, such as sending an email, when the event is delivered to this handler "
     "again. A crash makes the handler forget which events it has processed",
     against(harms::kRepeats, "true")},
    FailurePolicy::kPoisonKey,
    FailurePolicy::kPoisonRate,
    {"poison_time", ParameterType::duration, "none", "0ns..24h",
     "Time that the handler spends on each attempt at a poison event (an event that always fails). If unset, "
     "service_time applies"},
    FailurePolicy::kOnPoison,
    {"commit", ParameterType::choice, "after", "after|before",
     "When an event is acknowledged. after: after processing (at-least-once); before: on receipt (at-most-once), "
     "which requires an event store",
     against(harms::kLoss, "after", "before: acknowledges before processing")},
    {"compensates", ParameterType::boolean, "true", "",
     "When a step of a saga (a multi-step transaction) is rejected, send a command that undoes the earlier step, such "
     "as a refund",
     against(harms::kWrong, "true", "false: does not refund a transfer whose credit is rejected")},
    {"entities", ParameterType::integer, "100", "1..1000000000",
     "Number of accounts that take part in money transfers. Account N pays account N + 1, and the last account pays "
     "the first"},
    {"max_attempts", ParameterType::integer, "0", "0..1000000",
     "Maximum attempts to process an event before `on_failure` applies. With 0, the handler retries forever, which "
     "blocks later events. With an event store, set its delivery.max_attempts instead"},
    {"retry_backoff", ParameterType::duration_range, "1s..1s", "1ms..10min",
     "Minimum and maximum delay before the handler retries an event that failed. With an event store, set its "
     "delivery.retry_backoff instead"},
    {"on_failure", ParameterType::choice, "dead-letter", "dead-letter|skip|block|crash",
     "What the handler does after `max_attempts` failures. dead-letter: park the event on its disk until the admin "
     "command replay-parked; skip: discard it; block: stop processing until the handler restarts; crash: exit, and "
     "restart after `restart_after`"},
    FailurePolicy::kRestartAfter,
    FailurePolicy::kSequenced,
};
const std::vector<Field> EventHandler::fields{
    kReading,     kPosition, calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone, calls::kProbesFailed,
    cqrs::kBehind};
const std::vector<DomainEvent> EventHandler::events = consuming::events_with(calls::events_with({consuming::kSubscribed, kCallsBegun, kCompensated, kEventsMissed, calls::kPartAnswered,
                            service::kEffectApplied, service::kErrorAnswered}));
const std::vector<std::string_view> EventHandler::orders = calls::orders_with({kReplayParked});

std::unique_ptr<Node> EventHandler::make(const ParameterValues& values) {
  return std::make_unique<EventHandler>(values);
}

std::string EventHandler::misfit(const GroupSpec& group) {
  const ParameterValues& values = group.values;
  const GroupSpec& source = *event_source(values);
  if (!source.kind->source) return fmt::format("'{}' has no events to read; name a store or a broker", source.name);
  if (has_event_log(*source.kind)) {
    for (const std::string_view setting : {"max_attempts", "retry_backoff", "sequenced_dead_letters"})
      if (differs_from_default(values, setting))
        return fmt::format("{0} does not apply, because the event store retries events; set delivery.{0} on '{1}'",
                           setting, source.name);
    return saga_misfit(values);
  }
  for (const std::string_view setting : {"max_in_flight", "commit"})
    if (differs_from_default(values, setting))
      return fmt::format("{} applies only to the subscriptions of an event-store, and '{}' is of kind {}; remove it",
                         setting, source.name, source.kind->name);
  if (std::string text = reader_inbox_misfit(group); !text.empty()) return text;
  return saga_misfit(values);
}

std::vector<Name> EventHandler::sends(const ParameterValues& values, const Call& call) {
  const EventDomain* domain = saga_of(values, call);
  return domain != nullptr ? saga_commands(*domain) : EventCalls::sends(values, call);
}

EventHandler::EventHandler(const ParameterValues& values)
    : Consumer(values, inbox_of_handler(values), kHandleDraws),
      is_idempotent_(values.boolean("idempotent")),
      source_(event_source(values)->nodes.front()),
      sagas_(saga_handlers(values)),
      has_other_calls_(values.handlers() != nullptr) {
  for (std::size_t call = 0; call < values.calls().size(); ++call)
    if (saga_of(values, values.calls()[call]) != nullptr)
      calls().reserve_for_commands(call);
    else
      has_other_calls_ = true;
}

void EventHandler::apply(Context& ctx, Slot slot) {
  slot_ = slot;
  const steps::Handler* saga = steps::find_handler(sagas_, taken(slot).event.what);
  is_in_saga_ = saga != nullptr;
  if (!is_in_saga_) return act(ctx);
  calls().call(ctx, subscription(), taken(slot).event, slot, *saga);
}

void EventHandler::note_calls(Context& ctx) {
  const StoredEvent& event = taken(slot_).event;
  ctx.record(kCallsBegun, {.client = event.origin.client,
                           .operation = event.origin.operation,
                           .digest = digest_of(event),
                           .value = event.value});
}

void EventHandler::before_call(Context& ctx, const steps::Step& step, Operation& operation) {
  if (step.number == kSagaCompensation)
    ctx.record(kCompensated, {.source = source_, .number = number(), .stream = taken(slot_).event.key});
  if (step.number < 0) note_calls(ctx);
  Consumer::before_call(ctx, step, operation);
}

// What the handler does for every event, whether or not a saga has reacted to it.
void EventHandler::act(Context& ctx) {
  if (is_idempotent_ && done_.contains(effect())) return complete(ctx, slot_, Inbox::Verdict::recognised);
  if (has_other_calls_) {
    note_calls(ctx);
    return Consumer::apply(ctx, slot_);
  }
  if (calls().empty()) done_.set(effect(), true);
  complete(ctx, slot_, calls().empty() ? Inbox::Verdict::applied : Inbox::Verdict::done);
}

void EventHandler::on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) {
  if (outcome == CallsOutcome::failed) return Consumer::on_calls_end(ctx, ticket, outcome);
  if (std::exchange(is_in_saga_, false)) return act(ctx);
  done_.set(effect(), true);
  complete(ctx, slot_, Inbox::Verdict::done);
}

}  // namespace orrery
