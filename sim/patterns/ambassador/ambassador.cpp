#include "patterns/ambassador/ambassador.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "parts/calls/ambassador_events.h"
#include "parts/calls/call_events.h"
#include "parts/calls/policies/isolation.h"
#include "parts/calls/reasons.h"
#include "parts/data/journal.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/stretched.h"
#include "parts/protocol/timer_key.h"

namespace orrery {

using namespace ambassador;

namespace {

constexpr Parameter kRows[] = {
    {"overhead", ParameterType::distribution, "100us", "0ns..24h",
     "Latency that the proxy adds to each request before forwarding it"},
    {"work", ParameterType::number, "0", "0..1000000",
     "CPU work per request, in millions of floating-point operations (Mflop); the proxy shares the processor with all "
     "other work on its host"},
    {"processes", ParameterType::integer, "1", "1..1024",
     "Number of worker processes, which take turns at accepting 16 client connections. Each has its own limits.retries "
     "and its own state of every call policy, such as the counts of host_limit and max_fails. They share health checks "
     "and the other limits (nginx: worker_processes)"},
    {"shared_state", ParameterType::boolean, "false", "",
     "Whether the processes share limits.retries and the state of the call policies. Each still has its own "
     "connections (nginx: zone)"},
    {"limits.connections", ParameterType::integer, "1024", "1..1000000",
     "Maximum number of connections to the backends. A connection carries one request at a time, and further requests "
     "wait for a free connection. A backend without a connection gets one even above the limit (Envoy: "
     "max_connections)"},
    {"limits.pending", ParameterType::integer, "1024", "0..1000000",
     "Maximum number of attempts waiting for a connection; the proxy rejects further attempts (Envoy: "
     "max_pending_requests)"},
    {"limits.requests", ParameterType::integer, "1024", "1..1000000",
     "Maximum number of requests in flight to the backends; the proxy rejects further attempts (Envoy: max_requests)"},
    {"limits.retries", ParameterType::integer, "3", "1..1000000",
     "Maximum number of retries in progress at the proxy, including those waiting to be sent. A retry_budget under "
     "`calls` replaces this limit (Envoy: max_retries)",
     against(harms::kFailures, "<limits.retries*30>")},
    {"on_client_timeout", ParameterType::choice, "fail", "fail|cancel|continue",
     "What the proxy does when its client stops waiting. `fail` ends the attempt as a timeout of the backend. `cancel` "
     "ends it without counting a failure, as nginx does. `continue` goes on waiting and retrying, as HAProxy does",
     against(harms::kRequests, "cancel")},
    {"status.unreachable", ParameterType::integer, "503", "502..504",
     "HTTP status of the response if a connection is refused, or no backend is available"},
    {"status.broken_connection", ParameterType::integer, "503", "502..504", "HTTP status after a broken connection"},
    {"status.connect_timeout", ParameterType::integer, "503", "502..504", "HTTP status after a connect timeout"},
    {"upstream_log", ParameterType::boolean, "false", "",
     "Whether the proxy logs every attempt with its backend, outcome and duration, as the events upstream_succeeded "
     "and "
     "upstream_failed. The metrics endpoint_error_rate and endpoint_latency need it (Envoy: upstream_log)"},
    kAnswerSizeParameter,
    kIdleTimeoutParameter,
};
constexpr double kFlopInMflop = 1e6;

// A policy or a limit that turns the last attempt away turns the request away. That a retry is beyond its budget is no
// failure of its own: the request ends as its last attempt did.
RequestEnd end_of(const CallEnd& call) {
  if (call.is_ok || call.is_conflict()) return RequestEnd::answered;
  switch (call.failure) {
    case Failure::overflow: return RequestEnd::overflowed;
    case Failure::timeout:
    case Failure::deadline: return RequestEnd::timed_out;
    default: return RequestEnd::failed;
  }
}

std::int64_t status_of(RequestEnd how, Failure failure, const ParameterValues& values) {
  if (how == RequestEnd::timed_out) return 504;
  switch (failure) {
    case Failure::error: return 500;
    case Failure::gateway: return 502;
    case Failure::unavailable:
    case Failure::refused:
    case Failure::overloaded: return 503;
    case Failure::gateway_timeout: return 504;
    case Failure::reset: return values.integer("status.broken_connection");
    case Failure::connect_timeout: return values.integer("status.connect_timeout");
    default: return values.integer("status.unreachable");
  }
}

}  // namespace

const Parameters Ambassador::parameters = joined({kRows, health_check_rows, connection_rows});
const std::vector<Field> Ambassador::fields{kActive,
                                            kOk,
                                            kFailed,
                                            kTimedOut,
                                            kOverflowed,
                                            kHealthyEndpoints,
                                            kUpdatesRejected,
                                            calls::kBreaker,
                                            calls::kProbesPermitted,
                                            calls::kProbesDone,
                                            calls::kProbesFailed};
const std::vector<DomainEvent> Ambassador::events =
    calls::events_with({kAccepted,           kForwarded,         kAnswered,          kProxyFailed,
                        kProxyTimedOut,      kProxyOverflowed,   kCheckFailed,       kCheckPassed,
                        kEndpointAdded,      kEndpointRemoved,   kEndpointWeightSet, service::kErrorAnswered,
                        kConnectionOpened,   kConnectionClosed,  kConnectFailed,     kCertificateIssued,
                        kCertificateExpired, kPeerAuthenticated, kRequestDenied,     kUpstreamSucceeded,
                        kUpstreamFailed,     kStaleConnection,   kAttemptGranted});
const std::vector<std::string_view> Ambassador::orders =
    calls::orders_with({kAddEndpoint, kRemoveEndpoint, kSetEndpointWeight, kRotateCertificate});

std::unique_ptr<Node> Ambassador::make(const ParameterValues& values) { return std::make_unique<Ambassador>(values); }

std::string Ambassador::contradiction(const ParameterValues& values) {
  const auto calls = values.calls();
  if (calls.size() != 1)
    return fmt::format(
        "an ambassador must call exactly one group, found {}: specify it with calls: {{ GROUP: {{ timeout: ... }} }}",
        calls.empty() ? "none" : fmt::format("{}", calls.size()));
  if (outlives_timeout(calls.front().policies))
    return "an ambassador blocks no thread during a call: remove 'execution'";
  if (calls.front().policies.integer("times") != 1)
    return "an ambassador makes one call for each request: remove 'times'";
  if (policy_states(values) > 1 && calls.front().policies.has("breaker"))
    return "a breaker requires one worker process: remove the breaker, or use one process";
  return {};
}

Ambassador::Ambassador(const ParameterValues& values)
    : values_(values),
      overhead_(values.distribution("overhead")),
      work_(values.number("work") * kFlopInMflop),
      logs_upstream_(values.boolean("upstream_log")),
      cancels_(values.word("on_client_timeout") == "cancel"),
      ignores_client_(values.word("on_client_timeout") == "continue"),
      reuses_connections_(values.integer("connection_pool.max_requests_per_connection") != 1),
      server_(MessageSize(values.distribution("answer_size"))),
      security_(values),
      pool_(values.has("connection_pool") || values.has("tls")
                ? std::make_unique<ConnectionPool>(values, security_.certificate())
                : nullptr),
      endpoints_([this](Context& ctx, const Endpoint& changed) { on_endpoint_change(ctx, changed); }),
      checker_(values),
      route_(
          values_.calls().front(),
          {values.integer("limits.connections"), values.integer("limits.pending"), values.integer("limits.requests")},
          values.integer("limits.retries"), *this, endpoints_, values) {}

void Ambassador::on_start(Context& ctx) {
  if (values_.has("idle_timeout")) server_.keep_alive().set_timeout(values_.duration("idle_timeout"));
  security_.start(ctx);
  endpoints_.start(ctx, route_.target(), follows_endpoints(values_.calls().front().policies.form("balance")));
  route_.start(ctx);
  checker_.start(ctx, endpoints_);
  log_.show(ctx);
}

void Ambassador::on_message(Context& ctx, const Envelope& envelope) {
  endpoints_.follow_list(ctx);
  if (const auto* handshake = envelope.as<Handshake>()) return on_handshake(ctx, envelope.from(), *handshake);
  const auto log_refusal = [&](const ServiceCall& call) {
    log_arrival(ctx, envelope.from(), call);
    log(ctx, {RequestEnd::failed, call.origin, kNoNode, 0, Duration()});
  };
  if (!server_.on_message(
          ctx, envelope, [&](const ServiceCall& call) { on_call(ctx, envelope.from(), call); }, log_refusal))
    match(
        envelope,
        [&](const ServiceAnswer& answer) {
          if (pool_) pool_->release(ctx, answer.to);
          pass_pool_results(ctx);
          route_.on_message(ctx, envelope);
        },
        [&](const HandshakeReply& reply) { pool_->on_reply(ctx, reply); },
        [&](const ConnectionClose& close) {
          if (pool_) pool_->on_close(ctx, envelope.from(), close);
        },
        [&](const HealthReport& report) { checker_.on_report(ctx, envelope.from(), report, endpoints_); });
  pass_pool_results(ctx);
  log_.show(ctx);
}

void Ambassador::on_timer(Context& ctx, TimerId timer) {
  endpoints_.follow_list(ctx);
  if (const auto slot = timers_.take(table_key(timer))) {
    on_wait_over(ctx, *slot);
  } else if (pool_ && pool_->on_timer(ctx, timer)) {
    pass_pool_results(ctx);
  } else if (!server_.keep_alive().on_timer(ctx, timer) && !security_.on_timer(ctx, timer) &&
             !checker_.on_timer(ctx, timer, endpoints_)) {
    route_.on_timer(ctx, timer);
  }
  log_.show(ctx);
}

void Ambassador::on_reset(Context& ctx, NodeId peer) {
  endpoints_.follow_list(ctx);
  if (pool_) pool_->on_reset(ctx, peer);
  checker_.on_reset(ctx, peer, endpoints_);
  pass_pool_results(ctx);
  route_.on_reset(ctx, peer);
  log_.show(ctx);
}

void Ambassador::on_order(Context& ctx, const Order& order) {
  if (order.what == kRotateCertificate) return security_.rotate(ctx);
  const bool names_endpoint =
      order.what == kAddEndpoint || order.what == kRemoveEndpoint || order.what == kSetEndpointWeight;
  if (!names_endpoint) return route_.on_order(ctx, order);
  if (std::ranges::count(ctx.group(route_.target()), order.peer) == 0)
    return ctx.reject_order("the endpoint is not in the group that it calls");
  if (order.what != kSetEndpointWeight && endpoints_.is_member(order.peer) == (order.what == kAddEndpoint))
    return ctx.reject_order(order.what == kAddEndpoint ? "the endpoint is already in use"
                                                       : "the endpoint is already removed");
  if (order.what == kAddEndpoint) endpoints_.set_member(ctx, order.peer, true);
  if (order.what == kRemoveEndpoint) endpoints_.set_member(ctx, order.peer, false);
  if (order.what == kSetEndpointWeight) endpoints_.set_weight(ctx, order.peer, order.value);
}

// A later instance at the same node inherits neither the checks nor the connections.
void Ambassador::on_endpoint_change(Context& ctx, const Endpoint& changed) {
  if (!changed.is_listed) checker_.forget(changed.node);
  if (!changed.is_listed && pool_) pool_->drain(ctx, changed.node);
  route_.on_change(ctx, changed);
}

void Ambassador::on_configure(Context& ctx, std::span<const ConfigurationChange> changes) {
  route_.configure(ctx, changes);
}

Instant Ambassador::deadline_of(Context& ctx, const ServiceCall& call) const {
  const Duration left =
      std::min(ignores_client_ ? Duration::max() : call.left, route_.timeout().value_or(Duration::max()));
  return left == Duration::max() ? Instant::max() : ctx.clock() + left;
}

void Ambassador::on_call(Context& ctx, NodeId from, const ServiceCall& call) {
  const std::uint32_t slot = requests_.acquire();
  Request& request = requests_[slot];
  request = Request();
  request.from = from;
  request.to = call.from;
  request.origin = call.origin;
  request.idempotency_key = call.idempotency_key;
  request.operation = call.operation;
  request.size = call.size;
  request.arrived = ctx.clock();
  request.deadline = deadline_of(ctx, call);
  request.is_cancelled_when_late = cancels_ && call.left < route_.timeout().value_or(Duration::max());
  if (!ignores_client_) request.travelling = limit_after(ctx.clock(), call.deadline);
  if (pool_) request.session = pool_->begin_request(ctx, from);
  log_arrival(ctx, from, call);
  if (const auto denial = deny(ctx, from, call)) return end(ctx, slot, RequestEnd::failed, {.result = *denial});
  spend_overhead(ctx, slot);
}

void Ambassador::log_arrival(Context& ctx, NodeId from, const ServiceCall& call) {
  log_.on_begin();
  ctx.record(kAccepted, {.caller = from, .operation = call.origin.operation, .client = call.origin.client});
}

void Ambassador::spend_overhead(Context& ctx, std::uint32_t slot) {
  const Duration time = stretched(overhead_.sample_duration(ctx.random(kOverheadDraws)), ctx.service_slowness());
  if (time == Duration()) return work(ctx, slot);
  set_timer(ctx, slot, kOverhead, std::min(ctx.clock() + time, requests_[slot].deadline));
}

// Either the overhead is spent, or the route's timeout has run out: whichever the timer was set for.
void Ambassador::on_wait_over(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  request.timer = TimerId();
  if (ctx.clock() < request.deadline) return work(ctx, slot);
  if (request.work != WorkId{}) works_.take(static_cast<std::uint64_t>(request.work));
  spans::blame(ctx, request.to, Name(name_of(Failure::deadline)));
  end(ctx, slot, RequestEnd::timed_out, {});
}

void Ambassador::work(Context& ctx, std::uint32_t slot) {
  if (work_ == 0) return on_ready(ctx, slot);
  Request& request = requests_[slot];
  request.work = ctx.start(Work::compute, work_);
  works_.set(static_cast<std::uint64_t>(request.work), slot);
  if (request.deadline != Instant::max()) set_timer(ctx, slot, kRouteTimeout, request.deadline);
}

void Ambassador::on_work_done(Context& ctx, WorkId work, bool) {
  endpoints_.follow_list(ctx);
  if (const auto slot = works_.take(static_cast<std::uint64_t>(work))) {
    requests_[*slot].work = WorkId{};
    cancel_timer(ctx, requests_[*slot]);
    on_ready(ctx, *slot);
  }
  log_.show(ctx);
}

void Ambassador::on_ready(Context& ctx, std::uint32_t slot) {
  if (endpoints_.has_members()) return forward(ctx, slot);
  spans::blame(ctx, requests_[slot].to, spans::kNoRoute);
  end(ctx, slot, RequestEnd::failed, {});
}

// The call may end before Route::call returns.
void Ambassador::forward(Context& ctx, std::uint32_t slot) {
  const Request& request = requests_[slot];
  ctx.record(kForwarded, {.caller = request.from,
                          .operation = request.origin.operation,
                          .delay = ctx.clock() - request.arrived,
                          .client = request.origin.client});
  route_.call(ctx,
              {request.origin, request.idempotency_key, request.operation, request.size,
               time_until(request.deadline, ctx.clock()), time_until(request.travelling, ctx.clock()), false,
               request.is_cancelled_when_late, request.from},
              slot,
              pool_ && reuses_connections_ ? static_cast<std::uint64_t>(request.session.id) : connections_accepted_++);
}

void Ambassador::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& call) {
  end(ctx, static_cast<std::uint32_t>(ticket), end_of(call), call);
}

