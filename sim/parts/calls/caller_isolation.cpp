// Attempts that keep a thread after their timeout (policies/isolation.h).
#include "base/core/check.h"
#include "parts/calls/call_events.h"
#include "parts/calls/caller.h"
#include "parts/calls/policies/isolation.h"
#include "parts/calls/spans.h"

namespace orrery {

bool Caller::block_thread(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  if (call.tries.empty() || call.is_connecting) return false;
  const Try sent = call.tries.front();
  const Instant until = blocked_->socket_limit(sent.since, call.deadline);
  if (until <= ctx.clock()) return false;
  const Origin& origin = call.request.origin;
  const NodeId peer = node_of(sent.host);
  blocked_->add(ctx, sent.number, {peer, slot}, until);
  ctx.record(calls::kThreadBlocked,
             {.target = peer, .operation = origin.operation, .attempt = call.attempt, .client = origin.client});
  if (!blocked_->blocks_caller()) {
    ORRERY_CHECK(bulkhead_.has_value(), "a bulkhead as the thread pool");
    bulkhead_->hold_place();
    ++in_flight_;
    return false;
  }
  count_failed_attempt(ctx, slot, AttemptOutcome::timed_out, Failure::timeout);
  call.stage = Stage::blocked;
  log_wait(ctx, call, spans::kBlockedThread);
  return true;
}

bool Caller::unblock_thread(Context& ctx, std::int64_t number) {
  const auto blocked = blocked_->take(ctx, number);
  if (!blocked) return false;
  if (blocked_->blocks_caller()) {
    const Origin& origin = open_[blocked->slot].request.origin;
    ctx.record(
        calls::kThreadUnblocked,
        {.target = blocked->peer, .operation = origin.operation, .timeout = stack_->timeout, .client = origin.client});
    after_failure(ctx, blocked->slot, Failure::timeout);
  } else {
    --in_flight_;
    free_place();
  }
  let_ready_go_on(ctx);
  return true;
}

}  // namespace orrery
