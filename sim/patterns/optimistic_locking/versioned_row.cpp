#include "patterns/optimistic_locking/versioned_row.h"

#include "services/data/key_value.h"

namespace orrery {

void VersionedRow::on_start(Context& ctx) { ctx.expose(kVersion, version_); }

void VersionedRow::on_message(Context& ctx, const Envelope& envelope) {
  server_.on_message(ctx, envelope, [&](const ServiceCall& call) {
    server_.respond(ctx, envelope.from(), {call.from, execute(ctx, envelope.from(), call.operation)});
  });
}

Result VersionedRow::execute(Context& ctx, NodeId caller, const Operation& operation) {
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
