#include "bridges/trace_import/limits/timeouts.h"

#include <algorithm>
#include <cmath>

#include "bridges/trace_import/limits/statistics.h"

namespace orrery::trace_import {
namespace {

// Calls that must fail after the same time. One whose span names a timeout counts twice.
constexpr double kTimeoutEvidenceMin = 4;
// Below this, a timer's lateness hides the difference between a timeout and a quick refusal.
constexpr double kShortestTimeout = 5 * kMillisecondInNanoseconds;
// A paused caller notices its timeout late. This is a share of the calls that timed out.
constexpr double kLateCallsMax = 0.1;
// A timeout makes a peak: this many times as many calls fail there as end otherwise in a band of the same width.
constexpr double kTimeoutPeakMin = 4;

// A timer starts shortly before its span, and fires late on a busy machine.
double timer_tolerance(double timeout) { return 0.015 * timeout + 0.5 * kMillisecondInNanoseconds; }

bool may_have_timed_out(const IndexedCall& entry) {
  const RecordedCall& call = *entry.call;
  if (!has_failed(call) || !call.has_caller_span || call.at_caller.length() < kShortestTimeout) return false;
  const RecordedCall& parent = *entry.parent;
  const bool is_cancelled =
      has_failed(parent) && parent.has_caller_span && parent.at_caller.end <= parent.at_callee.end &&
      std::abs(call.at_caller.end - parent.at_caller.end) <= timer_tolerance(call.at_caller.length());
  if (is_cancelled) return false;
  const bool is_answered = call.has_callee_span && call.at_callee.end < call.at_caller.end;
  return !is_answered || (call.status == Status::timeout && !has_failed_child(call));
}

bool has_timed_out(const IndexedCall& entry, double timeout) {
  return may_have_timed_out(entry) && entry.call->at_caller.length() >= timeout - timer_tolerance(timeout);
}

// The times in the narrow band that holds the most.
std::vector<double> densest_band(std::vector<double> times) {
  std::sort(times.begin(), times.end());
  std::span<const double> best;
  for (std::size_t first = 0, end = 0; first < times.size(); ++first) {
    while (end < times.size() && times[end] <= times[first] + 2 * timer_tolerance(times[first])) ++end;
    if (end - first >= best.size()) best = std::span(times).subspan(first, end - first);
  }
  return {best.begin(), best.end()};
}

bool is_cut_off_at(IndexedCalls calls, double timeout, double failures) {
  const double tolerance = timer_tolerance(timeout);
  double evidence = 0, peak = 0, nearby = 0, outlived = 0, late = 0;
  for (const IndexedCall& entry : calls) {
    const double excess = entry.call->at_caller.length() - timeout;
    if (excess > 2 * tolerance) {
      ++late;
    } else if (has_timed_out(entry, timeout)) {
      ++peak;
      if (entry.call->at_callee.end > entry.call->at_caller.end) ++outlived;
      evidence += entry.call->status == Status::timeout ? 2 : 1;
    } else if (excess > -5 * tolerance) {
      nearby += 0.5;  // this band is about twice as wide
    }
  }
  // A callee that went on working shows that the caller gave up.
  const bool is_distinct = peak >= kTimeoutPeakMin * nearby || (2 * outlived > peak && 2 * peak > failures);
  return evidence >= kTimeoutEvidenceMin && late <= kLateCallsMax * peak && is_distinct;
}

}  // namespace

Based<std::optional<Duration>> infer_timeout(IndexedCalls calls) {
  std::vector<double> failures;
  std::int64_t longest = 0;
  for (const IndexedCall& entry : calls) {
    longest = std::max(longest, entry.call->at_caller.length());
    if (may_have_timed_out(entry)) failures.push_back(entry.call->at_caller.length());
  }
  const double typical = median_value(densest_band(failures));
  if (failures.empty() || !is_cut_off_at(calls, typical, failures.size()))
    return {.reason = "no timeout found in calls of up to " + to_text(Duration::nanoseconds(longest))};

  std::int64_t count = 0;
  for (const IndexedCall& entry : calls) {
    if (!has_timed_out(entry, typical)) continue;
    entry.call->status = Status::timeout;
    ++count;
  }
  return {Duration::nanoseconds(std::llround(roundest_near(typical, timer_tolerance(typical)))), Basis::inferred,
          std::to_string(count) + " calls failed after this time"};
}

}  // namespace orrery::trace_import
