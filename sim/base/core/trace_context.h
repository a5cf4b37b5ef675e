// Names the work that a message is sent for, as the W3C's `traceparent` header does. It travels with each request and
// event. Only the call log reads it, so it has no size on the wire and is in no Record.
#pragma once

#include <cstdint>

namespace orrery {

// As TraceContext::request: the work is done for a health probe.
inline constexpr std::int64_t kProbeRequest = -1;

struct TraceContext {
  std::uint64_t span = 0;    // a handle of the CallLog; 0 if there is none, or if the run keeps no log
  std::int64_t request = 0;  // the number of the client's operation; 0 if the work is for none
};

}  // namespace orrery
