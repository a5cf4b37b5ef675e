#include "bridges/trace_import/fit/simulation.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "base/core/trace_context.h"
#include "bridges/export/traces/run_spans.h"
#include "bridges/trace_import/fit/run_calls.h"
#include "bridges/trace_import/limits/statistics.h"
#include "run/child_process.h"

namespace orrery::trace_import {

void to_json(nlohmann::ordered_json& json, const CallFigures& figures) {
  json = std::tie(figures.calls, figures.errors, figures.p50, figures.p99);
}

void from_json(const nlohmann::ordered_json& json, CallFigures& figures) {
  figures = {json.at(0), json.at(1), json.at(2), json.at(3)};
}

void to_json(nlohmann::ordered_json& json, const SimulatedCall& call) {
  json = std::tie(call.caller, call.service, call.operation, call.count);
}

void from_json(const nlohmann::ordered_json& json, SimulatedCall& call) {
  call = {json.at(0), json.at(1), json.at(2), json.at(3)};
}

// What one run sends back from its process.
struct DraftRun {
  std::vector<CallFigures> figures;  // of each operation
  SimulatedCalls calls;
};

void to_json(nlohmann::ordered_json& json, const DraftRun& run) {
  json = std::tie(run.figures, run.calls.seconds, run.calls.calls);
}

void from_json(const nlohmann::ordered_json& json, DraftRun& run) {
  json.at(0).get_to(run.figures);
  json.at(1).get_to(run.calls.seconds);
  json.at(2).get_to(run.calls.calls);
}

namespace {

// The run has many more requests than the recording, so that its own noise matters little.
constexpr double kRequestsPerTrace = 20, kSimulatedRequestsMin = 2000;
// These keep the run to about a second. Idle nodes also make Records, so the calls alone are no limit.
constexpr double kSimulatedCallsMax = 200'000, kSimulatedSecondsMax = 1000 * 3600;
constexpr double kSimulatedRecordsMax = 6'000'000;
constexpr double kRunsMax = 9;

constexpr std::int64_t CallFigures::* kFitFigures[] = {&CallFigures::calls, &CallFigures::errors, &CallFigures::p50,
                                                       &CallFigures::p99};

double simulated_seconds(const Draft& draft) {
  const double rate = draft.rate();
  if (rate <= 0 || draft.calls_per_second <= 0) return draft.run_for.seconds();
  const double requests = std::max(kSimulatedRequestsMin, kRequestsPerTrace * static_cast<double>(draft.traces));
  return std::max(draft.run_for.seconds(),
                  std::min({requests / rate, kSimulatedCallsMax / draft.calls_per_second, kSimulatedSecondsMax}));
}

struct RunPlan {
  int runs = 1;
  double measured = 0;  // the seconds in which the counted requests arrive
  double drain = 0;     // further seconds in which they can finish
};

RunPlan plan_runs(const Draft& draft, Duration period, const std::vector<OperationFit>& operations) {
  const double seconds = simulated_seconds(draft);
  if (period.seconds() <= 0) return {1, seconds};
  RunPlan plan{1, std::min(seconds, period.seconds()), 1};
  for (const OperationFit& operation : operations)
    plan.drain = std::max(plan.drain, 2 * Duration::nanoseconds(operation.recorded.p99).seconds());
  plan.drain = std::min(plan.drain, seconds);
  plan.runs = static_cast<int>(std::clamp(seconds / (plan.measured + plan.drain), 1.0, kRunsMax));
  return plan;
}

// Reports the progress, and ends a run that has too many Records.
class RunBudget final : public Sink {
 public:
  RunBudget(double records_max, const std::function<void(double)>& on_progress)
      : on_progress_(on_progress), records_max_(records_max) {}

  void on_start(const RunInfo& info) override {
    end_ = static_cast<double>(info.end.nanoseconds());
    stop_ = info.stop;
  }

