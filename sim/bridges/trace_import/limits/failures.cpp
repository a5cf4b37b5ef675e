#include "bridges/trace_import/limits/failures.h"

#include <algorithm>

namespace orrery::trace_import {
namespace {

// One or two requests can have taken a special path.
constexpr std::int64_t kFailedRequestsMin = 3;

// Each retry makes up for one failure.
int unrepaired_failures(const RecordedCall& call) { return int{has_failed(call)} - int{call.is_retry}; }

}  // namespace

Based<bool> infer_optional(IndexedCalls calls) {
  std::int64_t survived = 0, failed = 0;
  for (const IndexedCalls siblings : split_by_parent(calls)) {
    const RecordedCall& parent = *siblings.front().parent;
    int here = 0, anywhere = 0;
    for (const IndexedCall& entry : siblings) here += unrepaired_failures(*entry.call);
    if (here == 0) continue;
    for (const RecordedCall& child : parent.children) anywhere += unrepaired_failures(child);
    // A request that another call or its own caller ended is no evidence.
    const bool was_abandoned = parent.at_caller.end < parent.at_callee.end;
    if (!has_failed(parent)) {
      ++survived;
    } else if (anywhere == here && !was_abandoned) {
      ++failed;
    }
  }
  if (survived + failed == 0) return {.reason = "no failure shows its effect"};
  if (std::max(survived, failed) < kFailedRequestsMin)
    return {survived > failed, Basis::assumed, "too few calls failed to be sure"};
  const std::string total = " of " + std::to_string(survived + failed) + " requests ";
  if (survived > failed)
    return {true, Basis::inferred, std::to_string(survived) + total + "succeeded although it failed"};
  return {false, Basis::inferred, std::to_string(failed) + total + "failed when it failed"};
}

}  // namespace orrery::trace_import
