#include "parts/calls/caller.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "base/core/check.h"
#include "parts/calls/call_events.h"
#include "parts/calls/held_connections.h"
#include "parts/calls/policies/host_admission.h"
#include "parts/calls/policies/isolation.h"
#include "parts/calls/policies/zone_preference.h"
#include "parts/calls/spans.h"
#include "parts/data/accounts.h"
#include "parts/data/journal.h"
#include "parts/data/orders.h"
#include "parts/kit/client_records.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/fence.h"
#include "parts/protocol/handshake.h"
#include "parts/protocol/operation_verbs.h"
#include "parts/protocol/renew.h"
#include "parts/protocol/timer_key.h"

namespace orrery {

using namespace calls;

namespace {

// A late success of an earlier attempt ends the call, and calls that one reset interrupts keep their order.
bool keeps_session(const FormValue& balance) {
  return balance.name == "leader" && balance.arguments->boolean("session");
}

AttemptOutcome outcome_of(const Result& result) {
  if (is_forbidden(result)) return AttemptOutcome::ok;
  switch (result.status) {
    case AnswerStatus::ok:
    case AnswerStatus::conflict: return AttemptOutcome::ok;
    case AnswerStatus::failed: return AttemptOutcome::failed;
    case AnswerStatus::rejected: return AttemptOutcome::rejected;
    case AnswerStatus::expired: return AttemptOutcome::expired;
    case AnswerStatus::redirected: return AttemptOutcome::rejected;
  }
  check_failed("a status of answers", __FILE__, __LINE__);
}

}  // namespace

bool is_write(Name operation) {
  const auto is_in = [&](std::span<const Name> names) { return std::ranges::count(names, operation) > 0; };
  if (operation == client_history::kGet) return false;
  return operation == client_history::kPut || operation == client_history::kAdd ||
         operation == client_history::kCreate || operation == store_operations::kDelete ||
         operation == store_operations::kPublish || operation == kRaise || operation == kBulkInsert ||
         is_in(accounts::kOperations) || is_in(orders::kOperations) || has_writing_verb(operation.text());
}

Failure failure_of(AttemptOutcome outcome) {
  switch (outcome) {
    case AttemptOutcome::rejected: return Failure::refused;
    case AttemptOutcome::expired:
    case AttemptOutcome::timed_out: return Failure::timeout;
    case AttemptOutcome::reset: return Failure::reset;
    default: return Failure::error;
  }
}

Caller::Caller(std::uint32_t number, const Call& call, CallOwner& owner)
    : number_(number),
      target_(call.target),
      owner_(owner),
      has_session_(owner.has_protocol() || keeps_session(call.policies.form("balance"))),
      has_protocol_(owner.has_protocol()),
      stack_(std::make_shared<const CallStack>(call.policies)),
      blocked_(outlives_timeout(call.policies) ? std::make_unique<BlockedTries>(call.policies) : nullptr) {}

Caller::~Caller() = default;

// The numbers of tries begin at the node's clock, in nanoseconds: as long as it sends fewer tries than nanoseconds
// pass, an answer to one from before a crash is told from all others.
void Caller::start(Context& ctx) {
  make_hosts(ctx);
  open_connections(ctx);
  if (stack_->cache) cache_ = std::make_unique<Answers>(stack_->cache->ttl, stack_->cache->entries_max);
  if (stack_->cache && stack_->cache->starts_full) cache_->start_full(ctx, {});
  const bool remembers = stack_->fallback && stack_->fallback->answer == FallbackSettings::Answer::cached;
  if (remembers) fallback_ = std::make_unique<Answers>(Duration::max(), stack_->fallback->entries_max);
  if (stack_->retry_budget) budget_.emplace(*stack_->retry_budget);
  if (stack_->adaptive_throttle) throttle_.emplace(*stack_->adaptive_throttle);
  if (stack_->rate_limit) rate_limiter_.emplace(*stack_->rate_limit);
  if (stack_->bulkhead) bulkhead_.emplace(*stack_->bulkhead);
  if (stack_->hedge) hedge_allowance_.emplace(*stack_->hedge);
  first_number_ = last_number_ = ctx.clock().nanoseconds();
}

void Caller::call(Context& ctx, const CallRequest& request, std::uint64_t ticket) {
  if (stack_->operation.empty() && stack_->topic.empty()) return begin_call(ctx, request, ticket);
  CallRequest changed = request;
  if (!stack_->operation.empty() && !request.is_named) changed.operation.what = Name(stack_->operation);
  if (!stack_->topic.empty()) changed.operation.topic = Name(stack_->topic).id();
  begin_call(ctx, changed, ticket);
}

void Caller::begin_call(Context& ctx, const CallRequest& request, std::uint64_t ticket) {
  if (cache_ && !is_write(request.operation.what) && answer_from_cache(ctx, request, ticket)) return;
  follow_endpoints(ctx);
  const std::uint32_t slot = open_.acquire();
  slots_ = std::max(slots_, slot + 1);
  ++in_flight_;
  Open& call = open_[slot];
  // The room for its tries is kept from one call to the next.
  std::vector<Try> tries = std::move(call.tries);
  tries.clear();
  renew(call);
  call.tries = std::move(tries);
  call.request = request;
  call.ticket = ticket;
  const Duration travelling = std::min(request.deadline, stack_->deadline.value_or(Duration::max()));
  const Duration left = std::min(request.left, travelling);
  if (left != Duration::max()) {
    const Instant now = ctx.clock();
    call.travelling = limit_after(now, travelling);
    call.deadline = now + left;
  }
  if (left <= Duration()) {
    log_refusal(ctx, call, kNoNode, Name(name_of(Failure::deadline)));
    give_up(ctx, slot);
  } else {
    pass_gates(ctx, slot);
  }
  let_ready_go_on(ctx);
}

void Caller::retire(Context& ctx) {
  is_retired_ = true;
  if (held_) held_->set_pool_size(ctx, group_, 0);
  if (outliers_) ctx.cancel_timer(outlier_timer_);
  for (const BreakerOfCalls& breaker : breakers_)
    if (breaker.is_on_board) owner_.breakers().retire(ctx, breaker.id);
}

void Caller::leave() {
  ORRERY_CHECK(is_retired_ && in_flight_ == 0, "a caller that is done with");
  for (BreakerOfCalls& breaker : breakers_) take_off_board(breaker);
  breakers_.clear();
}

bool Caller::answer_from_cache(Context& ctx, const CallRequest& request, std::uint64_t ticket) {
  const auto kept = cache_->find(static_cast<std::uint64_t>(request.operation.key), ctx.clock());
  if (!kept || !kept->is_fresh || kept->value.version < request.operation.expected) return false;
  // An entry from before the run holds a key's value, which is no response to a query of several keys.
  const Name what = request.operation.what;
  if (kept->age > ctx.clock().since_start() && is_query(what) && what != client_history::kGet) return false;
  ctx.record(kCacheHit, {.operation = request.origin.operation, .age = kept->age, .client = request.origin.client});
  owner_.on_call_end(ctx, ticket, {.is_ok = true, .is_full = true, .result = kept->value});
  return true;
}

void Caller::begin_attempt(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  choose_host(ctx, call);
  if (!call.host) {
    if (admission_ && !has_own_breakers()) return await_host(ctx, slot);
    // With `balance: own`, other hosts may be eligible although the caller's is not.
    if (hosts_->eligible().empty() || !has_own_breakers()) return refuse(ctx, slot, kNoHost, Failure::no_host);
    return refuse(ctx, slot, kBreakerRefused);
  }
  enter_limits(ctx, slot);
}

void Caller::enter_limits(Context& ctx, std::uint32_t slot) {
  const Open& call = open_[slot];
  if (limits_ == nullptr) return send_attempt(ctx, slot);
  switch (limits_->enter({number_, slot, node_of(*call.host)})) {
    case UpstreamLimits::Entry::admitted: return send_attempt(ctx, slot);
    case UpstreamLimits::Entry::waits: return await_place(ctx, slot);
    case UpstreamLimits::Entry::refused: return refuse(ctx, slot, kLimitRefused);
  }
}

void Caller::await_place(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  begin_wait(ctx, call, Stage::pending, spans::kProxyLimit);
  if (call.deadline != Instant::max())
    call.timer = set_timer(ctx, kTurn, call.deadline - ctx.clock(), {slot, Wakes::call});
}

void Caller::let_in(Context& ctx, std::uint32_t slot) {
  cancel_timer(ctx, open_[slot].timer);
  const HostId host = *open_[slot].host;
  const bool stays = stack_->previous_hosts == PreviousHosts::same && open_[slot].tried_count > 0 &&
                     hosts_->is_member(host) && !hosts_->is_ejected(host);
  if (is_too_late(ctx, open_[slot])) {
    refuse(ctx, slot, kLimitRefused, Failure::deadline);
  } else if ((!hosts_->is_eligible(host) && !stays) || !has_room(host)) {
    begin_attempt(ctx, slot);
  } else {
    send_attempt(ctx, slot);
  }
  let_ready_go_on(ctx);
}

void Caller::send_attempt(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  const HostId host = *std::exchange(call.host, std::nullopt);
  call.stage = Stage::attempting;
  if (stack_->retry_within && !call.was_sent) call.retry_until = ctx.clock() + *stack_->retry_within;
  call.was_sent = true;
  call.is_connecting = false;
  call.tries_made = 0;
  call.redirects = 0;
  call.answered_by = kNoNode;
  if (stack_->hedge) {
    hedge_allowance_->on_attempt();
    call.hedged.emplace(*stack_->hedge);
  }
  await_answer(ctx, slot, timeout_for(host));
  send_try(ctx, slot, host, has_own_breakers() ? call.let_through : ctx.clock());
}

Duration Caller::timeout_for(HostId host) const {
  if (!stack_->breaker || !stack_->breaker->half_open_timeout) return stack_->timeout;
  const BreakerOfCalls& breaker = breakers_[has_own_breakers() ? index(host) : 0];
  return owner_.breakers().is_half_open(breaker.id) ? *stack_->breaker->half_open_timeout : stack_->timeout;
}

// With `timeout: none` the timer never fires. It still marks the end of the attempt in a run file.
void Caller::await_answer(Context& ctx, std::uint32_t slot, Duration timeout) {
  Open& call = open_[slot];
  const Instant now = ctx.clock();
  call.attempt_until = std::min(call.deadline, now + timeout);
  call.timer = set_timer(ctx, kTimeout, call.attempt_until - now, {slot, Wakes::call});
}

void Caller::on_answer(Context& ctx, const ServiceAnswer& answer) {
  if (answer.to.number <= first_number_) return;
  follow_endpoints(ctx);
  const std::uint32_t slot = answer.to.slot;
  ORRERY_CHECK(slot < slots_, "an answer to a call that was made");
  Open& call = open_[slot];
  std::size_t n = 0;
  while (n < call.tries.size() && call.tries[n].number != answer.to.number) ++n;
  if (n == call.tries.size()) return on_late_success(ctx, slot, answer);
  call.answered_by = node_of(call.tries[n].host);
  if (answer.to.connection < 0) idle_connections_[index(call.tries[n].host)].push_back(answer.to.connection);
  const Result& result = answer.result;
  if (result.status == AnswerStatus::redirected) {
    follow_redirect(ctx, slot, n, result.redirect);
  } else if (const AttemptOutcome outcome = outcome_of(result); outcome != AttemptOutcome::ok) {
    const bool is_overloaded = limits_ != nullptr && answer.is_overloaded;
    const Failure failure =
        outcome == AttemptOutcome::failed ? failure_of_status(answer.http_status) : failure_of(outcome);
    fail_try(ctx, slot, n, outcome, is_overloaded ? Failure::overloaded : failure, answer.has_effect);
  } else {
    if (result.status != AnswerStatus::ok) call.failure = Failure::conflict;
    spans::end(ctx, call.tries[n].span, spans::end_of(result.status));
    balancer_->learn(call.tries[n].host, true);
    if (result.redirect.node != kNoNode && std::ranges::count(group_, result.redirect.node) > 0)
      balancer_->on_forwarded(host_of(result.redirect.node));
    drop_try(ctx, call, n, AttemptOutcome::ok);
    const bool had_other_tries = !call.tries.empty();
    end_attempt(ctx, slot, AttemptOutcome::ok);
    const auto key = static_cast<std::uint64_t>(call.request.operation.key);
    const bool is_ok = result.status == AnswerStatus::ok;
    if (cache_ && is_ok && answer.is_full) cache_->put(key, result, ctx.clock());
    if (fallback_ && is_ok && answer.is_full) fallback_->put(key, result, ctx.clock());
    const bool may_have_effect = !is_ok && (answer.has_effect || call.may_have_effect || had_other_tries);
    end(ctx, slot, {is_ok, answer.is_full, may_have_effect, call.attempt, {}, call.answered_by, result});
  }
  let_ready_go_on(ctx);
}

void Caller::on_late_success(Context& ctx, std::uint32_t slot, const ServiceAnswer& answer) {
  if (blocked_ && unblock_thread(ctx, answer.to.number)) return;
  Open& call = open_[slot];
  const bool is_for_call = call.first_try != 0 && answer.to.number >= call.first_try;
  // A call that waits at a gate or for a host has a place in a queue, which only its next attempt gives up.
  const bool can_end = call.stage == Stage::attempting || (call.stage == Stage::pausing && !call.keeps_host);
  if (!has_session_ || !is_for_call || !can_end || answer.result.status != AnswerStatus::ok) return;
  end_attempt(ctx, slot, AttemptOutcome::ok);
  end(ctx, slot, {.is_ok = true, .is_full = answer.is_full, .attempts = call.attempt, .result = answer.result});
}

bool Caller::on_timer(Context& ctx, TimerId timer) {
  follow_endpoints(ctx);
  const auto meaning = timers_.take(table_key(timer));
  if (!meaning) {
    if (outliers_ && timer == outlier_timer_) {
      on_outlier_interval(ctx);
      let_ready_go_on(ctx);
      return true;
    }
    if (const auto number = blocked_ ? blocked_->on_timer(timer) : std::nullopt) return unblock_thread(ctx, *number);
    return !breakers_.empty() && owner_.breakers().on_timer(ctx, timer);
  }
  const std::uint32_t slot = meaning->slot;
  if (meaning->wakes == Wakes::hedge) {
    hedge(ctx, slot);
  } else if (meaning->wakes == Wakes::slow_start) {
    slow_start_timer_ = TimerId();
  } else if (meaning->wakes == Wakes::connect) {
    on_connect_timer(ctx, slot, timer);
  } else if (meaning->wakes == Wakes::transit) {
    end_transit(ctx, slot);
  } else {
    on_attempt_timer(ctx, slot);
  }
  let_ready_go_on(ctx);
  return true;
}

void Caller::on_attempt_timer(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  if (call.stage == Stage::pausing) return on_pause_over(ctx, slot);
  if (call.stage != Stage::attempting) return on_wait_over(ctx, slot);
  call.may_have_effect = true;
  call.answered_by = kNoNode;
  if (call.request.is_cancelled_when_late && is_too_late(ctx, call)) return cancel_attempt(ctx, slot);
  if (blocked_ && block_thread(ctx, slot)) return;
  const bool joins = stack_->hedge && !stack_->hedge->delay && call.deadline > ctx.clock();
  if (joins) {
    await_answer(ctx, slot, stack_->timeout);
    if (hedge(ctx, slot)) return;
  }
  fail_attempt(ctx, slot, AttemptOutcome::timed_out, is_too_late(ctx, call) ? Failure::deadline : Failure::timeout);
}

// What was on its way when the stream broke may have arrived, unless the connection was refused. What is tried again
// meanwhile goes over a new stream.
void Caller::on_reset(Context& ctx, NodeId peer) {
  follow_endpoints(ctx);
  if (has_session_ && std::ranges::count(group_, peer) > 0) balancer_->learn(host_of(peer), false);
  const std::int64_t sent_before = last_number_;
  std::vector<std::uint32_t> slots(slots_);
  std::iota(slots.begin(), slots.end(), 0);
  if (has_session_) std::ranges::stable_sort(slots, {}, [&](std::uint32_t slot) { return open_[slot].first_try; });
  for (const std::uint32_t slot : slots) reset_tries(ctx, slot, peer, sent_before);
  if (blocked_)
    for (const std::int64_t number : blocked_->sent_to(peer)) unblock_thread(ctx, number);
  let_ready_go_on(ctx);
}

void Caller::reset_tries(Context& ctx, std::uint32_t slot, NodeId peer, std::int64_t sent_before) {
  if (has_pool_) return;  // the pool reports each broken connection
  const bool is_refused = ctx.was_refused();
  for (std::size_t n = open_[slot].tries.size(); n-- > 0;) {
    const Try sent = open_[slot].tries[n];
    if (sent.number > sent_before || sent.is_connecting || sent.is_in_transit || node_of(sent.host) != peer) continue;
    open_[slot].answered_by = kNoNode;
    // An earlier try of a hedged attempt may have arrived elsewhere.
    const bool never_left = is_refused && (open_[slot].tries_made == 1 || !open_[slot].may_have_effect);
    fail_try(ctx, slot, n, AttemptOutcome::reset, never_left ? Failure::connect_failure : Failure::reset, !is_refused);
    n = std::min(n, open_[slot].tries.size());
  }
}

void Caller::on_order(Context& ctx, const Order& order) {
  if (std::find(group_.begin(), group_.end(), order.peer) == group_.end()) return;
  for (const BreakerOfCalls& breaker : breakers_)
    if (breaker.is_on_board) owner_.breakers().order(ctx, breaker.id, order.what);
}

void Caller::end(Context& ctx, std::uint32_t slot, CallEnd&& end) {
  Open& call = open_[slot];
  spans::end(ctx, call.wait, Span::End::cancelled);
  if (end.is_ok && !group_.empty())
    journal(ctx).called(group_.front(), call.request.origin, call.request.idempotency_key, call.request.operation,
                        call.has_fallen_back);
  leave_gates(ctx, call, 0, call.was_sent ? std::optional(call.outcome) : std::nullopt);
  end_retry(call);
  const std::uint64_t ticket = call.ticket;
  end.key = call.request.operation.key;
  if (admission_) admission_->set_tracked(call.first_try, true);
  call.first_try = 0;
  open_.release(slot);
  --in_flight_;
  owner_.on_call_end(ctx, ticket, end);
}

TimerId Caller::set_timer(Context& ctx, Name what, Duration after, Meaning meaning) {
  const TimerId timer = ctx.set_timer(what, after);
  timers_.set(table_key(timer), meaning);
  return timer;
}

void Caller::cancel_timer(Context& ctx, TimerId& timer) {
  if (timers_.take(table_key(timer))) ctx.cancel_timer(timer);
  timer = TimerId();
}

}  // namespace orrery
