#include "bridges/trace_import/limits/limits.h"

#include <algorithm>

#include "bridges/trace_import/limits/failures.h"
#include "bridges/trace_import/limits/incidents.h"
#include "bridges/trace_import/limits/pools.h"
#include "bridges/trace_import/limits/retries.h"
#include "bridges/trace_import/limits/timeouts.h"
#include "bridges/trace_import/limits/workers.h"

namespace orrery::trace_import {
namespace {

std::uint64_t edge_key(const CallLimits& call) { return pair_key(call.caller, call.callee); }

}  // namespace

ServiceLimits Limits::of_service(TextId service) const {
  const auto found = std::ranges::lower_bound(services, service, {}, &ServiceLimits::service);
  return found != services.end() && found->service == service ? *found : ServiceLimits{service};
}

CallLimits Limits::of_call(TextId caller, TextId callee) const {
  const std::uint64_t key = pair_key(caller, callee);
  const auto found = std::ranges::lower_bound(calls, key, {}, edge_key);
  return found != calls.end() && edge_key(*found) == key ? *found : CallLimits{caller, callee};
}

// Each stage reads what the earlier ones have marked in the recording.
Limits infer_limits(Recording& recording) {
  const CallIndex index = index_calls(recording);
  Limits limits;
  for (const auto& [edge, calls] : index.by_edge)
    limits.calls.push_back(
        {calls.front().parent->service, calls.front().call->service, infer_timeout(calls), infer_retry(calls)});
  for (const auto& [callee, calls] : index.by_callee) {
    const RecordedCall& first = *calls.front().call;
    if (first.kind != PeerKind::topic) limits.services.push_back({first.service, infer_workers(calls)});
  }
  for (CallLimits& edge : limits.calls) {
    const IndexedCalls calls = index.by_edge.at(edge_key(edge));
    edge.bulkhead = infer_pool(calls);
    edge.is_optional = infer_optional(calls);
  }
  for (const auto& [callee, calls] : index.by_callee)
    for (const RecordedIncident& incident : find_incidents(calls)) limits.incidents.push_back(incident);
  return limits;
}

}  // namespace orrery::trace_import
