#include "services/clients/client.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "core/check.h"
#include "services/clients/client_events.h"

namespace orrery {

using namespace client;

namespace {

bool is_read(Name operation) { return operation == workload::kGet; }

}  // namespace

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
    : values_(values),
      target_(values.calls().front().target),
      policies_(values.calls().front().policies),
      pacer_(values.form("arrivals")) {}

void KvClient::on_start(Context& ctx) {
  workload_ = std::make_unique<Workload>(values_, static_cast<std::int64_t>(ctx.position()),
                                         static_cast<std::int64_t>(ctx.peers().size()));
  belief_ = LeaderBelief(ctx.group(target_), ctx.position());
  serial_ = ctx.clock().nanoseconds();
  show_leader(ctx);
  pacer_.start(ctx);
}

void KvClient::on_message(Context& ctx, const Envelope& envelope) {
  match(envelope, [&](const ServiceAnswer& answer) { on_answer(ctx, envelope.from(), answer); });
}

void KvClient::on_timer(Context& ctx, TimerId timer) {
  if (const auto beginning = pacer_.on_timer(ctx, timer)) return invoke(ctx, beginning->intended);
  const auto meaning = timers_.take(timer);
  if (!meaning) return;
  OpenRequest* request = open_.find(meaning->number);
  ORRERY_CHECK(request != nullptr, "a request that has ended to leave no timer behind");
  if (meaning->what == kDeadline) return give_up(ctx, meaning->number, *request);
  if (meaning->what == kPause) {
    ++request->attempt;
    ctx.record(kRetried, belief_.leader(), meaning->number, request->attempt);
    return begin_attempt(ctx, meaning->number, *request);
  }
  belief_.leave(request->asked);
  show_leader(ctx);
  fail_attempt(ctx, meaning->number, *request, true);
}

// What was on its way when the stream broke may have arrived, unless the connection was refused.
void KvClient::on_reset(Context& ctx, NodeId peer) {
  if (!belief_.is_member(peer)) return;
  belief_.leave(peer);
  show_leader(ctx);
  for (const OperationNumber number : open_.asking(peer))
    fail_attempt(ctx, number, *open_.find(number), !ctx.was_refused());
}

TimerId KvClient::set_timer(Context& ctx, Name what, Duration after, OperationNumber number) {
  const TimerId timer = ctx.set_timer(what, after);
  timers_.set(timer, {what, number});
  return timer;
}

void KvClient::cancel_timer(Context& ctx, TimerId timer) {
  if (timers_.take(timer)) ctx.cancel_timer(timer);
}

void KvClient::invoke(Context& ctx, Instant intended) {
  OpenRequest request;
  request.what = workload_->next(ctx, ++serial_);
  const OperationNumber number = ctx.invoke(request.what.what, request.what.key, request.what.value);
  latest_ = number;
  pacer_.on_begun(ctx, number);
  if (const Duration late = ctx.clock() - intended; late > kLateness)
    ctx.record(kStartedLate, kNoNode, number, late.nanoseconds());
  if (policies_.deadline) request.deadline = set_timer(ctx, kDeadline, *policies_.deadline, number);
  begin_attempt(ctx, number, open_.add(number, std::move(request)));
}

void KvClient::begin_attempt(Context& ctx, OperationNumber number, OpenRequest& request) {
  request.redirects = 0;
  request.timer = set_timer(ctx, kTimeout, policies_.timeout, number);
  request.asked = belief_.leader();
  ask(ctx, number, request);
}

void KvClient::ask(Context& ctx, OperationNumber number, OpenRequest& request) {
  request.asked_last = request.asked;
  const Origin origin{ctx.self(), number, open_.ended_to(latest_)};
  ctx.send(request.asked, ServiceCall{.from = {number, static_cast<std::uint32_t>(request.attempt)},
                                      .origin = origin,
                                      .idempotency_key = idempotency_key(origin),
                                      .operation = request.what,
                                      .attempt = request.attempt,
                                      .size = workload_->request_size()});
}

// An answer that it took effect is good whichever attempt it answers; a refusal only speaks of the attempt at hand.
void KvClient::on_answer(Context& ctx, NodeId from, const ServiceAnswer& answer) {
  const OperationNumber number = answer.to.number;
  const Result& result = answer.result;
  OpenRequest* request = open_.find(number);
  if (request == nullptr) return;
  const bool answers_latest = request->asked == from && static_cast<std::uint32_t>(request->attempt) == answer.to.slot;
  if (result.status == AnswerStatus::ok) {
    if (answers_latest) belief_.follow(from);
    show_leader(ctx);
    return end(ctx, number, *request, Outcome::ok, result);
  }
  if (!answers_latest) return;
  if (result.status == AnswerStatus::redirected && result.redirect.node != kNoNode)
    return follow_redirect(ctx, number, *request, result.redirect.node);
  belief_.leave(from);
  show_leader(ctx);
  fail_attempt(ctx, number, *request, answer.has_effect);
}

// Servers that send a client in circles have no leader, and one that names itself or a stranger is no help.
void KvClient::follow_redirect(Context& ctx, OperationNumber number, OpenRequest& request, NodeId named) {
  const bool leads_on = belief_.is_member(named) && named != request.asked;
  if (leads_on) {
    belief_.follow(named);
  } else {
    belief_.leave(request.asked);
  }
  show_leader(ctx);
  if (!leads_on || ++request.redirects > belief_.members()) return fail_attempt(ctx, number, request, false);
  request.asked = named;
  ctx.record(kRedirected, request.asked, number, request.attempt);
  ask(ctx, number, request);
}

void KvClient::fail_attempt(Context& ctx, OperationNumber number, OpenRequest& request, bool may_have_effect) {
  cancel_timer(ctx, request.timer);
  request.asked = kNoNode;
  request.may_have_effect |= may_have_effect;
  if (request.attempt >= policies_.retry.attempts_max) return give_up(ctx, number, request);
  request.timer = set_timer(ctx, kPause, request.backoff.next(policies_.retry, ctx.random(kBackoffDraws)), number);
}

void KvClient::give_up(Context& ctx, OperationNumber number, OpenRequest& request) {
  const bool may_have_effect = request.may_have_effect || request.asked != kNoNode;
  ctx.record(kGaveUp, request.asked_last, number, request.attempt, may_have_effect ? 1 : 0);
  const bool is_certain = is_read(request.what.what) || !may_have_effect;
  end(ctx, number, request, is_certain ? Outcome::failed : Outcome::info, AnswerStatus::failed);
}

void KvClient::end(Context& ctx, OperationNumber number, OpenRequest& request, Outcome outcome, const Result& result) {
  cancel_timer(ctx, request.timer);
  cancel_timer(ctx, request.deadline);
  ctx.complete(number, outcome, result.value, result.version);
  open_.erase(number);
  pacer_.on_end(ctx, number);
}

void KvClient::show_leader(Context& ctx) { ctx.expose(kLeaderBelieved, belief_.leader()); }

}  // namespace orrery
