#include "patterns/cqrs/query_router.h"

#include <algorithm>

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/data/journal.h"
#include "parts/events/cqrs_events.h"
#include "parts/protocol/service_events.h"

namespace orrery {

using namespace cqrs;

namespace {
bool is_command(const Operation& operation) { return operation.what != client_history::kGet; }
}  // namespace

const Parameters QueryRouter::parameters{
    as_link(LinkType::writes_to, {"primary", ParameterType::group_name, "", "",
                                  "Group that executes commands (the write model). The router's `calls` must list this "
                                  "group and the group of read "
                                  "models"}),
    {"reads", ParameterType::choice, "copies", "copies|primary",
     "Where queries are sent. copies: to the read models; primary: to the write model",
     trade_off(harms::kStale | harms::kRequests, "primary|copies",
               "copies: read models answer queries, which can be stale")},
    {"on_stale", ParameterType::choice, "another", "any|wait|another|primary",
     "What the router does when a read model's data is older than what the client has already written or read. any: "
     "return the stale value; wait: wait up to max_wait, then query the write model; another: try the other read "
     "models, then the write model; primary: query the write model immediately",
     against(harms::kStale | harms::kFailures, "primary|another|wait",
             "any: accepts stale answers|wait: waits for the client's version[, if a read carries one]|"
             "another: retries stale reads on another view|primary: sends stale reads to the primary")},
    {"max_wait", ParameterType::duration, "50ms", "1us..1h",
     "Maximum time that a query waits for a read model to catch up. Applies only when `on_stale` is wait"},
    kAnswerSizeParameter,
};
const std::vector<DomainEvent> QueryRouter::events = calls::events_with({kAskedElsewhere, service::kErrorAnswered});
const std::vector<Field> QueryRouter::fields{calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone,
                                             calls::kProbesFailed};
const std::vector<std::string_view> QueryRouter::orders = calls::orders_with({});

std::string QueryRouter::contradiction(const ParameterValues& values) {
  const auto calls = values.calls();
  const auto is_primary = [&](const Call& call) { return call.target == values.word("primary"); };
  if (calls.size() != 2 || std::none_of(calls.begin(), calls.end(), is_primary))
    return "a query-router must call exactly two groups: the `primary` and the read models";
  for (const Call& call : calls)
    if (call.policies.integer("times") != 1) return "a query-router makes one call per request: remove 'times'";
  return contradiction_of_calls(calls);
}

QueryRouter::QueryRouter(const ParameterValues& values)
    : values_(values),
      when_old_([&] {
        const std::string& word = values.word("on_stale");
        return word == "any"       ? WhenOld::any
               : word == "wait"    ? WhenOld::wait
               : word == "another" ? WhenOld::another
                                   : WhenOld::primary;
      }()),
      asks_primary_(values.word("reads") == "primary"),
      patience_(values.duration("max_wait")),
      server_(MessageSize(values.distribution("answer_size"))),
      callers_(values_.calls(), *this),
      primary_(values.calls()[0].target == values.word("primary") ? 0 : 1),
      copies_(1 - primary_) {}

void QueryRouter::on_start(Context& ctx) { callers_.start(ctx); }

void QueryRouter::on_message(Context& ctx, const Envelope& envelope) {
  if (callers_.on_message(ctx, envelope)) return;
  server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_call(ctx, envelope.from(), call); });
}

void QueryRouter::on_timer(Context& ctx, TimerId timer) { callers_.on_timer(ctx, timer); }

void QueryRouter::on_reset(Context& ctx, NodeId peer) { callers_.on_reset(ctx, peer); }

void QueryRouter::on_order(Context& ctx, const Order& order) { callers_.on_order(ctx, order); }

void QueryRouter::on_call(Context& ctx, NodeId from, const ServiceCall& call) {
  const std::uint32_t slot = requests_.acquire();
  Request& request = requests_[slot];
  request = {from, call.from, {call.origin, call.idempotency_key, call.operation, call.size, Duration::max()}};
  request.deadline = limit_after(ctx.clock(), call.deadline);
  if (is_command(call.operation) || asks_primary_) return ask(ctx, slot, primary_);
  Operation& query = request.call.operation;
  if (when_old_ == WhenOld::any) query.expected = kAnyVersion;
  if (when_old_ == WhenOld::wait) query.value = patience_.nanoseconds();
  if (when_old_ == WhenOld::another) {
    const std::string& copies = values_.calls()[copies_].target;
    for (const NodeId copy : ctx.group(copies)) request.copies_left += is_listed_for(ctx, copies, copy) ? 1 : 0;
    if (request.copies_left > 0) --request.copies_left;
  }
  ask(ctx, slot, copies_);
}

void QueryRouter::ask(Context& ctx, std::uint32_t slot, std::size_t caller) {
  CallRequest call = requests_[slot].call;
  call.left = time_until(requests_[slot].to.awaited_until, ctx.clock());
  call.deadline = time_until(requests_[slot].deadline, ctx.clock());
  callers_[caller].call(ctx, call, std::uint64_t{slot} << 1 | (caller == copies_ ? 1 : 0));
}

void QueryRouter::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const auto slot = static_cast<std::uint32_t>(ticket >> 1);
  const bool was_copy = (ticket & 1) != 0;
  Request& request = requests_[slot];
  if (was_copy && end.is_conflict()) {
    ctx.record(kAskedElsewhere, {.view = end.answered_by,
                                 .operation = request.call.origin.operation,
                                 .view_version = end.result.version,
                                 .client = request.call.origin.client});
    if (request.copies_left == 0) return ask(ctx, slot, primary_);
    --request.copies_left;
    return ask(ctx, slot, copies_);
  }
  server_.respond(ctx, request.from, request.to, request.call.operation, end);
  requests_.release(slot);
}

bool QueryRouter::audit(Context&, Audit& audit) {
  requests_.for_each_acquired([&](const Request& request) { audit.carries(request.call.origin); });
  return true;
}

}  // namespace orrery
