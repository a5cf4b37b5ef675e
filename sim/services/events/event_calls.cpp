#include "services/events/event_calls.h"

#include <algorithm>
#include <utility>

#include "kit/client_records.h"
#include "kit/node_kind.h"
#include "kit/store_operations.h"
#include "services/calls/call_events.h"
#include "services/protocol/digest.h"
#include "services/protocol/fencing_token.h"

namespace orrery {

namespace {

constexpr std::int64_t kKeysOfGetMany = 10;

// The value of a read is not the event's.
std::int64_t value_for(Name operation, std::int64_t value) {
  if (operation == store_operations::kGetMany) return kKeysOfGetMany;
  return operation == client_history::kGet || operation == store_operations::kCount ? 0 : value;
}

}  // namespace

EventCalls::Target EventCalls::target_of(const ParameterValues& values, const Call& call) {
  const GroupSpec* group = system_of(values).find(call.target);
  const bool publishes = group != nullptr && leads_to_brokers(*group) && !is_program(*group->kind);
  if (const std::string_view named = operation_of(call); !named.empty()) return {Name(named), true, publishes};
  if (publishes) return {store_operations::kPublish, false, true};
  // A key-value event holds the new value, also that of an `add`.
  return {group == nullptr || stores_behind(*group).empty() ? Name() : client_history::kPut};
}

std::vector<Name> EventCalls::sends(const ParameterValues& values, const Call& call) {
  const Name operation = target_of(values, call).operation;
  return operation == Name() ? std::vector<Name>() : std::vector<Name>{operation};
}

// One operation can cause several events, all with the same `effect`.
IdempotencyKey EventCalls::key_of(NodeId subscription, const StoredEvent& event) {
  return Digest().add(index(subscription)).add(event.effect).add(event.key).add(event.version).value();
}

EventCalls::EventCalls(const ParameterValues& values, EventCallsOwner& owner)
    : values_(values), owner_(owner), callers_(values_.calls(), *this) {
  for (const Call& call : values_.calls()) {
    steps_.insert(steps_.end(), static_cast<std::size_t>(call.policies.integer("times")), targets_.size());
    targets_.push_back(target_of(values_, call));
    if (const GroupSpec* group = system_of(values_).find(call.target)) targets_.back().node = group->nodes.front();
  }
}

void EventCalls::call(Context& ctx, NodeId subscription, const StoredEvent& event, std::uint64_t ticket) {
  if (steps_.empty()) return owner_.on_calls_end(ctx, ticket, CallsOutcome::done);
  call_next(ctx, jobs_.add({.ticket = ticket, .event = event, .key = key_of(subscription, event)}));
}

void EventCalls::command(Context& ctx, std::size_t number, const Operation& operation, IdempotencyKey key,
                         std::uint64_t ticket) {
  send(ctx, jobs_.add({.ticket = ticket, .next_step = steps_.size()}), number, operation, key);
}

void EventCalls::call_next(Context& ctx, std::uint32_t slot) {
  Job& job = jobs_[slot];
  const std::size_t step = job.next_step++;
  const Target& target = targets_[steps_[step]];
  const IdempotencyKey key = idempotency_key(job.key, static_cast<std::int64_t>(step));
  const Name what = target.operation == Name() ? job.event.what : target.operation;
  Operation operation{.what = what, .key = job.event.key, .value = value_for(what, job.event.value)};
  if (target.is_broker) {
    StoredEvent message = job.event;
    message.effect = key;
    operation.body = StoredValue::of(std::move(message));
  }
  send(ctx, slot, steps_[step], std::move(operation), key);
}

void EventCalls::send(Context& ctx, std::uint32_t slot, std::size_t number, Operation operation, IdempotencyKey key) {
  if (targets_[number].is_named) operation.what = targets_[number].operation;
  const Origin origin{ctx.self(), ctx.invoke_on(targets_[number].node, operation.what, operation.key, operation.value),
                      kRedeliverable};
  jobs_[slot].operation = origin.operation;
  jobs_[slot].target = targets_[number].node;
  owner_.before_call(number, operation);
  callers_[number].call(ctx, {.origin = origin, .idempotency_key = key, .operation = std::move(operation)}, slot);
}

void EventCalls::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const auto slot = static_cast<std::uint32_t>(ticket);
  const Job& job = jobs_[slot];
  if (!end.is_ok || end.result.is_duplicate) {
    // An earlier operation had the effect of a duplicate, so the history must not count it twice.
    ctx.complete(job.operation, !end.is_ok && end.may_have_effect ? Outcome::info : Outcome::failed);
  } else {
    if (!end.is_full) ctx.record(calls::kPartAnswered, kNoNode, job.operation, end.attempts, index(ctx.self()));
    ctx.complete(job.operation, Outcome::ok, end.result.value, end.result.version);
  }
  owner_.after_call(ctx, job.target, end);
  if (end.is_ok && job.next_step < steps_.size()) return call_next(ctx, slot);
  const bool is_refused = end.is_conflict() && !is_stale_token(end.result);
  const CallsOutcome outcome = end.is_ok    ? CallsOutcome::done
                               : is_refused ? CallsOutcome::refused
                                            : CallsOutcome::failed;
  owner_.on_calls_end(ctx, jobs_.take(slot).ticket, outcome);
}

}  // namespace orrery
