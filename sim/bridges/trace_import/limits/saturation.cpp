#include "bridges/trace_import/limits/saturation.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "bridges/trace_import/limits/statistics.h"

namespace orrery::trace_import {
namespace {

// With fewer calls, the error of a throughput exceeds 10%.
constexpr std::size_t kPeriodCallsMin = 100;
// A service that is slower without this much more load has another problem.
constexpr double kLoadRatioMin = 1.5;
// In a saturated period, four of five requests take this many times as long as in the calm one.
constexpr double kSlowdownMin = 3;
// Successive requests wait almost equally long in a queue, whereas slower work varies from one to the next.
constexpr double kBacklogCorrelationMin = 0.5;
// Less than about one busy worker cannot be a saturated service.
constexpr double kBusyWorkersMin = 0.8;

struct PeriodLoad {
  IndexedCalls calls;
  double throughput = 0;            // of one instance, per nanosecond
  std::vector<double> delays = {};  // of each call, until the callee answers or makes a call
};

double time_before_span(const RecordedCall& call) {
  return std::max<double>(0, call.at_callee.start - call.at_caller.start);
}

double time_before_calls(const RecordedCall& call) {
  const std::int64_t until = call.children.empty() ? call.at_callee.end : call.children.front().at_caller.start;
  return std::clamp<double>(until - call.at_callee.start, 0, call.at_callee.length());
}

PeriodLoad load_of(IndexedCalls calls) {
  PeriodLoad load = {calls};
  std::set<std::uint32_t> instances;
  std::vector<double> ends;
  double requests = 0;
  for (const IndexedCall& entry : calls) {
    instances.insert(entry.call->instance);
    ends.push_back(entry.since_origin(entry.call->at_callee.end));
    requests += entry.trace->weight;
    load.delays.push_back(time_before_span(*entry.call) + time_before_calls(*entry.call));
  }
  // The first and last tenth can be a ramp.
  const double time = value_at_share(ends, 0.9) - value_at_share(ends, 0.1);
  load.throughput = 0.8 * requests / std::max(1.0, time) / instances.size();
  return load;
}

std::vector<double> times_of(IndexedCalls calls, double (*time)(const RecordedCall&)) {
  std::vector<double> times;
  for (const IndexedCall& entry : calls) times.push_back(time(*entry.call));
  return times;
}

double whole_span(const RecordedCall& call) { return call.at_callee.length(); }

bool is_saturated(const PeriodLoad& busy, const PeriodLoad& calm) {
  if (busy.throughput < kLoadRatioMin * calm.throughput) return false;
  const double normal =
      mean_value(times_of(calm.calls, time_before_span)) + mean_value(times_of(calm.calls, whole_span));
  if (value_at_share(busy.delays, 0.2) < kSlowdownMin * normal) return false;
  const std::vector<double> earlier(busy.delays.begin(), busy.delays.end() - 1);
  const std::vector<double> later(busy.delays.begin() + 1, busy.delays.end());
  return rank_correlation(earlier, later) >= kBacklogCorrelationMin;
}

// The single waits are unknown, so each call keeps the time of a calm call of its operation.
std::vector<double> excess_times(IndexedCalls busy, IndexedCalls calm, double (*time)(const RecordedCall&)) {
  const CallGroups operations = group_by_operation(calm);
  std::vector<double> excess = times_of(busy, time);
  for (std::size_t i = 0; i < busy.size(); ++i) {
    const auto same = operations.find(busy[i].call->operation);
    const IndexedCalls models = same == operations.end() ? calm : IndexedCalls(same->second);
    excess[i] = std::max(0.0, excess[i] - time(*models[i % models.size()].call));
  }
  return excess;
}

}  // namespace

Based<std::optional<std::int64_t>> infer_saturated_workers(IndexedCalls calls) {
  std::vector<PeriodLoad> loads;
  for (const IndexedCalls period : split_by_period(calls))
    if (period.size() >= kPeriodCallsMin) loads.push_back(load_of(period));
  if (loads.size() < 2) return {};
  const PeriodLoad& calm = *std::ranges::min_element(loads, {}, &PeriodLoad::throughput);
  const PeriodLoad& busy = *std::ranges::max_element(loads, {}, &PeriodLoad::throughput);
  if (!is_saturated(busy, calm)) return {};

  const std::vector<double> before = excess_times(busy.calls, calm.calls, time_before_span);
  const std::vector<double> inside = excess_times(busy.calls, calm.calls, time_before_calls);
  const bool waits_inside = mean_value(inside) > mean_value(before);
  const double hold = mean_value(times_of(busy.calls, whole_span)) - (waits_inside ? mean_value(inside) : 0);
  const double workers = busy.throughput * hold;
  if (workers < kBusyWorkersMin) return {};
  for (std::size_t i = 0; i < busy.calls.size(); ++i) {
    RecordedCall& call = *busy.calls[i].call;
    (waits_inside ? call.queued : call.queued_before) = static_cast<std::int64_t>(waits_inside ? inside[i] : before[i]);
  }
  return {std::llround(workers), Basis::inferred, "estimated from its throughput while it had a backlog"};
}

}  // namespace orrery::trace_import
