// How attempts get and keep a place at a host (policies/host_admission.h).
#include <algorithm>
#include <utility>

#include "base/core/check.h"
#include "parts/calls/call_events.h"
#include "parts/calls/caller.h"
#include "parts/calls/policies/host_admission.h"
#include "parts/calls/spans.h"

namespace orrery {

std::span<const HostId> Caller::excluded_hosts(const Open& call) const {
  return stack_->previous_hosts == PreviousHosts::exclude ? call.tried_hosts() : std::span<const HostId>();
}

std::optional<HostId> Caller::pick_admitted_host(Context& ctx, const Open& call) {
  admission_->update(ctx.clock());
  HostAdmission::Retry retry{excluded_hosts(call)};
  if (call.tried_count > 0) {
    ORRERY_CHECK(hosts_.has_value(), "a started caller");
    const HostId& last = call.last_host();
    const bool ignores_health =
        stack_->previous_hosts == PreviousHosts::same && hosts_->is_member(last) && !hosts_->is_ejected(last);
    // A retry that has waited at a gate has lost its place.
    const bool has_place = call.keeps_host && call.tries.empty() && (!call.has_waited || admission_->has_room(last));
    if (has_place && (hosts_->is_eligible(last) || ignores_health)) return last;
    if (call.tries.empty()) admission_->set_tracked(call.first_try, true);
    if (stack_->previous_hosts == PreviousHosts::avoid) retry.avoided = call.tried_hosts();
    if (stack_->previous_hosts == PreviousHosts::avoid_last) retry.avoided = {&last, 1};
  }
  return admission_->pick(*balancer_, balance_key(call), ctx.random(calls::kBalanceDraws), retry);
}

// HAProxy 2.6.12, stream_choose_redispatch.
bool Caller::keeps_host(const Open& call) const {
  if (call.tried_count == 0 || has_session_) return false;
  // An attempt that a limit has rejected has no place to keep.
  if (admission_ && call.failure == Failure::overflow) return false;
  if (stack_->previous_hosts == PreviousHosts::same) return true;
  if (!admission_ || stack_->previous_hosts == PreviousHosts::exclude) return false;
  const HostId last = call.last_host();
  const std::int64_t every = stack_->host_admission->requeue_every;
  ORRERY_CHECK(hosts_.has_value(), "a started caller");
  const bool is_only_host = hosts_->eligible().size() == 1 && hosts_->is_eligible(last);
  return is_only_host && !admission_->is_starting(last) && (every == 0 || call.attempt % every != 0);
}

bool Caller::has_room(HostId host) const { return !admission_ || admission_->has_room(host); }

void Caller::release_host(HostId host) {
  ORRERY_CHECK(hosts_.has_value(), "a started caller");
  hosts_->on_call_end(host);
  if (admission_) admission_->on_release(host);
}

void Caller::await_host(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  const auto is_worth_waiting = [&](HostId host) { return !has_room(host) || admission_->must_queue(); };
  ORRERY_CHECK(hosts_.has_value(), "a started caller");
  if (std::ranges::none_of(hosts_->eligible_except(excluded_hosts(call)), is_worth_waiting))
    return refuse(ctx, slot, calls::kNoHost, Failure::no_host);
  const Duration timeout = stack_->host_admission->queue_timeout;
  if (timeout == Duration()) return refuse(ctx, slot, calls::kLimitRefused, Failure::no_host);
  begin_wait(ctx, call, Stage::awaiting_host, spans::kHostLimit);
  admission_->enqueue(slot);
  const Origin& origin = call.request.origin;
  ctx.record(calls::kAwaitingHost,
             {.operation = origin.operation, .queue_length = admission_->queued(), .client = origin.client});
  const Duration wait = std::min(timeout, time_until(call.deadline, ctx.clock()));
  call.timer = set_timer(ctx, calls::kTurn, wait, {slot, Wakes::call});
}

void Caller::serve_host_queue(Context& ctx) {
  if (std::exchange(is_serving_queue_, true)) return;
  const auto is_allowed = [&](HostAdmission::Assignment offer) {
    const Open& call = open_[offer.slot];
    if (const NodeId routed = owner_.route(call.request); routed != kNoNode) return routed == node_of(offer.host);
    return std::ranges::count(excluded_hosts(call), offer.host) == 0;
  };
  admission_->update(ctx.clock());
  while (const auto next = admission_->dequeue(is_allowed)) {
    Open& call = open_[next->slot];
    cancel_timer(ctx, call.timer);
    if (is_too_late(ctx, call)) {
      refuse(ctx, next->slot, calls::kLimitRefused, Failure::deadline);
    } else {
      call.host = next->host;
      enter_limits(ctx, next->slot);
    }
  }
  plan_slow_start(ctx);
  is_serving_queue_ = false;
}

// Only queued attempts need a timer. Otherwise the next pick catches up.
void Caller::plan_slow_start(Context& ctx) {
  if (admission_->queued() == 0 || admission_->next_step() == Instant::max())
    cancel_timer(ctx, slow_start_timer_);
  else if (slow_start_timer_ == TimerId())
    slow_start_timer_ = set_timer(ctx, calls::kTurn, admission_->next_step() - ctx.clock(), {0, Wakes::slow_start});
}

}  // namespace orrery
