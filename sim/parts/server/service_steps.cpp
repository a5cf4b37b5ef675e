// The calls of a service: what its StepRunner is given for a request, and what the results mean for that request.
#include <utility>

#include "parts/calls/step_values.h"
#include "parts/data/journal.h"
#include "parts/kit/client_records.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/fence.h"
#include "parts/protocol/service_events.h"
#include "parts/server/call_plan.h"
#include "parts/server/service.h"
#include "parts/server/write_events.h"

namespace orrery {

using namespace service;

// The holder of a lock keeps its worker, because those who wait for the lock could take all the others.
StepRunner::Job Service::job_of(std::uint32_t slot) const {
  const Request& request = requests_[slot];
  return {.ticket = slot,
          .handler = request.handler,
          .origin = request.origin,
          .key = request.idempotency_key,
          .entity = request.operation.key,
          .operation = request.operation.what,
          .announced = request.announced,
          .lends_worker = request.has_worker && !locks_.is_used(),
          .has_own_write = store_ && !request.is_committed};
}

std::uint64_t Service::begin_background(std::uint64_t ticket) {
  Request copy = requests_[static_cast<std::uint32_t>(ticket)];
  copy.deadline = Instant::max();
  return requests_.add(std::move(copy));
}

void Service::will_publish(Context& ctx, const Request& request, const steps::Step& part) {
  if (handlers_.empty()) journal(ctx).will_publish(ctx.self(), request.origin, std::nullopt);
  // That covers the calls that every write makes.
  if (handlers_.empty() && (short_forms_.size() == 1 || is_query(request.operation.what))) return;
  for (const steps::Step& step : part.steps)
    if (step.publishes && !step.has_own_origin && step.chance == 1 && step.times_min > 0)
      journal(ctx).will_publish(ctx.self(), request.origin, step.call);
}

bool Service::prepare_call(Context& ctx, std::uint64_t ticket, const steps::Step& step, CallRequest& made) {
  const Request& request = requests_[static_cast<std::uint32_t>(ticket)];
  if (step.only_writes && is_query(request.operation.what)) return false;
  const std::int64_t key = made.operation.key;
  Operation& operation = made.operation = request.operation;
  made.deadline = time_until(request.deadline, ctx.clock());
  // A bulk insert or a fence takes the path of a write to the store, without that write's other calls.
  if (operation.what == kBulkInsert || operation.what == kRaise) {
    if (operation.what == kBulkInsert) made.size += inserted_bytes(operation);
    return !store_ && !step.publishes && !is_query(step.operation) &&
           (step.holds_data || !request.handler->has_data_call);
  }
  // A body that came with the request, such as a fencing token, is meant for the store.
  if (step.publishes || store_) operation.body = step.publishes ? request.event : StoredValue();
  // A version condition refers to the data, and no longer holds after the commit.
  if (request.is_committed) operation.expected = kAnyVersion;
  if (handlers_.empty()) return true;

  if (step.is_first_write)
    for (const std::size_t call : step.announced_by) journal(ctx).will_publish(ctx.self(), request.origin, call);
  operation.key = key;
  if (!step.holds_data) operation.expected = kAnyVersion;
  if (!step.holds_data && request.handler->has_data_call) operation.undoes = 0;
  if (!step.publishes) {
    if (step.operation != Name()) operation.what = step.operation;
    if (operation.what != request.operation.what) operation.value = value_for(operation.what, operation.value);
    operation.value = step.value.value_or(operation.value);
    return true;
  }
  const auto* written = request.event.as<StoredEvent>();
  StoredEvent message = written != nullptr ? *written : StoredEvent{operation.what, key, 0, operation.value};
  operation.body = message_of_step(step, message, made, step.has_own_origin ? Origin() : request.origin);
  return true;
}

void Service::on_step_end(Context& ctx, std::uint64_t ticket, const steps::Step& step, const CallEnd& end) {
  Request& request = requests_[static_cast<std::uint32_t>(ticket)];
  if (step.holds_data) {
    request.result = forwarded_result(end);
  } else if (handlers_.empty() && (calls_by_key_ || !request.handler->has_data_call) && !request.is_committed &&
             !step.publishes) {
    if (end.is_ok || end.is_conflict()) request.result = end.result;
  }
  request.is_full = request.is_full && end.is_full;
  request.has_effect = request.has_effect || end.is_ok || end.may_have_effect;
  if (handlers_.empty() || !end.is_ok) return;
  if (!step.is_first_write)
    for (const std::size_t call : step.announced_by) journal(ctx).will_publish(ctx.self(), request.origin, call);
  Operation write = request.operation;
  if (step.operation != Name()) write.what = step.operation;
  write.value = step.value.value_or(write.value);
  if (step.holds_data && !is_query(write.what) && end.result.version > 0)
    request.event = StoredValue::of(event_of_write(write, end.result));
}

void Service::on_step_error(Context& ctx, std::uint64_t ticket) {
  blame(ctx, kErrorAnswered, requests_[static_cast<std::uint32_t>(ticket)]);
}

// A write without a version did not reach the data: a fallback answered, or it is a late duplicate.
bool Service::call_after_commit(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  const steps::Handler& handler = *request.handler;
  if (handler.after_commit.steps.empty() || request.is_committed || request.has_failed) return false;
  const bool has_data = store_ || handler.has_data_call;
  const Name what = request.operation.what;
  const bool is_read = is_query(what) || what == kRaise;
  if (handlers_.empty() ? is_read || (has_data && request.result.version == 0)
                        : !is_read && request.result.version == 0)
    return false;
  if (has_data && !is_read) {
    const auto* stored = request.event.as<StoredEvent>();
    StoredEvent event = stored != nullptr ? *stored : event_of_write(request.operation, request.result);
    event.origin = request.origin;
    event.effect = store_ ? request.idempotency_key : idempotency_key(request.idempotency_key, 0);
    request.event = StoredValue::of(std::move(event));
    request.has_effect = true;
  }
  request.is_committed = true;
  steps_.run(ctx, job_of(slot), handler.after_commit);
  return true;
}

// A store has released its worker before the commit.
void Service::on_steps_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) {
  const auto slot = static_cast<std::uint32_t>(ticket);
  Request& request = requests_[slot];
  if (request.stage == Request::Stage::before_queue) return enqueue(ctx, slot);
  if (request.stage == Request::Stage::before_response) return respond(ctx, slot);
  if (request.stage == Request::Stage::undoing)
    return answer(ctx, slot, outcome == CallsOutcome::refused ? AnswerStatus::conflict : AnswerStatus::failed);
  request.has_failed = outcome != CallsOutcome::done;
  if (store_ && request.is_committed)
    return answer(ctx, slot, request.has_failed ? AnswerStatus::failed : AnswerStatus::ok);
  if (!handlers_.empty())
    request.result.status = outcome == CallsOutcome::refused ? AnswerStatus::conflict : AnswerStatus::ok;
  if (store_ || !call_after_commit(ctx, slot)) finish(ctx, slot);
}

}  // namespace orrery
