#include "parts/clients/optimistic_updates.h"

#include "parts/calls/policies.h"
#include "parts/clients/client_events.h"
#include "parts/kit/client_records.h"
#include "parts/protocol/timer_key.h"

namespace orrery {

void OptimisticUpdates::begin(Context& ctx, std::size_t call, const CallRequest& request) {
  send(ctx, open_[static_cast<std::uint64_t>(request.origin.operation)] = {call, request}, std::nullopt);
}

void OptimisticUpdates::send(Context& ctx, Update& update, std::optional<std::int64_t> version) {
  update.is_writing = version.has_value();
  CallRequest request = update.request;
  const OperationNumber number = request.origin.operation;
  request.idempotency_key = idempotency_key(request.idempotency_key, 2 * update.attempt + (version ? 1 : 0));
  request.operation.what = version ? client_history::kPut : client_history::kGet;
  request.operation.value = version ? number : 0;
  request.operation.expected = version.value_or(kAnyVersion);
  callers_[update.call].call(ctx, request, static_cast<std::uint64_t>(number));
}

std::optional<CallEnd> OptimisticUpdates::on_call_end(Context& ctx, std::uint64_t ticket, CallEnd end) {
  Update& update = open_.at(ticket);
  if (end.is_ok && !update.is_writing) {
    send(ctx, update, end.result.version);
    return std::nullopt;
  }
  update.may_have_effect = update.may_have_effect || (update.is_writing && end.may_have_effect);
  end.may_have_effect = update.may_have_effect;
  if (end.is_conflict()) {
    update.refused_by = end.answered_by;
    const RetryPolicy retry = CallPolicies(callers_.policies(update.call)).retry;
    if (update.attempt < retry.attempts_max) {
      const Duration pause = update.backoff.next(retry, ctx.random(client::kBackoffDraws));
      pauses_[table_key(ctx.set_timer(client::kPause, pause))] = ticket;
      return std::nullopt;
    }
    ctx.record(client::kGaveUp, {.target = update.refused_by,
                                 .operation = update.request.origin.operation,
                                 .attempts = update.attempt,
                                 .is_in_doubt = update.may_have_effect});
  }
  open_.erase(ticket);
  return end;
}

bool OptimisticUpdates::on_timer(Context& ctx, TimerId timer) {
  const auto pause = pauses_.extract(table_key(timer));
  if (!pause) return false;
  Update& update = open_.at(pause.mapped());
  ctx.record(client::kRetried,
             {.target = update.refused_by, .operation = update.request.origin.operation, .attempt = ++update.attempt});
  send(ctx, update, std::nullopt);
  return true;
}

}  // namespace orrery
