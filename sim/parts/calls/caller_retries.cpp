// How an attempt ends, and what follows a failure: a retry, the fallback or the end of the call.
#include <algorithm>
#include <utility>

#include "parts/calls/call_events.h"
#include "parts/calls/caller.h"
#include "parts/calls/policies/host_admission.h"
#include "parts/calls/spans.h"
#include "parts/kit/client_records.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/operation_verbs.h"

namespace orrery {

using namespace calls;

// NOLINTBEGIN(bugprone-unchecked-optional-access): a caller with an open call has its hosts, and a counted retry has
// its budget.

// nginx 1.22.1, ngx_http_upstream_finalize_request: the server is released as after a success.
void Caller::cancel_attempt(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  while (!call.tries.empty()) {
    if (max_fails_) on_host_result(ctx, call, call.tries.back().host, AttemptOutcome::ok);
    spans::end(ctx, call.tries.back().span, Span::End::timeout, Name(name_of(Failure::deadline)));
    drop_try(ctx, call, call.tries.size() - 1, std::nullopt);
  }
  call.was_sent = false;
  call.failure = Failure::deadline;
  leave_gates(ctx, call, 0, std::nullopt);
  fail_attempt(ctx, slot, AttemptOutcome::timed_out, Failure::deadline);
}

void Caller::end_attempt(Context& ctx, std::uint32_t slot, AttemptOutcome outcome) {
  Open& call = open_[slot];
  const bool is_late = outcome == AttemptOutcome::timed_out;
  while (!call.tries.empty()) {
    if (is_late) balancer_->learn(call.tries.back().host, false);
    drop_try(ctx, call, call.tries.size() - 1, is_late ? std::optional(outcome) : std::nullopt);
  }
  cancel_timer(ctx, call.timer);
  if (call.hedged) cancel_timer(ctx, call.hedge_timer);
  call.hedged.reset();
  call.outcome = outcome;
  const bool is_ok = outcome == AttemptOutcome::ok;
  if (budget_ && is_ok) budget_->on_success();
  end_retry(call);
  leave_gates(ctx, call, stack_->gates.outside_retry, outcome);
  // The callee took it on, whatever came of it.
  const bool is_accepted = is_ok || outcome == AttemptOutcome::failed;
  if (throttle_ && is_accepted) throttle_->on_accept(ctx.clock());
}

void Caller::fail_attempt(Context& ctx, std::uint32_t slot, AttemptOutcome outcome, Failure failure) {
  count_failed_attempt(ctx, slot, outcome, failure);
  after_failure(ctx, slot, failure);
}

void Caller::count_failed_attempt(Context& ctx, std::uint32_t slot, AttemptOutcome outcome, Failure failure) {
  open_[slot].failure = failure;
  end_attempt(ctx, slot, outcome);
  if (budget_ && stack_->retry_classes.covers(failure, stack_->is_idempotent)) budget_->on_failure();
}

void Caller::end_retry(Open& call) {
  if (std::exchange(call.has_retry_counted, false)) budget_->on_retry_end();
}

bool Caller::may_retry(Context& ctx, const Open& call) const {
  if (stack_->retry_within && ctx.clock() >= call.retry_until) return false;
  const Name what = call.request.operation.what;
  const bool is_safe =
      stack_->is_idempotent || (stack_->has_idempotent_reads && (is_query(what) || has_reading_verb(what.text())));
  const bool has_tried_all =
      stack_->previous_hosts == PreviousHosts::exclude && call.tried_count >= hosts_->members().size();
  return call.attempt < stack_->retry.attempts_max + call.granted_attempts &&
         stack_->retry_classes.covers(call.failure, is_safe) && !has_tried_all;
}

// A pause that would last to the deadline is not begun: no attempt could follow. A cancellation is not known in
// advance.
void Caller::after_failure(Context& ctx, std::uint32_t slot, Failure failure) {
  Open& call = open_[slot];
  call.failure = failure;
  const bool is_inside_retry = call.gates_passed >= stack_->gates.outside_retry;
  if (!is_inside_retry || !may_retry(ctx, call)) return give_up(ctx, slot);
  Duration pause = call.backoff.next(stack_->retry, ctx.random(kBackoffDraws));
  // HAProxy 2.6.12, back_handle_st_cer in backend.c.
  const bool has_no_choice = stack_->previous_hosts == PreviousHosts::same || hosts_->eligible().size() <= 1;
  if (failure == Failure::connect_failure && has_no_choice) pause = std::max(pause, stack_->reconnect_delay);
  if (const Duration left = call.deadline - ctx.clock(); left <= pause) {
    if (!call.request.is_cancelled_when_late || left <= Duration()) return give_up(ctx, slot);
    pause = left;
  }
  if (budget_) {
    const CallAttempt retry{call.asked_last, call.request.origin.operation, call.attempt, call.request.origin.client};
    if (!budget_->try_begin_retry(load())) {
      ctx.record(kBudgetRefused, retry);
      return give_up(ctx, slot);
    }
    ctx.record(kRetryAdmitted, retry);
    call.has_retry_counted = true;
  }
  // HAProxy 2.6.12, stream_choose_redispatch: a request that waits to retry its host still counts as that host's load.
  call.keeps_host = keeps_host(call);
  // HAProxy 2.6.12 releases the place when the connection closes (process_stream), and do_l7_retry takes no new one.
  if (admission_ && call.keeps_host && (failure == Failure::timeout || failure == Failure::reset))
    admission_->set_tracked(call.first_try, false);
  if (call.keeps_host && (!admission_ || admission_->is_tracked(call.first_try)))
    hosts_->on_call_begin(call.last_host());
  call.stage = Stage::pausing;
  log_wait(ctx, call, spans::kBackoff);
  call.timer = set_timer(ctx, kPause, pause, {slot, Wakes::call});
}

CallLoad Caller::load() const {
  CallLoad load{tries_under_way_, bulkhead_ ? bulkhead_->waiting() : 0};
  if (limits_ != nullptr) load = {limits_->under_way(), load.pending + limits_->pending()};
  return load;
}

void Caller::on_pause_over(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  if (call.keeps_host && (!admission_ || admission_->is_tracked(call.first_try))) release_host(call.last_host());
  if (is_too_late(ctx, call)) {
    call.answered_by = kNoNode;
    return after_failure(ctx, slot, Failure::deadline);
  }
  ++call.attempt;
  call.has_waited = false;
  pass_gates(ctx, slot);
}

void Caller::give_up(Context& ctx, std::uint32_t slot) {
  const Open& call = open_[slot];
  const Origin origin = call.request.origin;
  ctx.record(kGaveUp, {.target = call.asked_last,
                       .operation = origin.operation,
                       .attempts = call.attempt,
                       .is_in_doubt = call.may_have_effect});
  const auto kept =
      fallback_ ? fallback_->find(static_cast<std::uint64_t>(call.request.operation.key), ctx.clock()) : std::nullopt;
  const bool is_recent = kept && kept->value.version >= call.request.operation.expected;
  const bool can_fall_back = stack_->fallback && (!fallback_ || is_recent);
  if (!can_fall_back)
    return end(ctx, slot, {false, false, call.may_have_effect, call.attempt, call.failure, call.answered_by});
  open_[slot].has_fallen_back = true;
  ctx.record(kFellBack, {.operation = origin.operation, .attempts = call.attempt, .client = origin.client});
  CallEnd substitute{.is_ok = true, .attempts = call.attempt, .result = kept ? kept->value : Result()};
  // The owner may need to know the error response that the fallback hides.
  if (call.answered_by != kNoNode) substitute.failure = call.failure;
  end(ctx, slot, std::move(substitute));  // NOLINT(performance-move-const-arg): end() takes an rvalue
}

// NOLINTEND(bugprone-unchecked-optional-access)

}  // namespace orrery
