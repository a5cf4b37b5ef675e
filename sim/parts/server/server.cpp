#include "parts/server/server.h"

#include "engine/request_hangs.h"
#include "parts/calls/spans.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/handshake.h"
#include "parts/protocol/service_events.h"
#include "parts/server/probes.h"

namespace orrery {

constexpr Name kAnswerSizes{"answer-size"};
static_assert(ServiceCall::name == kRequestMessage, "the fault `hang` recognises requests by this name");

KeyRules::KeyRules(const ParameterValues& values, bool has_data) : is_store(has_data) {
  const auto is_set = [&](std::string_view path) { return values.has(path) && values.boolean(path); };
  remembers_undo = is_set("remembers_undo");
  needs_keys = remembers_undo || is_set("idempotent") || is_set("durable_idempotency");
  deduplicates = needs_keys || !values.has("deduplicate") || is_set("deduplicate");
}

void Server::receive(Context& ctx, NodeId caller, ServiceCall& call) {
  ctx.report_load({LoadSample::Kind::arrived, ++open_});
  // A leader proposes its own log entries as requests to itself, which are no calls.
  if (TraceContext& trace = call.origin.trace; caller != ctx.self() || trace.span != 0) {
    trace = spans::begin(ctx, trace, {Span::Role::serving, kNoNode, caller, call.operation.what, call.attempt});
    call.from.serving = trace.span;
  }
  call.from.arrived = ctx.clock();
  call.from.awaited_until = limit_after(call.from.arrived, call.left);
  Operation& operation = call.operation;
  if (rules_.needs_keys) operation.salt = 0;
  operation.is_guarded = operation.is_guarded || rules_.remembers_undo;
  if (!rules_.is_store || caller == ctx.self()) return;
  if (operation.salt != 0) call.idempotency_key = idempotency_key(call.idempotency_key, operation.salt);
}

// Rows that are copied from another store are upserts by their version, and a guarded step carries its key.
bool Server::recognises_repetition(const Operation& write) const {
  return rules_.deduplicates || write.copied != 0 || write.what == kBulkInsert || write.is_guarded;
}

bool Server::on_probe(Context& ctx, const Envelope& envelope) {
  if (const auto* handshake = envelope.as<Handshake>()) {
    ctx.send(envelope.from(), reply_to(*handshake, ctx.clock()));
    return true;
  }
  const auto* probe = envelope.as<HealthProbe>();
  if (probe == nullptr) return false;
  ReceivedProbe{envelope.from(), *probe}.report(ctx, admits_probe(ctx));
  return true;
}

AnswerStatus Server::admission(Context& ctx, NodeId caller, const ServiceCall& call) {
  // A node's requests to itself, such as log entries that a leader proposes, are not client traffic.
  if (caller == ctx.self()) return AnswerStatus::ok;
  if (ctx.is_stopping()) {
    spans::blame(ctx, call.origin, spans::kStopping);
    return AnswerStatus::rejected;
  }
  if (const double outage = ctx.outage(); outage > 0 && ctx.random(service::kOutageDraws).chance(outage)) {
    ctx.record(service::kErrorAnswered,
               {.caller = caller, .operation = call.origin.operation, .is_outage = true, .client = call.origin.client});
    spans::blame(ctx, call.origin, spans::kOutage);
    return AnswerStatus::failed;
  }
  return AnswerStatus::ok;
}

void Server::abandon(const Context& ctx, const ReturnAddress& to) {
  --open_;
  end_serving(ctx, to, Span::End::cancelled);
}

void Server::end_serving(const Context& ctx, const ReturnAddress& to, Span::End end) {
  if (CallLog* const log = ctx.call_log(); log != nullptr && log->find_open({to.serving}) != nullptr)
    log->end({to.serving}, end);
}

void Server::respond(Context& ctx, NodeId caller, const ServiceAnswer& answer) {
  const Instant now = ctx.clock();
  const AnswerStatus status = answer.result.status;
  const LoadSample::Kind kind = status == AnswerStatus::redirected ? LoadSample::Kind::redirected
                                : status == AnswerStatus::ok || status == AnswerStatus::conflict
                                    ? LoadSample::Kind::succeeded
                                    : LoadSample::Kind::failed;
  ctx.report_load({kind, --open_, (now - answer.to.arrived).nanoseconds(), now >= answer.to.awaited_until ? 1 : 0});
  if (answer.to.serving != 0) end_serving(ctx, answer.to, spans::end_of(status));
  ServiceAnswer sized = answer;
  if (answer.size == kDefaultWireSize) sized.size = answer_size_.next(ctx, kAnswerSizes);
  ctx.send(caller, sized, transport_);
  if (answer.to.connection > 0) keep_alive_.on_response(ctx, caller, answer.to.connection);
}

void Server::respond(Context& ctx, NodeId caller, ReturnAddress to, const Operation& operation, const CallEnd& end) {
  respond(ctx, caller,
          {.to = to,
           .result = forwarded_result(end),
           .is_full = end.is_full || !end.is_ok,
           .has_effect = end.may_have_effect || (end.is_ok && is_write(operation.what)),
           .size = response_size(operation, end.is_ok ? AnswerStatus::ok : AnswerStatus::failed)});
}

}  // namespace orrery
