#include "patterns/ambassador/route.h"

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/calls/call_events.h"

namespace orrery::ambassador {

namespace {

// nginx 1.22.1, ngx_reorder_accept_events. Linux wakes the first idle worker, which moves to the end of the line after
// this many connections.
constexpr std::uint64_t kAcceptsInTurn = 16;

}  // namespace

Route::Route(const Call& call, const UpstreamThresholds& thresholds, std::int64_t retries_max, CallOwner& owner,
             const Endpoints& endpoints, const ParameterValues& proxy)
    : CallerSet(std::vector<Call>(static_cast<std::size_t>(policy_states(proxy)), call), owner),
      target_(call.target),
      endpoints_(endpoints),
      retries_max_(retries_max),
      processes_(static_cast<std::size_t>(proxy.integer("processes"))),
      limits_(thresholds) {}

void Route::start(Context& ctx) {
  CallerSet::start(ctx);
  if (size() > 1) earlier_accepts_ = ctx.random(calls::kBalanceDraws).below(kAcceptsInTurn);
  record_policies(ctx, 0, 0);
}

std::size_t Route::process_of(std::uint64_t connection) const {
  return static_cast<std::size_t>((earlier_accepts_ + connection) / kAcceptsInTurn % processes_);
}

void Route::call(Context& ctx, const CallRequest& request, std::uint64_t ticket, std::uint64_t connection) {
  (*this)[process_of(connection) % size()].call(ctx, request, ticket);
  settle(ctx);
}

void Route::on_message(Context& ctx, const Envelope& envelope) {
  CallerSet::on_message(ctx, envelope);
  settle(ctx);
}

void Route::on_timer(Context& ctx, TimerId timer) {
  CallerSet::on_timer(ctx, timer);
  settle(ctx);
}

void Route::on_reset(Context& ctx, NodeId peer) {
  CallerSet::on_reset(ctx, peer);
  settle(ctx);
}

void Route::on_connection(Context& ctx, const ConnectionResult& result) {
  if (const auto& caller = callers()[result.address.caller]) caller->on_connection(ctx, result);
  settle(ctx);
}

void Route::settle(Context& ctx) {
  while (const auto next = limits_.next()) callers()[next->caller]->let_in(ctx, next->slot);
}

void Route::on_change(Context& ctx, const Endpoint& endpoint) {
  for (const auto& caller : callers()) {
    if (caller == nullptr) continue;
    caller->on_membership(ctx, endpoint.node, endpoint.is_in_use());
    if (!endpoint.is_in_use()) continue;
    caller->on_health(ctx, endpoint.node, endpoint.is_healthy);
    if (endpoint.weight > 0) caller->on_weight(endpoint.node, endpoint.weight);
  }
}

std::unique_ptr<Caller> Route::start_caller(Context& ctx, std::uint32_t number, const Call& call) {
  timeout_ = call.policies.has("deadline") ? std::optional(call.policies.duration("deadline")) : std::nullopt;
  Call limited = call;
  if (call.policies.has("retry") && !call.policies.has("retry_budget"))
    ORRERY_CHECK(limited.policies.set("retry_budget", fmt::format("limit max={}", retries_max_)).has_value(),
                 "a limit that the budget's table allows");
  auto caller = CallerSet::start_caller(ctx, number, limited);
  caller->act_as_proxy(limits_);
  for (const Endpoint& endpoint : endpoints_.all()) {
    if (!endpoint.is_in_use()) caller->on_membership(ctx, endpoint.node, false);
    if (endpoint.is_in_use() && !endpoint.is_healthy) caller->on_health(ctx, endpoint.node, false);
    if (endpoint.is_in_use() && endpoint.weight > 0) caller->on_weight(endpoint.node, endpoint.weight);
  }
  return caller;
}

}  // namespace orrery::ambassador
