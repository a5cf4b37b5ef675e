// How a node tells the call log that a timeout has expired. A finding names a timeout only if it was reported so.
#pragma once

#include "base/core/call_log.h"
#include "base/core/context.h"

namespace orrery::spans {

// A wait without a parent or a length. Its reason is the setting, and its peer a node of the group that has it.
inline constexpr Name kExpiry{"expiry"};

// The events that the running handler records are due to the expiry of `setting`, which the group of `owner` has.
inline void report_expiry(const Context& ctx, Name setting, NodeId owner) {
  if (CallLog* const log = ctx.call_log())
    log->end(log->begin({.role = Span::Role::wait, .node = ctx.self(), .peer = owner, .name = kExpiry}, {}),
             Span::End::timeout, setting);
}

}  // namespace orrery::spans
