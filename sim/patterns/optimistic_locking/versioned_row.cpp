#include "patterns/optimistic_locking/versioned_row.h"

#include "services/data/key_value.h"
#include "services/protocol/health_probe.h"
#include "services/protocol/service_events.h"

namespace orrery {

void VersionedRow::on_start(Context& ctx) { ctx.expose(kVersion, version_); }

void VersionedRow::on_message(Context& ctx, const Envelope& envelope) {
  match(
      envelope,
      [&](const ServiceCall& call) {
        ctx.send(envelope.from(), ServiceAnswer{call.from, execute(ctx, envelope.from(), call.operation)});
      },
      [&](const HealthProbe& probe) {
        ctx.send(envelope.from(), HealthReport{probe.number, !ctx.random(service::kHealthDraws).chance(ctx.outage())});
      });
}

Result VersionedRow::execute(Context& ctx, NodeId caller, const Operation& operation) {
  if (ctx.outage() > 0 && ctx.random(service::kOutageDraws).chance(ctx.outage())) return {AnswerStatus::failed};
  if (operation.what == KeyValueStore::kGet) return {AnswerStatus::ok, value_, version_};
  if (operation.what != KeyValueStore::kPut) return {AnswerStatus::failed};
  if (operation.expected != kAnyVersion && operation.expected != version_) {
    ctx.record(kWriteConflicted, caller, operation.expected, version_);
    return {AnswerStatus::conflict, value_, version_};
  }
  value_ = operation.value;
  ctx.expose(kVersion, ++version_);
  return {AnswerStatus::ok, value_, version_};
}

}  // namespace orrery
