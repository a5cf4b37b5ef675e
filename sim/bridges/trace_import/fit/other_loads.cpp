#include "bridges/trace_import/fit/other_loads.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "bridges/trace_import/limits/statistics.h"
#include "bridges/trace_import/model/load.h"

namespace orrery::trace_import {

namespace {

// Each takes about a second to simulate.
constexpr std::size_t kOtherLoadsMax = 3;
// Rates within this share of each other are the same load.
constexpr double kSameLoadShare = 0.2;

// An overload can look like an incident, so one that covers most of the period counts.
TraceList compared_traces(const RecordedPeriod& period) {
  const bool takes_all =
      2 * std::ranges::count(period.traces, true, &RecordedTrace::is_disturbed) > std::ssize(period.traces);
  TraceList traces;
  for (const RecordedTrace& trace : period.traces)
    if (takes_all || !trace.is_disturbed) traces.push_back(&trace);
  return traces;
}

LoadFit load_of(const Recording& recording, const RecordedPeriod& period, const Draft& draft) {
  LoadFit load{draft, Duration::nanoseconds(period.time.length()), period.source};
  for (DraftGroup& client : load.draft.groups) {
    if (client.kind != DraftGroup::Kind::client) continue;
    const auto callee = std::ranges::find(draft.groups, client.calls.front().group, &DraftGroup::name);
    model::set_load(recording, period, callee->kind == DraftGroup::Kind::topic, client);
  }
  load.draft.traces = std::ssize(period.traces);
  load.draft.calls_per_second *= load.draft.rate() / draft.rate();
  load.is_sampled = std::ranges::any_of(period.traces, [](const RecordedTrace& one) { return one.weight > 1; });
  for (const OperationFit& fit : recorded_operations(recording, compared_traces(period), draft))
    if (fit.is_entry && fit.traces >= kFitTracesMin) load.entries.emplace_back(fit);
  return load;
}

}  // namespace

std::vector<LoadFit> other_loads(const Recording& recording, const Draft& draft) {
  std::vector<double> intervals;  // between requests; 0 if unknown
  for (const RecordedPeriod& period : recording.periods) {
    double requests = 0;
    for (const RecordedTrace& trace : period.traces) requests += trace.weight;
    intervals.push_back(std::ssize(period.traces) < kFitTracesMin ? 0 : period.time.length() / requests);
  }
  std::vector<LoadFit> loads;
  double previous = 0;
  for (const std::size_t i : ascending_order(intervals)) {
    const auto is_like = [&](double other) { return std::abs(intervals[i] - other) <= kSameLoadShare * other; };
    if (loads.size() == kOtherLoadsMax || is_like(intervals.front()) || is_like(previous)) continue;
    LoadFit load = load_of(recording, recording.periods[i], draft);
    if (load.entries.empty()) continue;
    loads.push_back(std::move(load));
    previous = intervals[i];
  }
  return loads;
}

std::string load_text(const Draft& draft) {
  const double rate = draft.rate();
  return rate < 10 ? fmt::format("{:.2g}/s", rate) : fmt::format("{:.0f}/s", rate);
}

}  // namespace orrery::trace_import
