#include "services/server/server.h"

#include "services/protocol/handshake.h"
#include "services/protocol/health_probe.h"
#include "services/protocol/service_events.h"

namespace orrery {

bool Server::on_probe(Context& ctx, const Envelope& envelope) {
  if (const auto* handshake = envelope.as<Handshake>()) {
    ctx.send(envelope.from(), reply_to(*handshake, ctx.clock()));
    return true;
  }
  const auto* probe = envelope.as<HealthProbe>();
  if (probe == nullptr) return false;
  const bool fails = ctx.random(service::kHealthDraws).chance(ctx.outage());
  ctx.send(envelope.from(), HealthReport{probe->number, !fails && !ctx.is_stopping()});
  return true;
}

AnswerStatus Server::admission(Context& ctx, NodeId caller, const ServiceCall& call) {
  // A node's requests to itself, such as log entries that a leader proposes, are not client traffic.
  if (caller == ctx.self()) return AnswerStatus::ok;
  if (ctx.is_stopping()) return AnswerStatus::rejected;
  if (const double outage = ctx.outage(); outage > 0 && ctx.random(service::kOutageDraws).chance(outage)) {
    ctx.record(service::kErrorAnswered, caller, call.origin.operation, 1, index(call.origin.client));
    return AnswerStatus::failed;
  }
  return AnswerStatus::ok;
}

void Server::respond(Context& ctx, NodeId caller, ServiceAnswer answer) {
  --open_;
  answer.size = answer_size_;
  ctx.send(caller, answer, transport_);
}

void Server::respond(Context& ctx, NodeId caller, ReturnAddress to, const Operation& operation, const CallEnd& end) {
  respond(ctx, caller,
          {.to = to,
           .result = forwarded_result(end),
           .is_full = end.is_full || !end.is_ok,
           .has_effect = end.may_have_effect || (end.is_ok && is_write(operation.what))});
}

}  // namespace orrery
