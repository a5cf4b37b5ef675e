#include "parts/calls/spans.h"

#include "parts/calls/policies/failure.h"

namespace orrery::spans {

namespace {

const Span* open_processing(const Context& ctx, const StoredEvent& event) {
  const Span* const span = ctx.call_log()->find_open(event.origin.trace);
  return span != nullptr && span->role == Span::Role::processing && span->node == ctx.self() ? span : nullptr;
}

}  // namespace

Span::End end_of(AnswerStatus status) {
  switch (status) {
    case AnswerStatus::ok: return Span::End::ok;
    case AnswerStatus::conflict: return Span::End::conflict;
    case AnswerStatus::redirected: return Span::End::redirected;
    case AnswerStatus::rejected: return Span::End::rejected;
    case AnswerStatus::expired: return Span::End::expired;
    case AnswerStatus::failed: break;
  }
  return Span::End::failed;
}

void end_quorum(const Context& ctx, const Origin& served, bool is_reached) {
  if (is_reached) return end_asking(ctx, served, kNoNode, Span::End::cancelled);
  end_asking(ctx, served, kNoNode, Span::End::timeout, Name(name_of(Failure::timeout)));
  blame(ctx, served, kNoQuorum);
}

void begin_processing(const Context& ctx, StoredEvent& event) {
  if (ctx.call_log() == nullptr) return;
  if (open_processing(ctx, event) != nullptr) {
    end_asking(ctx, event.origin, kNoNode, Span::End::cancelled);
    end_processing(ctx, event, Span::End::failed);
  }
  event.origin.trace = begin(ctx, event.origin.trace, {.role = Span::Role::processing, .name = event.what});
}

void end_processing(const Context& ctx, StoredEvent& event, Span::End end) {
  if (ctx.call_log() == nullptr) return;
  if (open_processing(ctx, event) == nullptr) begin_processing(ctx, event);
  const TraceContext producer = CallLog::parent_of(*open_processing(ctx, event));
  ctx.call_log()->end(event.origin.trace, end);
  if (end != Span::End::ok) event.origin.trace = producer;
}

}  // namespace orrery::spans
