#include "bridges/trace_import/limits/incidents.h"

#include <algorithm>

#include "bridges/trace_import/limits/bursts.h"
#include "bridges/trace_import/limits/statistics.h"

namespace orrery::trace_import {
namespace {

// A call hangs if it takes this many times the median. A queue that was not found seldom causes as much.
constexpr double kHangFactor = 10;
// Shorter stalls, such as garbage collections, belong to the normal tail.
constexpr double kShortestHang = 250 * kMillisecondInNanoseconds;
// An operation that fails this often is broken throughout, so a burst of its calls is no incident.
constexpr double kBrokenShare = 0.98;

struct CallHealth {
  const IndexedCall* entry = nullptr;
  double hang_time = 0;  // of its operation
};

double unexplained_time(const RecordedCall& call) { return exclusive_time(call) - call.queued - call.queued_before; }

// A failure that a callee passes on belongs to the service at which it began. A timeout in a queue is overload.
bool has_own_failure(const RecordedCall& call) {
  if (call.status == Status::timeout) return unexplained_time(call) >= call.at_caller.length();
  return has_failed(call) && !has_failed_child(call);
}

void add_health(IndexedCalls operation, std::vector<CallHealth>& series) {
  std::vector<double> times;
  for (const IndexedCall& entry : operation)
    if (!has_failed(*entry.call)) times.push_back(unexplained_time(*entry.call));
  if (times.size() <= (1 - kBrokenShare) * operation.size()) return;
  // If most calls hung, only the quickest show the normal time.
  const double normal = std::min(median_value(times), kHangFactor * value_at_share(times, 0.1));
  // The calls of one trace tend to fail together, so only the first counts.
  for (std::size_t i = 0; i < operation.size(); ++i)
    if (i == 0 || operation[i].trace != operation[i - 1].trace)
      series.push_back({&operation[i], std::max(kShortestHang, kHangFactor * normal)});
}

std::vector<CallHealth> health_series(const CallGroups& operations) {
  std::vector<CallHealth> series, ordered;
  for (const auto& [operation, calls] : operations) add_health(calls, series);
  std::vector<double> starts;
  starts.reserve(series.size());
  ordered.reserve(series.size());
  for (const CallHealth& health : series) starts.push_back(health.entry->call->at_caller.start);
  for (const std::size_t i : ascending_order(starts)) ordered.push_back(series[i]);
  return ordered;
}

std::vector<bool> bad_calls(const std::vector<CallHealth>& series) {
  std::vector<bool> is_bad;
  std::int64_t stalled_until = 0;
  for (const CallHealth& health : series) {
    const RecordedCall& call = *health.entry->call;
    // When a service with few workers stalls, most calls hang in its queue.
    const double time = call.at_caller.start < stalled_until ? exclusive_time(call) : unexplained_time(call);
    if (unexplained_time(call) > kHangFactor * health.hang_time)
      stalled_until = std::max(stalled_until, call.at_caller.end);
    is_bad.push_back(has_own_failure(call) || time > health.hang_time);
  }
  return is_bad;
}

// The incidents are in order, and do not overlap.
void mark_disturbed(IndexedCalls calls, const std::vector<RecordedIncident>& incidents) {
  for (const IndexedCall& entry : calls) {
    const Interval time = entry.call->at_caller;
    const auto next = std::ranges::partition_point(
        incidents, [&](const RecordedIncident& incident) { return incident.time.end < time.start; });
    if (next != incidents.end() && next->time.start <= time.end) entry.trace->is_disturbed = true;
  }
}

}  // namespace

std::vector<RecordedIncident> find_incidents(IndexedCalls calls) {
  const CallGroups operations = group_by_operation(calls);
  const std::vector<CallHealth> series = health_series(operations);
  const std::vector<bool> is_bad = bad_calls(series);
  std::vector<RecordedIncident> incidents;
  for (const Burst& burst : find_bursts(is_bad)) {
    for (std::size_t i = burst.first; i <= burst.last; ++i) {
      if (!is_bad[i]) continue;
      const IndexedCall& entry = *series[i].entry;
      const Interval time = entry.call->at_caller;
      const bool is_new = incidents.empty() || (time.start > incidents.back().time.end &&
                                                (i == burst.first || entry.period != incidents.back().period));
      if (is_new) incidents.push_back({entry.call->service, entry.period, time});
      incidents.back().time.end = std::max(incidents.back().time.end, time.end);
      ++incidents.back().calls;
    }
  }
  std::erase_if(incidents, [](const RecordedIncident& incident) { return incident.time.length() < kShortestHang; });
  mark_disturbed(calls, incidents);
  return incidents;
}

}  // namespace orrery::trace_import