bool Ambassador::acquire_connection(Context& ctx, const ConnectionRequest& request) {
  const ClientSession session = requests_[static_cast<std::uint32_t>(request.ticket)].session;
  return pool_->acquire(ctx, request, session, route_.process_of(static_cast<std::uint64_t>(session.id)));
}

void Ambassador::pass_pool_results(Context& ctx) {
  while (const auto result = pool_ ? pool_->next_result() : std::nullopt) route_.on_connection(ctx, *result);
}

void Ambassador::on_upstream_end(Context& ctx, const TryEnd& end) {
  if (logs_upstream_ && end.outcome)
    ctx.record(*end.outcome == AttemptOutcome::ok ? kUpstreamSucceeded : kUpstreamFailed,
               {.endpoint = end.instance,
                .operation = end.operation,
                .outcome = *end.outcome,
                .duration_us = end.took / Duration::microseconds(1)});
  if (pool_) pool_->cancel(ctx, end.instance, end.address);
}

void Ambassador::end(Context& ctx, std::uint32_t slot, RequestEnd how, const CallEnd& call) {
  const Request& request = requests_[slot];
  log(ctx, {how, request.origin, call.answered_by, call.attempts, ctx.clock() - request.arrived});
  const bool is_overloaded = how == RequestEnd::overflowed;
  // A denial, its own or that of the next proxy, reaches the caller unchanged.
  const bool is_denied = call.result.status == AnswerStatus::rejected;
  ServiceAnswer response{.to = request.to,
                         .result = is_overloaded ? AnswerStatus::rejected
                                   : is_denied   ? call.result
                                                 : forwarded_result(call),
                         .is_full = call.is_full || !call.is_ok,
                         .has_effect = call.may_have_effect,
                         .is_overloaded = is_overloaded};
  if (response.result.status == AnswerStatus::failed)
    response.http_status = static_cast<int>(status_of(how, call.failure, values_));
  answer(ctx, request, response);
  if (pool_) pool_->end_request(ctx, request.from, request.session, ctx.clock() < request.to.awaited_until);
  requests_.release(slot);
}

void Ambassador::answer(Context& ctx, const Request& request, const ServiceAnswer& answer) {
  server_.respond(ctx, request.from, answer);
}

void Ambassador::set_timer(Context& ctx, std::uint32_t slot, Name what, Instant when) {
  const Duration after = when - ctx.clock();
  requests_[slot].timer = what == kOverhead ? ctx.set_work_timer(what, after) : ctx.set_timer(what, after);
  timers_.set(table_key(requests_[slot].timer), slot);
}

void Ambassador::cancel_timer(Context& ctx, Request& request) {
  if (timers_.take(table_key(request.timer))) ctx.cancel_timer(request.timer);
  request.timer = TimerId();
}

bool Ambassador::audit(Context&, Audit& audit) {
  requests_.for_each_acquired([&](const Request& request) { audit.carries(request.origin); });
  return true;
}

}  // namespace orrery
