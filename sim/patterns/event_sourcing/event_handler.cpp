#include "patterns/event_sourcing/event_handler.h"

#include <algorithm>

#include <fmt/format.h>

#include "patterns/event_sourcing/event_sourcing_events.h"
#include "services/calls/call_events.h"
#include "services/calls/policies.h"
#include "services/protocol/service_events.h"

namespace orrery {

using namespace event_sourcing;

namespace {
constexpr Duration kSubscribeEvery = Duration::seconds(1);
}  // namespace

const Parameters EventHandler::parameters{
    {"follows", ParameterType::group_name, "", "event-store", "Event store group that the handler subscribes to"},
    {"start_from", ParameterType::choice, "earliest", "earliest|latest",
     "Start position of a new subscription. earliest: the first event in the log; latest: the next event appended "
     "(KurrentDB: startFrom)"},
    {"begins_at", ParameterType::duration, "0s", "0s..8760h",
     "Simulated time at which the handler is deployed and first subscribes"},
    {"service_time", ParameterType::distribution, "5ms", "0ns..24h",
     "Processing time per event, excluding any command that the handler sends"},
    {"max_in_flight", ParameterType::integer, "10", "1..1000000",
     "Maximum number of events delivered to one handler but not yet acknowledged. The handler processes them one at a "
     "time"},
    {"idempotent", ParameterType::boolean, "true", "",
     "Do not repeat an event's side effect, such as sending an email, when the event is delivered to this handler "
     "again. A crash makes the handler forget which events it has processed"},
    {"poison_key", ParameterType::integer, "none", "0..",
     "Key of an entity, such as an account, whose events always fail in this handler (poison events). If unset, no "
     "event fails"},
    {"poison_time", ParameterType::duration, "none", "0ns..24h",
     "Time that the handler spends on each attempt at a poison event (an event that always fails). If unset, "
     "service_time applies"},
    {"on_poison", ParameterType::choice, "retry", "retry|park|skip",
     "What the handler does with a poison event (an event that always fails). retry: request redelivery; park: set it "
     "aside in a dead-letter list; skip: drop it"},
    {"answers", ParameterType::choice, "after", "after|before",
     "When an event is acknowledged. after: after processing (at-least-once); before: on receipt (at-most-once)"},
    {"compensates", ParameterType::boolean, "true", "",
     "When a step of a saga (a multi-step transaction) is rejected, send a command that undoes the earlier step, such "
     "as a refund"},
    {"entities", ParameterType::integer, "100", "1..1000000000",
     "Number of accounts that take part in money transfers. Account N pays account N + 1, and the last account pays "
     "the first"},
};
const std::vector<Field> EventHandler::fields = [] {
  std::vector<Field> fields{kReading,           kPosition,           calls::kBreaker, calls::kProbesPermitted,
                            calls::kProbesDone, calls::kProbesFailed};
  return fields;
}();
const std::vector<DomainEvent> EventHandler::events =
    calls::events_with({kEventHandled, kActedOn, kCompensated, service::kEffectApplied, service::kErrorAnswered});
const std::vector<std::string_view> EventHandler::orders = calls::orders_with({});

std::unique_ptr<Node> EventHandler::make(const ParameterValues& values) {
  return std::make_unique<EventHandler>(values);
}

std::string EventHandler::contradiction(const ParameterValues& values) {
  if (values.calls().size() > 1) return "an event-handler can call at most one group of command handlers";
  return contradiction_of_calls(values.calls());
}

EventHandler::EventHandler(const ParameterValues& values)
    : values_(values),
      entities_(values.integer("entities")),
      poison_(values.has("poison_key") ? std::optional(values.integer("poison_key")) : std::nullopt),
      answers_first_(values.word("answers") == "before") {
  if (!values_.calls().empty())
    caller_ = std::make_unique<Caller>(0, values_.calls().front(), static_cast<CallOwner&>(*this));
}

void EventHandler::on_start(Context& ctx) {
  if (caller_ != nullptr) caller_->start(ctx);
  store_ = ctx.group(values_.word("follows")).front();
  subscription_ = index(ctx.peers().front());
  ctx.expose(kReading, kCatchingUp);
  const Duration left = values_.duration("begins_at") - ctx.clock().since_start();
  if (left <= Duration()) return subscribe(ctx, true);
  subscribe_ = ctx.set_timer(kSubscribeAgain, left);
}

// Whoever does not hear from the store asks again: it may have been down.
void EventHandler::subscribe(Context& ctx, bool is_first) {
  ctx.send(store_, Subscribe{subscription_, values_.integer("max_in_flight"), values_.word("start_from") == "latest",
                             is_first});
  subscribe_ = ctx.set_timer(kSubscribeAgain, kSubscribeEvery);
}

void EventHandler::on_message(Context& ctx, const Envelope& envelope) {
  match(
      envelope,
      [&](const EventHandedOut& event) {
        queue_.push_back(event);
        if (answers_first_) answer(ctx, event, Verdict::done);
        if (queue_.size() == 1) take_up(ctx);
      },
      [&](const ServiceAnswer& answer) { caller_->on_answer(ctx, answer); });
}

void EventHandler::on_timer(Context& ctx, TimerId timer) {
  if (timer == subscribe_) return subscribe(ctx, false);
  if (timer == handled_) return on_handled(ctx);
  if (caller_ != nullptr) caller_->on_timer(ctx, timer);
}

void EventHandler::on_reset(Context& ctx, NodeId peer) {
  if (caller_ != nullptr) caller_->on_reset(ctx, peer);
}

void EventHandler::on_order(Context& ctx, const Order& order) {
  if (caller_ != nullptr) caller_->on_order(ctx, order);
}

void EventHandler::take_up(Context& ctx) {
  if (queue_.empty()) return;
  const bool is_poison = poison_ == queue_.front().event.key && values_.has("poison_time");
  const Duration time = is_poison ? values_.duration("poison_time")
                                  : values_.distribution("service_time").sample_duration(ctx.random(kHandleDraws));
  handled_ = ctx.set_timer(kHandled, time * ctx.service_slowness());
}

void EventHandler::on_handled(Context& ctx) {
  const StoredEvent& event = queue_.front().event;
  if (poison_ == event.key) {
    ctx.record(service::kErrorAnswered, store_, event.origin.operation, 0, index(event.origin.client));
    const std::string& wish = values_.word("on_poison");
    return finish(ctx, wish == "retry" ? Verdict::retry : wish == "park" ? Verdict::park : Verdict::skip);
  }
  if (caller_ == nullptr) {
    have_effect(ctx);
    return finish(ctx, Verdict::done);
  }
  const auto reactions = find_event_domain(event.what.id())->reactions;
  const auto reaction = std::find_if(reactions.begin(), reactions.end(),
                                     [&](const Reaction& known) { return known.event == event.what; });
  if (reaction == reactions.end()) return finish(ctx, Verdict::done);
  reaction_ = &*reaction;
  command(ctx, reaction_->command, reaction_->is_for_next ? event.key % entities_ + 1 : event.key, Step::command);
}

void EventHandler::have_effect(Context& ctx) {
  const StoredEvent& event = queue_.front().event;
  const auto effect = static_cast<std::uint64_t>(effect_of(event));
  if (values_.boolean("idempotent") && done_.contains(effect)) return;
  done_.set(effect, true);
  ctx.record(service::kEffectApplied, store_, event.origin.operation, effect_of(event), index(event.origin.client));
  ctx.record(kActedOn, store_, queue_.front().position, 0, event.key);
}

// The same for every event handler of the group, and every time that the event is handed out.
IdempotencyKey EventHandler::effect_of(const StoredEvent& event) const {
  return idempotency_key(idempotency_key(event.effect, event.version), subscription_);
}

void EventHandler::command(Context& ctx, Name what, std::int64_t key, Step step) {
  const StoredEvent& event = queue_.front().event;
  CallRequest call;
  call.origin = event.origin;
  call.idempotency_key = idempotency_key(effect_of(event), static_cast<std::int64_t>(step));
  call.operation.what = what;
  call.operation.key = key;
  call.operation.value = event.value;
  ctx.record(kActedOn, store_, queue_.front().position, 1, key);
  caller_->call(ctx, call, static_cast<std::uint64_t>(step));
}

// Without an answer nobody knows what has become of the command: the event is handed out again, and the command with
// it.
void EventHandler::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  if (end.is_ok) return finish(ctx, Verdict::done);
  if (!end.is_conflict()) return finish(ctx, Verdict::retry);
  const bool can_compensate = values_.boolean("compensates") && reaction_->otherwise != Name();
  if (static_cast<Step>(ticket) == Step::compensation || !can_compensate) return finish(ctx, Verdict::done);
  const EventHandedOut& handed = queue_.front();
  ctx.record(kCompensated, store_, handed.position, 0, handed.event.key);
  command(ctx, reaction_->otherwise, handed.event.key, Step::compensation);
}

void EventHandler::answer(Context& ctx, const EventHandedOut& handed, Verdict verdict) {
  ctx.send(store_,
           EventAnswered{subscription_, handed.receipt, handed.position, handed.event.key, handed.attempt, verdict});
}

void EventHandler::finish(Context& ctx, Verdict verdict) {
  const EventHandedOut& handed = queue_.front();
  if (!answers_first_) answer(ctx, handed, verdict);
  if (verdict == Verdict::done)
    ctx.record(kEventHandled, store_, handed.position, handed.end - handed.position - 1, handed.event.key);
  ctx.expose(kPosition, handed.position + 1);
  ctx.expose(kReading, handed.position + 1 < handed.end - 1 ? kCatchingUp : kLive);
  queue_.pop_front();
  take_up(ctx);
}

}  // namespace orrery