  void on_batch(const RecordBatch& batch) override {
    constexpr double kProgressStep = 0.02;
    if (batch.records.empty()) return;
    records_ += static_cast<double>(batch.records.size());
    if (records_ >= records_max_) return stop_();
    const double share =
        std::max(records_ / records_max_, static_cast<double>(batch.records.back().time.nanoseconds()) / end_);
    if (share < next_share_) return;
    next_share_ = share + kProgressStep;
    on_progress_(share);
  }

 private:
  const std::function<void(double)>& on_progress_;
  std::function<void()> stop_;
  double records_max_, end_ = 1, records_ = 0, next_share_ = 0;
};

std::vector<CallSamples> samples_of_spans(const Scenario& scenario, const traces::RunSpans& spans, double seconds,
                                          const std::vector<OperationFit>& operations) {
  std::map<std::pair<std::string_view, NameId>, std::size_t> positions;  // by group and handler
  for (std::size_t i = 0; i < operations.size(); ++i)
    for (const std::string& handler : operations[i].handlers) positions[{operations[i].group, name_id(handler)}] = i;

  std::vector<CallSamples> samples(operations.size());
  for (const orrery::Span& span : spans.all) {
    const bool is_served = span.role == orrery::Span::Role::serving;
    if ((!is_served && span.role != orrery::Span::Role::processing) || span.end == orrery::Span::End::unfinished ||
        span.request == kProbeRequest)
      continue;
    const auto found = positions.find({scenario.placements[index(span.node)].group, span.name});
    if (found == positions.end() || (span.began - Instant::start()).seconds() > seconds) continue;
    // As in a recording, the caller's timeout is an error too.
    const orrery::Span* attempt = is_served ? spans.parent_of(span) : nullptr;
    const bool caller_failed = attempt != nullptr && attempt->is_error();
    samples[found->second].add((span.ended - span.began).nanoseconds(), span.is_error() || caller_failed);
  }
  return samples;
}

tl::expected<DraftRun, std::string> run_draft(const Draft& draft, const Scenario& scenario, const RunPlan& plan,
                                              int run, const std::vector<OperationFit>& operations,
                                              const std::function<void(double)>& on_progress) {
  RunBudget budget(kSimulatedRecordsMax / plan.runs, on_progress);
  RunRequest request;
  request.seed = scenario.seed + run;
  request.sinks = {&budget};
  request.measures = false;
  traces::RunSpans spans;
  if (const auto result = traces::run_with_spans(scenario, request, spans); !result)
    return tl::unexpected(result.error());
  DraftRun result{{}, count_run_calls(draft, scenario, spans)};
  for (CallSamples& samples : samples_of_spans(scenario, spans, plan.measured, operations))
    result.figures.push_back(samples.figures());
  return result;
}

}  // namespace

tl::expected<SimulatedCalls, RunError> simulate_operations(const Draft& draft, const std::string& file_name,
                                                           Duration period, std::vector<OperationFit>& operations,
                                                           const std::function<void(double)>& on_progress) {
  const RunPlan plan = plan_runs(draft, period, operations);
  const auto scenario = load_scenario_text(scenario_text_as(draft_yaml(draft), file_name),
                                           {"", {{"run_for", fmt::format("{:.3f}s", plan.measured + plan.drain)}}});
  if (!scenario) return tl::unexpected(RunError{RunError::Kind::input, scenario.error().str()});
  std::vector<DraftRun> runs;
  for (int run = 0; run < plan.runs; ++run) {
    const auto on_share = [&](double share) { on_progress((run + share) / plan.runs); };
    auto result = launch_as<DraftRun>([&] { return run_draft(draft, *scenario, plan, run, operations, on_share); });
    if (!result) return tl::unexpected(result.error());
    runs.push_back(*std::move(result));
  }
  for (std::size_t i = 0; i < operations.size(); ++i)
    for (const auto figure : kFitFigures) {
      std::vector<double> values;
      values.reserve(runs.size());
      for (const DraftRun& run : runs) values.push_back(static_cast<double>(run.figures.at(i).*figure));
      operations[i].simulated.*figure = static_cast<std::int64_t>(median_value(values));
    }
  return runs.front().calls;
}

}  // namespace orrery::trace_import
