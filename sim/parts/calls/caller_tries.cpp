// Whom the tries of an attempt go to, and how they end: balance, hedges, hosts that are ejected.
#include <algorithm>
#include <utility>

#include "base/core/check.h"
#include "parts/calls/call_events.h"
#include "parts/calls/caller.h"
#include "parts/calls/held_connections.h"
#include "parts/calls/policies/host_admission.h"
#include "parts/calls/policies/isolation.h"
#include "parts/calls/policies/zone_preference.h"
#include "parts/calls/reasons.h"

namespace orrery {

using namespace calls;

namespace {

Balancer::Connection connection_after(std::optional<AttemptOutcome> outcome) {
  if (!outcome) return Balancer::Connection::unknown;
  if (outcome == AttemptOutcome::reset) return Balancer::Connection::broken;
  return outcome == AttemptOutcome::timed_out ? Balancer::Connection::silent : Balancer::Connection::answered;
}

Consistency consistency_of(const CallStack& stack, const Operation& operation) {
  if (stack.read_consistency == stack.write_consistency) return stack.read_consistency;
  return is_write(operation.what) ? stack.write_consistency : stack.read_consistency;
}

}  // namespace

void Caller::make_hosts(Context& ctx) {
  group_ = ctx.group(target_);
  ORRERY_CHECK(!group_.empty(), "a group to call that has members");
  hosts_.emplace(stack_->panic_threshold, target_, group_.size(), stack_->weights);
  is_bound_to_zone_ = stack_->write_consistency != Consistency::unset && stack_->balance.name != "own" &&
                      std::ranges::any_of(group_, [&](NodeId node) { return is_in_zone(ctx, node); });
  for (std::size_t i = 0; is_bound_to_zone_ && i < group_.size(); ++i)
    if (!is_in_zone(ctx, group_[i])) hosts_->remove(static_cast<HostId>(i));
  if (stack_->prefers_zone) zone_ = std::make_unique<ZonePreference>(ZonePreference{make_balancer(stack_->balance)});
  balancer_ = make_balancer(stack_->balance, ctx.position());
  if (stack_->breaker) {
    const std::size_t count = has_own_breakers() ? group_.size() : 1;
    for (std::size_t i = 0; i < count; ++i)
      breakers_.push_back({owner_.breakers().add(ctx, *stack_->breaker, group_[i])});
  }
  if (stack_->outlier_detection) {
    outliers_.emplace(*stack_->outlier_detection);
    outlier_timer_ = ctx.set_timer(kOutlierInterval, outliers_->settings().interval);
  }
  if (stack_->max_fails) max_fails_ = std::make_unique<MaxFails>(*stack_->max_fails);
  if (stack_->host_admission)
    admission_ = std::make_unique<HostAdmission>(*stack_->host_admission, *hosts_, group_.size());
  watch_endpoints(ctx);
}

void Caller::act_as_proxy(UpstreamLimits& limits) {
  limits_ = &limits;
  has_pool_ = owner_.has_pool();
  hosts_->set_unconnected([this](HostId host) { return owner_.awaiting_connection(node_of(host)); });
}

std::uint64_t Caller::balance_key(const Open& call) const {
  const CallRequest& request = call.request;
  if (!stack_->balances_by_client) return key_hash(static_cast<std::uint64_t>(request.operation.key));
  return key_hash(index(request.downstream != kNoNode ? request.downstream : request.origin.client));
}

std::optional<HostId> Caller::pick_host(Context& ctx, const Open& call) {
  if (const NodeId node = owner_.route(call.request); node != kNoNode) {
    const HostId host = host_of(node);
    return has_room(host) ? std::optional(host) : std::nullopt;
  }
  const std::span<const HostId> tried = call.tried_hosts();
  const std::uint64_t key = balance_key(call);
  RandomStream& random = ctx.random(kBalanceDraws);
  if (max_fails_)
    for (const OutlierChange& change : max_fails_->restore_due(*hosts_, ctx.clock())) tell_outlier(ctx, change);
  const ZoneScope scope(zone_ ? usable_zone(ctx, call) : nullptr, *hosts_, balancer_);
  balancer_->set_time(ctx.clock());
  if (admission_) return pick_admitted_host(ctx, call);
  if (tried.empty()) return balancer_->pick(key, *hosts_, random);
  const HostId last = call.last_host();
  switch (stack_->previous_hosts) {
    case PreviousHosts::exclude: return balancer_->pick_untried(key, *hosts_, random, tried);
    case PreviousHosts::avoid_last: return balancer_->pick_avoiding(key, *hosts_, random, last);
    case PreviousHosts::same:
      return hosts_->is_eligible(last) || (hosts_->is_member(last) && !hosts_->is_ejected(last) && call.tries.empty())
                 ? last
                 : balancer_->pick(key, *hosts_, random);
    default: return pick_other(*balancer_, key, *hosts_, random, tried);
  }
}

void Caller::choose_host(Context& ctx, Open& call) {
  if (!has_own_breakers()) {
    call.host = pick_host(ctx, call);
  } else if (!hosts_->is_eligible(*call.host)) {
    tell_breaker(ctx, call, std::nullopt);
    pass_breaker(ctx, call);
  }
}

void Caller::send_try(Context& ctx, std::uint32_t slot, HostId host, Instant since, const Redirect* redirect) {
  Open& call = open_[slot];
  const CallRequest& request = call.request;
  const NodeId node = node_of(host);
  if (!admission_ || admission_->is_tracked(call.first_try))
    hosts_->on_call_begin(host);
  else
    admission_->on_untracked_begin(host);
  ++tries_under_way_;
  call.tries.push_back({++last_number_, host, since, redirect != nullptr && !redirect->is_lasting});
  if (redirect != nullptr) call.tries.back().is_to_member = hosts_->is_member(host);
  if (call.first_try == 0) call.first_try = last_number_;
  if (stack_->previous_hosts != PreviousHosts::allow) call.tried[call.tried_count++ % kTriedMax] = host;
  ++call.tries_made;
  call.asked_last = node;
  note_if_retired(ctx, call);
  const Origin& origin = request.origin;
  if (redirect == nullptr && call.tries_made == 1)
    ctx.record(kAttempted,
               {.next = node, .operation = origin.operation, .attempt = call.attempt, .client = origin.client});
  else
    ctx.record(redirect != nullptr ? kRedirected : kHedged,
               {.target = node, .operation = origin.operation, .attempt = call.attempt, .client = origin.client});
  const Span::Form form = has_protocol_          ? Span::Form::protocol
                          : redirect != nullptr  ? Span::Form::redirect
                          : call.tries_made == 1 ? Span::Form::plain
                                                 : Span::Form::hedge;
  call.tries.back().span = begin_span(ctx, call, Span::Role::attempt, node, request.operation.what, form);
  if (limits_ != nullptr) limits_->on_try_begin(node);
  if (stack_->connect_timeout || has_pool_ || held_) {
    connect(ctx, slot, call.tries.back());
  } else {
    transmit(ctx, slot, call.tries.back());
  }
  if (const auto change = max_fails_ ? max_fails_->on_sent(*hosts_, host, ctx.clock()) : std::nullopt)
    tell_outlier(ctx, *change);
  plan_hedge(ctx, slot);
}

void Caller::transmit(Context& ctx, std::uint32_t slot, Try& one) {
  const Open& call = open_[slot];
  const CallRequest& request = call.request;
  const NodeId node = node_of(one.host);
  const Instant now = ctx.clock();
  const Instant until = has_session_ || is_unlimited(call.attempt_until - now) ? call.deadline : call.attempt_until;
  ServiceCall message{{one.number, slot, number_},
                      request.origin,
                      request.idempotency_key,
                      request.operation,
                      time_until(until, now),
                      call.attempt,
                      request.size,
                      one.is_asking,
                      consistency_of(*stack_, request.operation),
                      time_until(call.travelling, now)};
  message.origin.trace = one.span;
  if (stack_->propagates_deadline == true) message.deadline = message.left;
  if (blocked_ && stack_->propagates_deadline != true)
    message.left = time_until(std::max(until, blocked_->socket_limit(one.since, call.deadline)), now);
  if (stack_->propagates_deadline == false) message.left = message.deadline = Duration::max();
  if (!stack_->is_idempotent)
    message.operation.salt = Digest().add(index(ctx.self())).add(number_).add(one.number).value();
  if (has_separate_connections_) message.from.connection = separate_connection(ctx, one.host, message.from);
  if (has_pool_ || has_protocol_) {
    if (has_pool_ && outliers_) outliers_->on_connected(*hosts_, one.host);
    owner_.send_try(ctx, node, message);
  } else if (request.delay != nullptr) {
    one.is_in_transit = true;
    ++in_flight_;
    set_timer(ctx, kInTransit, request.delay->sample_duration(ctx.random(kDelayDraws)),
              {transits_.add({node, std::move(message)}), Wakes::transit});
  } else {
    ctx.send(node, std::move(message));
  }
}

void Caller::end_transit(Context& ctx, std::uint32_t transit) {
  Transit ended = transits_.take(transit);
  --in_flight_;
  for (Try& one : open_[ended.message.from.slot].tries)
    if (one.number == ended.message.from.number) one.is_in_transit = false;
  ctx.send(ended.to, std::move(ended.message));
}

// Instances that send a call in circles have nobody who serves it, and one that names itself or a stranger is no help.
void Caller::follow_redirect(Context& ctx, std::uint32_t slot, std::size_t n, const Redirect& redirect) {
  Open& call = open_[slot];
  const NodeId asked = node_of(call.tries[n].host);
  owner_.on_redirect(ctx, call.request, asked, redirect);
  const bool is_known = std::find(group_.begin(), group_.end(), redirect.node) != group_.end();
  const bool is_member = is_known && hosts_->is_member(host_of(redirect.node));
  const bool leads_on = is_known && redirect.node != asked &&
                        (is_member || !is_listed_for(ctx, target_, redirect.node)) && ++call.redirects <= group_.size();
  if (!leads_on) {
    if (has_session_ && is_known) balancer_->learn(host_of(redirect.node), true);
    balancer_->learn(call.tries[n].host, false);
    spans::end(ctx, call.tries[n].span, Span::End::rejected, spans::kDeadEnd);
    return fail_try(ctx, slot, n, AttemptOutcome::rejected, Failure::refused, false);
  }
  const HostId host = host_of(redirect.node);
  balancer_->learn(host, true);
  spans::end(ctx, call.tries[n].span, Span::End::redirected);
  drop_try(ctx, call, n, std::nullopt);
  const bool has_place = has_room(host) && (limits_ == nullptr || limits_->has_room(redirect.node));
  if (has_place && (!has_own_breakers() || !is_member || try_host(ctx, host)))
    return send_try(ctx, slot, host, ctx.clock(), &redirect);
  log_refusal(ctx, call, redirect.node, has_place ? kBreakerRefused : kLimitRefused);
  if (call.tries.empty()) fail_attempt(ctx, slot, AttemptOutcome::rejected, Failure::overflow);
}

void Caller::plan_hedge(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  const bool may_hedge =
      stack_->hedge && stack_->hedge->delay && static_cast<std::int64_t>(call.tries_made) <= stack_->hedge->hedges_max;
  if (!may_hedge) return;
  cancel_timer(ctx, call.hedge_timer);  // it is still running after a redirect
  call.hedge_timer = set_timer(ctx, kHedge, *stack_->hedge->delay, {slot, Wakes::hedge});
}

// A node that was paused may come to it when the attempt's time is over.
bool Caller::hedge(Context& ctx, std::uint32_t slot) {
  Open& call = open_[slot];
  if (call.attempt_until <= ctx.clock() || (budget_ && budget_->is_throttling())) return false;
  const std::optional<HostId> host = pick_ready_host(ctx, call);
  if (!host || (limits_ != nullptr && !limits_->has_room(node_of(*host)))) return false;
  if (!call.hedged->try_hedge(*hedge_allowance_) || (has_own_breakers() && !try_host(ctx, *host))) return false;
  send_try(ctx, slot, *host, ctx.clock());
  return true;
}

void Caller::drop_try(Context& ctx, Open& call, std::size_t n, std::optional<AttemptOutcome> outcome) {
  if (call.tries[n].is_connecting) cancel_timer(ctx, call.tries[n].connect_timer);
  log_end(ctx, call, call.tries[n], outcome);
  const Try over = call.tries[n];
  call.tries[n] = call.tries.back();
  call.tries.pop_back();
  if (over.holds_connection) held_->release(ctx, node_of(over.host));
  const bool is_tracked = !admission_ || admission_->is_tracked(call.first_try);
  if (is_tracked)
    release_host(over.host);
  else
    admission_->on_untracked_end(over.host);
  --tries_under_way_;
  if (limits_ != nullptr) {
    limits_->on_try_end(node_of(over.host));
    owner_.on_upstream_end(ctx, {node_of(over.host),
                                 {over.number, 0, number_},
                                 call.request.origin.operation,
                                 outcome,
                                 ctx.clock() - over.since});
  }
  if (is_tracked) balancer_->on_try_end(over.host, connection_after(outcome), over.since, ctx.clock());
  if (is_tracked && zone_) zone_->balancer->on_try_end(over.host, connection_after(outcome), over.since, ctx.clock());
  if (has_own_breakers() && over.is_to_member) end_at_host(ctx, call, over.host, outcome, ctx.clock() - over.since);
  if ((outliers_ || max_fails_) && outcome) on_host_result(ctx, call, over.host, *outcome);
  if (outcome && *outcome != AttemptOutcome::ok) owner_.on_failed_try(ctx, call.request, node_of(over.host));
}

// An attempt has failed when the last of its tries has.
void Caller::fail_try(Context& ctx, std::uint32_t slot, std::size_t n, AttemptOutcome outcome, Failure failure,
                      bool may_have_effect) {
  Open& call = open_[slot];
  call.may_have_effect |= may_have_effect;
  call.failure = failure;
  balancer_->learn(call.tries[n].host, false);
  drop_try(ctx, call, n, outcome);
  if (!call.tries.empty()) return;
  fail_attempt(ctx, slot, outcome, failure);
}

void Caller::on_host_result(Context& ctx, const Open& call, HostId host, AttemptOutcome outcome) {
  const bool is_failure = outcome != AttemptOutcome::ok;
  const bool is_unanswered = outcome == AttemptOutcome::timed_out || outcome == AttemptOutcome::reset;
  // nginx 1.22.1, ngx_http_upstream_test_next: a response that goes to the client is no failure of the server.
  const bool is_retried = is_failure && may_retry(ctx, call);
  // Without a pool, only a response shows that there was a connection.
  if (outliers_ && !has_pool_ && !is_unanswered) outliers_->on_connected(*hosts_, host);
  const FailureOrigin answered = call.failure == Failure::error ? FailureOrigin::server : FailureOrigin::gateway;
  const auto change = outliers_ ? outliers_->on_result(*hosts_, host, is_failure, ctx.clock(),
                                                       is_unanswered ? FailureOrigin::local : answered)
                                : max_fails_->on_result(*hosts_, host, is_unanswered || is_retried, ctx.clock());
  if (change) tell_outlier(ctx, *change);
}

void Caller::on_outlier_interval(Context& ctx) {
  for (const OutlierChange& change : outliers_->on_interval(*hosts_, ctx.clock())) tell_outlier(ctx, change);
  outlier_timer_ = ctx.set_timer(kOutlierInterval, outliers_->settings().interval);
}

void Caller::tell_outlier(Context& ctx, const OutlierChange& change) {
  if (is_retired_) return;
  ctx.record(change.is_ejected ? kHostEjected : kHostRestored,
             {.host = node_of(change.host), .reason = change.reason, .ejected = hosts_->ejected_count()});
  show_mode(ctx);
}

HostId Caller::host_of(NodeId instance) const {
  const auto returned = std::find(returned_.rbegin(), returned_.rend(), instance);
  if (returned != returned_.rend())
    return static_cast<HostId>(static_cast<std::ptrdiff_t>(group_.size()) + (returned_.rend() - returned) - 1);
  const auto found = std::find(group_.begin(), group_.end(), instance);
  ORRERY_CHECK(found != group_.end(), "an instance of the group that is called");
  return static_cast<HostId>(found - group_.begin());
}

void Caller::set_member(Context& ctx, NodeId instance, bool is_member) {
  const HostId host = host_of(instance);
  if (hosts_->is_member(host) == is_member) return;
  if (is_member) {
    hosts_->add(hosts_->name(host), hosts_->weight(host));
    returned_.push_back(instance);
    if (admission_) admission_->on_return(host);
    if (has_own_breakers()) breakers_.push_back({owner_.breakers().add(ctx, *stack_->breaker, instance)});
    if (has_own_breakers() && is_retired_) owner_.breakers().retire(ctx, breakers_.back().id);
  } else {
    hosts_->remove(host);
    if (has_own_breakers()) retire_breaker(ctx, breakers_[index(host)]);
  }
}

void Caller::on_membership(Context& ctx, NodeId instance, bool is_member) {
  if (hosts_->is_member(host_of(instance)) == is_member) return;
  set_member(ctx, instance, is_member);
  show_mode(ctx);
  if (!is_member) let_ready_go_on(ctx);  // a backup may take over
}

void Caller::on_health(Context& ctx, NodeId instance, bool is_healthy) {
  const HostId host = host_of(instance);
  if (!is_healthy) {
    hosts_->fail_health_check(host);
  } else {
    hosts_->pass_health_check(host);
    if (outliers_)
      if (const auto change = outliers_->on_health_check_passed(*hosts_, host)) tell_outlier(ctx, *change);
  }
  show_mode(ctx);
  let_ready_go_on(ctx);
}

void Caller::note_if_retired(Context& ctx, const Open& call) const {
  if (is_retired_ && limits_ == nullptr) ctx.record(kOldPoliciesUsed, {.operation = call.request.origin.operation});
}

void Caller::show_mode(Context& ctx) {
  if (is_retired_ || hosts_->mode() == mode_told_) return;
  mode_told_ = hosts_->mode();
  ctx.record(mode_told_ == SetMode::panic ? kPanicBegan : kPanicEnded,
             {.target = group_.front(), .healthy = hosts_->healthy_count(), .hosts = std::ssize(hosts_->members())});
}

}  // namespace orrery
