#include "bridges/trace_import/limits/pools.h"

#include <algorithm>

#include "bridges/trace_import/limits/queue_fit.h"

namespace orrery::trace_import {
namespace {

// A call is ready at the latest event of its own request, so a limit for each request causes no wait here.
void add_pool_visits(IndexedCalls siblings, std::vector<QueueVisit>& visits) {
  const IndexedCall& first = siblings.front();
  const RecordedCall& parent = *first.parent;
  std::vector<double> events = {first.since_origin(parent.at_callee.start + parent.queued)};
  for (const RecordedCall& child : parent.children) events.push_back(first.since_origin(child.at_caller.end));
  std::sort(events.begin(), events.end());
  for (const IndexedCall& entry : siblings) {
    const RecordedCall& call = *entry.call;
    const double start = entry.since_origin(call.at_caller.start);
    const auto next = std::upper_bound(events.begin(), events.end(), start);
    const double ready = call.is_retry || next == events.begin() ? start : *(next - 1);
    visits.push_back({ready, start, entry.since_origin(call.at_caller.end), pair_key(entry.period, parent.instance),
                      pair_key(parent.operation, call.operation)});
  }
}

}  // namespace

Based<std::optional<std::int64_t>> infer_pool(IndexedCalls calls) {
  std::vector<QueueVisit> visits;
  const std::vector<IndexedCalls> requests = split_by_parent(calls);
  for (const IndexedCalls siblings : requests) add_pool_visits(siblings, visits);
  if (const auto fit = is_sampled(calls) ? std::nullopt : fit_queue(visits, ProgressSign::start)) {
    for (std::size_t i = 0; i < calls.size(); ++i) calls[i].call->held += static_cast<std::int64_t>(fit->waits[i]);
    return {fit->servers, Basis::inferred, std::to_string(fit->waited) + " calls waited for those of other requests"};
  }
  if (requests.size() == calls.size()) return {};

  const std::int64_t peak = peak_concurrency(visits);
  for (std::size_t i = 0, request = 0; i < calls.size(); ++i) {
    if (i > 0 && calls[i].parent != calls[i - 1].parent) ++request;
    visits[i].queue = request;
  }
  const bool is_per_request = peak > peak_concurrency(visits);
  return {.reason = is_per_request ? "each request has its own limit"
                                   : "the traces do not show whether requests share this limit"};
}

}  // namespace orrery::trace_import
