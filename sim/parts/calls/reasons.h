// Reasons in the call log for which a node records no event.
#pragma once

#include "parts/calls/spans.h"

namespace orrery::spans {

inline constexpr Name kUnsupported{"unsupported_operation"};
inline constexpr Name kNotLeading{"not_leading"};  // the node has given up the lead, or is about to
inline constexpr Name kTooFewInSync{"too_few_in_sync"};
inline constexpr Name kKeysUnavailable{"keys_unavailable"};  // they are moving, or the cluster is down
inline constexpr Name kNoRoute{"no_route"};                  // a proxy knows nobody to call
inline constexpr Name kLogDiskFull{"log_disk_full"};
inline constexpr Name kDeadEnd{"redirect_leads_nowhere"};  // the callee knows no leader, or redirects go in circles

// For a request of which the node has kept only the return address.
inline void blame(const Context& ctx, const ReturnAddress& to, Name reason) {
  if (CallLog* const log = ctx.call_log()) log->blame({to.serving}, reason);
}

}  // namespace orrery::spans
