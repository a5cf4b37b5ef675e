#include "patterns/optimistic_locking/versioned_row.h"

#include "parts/data/journal.h"
#include "parts/data/key_value.h"

namespace orrery {

void VersionedRow::on_start(Context& ctx) { ctx.expose(kVersion, version_); }

void VersionedRow::on_message(Context& ctx, const Envelope& envelope) {
  server_.on_message(ctx, envelope, [&](const ServiceCall& call) {
    server_.respond(ctx, envelope.from(), {call.from, execute(ctx, envelope.from(), call)});
  });
}

Result VersionedRow::execute(Context& ctx, NodeId caller, const ServiceCall& call) {
  const Operation& operation = call.operation;
  if (operation.what == KeyValueStore::kGet) return {AnswerStatus::ok, value_, version_};
  if (operation.what != KeyValueStore::kPut) return {AnswerStatus::failed};
  if (operation.expected != kAnyVersion && operation.expected != version_) {
    ctx.record(kWriteConflicted, caller, operation.expected, version_);
    return {AnswerStatus::conflict, value_, version_};
  }
  value_ = operation.value;
  lineage_ = next_lineage(lineage_, call.origin.operation);
  journal(ctx).applied(ctx.self(), {.what = operation.what, .origin = call.origin, .lineage = lineage_});
  ctx.expose(kVersion, ++version_);
  return {AnswerStatus::ok, value_, version_};
}

bool VersionedRow::audit(Context&, Audit& audit) {
  audit.holds(0, lineage_, std::nullopt);
  return true;
}

}  // namespace orrery
