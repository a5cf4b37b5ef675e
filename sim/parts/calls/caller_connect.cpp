// How a try gets its connection: from its proxy's pool, or else by opening one that it uses once. With
// `connect_timeout`, the attempt's timeout begins when the try has its connection.
#include <algorithm>
#include <limits>
#include <utility>

#include "base/core/check.h"
#include "parts/calls/call_events.h"
#include "parts/calls/caller.h"
#include "parts/calls/connect_timer.h"
#include "parts/calls/held_connections.h"
#include "parts/calls/spans.h"

namespace orrery {

void Caller::connect(Context& ctx, std::uint32_t slot, Try& one) {
  const Open& call = open_[slot];
  const std::optional<Duration> timeout = stack_->connect_timeout;
  if (has_pool_) {
    const ConnectionRequest request{
        node_of(one.host), {one.number, slot, number_}, call.ticket, call.request.origin.operation, timeout};
    if (owner_.acquire_connection(ctx, request)) return on_connected(ctx, slot, one);
    if (timeout) await_connection(ctx, slot, one, *timeout);
  } else if (timeout) {
    one.tcp = TcpConnect(ctx.clock(), *timeout);
    send_syn(ctx, slot, one);
  } else {
    on_connected(ctx, slot, one);
  }
}

// A proxy's pool counts its connections itself.
void Caller::open_connections(Context& ctx) {
  if (owner_.has_pool()) return;
  const bool is_limited = ctx.limits_connections(group_.front());
  // A session's requests must arrive in order.
  has_separate_connections_ = (is_limited || stack_->pool_size) && !has_session_;
  if (!is_limited) return;
  held_ = std::make_unique<HeldConnections>(number_);
  const bool has_one_server = stack_->balance.name == "own";
  held_->set_pool_size(ctx, has_one_server ? group_.subspan(ctx.position() % group_.size(), 1) : group_,
                       stack_->pool_size.value_or(0));
}

// Without a proxy's pool, opening a connection costs nothing. So a try also inherits an earlier one's open window.
// It takes that of the latest try that got a response, unless another try has taken it.
TcpConnectionId Caller::separate_connection(Context& ctx, HostId host, const ReturnAddress& request) {
  if (index(host) >= idle_connections_.size()) idle_connections_.resize(index(host) + 1);
  std::vector<TcpConnectionId>& idle = idle_connections_[index(host)];
  if (idle.empty())
    return Digest().add(std::int64_t{index(ctx.self())} << 32 | request.caller).add(request.number).value() |
           std::numeric_limits<TcpConnectionId>::min();
  const TcpConnectionId connection = idle.back();
  idle.pop_back();
  return connection;
}

bool Caller::take_connection(Context& ctx, std::uint32_t slot, Try& one) {
  one.holds_connection = held_->acquire(ctx, node_of(one.host));
  if (one.holds_connection) return true;
  one.is_connecting = one.is_refused = true;
  const Duration wait = TcpConnect(ctx.clock(), Duration::max()).send(ctx, node_of(one.host)).wait;
  one.connect_timer = set_timer(ctx, calls::kConnectTimer, wait, {slot, Wakes::connect});
  return false;
}

// Without a pool the round trip costs nothing. The request leaves at once, and the network reports a refusal.
void Caller::send_syn(Context& ctx, std::uint32_t slot, Try& one) {
  const auto [reply, wait] = one.tcp.send(ctx, node_of(one.host));
  if (reply != TcpConnect::Reply::none) return on_connected(ctx, slot, one);
  await_connection(ctx, slot, one, one.tcp.time_left(ctx.clock()));
  one.connect_timer = set_timer(ctx, calls::kConnectTimer, wait, {slot, Wakes::connect});
}

void Caller::on_connect_timer(Context& ctx, std::uint32_t slot, TimerId timer) {
  Open& call = open_[slot];
  Try& one = *std::ranges::find(call.tries, timer, &Try::connect_timer);
  one.connect_timer = {};
  if (is_too_late(ctx, call)) return on_attempt_timer(ctx, slot);
  if (one.is_refused) {
    ctx.record(calls::kTooManyConnections, {.target = node_of(one.host), .operation = call.request.origin.operation});
    return fail_connection(ctx, slot, one, {{}, Failure::connect_failure, false, calls::kTooManyConnections});
  }
  if (one.tcp.has_timed_out(ctx.clock())) return fail_connection(ctx, slot, one, {{}, Failure::connect_timeout});
  send_syn(ctx, slot, one);
}

void Caller::on_connection(Context& ctx, const ConnectionResult& result) {
  const std::uint32_t slot = result.address.slot;
  Open& call = open_[slot];
  const auto one = std::ranges::find(call.tries, result.address.number, &Try::number);
  if (one == call.tries.end()) return;
  if (result.grants_attempt) {
    ORRERY_CHECK(hosts_.has_value(), "a started caller");
    ++call.granted_attempts;
    // nginx 1.22.1, ngx_http_upstream_get_round_robin_peer: a single server is never excluded.
    if (stack_->previous_hosts == PreviousHosts::exclude && hosts_->members().size() == 1) call.tried_count = 0;
  }
  // After a pause of this node, the timer that ends the attempt may already be due.
  const bool is_overdue = (call.is_connecting ? call.deadline : call.attempt_until) <= ctx.clock();
  if (result.failure)
    fail_connection(ctx, slot, *one, result);
  else if (!is_overdue)
    on_connected(ctx, slot, *one);
  let_ready_go_on(ctx);
}

// A hedge does not postpone the timeout of a try that has been sent.
void Caller::await_connection(Context& ctx, std::uint32_t slot, Try& one, Duration left) {
  Open& call = open_[slot];
  one.is_connecting = true;
  if (!call.is_connecting && call.tries.size() > 1) return;
  call.is_connecting = true;
  cancel_timer(ctx, call.timer);
  await_answer(ctx, slot, timeout_for(one.host) + left);
}

void Caller::on_connected(Context& ctx, std::uint32_t slot, Try& one) {
  Open& call = open_[slot];
  one.is_connecting = false;
  if (std::exchange(call.is_connecting, false)) {
    cancel_timer(ctx, call.timer);
    await_answer(ctx, slot, timeout_for(one.host));
  }
  if (!held_ || take_connection(ctx, slot, one)) transmit(ctx, slot, one);
}

void Caller::fail_connection(Context& ctx, std::uint32_t slot, Try& one, const ConnectionResult& result) {
  Open& call = open_[slot];
  const Failure failure = result.failure.value_or(Failure::reset);
  if (result.reason != Name()) {
    spans::blame(ctx, Origin{.trace = one.span}, result.reason, result.detail);
    spans::end(ctx, one.span, Span::End::reset);
  }
  call.answered_by = kNoNode;
  const AttemptOutcome outcome =
      failure == Failure::connect_timeout ? AttemptOutcome::timed_out : AttemptOutcome::reset;
  fail_try(ctx, slot, static_cast<std::size_t>(&one - call.tries.data()), outcome, failure, failure == Failure::reset);
}

}  // namespace orrery
