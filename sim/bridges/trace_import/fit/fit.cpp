#include "bridges/trace_import/fit/fit.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "bridges/trace_import/model/times.h"

namespace orrery::trace_import {

namespace {

// Jaeger and Zipkin record whole microseconds.
constexpr double kClockResolution = 1000;
// Error rates differ if they are further apart than both of these.
constexpr double kErrorRateTolerance = 0.02, kStandardErrors = 2;

bool latency_differs(std::int64_t recorded, std::int64_t simulated) {
  return std::abs(static_cast<double>(simulated - recorded)) >
         std::max(kFitTolerance * static_cast<double>(recorded), kClockResolution);
}

struct TracedSamples {
  CallSamples calls;
  std::int64_t traces = 0;
  const RecordedTrace* latest = nullptr;
};

struct TracedOperation {
  TracedSamples normal, other;
  OperationFit fit;
};
using TracedOperations = std::map<std::pair<TextId, TextId>, TracedOperation>;  // by service and operation

void add_traced_calls(const RecordedTrace& trace, const RecordedCall& call, bool is_normal, TracedOperations& all) {
  for (const RecordedCall& child : call.children) add_traced_calls(trace, child, is_normal, all);
  if (call.kind == PeerKind::topic) return;
  TracedOperation& operation = all[{call.service, call.operation}];
  if (&call == &trace.root) operation.fit.is_entry = true;
  TracedSamples& samples = is_normal ? operation.normal : operation.other;
  samples.calls.add(call.at_callee.length() + call.queued_before, call.status != Status::ok);
  if (std::exchange(samples.latest, &trace) != &trace) ++samples.traces;
}

void add_handler_names(const DraftGroup& group, TracedOperations& all) {
  for (const DraftHandler& handler : group.handlers) {
    const auto found = handler.operation ? all.find({group.service, *handler.operation}) : all.end();
    if (found == all.end()) continue;
    found->second.fit.group = group.name;
    found->second.fit.handlers.push_back(handler.name);
  }
}

std::vector<OperationFit> operation_fits(const Recording& recording, const TraceList& normal, const Draft& draft,
                                         TracedOperations all) {
  for (const RecordedTrace* trace : normal) add_traced_calls(*trace, trace->root, true, all);
  for (const DraftGroup& group : draft.groups) add_handler_names(group, all);

  std::vector<OperationFit> entries, inner;
  for (auto& [key, traced] : all) {
    TracedSamples& samples = traced.normal.traces > 0 ? traced.normal : traced.other;
    OperationFit& fit = (traced.fit.is_entry ? entries : inner).emplace_back(traced.fit);
    fit.service = recording.texts[key.first];
    fit.operation = recording.texts[key.second];
    fit.traces = samples.traces;
    fit.recorded = samples.calls.figures();
  }
  for (OperationFit& fit : inner) entries.emplace_back(fit);
  return entries;
}

}  // namespace

void CallSamples::add(std::int64_t latency, bool is_error) {
  latencies_.push_back(latency);
  if (is_error) ++errors_;
}

CallFigures CallSamples::figures() {
  if (latencies_.empty()) return {};
  std::sort(latencies_.begin(), latencies_.end());
  return {std::ssize(latencies_), errors_, model::quantile(latencies_, 500), model::quantile(latencies_, 990)};
}

bool OperationFit::p50_differs() const { return latency_differs(recorded.p50, simulated.p50); }

bool OperationFit::p99_differs() const { return has_tail() && latency_differs(recorded.p99, simulated.p99); }

// The test of two proportions, with a pooled variance.
bool OperationFit::errors_differ() const {
  if (recorded.calls == 0 || simulated.calls == 0) return false;
  const double pooled = CallFigures{recorded.calls + simulated.calls, recorded.errors + simulated.errors}.error_rate();
  const double variance = pooled * (1 - pooled) * (1.0 / recorded.calls + 1.0 / simulated.calls);
  return std::abs(recorded.error_rate() - simulated.error_rate()) >
         std::max(kErrorRateTolerance, kStandardErrors * std::sqrt(variance));
}

FitVerdict OperationFit::verdict() const {
  if (simulated.calls == 0) return FitVerdict::not_simulated;
  if (traces < kFitTracesMin) return FitVerdict::few_traces;
  return p50_differs() || p99_differs() || errors_differ() ? FitVerdict::differs : FitVerdict::fits;
}

std::vector<OperationFit> recorded_operations(const Recording& recording, const TraceList& traces, const Draft& draft) {
  return operation_fits(recording, traces, draft, {});
}

std::vector<OperationFit> recorded_operations(const Recording& recording, const Draft& draft) {
  TracedOperations all;
  for (const RecordedPeriod& period : recording.periods)
    for (const RecordedTrace& trace : period.traces) add_traced_calls(trace, trace.root, false, all);
  return operation_fits(recording, typical_traces(recording), draft, std::move(all));
}

}  // namespace orrery::trace_import
