// How nodes report to the call log (base/core/call_log.h). Nothing here has an effect in a run that keeps no log.
#pragma once

#include <utility>

#include "base/core/call_log.h"
#include "base/core/context.h"
#include "parts/calls/call_events.h"
#include "parts/data/state_machine.h"
#include "parts/protocol/service_call.h"
#include "parts/protocol/service_events.h"

namespace orrery::spans {

// What a span with the role `wait` waits for. The first ones precede an attempt of their call.
inline constexpr Name kBackoff = calls::kBackoffDraws;
inline constexpr Name kRateLimit{"rate_limit"};
inline constexpr Name kBulkhead{"bulkhead"};
inline constexpr Name kHostLimit{"host_limit"};
inline constexpr Name kProxyLimit{"proxy_limit"};  // a proxy's limit of connections or requests
inline constexpr Name kBlockedThread{"thread"};    // an attempt that has timed out cannot be interrupted
inline constexpr Name kSendBuffer{"send_buffer"};  // a publisher holds the message; `peer` is the broker it expects
inline constexpr Name kLock{"lock"};
inline constexpr Name kDelay = calls::kDelayDraws;  // a step `delay`
inline constexpr Name kWork{"work"};                // a step `work`

// Reasons that are neither a domain event nor the name of a Failure.
inline constexpr Name kOutage = service::kOutageDraws;  // the server returned an error because of that fault
inline constexpr Name kStopping{"shutting_down"};       // the server was shutting down
inline constexpr Name kNoQuorum{"no_quorum"};           // too few replicas responded in time

inline TraceContext begin(const Context& ctx, TraceContext parent, CallLog::Beginning beginning) {
  CallLog* const log = ctx.call_log();
  if (log == nullptr) return {};
  beginning.node = ctx.self();
  return log->begin(beginning, parent);
}

// Does nothing if `span` is empty, and leaves it empty.
inline void end(const Context& ctx, TraceContext& span, Span::End end = Span::End::ok, Name reason = {}) {
  const TraceContext ended = std::exchange(span, {});
  if (CallLog* const log = ctx.call_log(); log != nullptr && ended.span != 0) log->end(ended, end, reason);
}

inline TraceContext begin_wait(const Context& ctx, TraceContext parent, Name what) {
  return begin(ctx, parent, {.role = Span::Role::wait, .name = what});
}

// For a node that serves a request with messages of its own protocol. `message` names one.
inline void ask(const Context& ctx, const Origin& served, NodeId peer, Name message, std::int64_t attempt = 1) {
  begin(ctx, served.trace,
        {.peer = peer, .name = message, .attempt = static_cast<std::int32_t>(attempt), .form = Span::Form::protocol});
}
// Ends those that went to `peer`, or all with kNoNode.
inline void end_asking(const Context& ctx, const Origin& served, NodeId peer, Span::End end, Name reason = {}) {
  if (CallLog* const log = ctx.call_log()) log->end_attempts(served.trace, peer, end, reason);
}

// Says why the request or event will fail that this node works on.
inline void blame(const Context& ctx, const Origin& served, Name reason, std::int64_t detail = 0) {
  if (CallLog* const log = ctx.call_log()) log->blame(served.trace, reason, detail);
}
// The same for a reason that is a domain event, which it also records. The event's fields must be the caller, the
// operation, the detail and the client, as in service::ErrorAnswered.
inline void record_reason(Context& ctx, Name event, NodeId peer, const Origin& served, std::int64_t detail = 0) {
  ctx.record(event, peer, served.operation, detail, index(served.client));
  blame(ctx, served, event, detail);
}

// The origin of a client's operation that Context::invoke has begun.
inline Origin origin_of(const Context& ctx, OperationNumber operation, OperationNumber answered_to = 0) {
  const CallLog* const log = ctx.call_log();
  return {ctx.self(), operation, answered_to, log != nullptr ? log->request(operation) : TraceContext()};
}

Span::End end_of(AnswerStatus status);
// A node that has asked replicas is about to respond. Those that are silent were not needed, or have timed out.
void end_quorum(const Context& ctx, const Origin& served, bool is_reached);

// `event` must be the consumer's own copy. What the consumer does with that copy then belongs to the processing. An
// earlier processing of the same copy that is still open has failed, and the consumer has dropped its attempts.
void begin_processing(const Context& ctx, StoredEvent& event);
// Without begin_processing(), the processing took no time. Unless it has succeeded, the event can be processed again.
void end_processing(const Context& ctx, StoredEvent& event, Span::End end);

}  // namespace orrery::spans
