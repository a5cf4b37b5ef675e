#include "patterns/event_sourcing/event_handler.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/calls/spans.h"
#include "parts/data/journal.h"
#include "parts/events/cqrs_events.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/events/failure_policy.h"
#include "parts/kit/node_kind.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/stretched.h"
#include "patterns/event_sourcing/reader_inbox.h"
#include "patterns/event_sourcing/sagas.h"
#include "patterns/event_sourcing/store_orders.h"
#include "patterns/event_sourcing/subscription_inbox.h"

namespace orrery {

using namespace event_sourcing;

namespace {

const GroupSpec& source_of_handler(const ParameterValues& values) { return *event_source(values); }

std::unique_ptr<EventInbox> make_inbox(const ParameterValues& values) {
  const GroupSpec& source = source_of_handler(values);
  return has_event_log(*source.kind) ? make_subscription_inbox(values, source.nodes.front())
                                     : make_reader_inbox(values, source);
}

bool differs_from_default(const ParameterValues& values, std::string_view path) {
  return values.text(path) != values.declared().find(path)->default_text;
}

}  // namespace

const Parameters EventHandler::parameters{
    as_link(LinkType::reads,
            {"follows", ParameterType::group_name, "none", "",
             "Group whose events the handler processes: an event store, or any other store. Set either this or "
             "`subscribes_to`"}),
    as_link(
        LinkType::reads,
        {"subscribes_to", ParameterType::group_name, "none", "",
         "Broker whose messages the handler processes, written GROUP or GROUP/TOPIC. Set either this or `follows`"}),
    {"start_from", ParameterType::choice, "earliest", "earliest|latest",
     "Start position of a new subscription. earliest: the first event in the log; latest: the next event appended "
     "(KurrentDB: startFrom)",
     against(harms::kLoss, "earliest",
             "earliest: starts from the earliest event[, however old]|starts from the {0} event")},
    {"begins_at", ParameterType::duration, "0s", "0s..8760h",
     "Simulated time at which the handler is deployed and first subscribes"},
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
    {"poison_key", ParameterType::integer, "none", "0..",
     "Key of an entity, such as an account, whose events always fail in this handler (poison events). If unset, no "
     "event fails"},
    {"poison_time", ParameterType::duration, "none", "0ns..24h",
     "Time that the handler spends on each attempt at a poison event (an event that always fails). If unset, "
     "service_time applies"},
    {"on_poison", ParameterType::choice, "retry", "retry|park|skip",
     "What the handler does with a poison event (an event that always fails). retry: request redelivery; park: set it "
     "aside in a dead-letter list; skip: drop it",
     against(harms::kLoss | harms::kBacklog, "park")},
    {"answers", ParameterType::choice, "after", "after|before",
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
const std::vector<DomainEvent> EventHandler::events = calls::events_with(
    {kEventHandled, kActedOn, kCallsBegun, kCompensated, kHandlerSubscribed, kEventRetried, kEventParked, kEventsMissed,
     kHandlerBlocked, kEventFinished, calls::kPartAnswered, service::kEffectApplied, service::kErrorAnswered});
const std::vector<std::string_view> EventHandler::orders = calls::orders_with({kReplayParked});

std::unique_ptr<Node> EventHandler::make(const ParameterValues& values) {
  return std::make_unique<EventHandler>(values);
}

std::string EventHandler::contradiction(const ParameterValues& values) {
  if (values.has("follows") == values.has("subscribes_to"))
    return "an event-handler needs one source: set exactly one of 'follows' and 'subscribes_to'";
  if (std::string text = FailurePolicy::contradiction(values); !text.empty()) return text;
  return contradiction_of_calls(values.calls());
}

std::string EventHandler::misfit(const GroupSpec& group) {
  const ParameterValues& values = group.values;
  const GroupSpec& source = source_of_handler(values);
  if (!source.kind->source) return fmt::format("'{}' has no events to read; name a store or a broker", source.name);
  if (has_event_log(*source.kind)) {
    for (const std::string_view setting : {"max_attempts", "retry_backoff", "sequenced_dead_letters"})
      if (differs_from_default(values, setting))
        return fmt::format("{0} does not apply, because the event store retries events; set delivery.{0} on '{1}'",
                           setting, source.name);
    return saga_misfit(values);
  }
  for (const std::string_view setting : {"max_in_flight", "answers"})
    if (differs_from_default(values, setting))
      return fmt::format("{} applies only to the subscriptions of an event-store, and '{}' is of kind {}; remove it",
                         setting, source.name, source.kind->name);
  if (values.has("election") && values.boolean("sequenced_dead_letters"))
    return "sequenced_dead_letters cannot be combined with election: the next leader does not have the parked events";
  if (values.has("election") && !can_replay(source))
    return fmt::format("election: '{}' keeps no messages for a handler that takes over later", source.name);
  if (values.duration("begins_at") > Duration() && values.word("start_from") == "earliest" && !can_replay(source))
    return fmt::format(
        "'{}' keeps no messages for a handler that subscribes later; with begins_at, set start_from: "
        "latest",
        source.name);
  return saga_misfit(values);
}

std::vector<Name> EventHandler::sends(const ParameterValues& values, const Call& call) {
  const EventDomain* domain = saga_of(values, call);
  return domain != nullptr ? saga_commands(*domain) : EventCalls::sends(values, call);
}

EventHandler::EventHandler(const ParameterValues& values)
    : FencedTask(values),
      values_(values),
      poison_(values.has("poison_key") ? std::optional(values.integer("poison_key")) : std::nullopt),
      is_idempotent_(values.boolean("idempotent")),
      source_(source_of_handler(values).nodes.front()),
      inbox_(make_inbox(values)),
      calls_(values, *this),
      sagas_(saga_handlers(values)),
      has_other_calls_(values.handlers() != nullptr) {
  for (std::size_t number = 0; number < values.calls().size(); ++number)
    if (saga_of(values, values.calls()[number]) != nullptr)
      calls_.reserve_for_commands(number);
    else
      has_other_calls_ = true;
}

void EventHandler::on_start(Context& ctx) {
  calls_.callers().start(ctx);
  subscription_ = ctx.peers().front();
  ctx.expose(kReading, kCatchingUp);
  const Duration left = values_.duration("begins_at") - ctx.clock().since_start();
  if (left <= Duration()) return deploy(ctx);
  deployment_ = ctx.set_timer(kSubscribeAgain, left);
}

void EventHandler::deploy(Context& ctx) {
  is_deployed_ = true;
  follow_election(ctx);
}

// Each leadership has an inbox of its own. It is replaced only between two events.
void EventHandler::follow_election(Context& ctx) {
  if (is_subscribed_ && is_work_stale()) {
    inbox_->stop(ctx);
    inbox_ = make_inbox(values_);
    is_subscribed_ = false;
  }
  if (is_subscribed_ || !is_deployed_ || !is_active()) return;
  is_subscribed_ = true;
  begin_work();
  inbox_->skip_to(resume_from({}));
  inbox_->start(ctx);
}

// Calls that are in flight cannot be recalled, but an event that has had no effect yet is left to the next leader.
void EventHandler::on_leadership_changed(Context& ctx) {
  if (handled_ != TimerId{}) {
    ctx.cancel_timer(std::exchange(handled_, {}));
    spans::end_processing(ctx, processed_, Span::End::cancelled);
    current_ = nullptr;
  }
  take_next(ctx);
}

void EventHandler::on_message(Context& ctx, const Envelope& envelope) {
  if (!calls_.callers().on_message(ctx, envelope) && is_subscribed_) inbox_->on_message(ctx, envelope);
  take_next(ctx);
}

void EventHandler::on_timer(Context& ctx, TimerId timer) {
  if (timer == deployment_)
    deploy(ctx);
  else if (timer == handled_)
    on_handled(ctx);
  else if (!calls_.on_timer(ctx, timer))
    inbox_->on_timer(ctx, timer);
  take_next(ctx);
}

void EventHandler::on_reset(Context& ctx, NodeId peer) {
  if (is_subscribed_) inbox_->on_reset(ctx, peer);
  calls_.callers().on_reset(ctx, peer);
  take_next(ctx);
}

void EventHandler::on_order(Context& ctx, const Order& order) {
  if (order.what == kReplayParked && !is_active())
    ctx.reject_order("it is not the leader");
  else if (order.what == kReplayParked)
    inbox_->replay_parked(ctx);
  else if (calls_.empty())
    ctx.reject_order("it makes no calls");
  else
    calls_.callers().on_order(ctx, order);
  take_next(ctx);
}

void EventHandler::take_next(Context& ctx) {
  ctx.hold_events(inbox_->held());
  if (current_ != nullptr) return;
  follow_election(ctx);
  current_ = inbox_->take(ctx);
  if (token() != 0 && is_subscribed_) hand_down(ctx, inbox_->finished_positions());
  const bool is_busy = current_ != nullptr;
  if (std::exchange(was_busy_, is_busy) != is_busy) ctx.report_load({LoadSample::Kind::workers, is_busy ? 1 : 0, 0, 1});
  if (!is_busy) return;
  processed_ = current_->event;
  spans::begin_processing(ctx, processed_);
  const bool is_poison = poison_ == current_->event.key && values_.has("poison_time");
  const Duration time = is_poison ? values_.duration("poison_time")
                                  : calls_.service_time(current_->event).sample_duration(ctx.random(kHandleDraws));
  handled_ = ctx.set_work_timer(kHandled, stretched(time, ctx.service_slowness()));
}

void EventHandler::on_handled(Context& ctx) {
  handled_ = {};
  const StoredEvent& event = current_->event;
  if (poison_ == event.key) {
    spans::record_reason(ctx, service::kErrorAnswered, source_, processed_.origin);
    const std::string& wish = values_.word("on_poison");
    return finish(ctx, wish == "retry" ? Verdict::retry : wish == "park" ? Verdict::park : Verdict::skip);
  }
  const steps::Handler* saga = steps::find_handler(sagas_, event.what);
  if (saga == nullptr) return act(ctx);
  calls_.call(ctx, subscription_, processed_, static_cast<std::uint64_t>(Stage::saga), *saga);
}

void EventHandler::note_calls(Context& ctx, std::int64_t key) {
  const StoredEvent& event = current_->event;
  ctx.record(kActedOn, source_, current_->number, 1, key);
  ctx.record(kCallsBegun, event.origin.client, event.origin.operation, digest_of(event), event.value);
}

void EventHandler::before_call(Context& ctx, const steps::Step& step, Operation& operation) {
  if (step.number == kSagaCompensation) ctx.record(kCompensated, source_, current_->number, 0, current_->event.key);
  if (step.number < 0) note_calls(ctx, operation.key);
  FencedTask::before_call(ctx, step, operation);
}

// What the handler does for every event, whether or not a saga has reacted to it.
void EventHandler::act(Context& ctx) {
  const StoredEvent& event = current_->event;
  const auto key = static_cast<std::uint64_t>(effect());
  if (is_idempotent_ && done_.contains(key)) return finish(ctx, Verdict::done, Handling::recognised);
  if (has_other_calls_) {
    note_calls(ctx, event.key);
    return calls_.call(ctx, subscription_, processed_, static_cast<std::uint64_t>(Stage::other_calls));
  }
  if (calls_.empty()) {
    done_.set(key, true);
    ctx.record(service::kEffectApplied, source_, event.origin.operation, effect(), index(event.origin.client));
    ctx.record(kActedOn, source_, current_->number, 0, event.key);
  }
  finish(ctx, Verdict::done);
}

// A call that failed may or may not have had its effect, so the event is processed again with the same keys.
void EventHandler::on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) {
  if (outcome == CallsOutcome::failed && is_work_stale()) {
    spans::end_processing(ctx, processed_, Span::End::failed);
    current_ = nullptr;
    return;
  }
  if (outcome == CallsOutcome::failed) return finish(ctx, Verdict::retry);
  if (static_cast<Stage>(ticket) == Stage::saga) return act(ctx);
  done_.set(static_cast<std::uint64_t>(effect()), true);
  finish(ctx, Verdict::done);
}

void EventHandler::finish(Context& ctx, Verdict verdict, Handling handling) {
  spans::end_processing(ctx, processed_, verdict == Verdict::done ? Span::End::ok : Span::End::failed);
  if (verdict == Verdict::done)
    ctx.record(kEventHandled, source_, current_->number, current_->behind, current_->event.key);
  if (verdict == Verdict::done || verdict == Verdict::skip)
    journal(ctx).handled(ctx.self(), current_->event, verdict == Verdict::done ? handling : Handling::discarded);
  ctx.expose(kReading, current_->behind > 1 ? kCatchingUp : kLive);
  current_ = nullptr;
  inbox_->finish(ctx, verdict);
}

bool EventHandler::audit(Context& ctx, Audit& audit) {
  if (current_ != nullptr) audit.offers_to(ctx.self(), current_->event);
  if (is_subscribed_) inbox_->audit(ctx, audit);
  return true;
}

}  // namespace orrery
