// From the spans of a request to the innermost thing that it met. Each function reads a span that has ended, and what
// its tree showed by then.
#pragma once

#include <optional>

#include "base/core/critical_path.h"
#include "run/findings/call_history.h"
#include "run/findings/evidence.h"

namespace orrery::findings {

// Why an attempt or a request did not succeed.
Evidence cause_of_failure(const SpanNode& span, const CallHistory& history);
// The innermost serving whose error was passed on to the failed request; nullptr if no response has failed it.
const SpanNode* failed_serving(const SpanNode& request);
// Where it spent most of its time.
Evidence longest_wait(const SpanNode& span, const CallHistory& history);
// For a request with a degraded response: why the latest call failed that it did without.
Evidence cause_of_fallback(const SpanNode& request, const CallHistory& history);

// Of an attempt that has timed out. A hedge or a redirect shares the timer of the attempt before it.
Duration timeout_of(const SpanNode& attempt);
// Whether any of its attempts was repeated or has failed.
bool is_troubled(const SpanNode& request);
// Whether neither a fault nor a long queue can have doubled its latency.
bool is_spared(const SpanNode& request, const CallHistory& history);
// The time for which CPU quotas have held it up.
Duration throttled_time(const SpanNode& request, const InstanceLog& instances);

}  // namespace orrery::findings
