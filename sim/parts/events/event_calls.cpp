#include "parts/events/event_calls.h"

#include <algorithm>
#include <utility>

#include "parts/calls/step_values.h"
#include "parts/data/accounts.h"
#include "parts/data/journal.h"
#include "parts/data/orders.h"
#include "parts/kit/client_records.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/digest.h"
#include "parts/protocol/service_events.h"

namespace orrery {

namespace {

bool goes_to_broker(const ParameterValues& values, const Call& call) {
  const GroupSpec* group = system_of(values).find(call.target);
  return group != nullptr && leads_to_brokers(*group) && !is_program(*group->kind);
}

// Empty: the event's name.
Name usual_operation(const ParameterValues& values, const Call& call) {
  if (const std::string_view named = operation_of(call); !named.empty()) return Name(named);
  if (goes_to_broker(values, call)) return store_operations::kPublish;
  const GroupSpec* group = system_of(values).find(call.target);
  // A key-value event holds the new value, also that of an `add`.
  return group == nullptr || stores_behind(*group).empty() ? Name() : client_history::kPut;
}

}  // namespace

std::vector<Name> EventCalls::sends(const ParameterValues& values, const Call& call) {
  const Name usual = usual_operation(values, call);
  std::vector<Name> sent;
  const auto add = [&](Name operation) {
    if (operation != Name() && operation != steps::kOther && std::ranges::count(sent, operation) == 0)
      sent.push_back(operation);
  };
  const GroupSpec& group = spec_of(values);
  if (group.handlers.empty()) add(usual);
  for (const steps::Handler& handler : group.handlers)
    steps::for_each_call(handler, [&](const steps::Step& step, std::int64_t, bool) {
      if (group.links[step.call].to->name != call.target) return;
      add(step.operation != Name() && !step.publishes ? step.operation : usual != Name() ? usual : handler.name);
    });
  return sent;
}

// One operation can cause several events, all with the same `effect`.
IdempotencyKey EventCalls::key_of(NodeId subscription, const StoredEvent& event) {
  return Digest().add(index(subscription)).add(event.effect).add(event.key).add(event.version).value();
}

EventCalls::EventCalls(const ParameterValues& values, EventCallsOwner& owner)
    : values_(values),
      owner_(owner),
      steps_(values_, *this),
      handlers_(spec_of(values).handlers),
      service_time_(values_.has("service_time") ? &values_.distribution("service_time") : nullptr) {
  std::vector<steps::Step>& chain = short_form_.before_commit.steps;
  for (const Call& call : values_.calls()) {
    for (std::int64_t time = 0; handlers_.empty() && time < call.policies.integer("times"); ++time)
      chain.push_back({.type = steps::Step::Type::call,
                       .call = operations_.size(),
                       .number = std::ssize(chain),
                       .publishes = goes_to_broker(values_, call),
                       .has_own_origin = true});
    operations_.push_back(usual_operation(values_, call));
  }
}

void EventCalls::reserve_for_commands(std::size_t number) {
  std::vector<steps::Step>& chain = short_form_.before_commit.steps;
  std::erase_if(chain, [&](const steps::Step& step) { return step.call == number; });
  for (steps::Step& step : chain) step.number = &step - chain.data();
}

const Distribution& EventCalls::service_time(const StoredEvent& event) const {
  const steps::Handler* handler = steps::find_handler(handlers_, event.what);
  return handler != nullptr && handler->service_time ? *handler->service_time : *service_time_;
}

void EventCalls::call(Context& ctx, NodeId subscription, const StoredEvent& event, std::uint64_t ticket) {
  const steps::Handler* own = steps::find_handler(handlers_, event.what);
  call(ctx, subscription, event, ticket, own != nullptr ? *own : short_form_);
}

void EventCalls::call(Context& ctx, NodeId subscription, const StoredEvent& event, std::uint64_t ticket,
                      const steps::Handler& handler) {
  if (handler.error_rate && ctx.random(service::kErrorDraws).chance(*handler.error_rate))
    return owner_.on_calls_end(ctx, ticket, CallsOutcome::failed);
  if (handler.before_commit.steps.empty()) return owner_.on_calls_end(ctx, ticket, CallsOutcome::done);
  StepRunner::Job job{0, &handler, event.origin, key_of(subscription, event), event.key, event.version, event.effect};
  job.operation = event.what;
  job.announced = StepRunner::announce(ctx, job);
  job.ticket = jobs_.add({ticket, event, job.announced});
  steps_.run(ctx, job, handler.before_commit);
}

bool EventCalls::prepare_call(Context& ctx, std::uint64_t ticket, const steps::Step& step, CallRequest& request) {
  const StoredEvent& event = jobs_[static_cast<std::uint32_t>(ticket)].event;
  Operation& operation = request.operation;
  if (operation.what == Name()) operation.what = operations_[step.call] == Name() ? event.what : operations_[step.call];
  const bool takes_amount =
      operation.what == orders::kPlace || std::ranges::count(accounts::kOperations, operation.what) > 0;
  operation.value =
      step.value.value_or(value_for(operation.what, takes_amount ? orders::whole_amount(event) : event.value));
  if (step.publishes && handlers_.empty()) {
    // The short form passes the event on as it is.
    StoredEvent message = event;
    message.effect = request.idempotency_key;
    operation.body = StoredValue::of(std::move(message));
  } else if (step.publishes) {
    operation.body = message_of_step(step, event, request, {});
  }
  owner_.before_call(ctx, step, operation);
  return true;
}

void EventCalls::on_step_end(Context& ctx, std::uint64_t, const steps::Step& step, const CallEnd& end) {
  owner_.after_call(ctx, step, steps_.target_of(step), end);
}

void EventCalls::on_steps_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) {
  const Job job = jobs_.take(static_cast<std::uint32_t>(ticket));
  if (outcome == CallsOutcome::refused) journal(ctx).refused(ctx.self(), job.event);
  if (job.announced != kNoHandler) journal(ctx).handler_ended(ctx.self(), job.announced, outcome == CallsOutcome::done);
  owner_.on_calls_end(ctx, job.ticket, outcome);
}

}  // namespace orrery
