// What a caller reports to the call log.
#include <algorithm>

#include "parts/calls/caller.h"
#include "parts/calls/spans.h"

namespace orrery {

TraceContext Caller::begin_span(const Context& ctx, Open& call, Span::Role role, NodeId peer, Name name,
                                Span::Form form) const {
  if (ctx.call_log() == nullptr) return {};
  spans::end(ctx, call.wait);
  const CallRequest& request = call.request;
  // A fallback that does not depend on a cached answer covers every failure.
  const bool is_covered = stack_->fallback && !fallback_ && request.need == Span::Need::required;
  const TraceContext span =
      ctx.call_log()->begin({role, ctx.self(), peer, name, std::max(call.attempt, 1), call.first_span,
                             is_covered ? Span::Need::optional : request.need, form, request.operation.topic},
                            request.origin.trace);
  if (call.first_span == kNoSpan) call.first_span = CallLog::id_of(span);
  return span;
}

void Caller::log_wait(const Context& ctx, Open& call, Name what) const {
  call.wait = begin_span(ctx, call, Span::Role::wait, group_.front(), what);
}

void Caller::log_refusal(const Context& ctx, Open& call, NodeId peer, Name reason) const {
  TraceContext span =
      begin_span(ctx, call, Span::Role::attempt, peer != kNoNode ? peer : group_.front(), call.request.operation.what);
  spans::end(ctx, span, Span::End::blocked, reason);
}

// The reason of an error response is in the callee's span.
void Caller::log_end(const Context& ctx, const Open& call, Try& one, std::optional<AttemptOutcome> outcome) {
  if (one.span.span == 0) return;
  if (!outcome) return spans::end(ctx, one.span, Span::End::cancelled);
  switch (*outcome) {
    case AttemptOutcome::ok: return spans::end(ctx, one.span);
    case AttemptOutcome::failed: return spans::end(ctx, one.span, Span::End::failed);
    case AttemptOutcome::rejected: return spans::end(ctx, one.span, Span::End::rejected);
    case AttemptOutcome::expired: return spans::end(ctx, one.span, Span::End::expired);
    case AttemptOutcome::timed_out: return spans::end(ctx, one.span, Span::End::timeout, Name(name_of(call.failure)));
    case AttemptOutcome::reset: return spans::end(ctx, one.span, Span::End::reset, Name(name_of(call.failure)));
  }
}

}  // namespace orrery
