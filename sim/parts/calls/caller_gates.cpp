// What lets the attempts of a call through: breaker, throttle, rate limit, bulkhead.
#include <algorithm>
#include <utility>

#include "parts/calls/call_events.h"
#include "parts/calls/caller.h"
#include "parts/calls/policies/host_admission.h"
#include "parts/calls/policies/zone_preference.h"
#include "parts/calls/spans.h"

namespace orrery {

using namespace calls;

namespace {

// Whether a breaker counts an attempt as failed; nothing if it ignores the attempt. A failure that is not listed is a
// success, as in resilience4j 2 (CircuitBreakerStateMachine.handleThrowable).
std::optional<bool> counts_as_failed(const std::optional<FailureSet>& on, std::optional<AttemptOutcome> outcome,
                                     Failure failure) {
  if (outcome == AttemptOutcome::ok) return on && failure == Failure::conflict && on->has(failure);
  if (on && failure == Failure::overflow) return on->has(failure) ? std::optional(true) : std::nullopt;
  if (!outcome) return std::nullopt;
  if (failure == Failure::deadline) failure = Failure::timeout;
  if (failure == Failure::overloaded || failure == Failure::no_host) failure = Failure::refused;
  return !on || on->has(failure);
}

EventOf<CallAttempt> refusal_of(Gate gate) {
  switch (gate) {
    case Gate::breaker: return kBreakerRefused;
    case Gate::adaptive_throttle: return kThrottleRefused;
    case Gate::rate_limit: return kRateLimitRefused;
    case Gate::bulkhead: return kBulkheadRefused;
  }
  return kBreakerRefused;
}

}  // namespace

// From the gate at hand on. A call meets those outside of retry before its first attempt.
void Caller::pass_gates(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  const GateOrder& order = stack_->gates;
  call.stage = Stage::at_gates;
  if (call.attempt == 0) call.attempt = 1;
  while (call.gates_passed < order.count) {
    const Gate gate = order.gates[call.gates_passed];
    switch (pass(ctx, slot, gate)) {
      case Passage::through: ++call.gates_passed; break;
      case Passage::waits: return;
      case Passage::refused: return refuse(ctx, slot, refusal_of(gate));
    }
  }
  begin_attempt(ctx, slot);
}

Caller::Passage Caller::pass(Context& ctx, std::uint32_t slot, Gate gate) {
  const auto unless = [](bool is_refused) { return is_refused ? Passage::refused : Passage::through; };
  switch (gate) {
    case Gate::breaker: return unless(!pass_breaker(ctx, open_[slot]));
    case Gate::adaptive_throttle: return unless(!throttle_->admit(ctx.clock(), ctx.random(kThrottleDraws)));
    case Gate::rate_limit: return pass_rate_limit(ctx, slot);
    case Gate::bulkhead: return pass_bulkhead(ctx, slot);
  }
  return Passage::refused;
}

bool Caller::pass_breaker(Context& ctx, Open& call) {
  call.let_through = ctx.clock();
  if (!has_own_breakers()) return owner_.breakers().try_acquire(ctx, breakers_.front().id);
  call.host = pick_ready_host(ctx, call);
  if (call.host && !try_host(ctx, *call.host)) call.host.reset();
  return call.host.has_value();
}

// As in tower 0.5.3 (balance/p2c/service.rs), the balancer chooses among the endpoints that are ready. The first pick
// avoids asking every breaker while all are closed.
std::optional<HostId> Caller::pick_ready_host(Context& ctx, const Open& call) {
  const auto is_ready = [&](HostId host) { return owner_.breakers().admits(ctx, breakers_[index(host)].id); };
  const std::optional<HostId> first = pick_host(ctx, call);
  if (!first || !has_own_breakers() || is_ready(*first)) return first;
  if (balancer_->is_pinned() || owner_.route(call.request) != kNoNode) return first;
  const ZoneScope scope(zone_ ? usable_zone(ctx, call) : nullptr, *hosts_, balancer_);
  std::vector<HostId> ready;
  for (const HostId host : hosts_->eligible())
    if (is_ready(host)) ready.push_back(host);
  const std::span tried = call.tried_hosts();
  const auto was_tried = [&](HostId host) { return std::ranges::count(tried, host) > 0; };
  if (stack_->previous_hosts == PreviousHosts::exclude || !std::ranges::all_of(ready, was_tried))
    std::erase_if(ready, was_tried);
  if (ready.empty()) return first;
  const std::uint64_t key = balance_key(call);
  return balancer_->pick_among(key, *hosts_, ctx.random(kBalanceDraws), ready);
}

// A wait that would last to the deadline ends there.
Caller::Passage Caller::pass_rate_limit(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  const Duration left = call.deadline == Instant::max() ? Duration::max() : call.deadline - ctx.clock();
  const std::optional<Duration> wait = rate_limiter_->acquire(ctx.clock(), left);
  if (!wait) return Passage::refused;
  if (*wait == Duration()) return Passage::through;
  begin_wait(ctx, call, Stage::rationed, spans::kRateLimit);
  call.timer = set_timer(ctx, kTurn, std::min(*wait, left), {slot, Wakes::call});
  return Passage::waits;
}

Caller::Passage Caller::pass_bulkhead(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  switch (bulkhead_->enter(slot)) {
    case Bulkhead::Entry::admitted: return Passage::through;
    case Bulkhead::Entry::refused: return Passage::refused;
    case Bulkhead::Entry::waits: break;
  }
  begin_wait(ctx, call, Stage::queued, spans::kBulkhead);
  const Duration left = call.deadline == Instant::max() ? Duration::max() : call.deadline - ctx.clock();
  const Duration patience = std::min(left, stack_->bulkhead->wait_max.value_or(Duration::max()));
  if (patience != Duration::max()) call.timer = set_timer(ctx, kTurn, patience, {slot, Wakes::call});
  return Passage::waits;
}

void Caller::begin_wait(Context& ctx, Open& call, Stage where, Name what) {
  call.stage = where;
  log_wait(ctx, call, what);
  const Origin& origin = call.request.origin;
  if (!std::exchange(call.has_waited, true))
    ctx.record(kQueued, {.operation = origin.operation, .attempt = call.attempt, .client = origin.client});
}

void Caller::on_wait_over(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  const Failure failure = is_too_late(ctx, call) ? Failure::deadline : Failure::overflow;
  if (call.stage == Stage::queued) {
    bulkhead_->give_up(slot);
    return refuse(ctx, slot, kBulkheadRefused, failure);
  }
  if (call.stage == Stage::awaiting_host) {
    admission_->remove_queued(slot);
    return refuse(ctx, slot, kLimitRefused, failure);
  }
  if (call.stage == Stage::pending) {
    limits_->give_up({number_, slot, node_of(*call.host)});
    return refuse(ctx, slot, kLimitRefused, failure);
  }
  if (failure == Failure::deadline) return refuse(ctx, slot, kRateLimitRefused, failure);
  ++call.gates_passed;
  pass_gates(ctx, slot);
}

void Caller::refuse(Context& ctx, std::uint32_t slot, EventOf<CallAttempt> refusal, Failure failure) {
  Open& call = open_[slot];
  const bool found_no_host = refusal.id() == kNoHost.id() || (refusal.id() == kBreakerRefused.id() && has_own_breakers());
  NodeId peer = kNoNode;
  if (found_no_host && hosts_->members().empty() && ctx.endpoints(target_) != nullptr) {
    refusal = kNoEndpoint;
    // A proxy knows that its list is empty. Any other caller has its connection refused, as by kube-proxy.
    failure = limits_ != nullptr ? Failure::no_host : Failure::connect_failure;
    peer = group_.front();
  } else if (refusal.id() == kBreakerRefused.id()) {
    peer = has_own_breakers() ? group_.front() : owner_.breakers().on(breakers_.front().id);
  }
  call.answered_by = kNoNode;
  call.failure = failure;
  note_if_retired(ctx, call);
  ctx.record(refusal, {peer, call.request.origin.operation, call.attempt, call.request.origin.client});
  log_refusal(ctx, call, peer, refusal);
  const std::size_t outside = stack_->gates.outside_retry;
  // Hystrix counts a rejection by its semaphore or thread pool as an error.
  const auto& breaker = stack_->breaker;
  const bool is_hystrix = breaker && breaker->like == BreakerLike::hystrix && !has_own_breakers();
  const bool is_error =
      breaker && breaker->on ? failure == Failure::overflow : is_hystrix && refusal.id() == kBulkheadRefused.id();
  auto outcome = is_error ? std::optional(AttemptOutcome::rejected) : std::nullopt;
  if (failure == Failure::connect_failure) {
    outcome = call.outcome = AttemptOutcome::reset;
    if (!std::exchange(call.was_sent, true) && stack_->retry_within)
      call.retry_until = ctx.clock() + *stack_->retry_within;
    if (budget_ && stack_->retry_classes.covers(failure, stack_->is_idempotent)) budget_->on_failure();
  }
  if (call.gates_passed > outside) leave_gates(ctx, call, outside, outcome);
  end_retry(call);
  after_failure(ctx, slot, failure);
}

void Caller::leave_gates(Context& ctx, Open& call, std::size_t left, std::optional<AttemptOutcome> outcome) {
  while (call.gates_passed > left) {
    const Gate gate = stack_->gates.gates[--call.gates_passed];
    if (gate == Gate::bulkhead) free_place();
    if (gate == Gate::breaker) tell_breaker(ctx, call, outcome);
  }
}

// An endpoint's own breaker hears of each try (drop_try), and here only of an attempt that was never sent.
void Caller::tell_breaker(Context& ctx, Open& call, std::optional<AttemptOutcome> outcome) {
  if (has_own_breakers()) {
    if (const auto host = std::exchange(call.host, std::nullopt)) end_at_host(ctx, call, *host, outcome, {});
    return;
  }
  BreakerBoard& board = owner_.breakers();
  if (const auto failed = counts_as_failed(stack_->breaker->on, outcome, call.failure)) {
    board.on_end(ctx, breakers_.front().id, *failed, ctx.clock() - call.let_through);
  } else {
    board.release(ctx, breakers_.front().id);
  }
}

bool Caller::try_host(Context& ctx, HostId host) {
  BreakerOfCalls& breaker = breakers_[index(host)];
  if (!owner_.breakers().try_acquire(ctx, breaker.id)) return false;
  ++breaker.let_through;
  return true;
}

void Caller::end_at_host(Context& ctx, const Open& call, HostId host, std::optional<AttemptOutcome> outcome,
                         Duration took) {
  BreakerOfCalls& breaker = breakers_[index(host)];
  if (const auto failed = counts_as_failed(stack_->breaker->on, outcome, call.failure); outcome && failed) {
    owner_.breakers().on_end(ctx, breaker.id, *failed, took);
  } else {
    owner_.breakers().release(ctx, breaker.id);
  }
  if (--breaker.let_through == 0 && !hosts_->is_member(host)) take_off_board(breaker);
}

void Caller::retire_breaker(Context& ctx, BreakerOfCalls& breaker) {
  owner_.breakers().retire(ctx, breaker.id);
  if (breaker.let_through == 0) take_off_board(breaker);
}

void Caller::take_off_board(BreakerOfCalls& breaker) {
  if (std::exchange(breaker.is_on_board, false)) owner_.breakers().remove(breaker.id);
}

void Caller::free_place() {
  if (const auto next = bulkhead_->leave()) ready_.push_back(static_cast<std::uint32_t>(*next));
}

// One after the other, also where one of them ends at once and frees the next: nothing piles up.
void Caller::let_ready_go_on(Context& ctx) {
  if (admission_) serve_host_queue(ctx);
  if (ready_.empty() || ready_go_on_) return;
  ready_go_on_ = true;
  for (std::size_t i = 0; i < ready_.size(); ++i) {
    const std::uint32_t slot = ready_[i];
    cancel_timer(ctx, open_[slot].timer);
    ++open_[slot].gates_passed;
    if (is_too_late(ctx, open_[slot])) {
      refuse(ctx, slot, kBulkheadRefused, Failure::deadline);
    } else {
      pass_gates(ctx, slot);
    }
  }
  ready_.clear();
  ready_go_on_ = false;
  if (admission_) let_ready_go_on(ctx);
}

}  // namespace orrery
