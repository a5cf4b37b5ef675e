// A call log whose clock the test sets.
#pragma once

#include <vector>

#include "base/core/call_log.h"

namespace orrery {

struct SpanLog {
  // Sets the time, in milliseconds.
  CallLog& at(std::int64_t time) {
    now = Duration::milliseconds(time).nanoseconds();
    return log;
  }
  TraceContext request(std::int64_t time, NodeId client, std::int64_t number = 1) {
    at(time).begin_request(
        {.time = {}, .id = {}, .cause = {}, .kind = RecordKind::invoked, .node = client, .a = number});
    return log.request(number);
  }
  void end_request(std::int64_t time, RecordKind outcome, std::int64_t number = 1) {
    at(time).end_request({.time = {}, .id = {}, .cause = {}, .kind = outcome, .a = number});
  }
  void crash(std::int64_t time, NodeId node) {
    at(time).on_crash({.time = {}, .id = {}, .cause = {}, .kind = RecordKind::crashed, .node = node});
  }
  // An attempt, and its serving from the same moment on.
  std::pair<TraceContext, TraceContext> call(std::int64_t time, TraceContext parent, NodeId caller, NodeId callee,
                                             Span::Need need = Span::Need::required) {
    const TraceContext attempt = at(time).begin({.node = caller, .peer = callee, .need = need}, parent);
    return {attempt, log.begin({Span::Role::serving, callee, caller}, attempt)};
  }
  // Ends the run, and returns the span.
  const SpanNode& finished(TraceContext span) {
    log.finish({});
    for (const SpanNode* one : log.ended())
      if (one->id == CallLog::id_of(span)) return *one;
    check_failed("a span that was not released", __FILE__, __LINE__);
  }

  NameTable names;
  std::int64_t now = 0;
  RecordId handler{};
  CallLog log{names, now, handler};
};

}  // namespace orrery
