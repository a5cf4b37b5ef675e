#include "parts/clients/client.h"

#include <fmt/format.h>

#include "parts/calls/spans.h"
#include "parts/clients/client_events.h"
#include "parts/data/journal.h"

namespace orrery {

using namespace client;

const Parameters& KvClient::parameters = workload::parameters;
const std::vector<Field> KvClient::fields{kLeaderBelieved};
const std::vector<DomainEvent> KvClient::events{kRetried, kRedirected, kGaveUp, kStartedLate};

std::unique_ptr<Node> KvClient::make(const ParameterValues& values) { return std::make_unique<KvClient>(values); }

std::string KvClient::contradiction(const ParameterValues& values) {
  if (values.form("arrivals").name == "sessions")
    return "a kv-client is a single session: use kind 'client' for session arrivals";
  if (values.calls().size() == 1) return contradiction_of_operation_policies(values.calls().front().policies);
  return fmt::format(
      "a kv-client must call exactly one group, found {}: specify calls: {{ GROUP: {{ timeout: ... }} }}",
      values.calls().empty() ? "none" : fmt::format("{}", values.calls().size()));
}

KvClient::KvClient(const ParameterValues& values)
    : values_(values), pacer_(values.form("arrivals")), callers_(values_.calls(), *this) {}

void KvClient::on_start(Context& ctx) {
  workload_ = std::make_unique<Workload>(values_, static_cast<std::int64_t>(ctx.position()),
                                         static_cast<std::int64_t>(ctx.peers().size()));
  belief_ = LeaderBelief(ctx.group(values_.calls().front().target), ctx.position());
  serial_ = ctx.clock().nanoseconds();
  callers_.start(ctx);
  show_leader(ctx);
  pacer_.start(ctx);
}

void KvClient::on_message(Context& ctx, const Envelope& envelope) { callers_.on_message(ctx, envelope); }

void KvClient::on_timer(Context& ctx, TimerId timer) {
  if (const auto beginning = pacer_.on_timer(ctx, timer)) return invoke(ctx, beginning->intended);
  callers_.on_timer(ctx, timer);
}

void KvClient::on_reset(Context& ctx, NodeId peer) {
  belief_.leave(peer);
  show_leader(ctx);
  callers_.on_reset(ctx, peer);
}

void KvClient::invoke(Context& ctx, Instant intended) {
  const Operation operation = workload_->next(ctx, ++serial_);
  const OperationNumber number = ctx.invoke(operation.what, operation.key, operation.value);
  pacer_.on_begun(ctx, number);
  if (const Duration late = ctx.clock() - intended; late > kLateness)
    ctx.record(kStartedLate, kNoNode, number, late.nanoseconds());
  open_.emplace(number, operation.what);
  const Origin origin = spans::origin_of(ctx, number);
  callers_[0].call(ctx, {origin, idempotency_key(origin), operation, workload_->next_request_size(ctx)},
                   static_cast<std::uint64_t>(number));
}

void KvClient::on_try(Context& ctx, const DomainEvent& event, CallRequest& request, NodeId instance,
                      std::int32_t attempt) {
  request.origin.answered_to = open_.begin()->first - 1;
  if (event.id() == kRedirected.id())
    ctx.record(kRedirected, instance, request.origin.operation, attempt);
  else if (attempt > 1)
    ctx.record(kRetried, instance, request.origin.operation, attempt);
}

void KvClient::on_failed_try(Context& ctx, const CallRequest&, NodeId instance) {
  belief_.leave(instance);
  show_leader(ctx);
}

void KvClient::on_redirect(Context& ctx, const CallRequest&, NodeId asked, const Redirect& redirect) {
  if (redirect.node == asked) return;
  belief_.follow(redirect.node);
  show_leader(ctx);
}

void KvClient::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const auto number = static_cast<OperationNumber>(ticket);
  const bool is_read = open_.extract(number).mapped() == workload::kGet;
  if (end.is_ok) {
    belief_.follow(end.answered_by);
    show_leader(ctx);
    ctx.complete(number, Outcome::ok, end.result.value, end.result.version);
  } else {
    if (end.is_conflict()) journal(ctx).declined(ctx.self());
    ctx.complete(number, is_read || !end.may_have_effect ? Outcome::failed : Outcome::info);
  }
  pacer_.on_end(ctx, number);
}

void KvClient::show_leader(Context& ctx) { ctx.expose(kLeaderBelieved, belief_.leader()); }

}  // namespace orrery
