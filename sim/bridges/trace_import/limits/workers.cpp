#include "bridges/trace_import/limits/workers.h"

#include <algorithm>

#include "bridges/trace_import/limits/queue_fit.h"
#include "bridges/trace_import/limits/saturation.h"

namespace orrery::trace_import {
namespace {

// Each wait lies before the callee's span (ProgressSign::start) or inside it (ProgressSign::work).
std::vector<QueueVisit> worker_visits(IndexedCalls calls, ProgressSign sign) {
  std::vector<QueueVisit> visits;
  for (const IndexedCall& entry : calls) {
    const RecordedCall& call = *entry.call;
    Interval span = call.at_callee;
    // A span can end after its answer has arrived. The caller's next call would then seem to wait for it.
    if (!has_failed(call) && call.at_caller.end > span.start) span.end = std::min(span.end, call.at_caller.end);
    Interval delay = span;
    if (sign == ProgressSign::start) {
      const bool is_delivery = entry.parent != nullptr && entry.parent->kind == PeerKind::topic;
      delay = {std::min(span.start, is_delivery ? entry.parent->at_caller.end : call.at_caller.start), span.start};
    } else if (!call.children.empty()) {
      delay.end = std::clamp(call.children.front().at_caller.start, span.start, span.end);
    }
    visits.push_back({entry.since_origin(delay.start), entry.since_origin(delay.end), entry.since_origin(span.end),
                      pair_key(entry.period, call.instance), pair_key(call.operation, call.children.empty())});
  }
  return visits;
}

// Leaves out the calls that may never have had a worker.
std::vector<IndexedCall> served_calls(IndexedCalls calls) {
  const bool is_traced =
      std::ranges::any_of(calls, [](const IndexedCall& entry) { return entry.call->has_callee_span; });
  std::vector<IndexedCall> served;
  for (const IndexedCall& entry : calls)
    if (is_traced ? entry.call->has_callee_span : entry.call->status != Status::timeout) served.push_back(entry);
  return served;
}

std::optional<QueueFit> fit_workers(IndexedCalls calls, ProgressSign sign) {
  const std::vector<QueueVisit> visits = worker_visits(calls, sign);
  if (std::optional<QueueFit> fit = fit_queue(visits, sign)) return fit;
  // Other service times in one period, as in an incident, must not hide what another period shows.
  for (const IndexedCalls period : split_by_period(calls)) {
    if (period.size() == calls.size()) break;
    if (const std::optional<QueueFit> fit = fit_queue(worker_visits(period, sign), sign))
      return apply_queue(visits, sign, fit->servers);
  }
  return std::nullopt;
}

void record_waits(IndexedCalls calls, ProgressSign sign, const QueueFit& fit) {
  for (std::size_t i = 0; i < calls.size(); ++i) {
    RecordedCall& call = *calls[i].call;
    (sign == ProgressSign::start ? call.queued_before : call.queued) = static_cast<std::int64_t>(fit.waits[i]);
  }
}

}  // namespace

Based<std::optional<std::int64_t>> infer_workers(IndexedCalls calls) {
  const std::vector<IndexedCall> served = served_calls(calls);
  // A sample lacks most of the requests that held the workers, so a queue would seem to have too few.
  std::vector<IndexedCall> complete;
  for (const IndexedCalls period : split_by_period(served))
    if (!is_sampled(period)) complete.insert(complete.end(), period.begin(), period.end());

  for (const ProgressSign sign : {ProgressSign::start, ProgressSign::work}) {
    if (const std::optional<QueueFit> fit = fit_workers(complete, sign)) {
      record_waits(complete, sign, *fit);
      return {fit->servers, Basis::inferred, std::to_string(fit->waited) + " requests waited"};
    }
  }
  if (auto workers = infer_saturated_workers(served); workers.value) return workers;
  if (served.empty()) return {.reason = "it answered no request"};
  if (complete.empty()) return {.reason = "sampled traces hide queues"};
  const std::int64_t peak = peak_concurrency(worker_visits(complete, ProgressSign::start));
  if (peak == 1) return {.reason = "no two requests overlapped"};
  return {.reason = "no limit found with up to " + std::to_string(peak) + " requests at once"};
}

}  // namespace orrery::trace_import
