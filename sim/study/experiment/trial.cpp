#include "study/experiment/trial.h"

#include <sys/resource.h>

#include <algorithm>

#include <fmt/format.h>

#include "parts/metrics/load_metrics.h"
#include "parts/pubsub/subscription_metrics.h"
#include "patterns/registry.h"
#include "run/bottleneck.h"
#include "run/checks.h"
#include "run/harm_tally.h"
#include "run/measure_queries.h"
#include "run/metrics.h"
#include "run/outline.h"
#include "run/run.h"
#include "scenario/faults/fault_plan.h"
#include "study/experiment/allowance.h"
#include "study/experiment/analysis/drift.h"
#include "study/experiment/analysis/invariant_runs.h"
#include "study/experiment/scoped_invariants.h"

namespace orrery::experiment {

namespace {

// AddressSanitizer reserves terabytes of address space, so it cannot run under a limit on that.
#if defined(__SANITIZE_ADDRESS__)
constexpr bool kCanLimitMemory = false;
#elif defined(__has_feature)
constexpr bool kCanLimitMemory = !__has_feature(address_sanitizer);
#else
constexpr bool kCanLimitMemory = true;
#endif

// What an experiment does not keep need not be handed over.
void shorten(RunResult& result) {
  result.metrics.clear();
  result.phases.clear();
  result.breakers.clear();
  result.topics.clear();
  result.compared.clear();
  result.story.clear();
  for (InvariantFinding& invariant : result.invariants) {
    invariant.claim.clear();
    if (invariant.breach_is_expected) invariant.breaches.clear();
  }
}

std::string first_line(const std::string& text) { return text.substr(0, text.find('\n')); }

// "; db acknowledges before ...", if the objection quotes a loss or a difference that the ledger can explain.
std::string setting_behind(const DataReport& data, const std::string& objection) {
  for (const DataAccount& account : data.accounts) {
    for (const DataIncident& loss : account.losses)
      if (!loss.setting.empty() && objection.ends_with(loss.text)) return "; " + loss.setting;
    for (const DataAnomaly& difference : account.differences)
      if (objection.ends_with(difference.text)) return "; " + difference.setting;
  }
  return {};
}

// A program's failure ends the run, so it comes before the checks that fail for that reason.
std::string failure_reason(const RunResult& result) {
  if (const std::optional<ProgramFailure>& failure = result.program_failure)
    return fmt::format("{} in {} at {}: {}", kProgramInvariant, failure->node, to_text(failure->time),
                       failure->summary);
  // An invariant names its first case, which the expectation about it does not.
  const std::vector<Check> checks = checks_of(result);
  const auto violated = std::ranges::find_if(checks, [](const Check& one) {
    return one.subject == Check::Subject::invariant && one.verdict == Verdict::failed;
  });
  const std::string objection =
      violated != checks.end() ? fmt::format("{}: {}", violated->name, violated->figure) : objection_of(result);
  return objection.empty() ? "" : first_line(objection) + setting_behind(result.data, objection);
}

Trial::Outcome outcome_of(Verdict verdict) {
  switch (verdict) {
    case Verdict::held: return Trial::Outcome::held;
    case Verdict::failed: return Trial::Outcome::failed;
    case Verdict::undecided: return Trial::Outcome::undecided;
    case Verdict::unchecked: return Trial::Outcome::unchecked;
  }
  return Trial::Outcome::died;
}

Trial::Outcome outcome_of(const RunError& error) {
  if (error.kind == RunError::Kind::died) return Trial::Outcome::died;
  const bool lacks_memory = error.text.find("not enough memory") != std::string::npos;
  return error.kind == RunError::Kind::input && !lacks_memory ? Trial::Outcome::refused : Trial::Outcome::stopped;
}

tl::expected<RunResult, std::string> run_judged(const Experiment& experiment, const Scenario& scenario,
                                                const Outline& outline, RunRequest request) {
  request.outline = &outline;
  request.detail = RunDetail::outline;
  std::optional<Allowance> allowance;
  if (!allowance_text(experiment).empty())
    if (const auto plan = plan_faults(scenario, request.seed))
      request.sinks.push_back(&allowance.emplace(experiment, scenario, plan->times).sink());
  auto result = scoped_invariants(experiment).empty()
                    ? run_scenario(scenario, request)
                    : run_scenario(with_scoped_invariants(scenario, experiment), request);
  if (result && allowance) allowance->apply(*result);
  return result;
}

void add_harm_names(Trial& trial, const Experiment& experiment, const RunResult& result) {
  const auto add = [&](std::string_view kind, const std::string& subject) {
    trial.diagnoses.push_back({std::string(kind), subject, 1});
  };
  for (const HarmName& name : unaccepted_harms(result)) add(Diagnosis::kUnaccepted, name.text());
  for (const HarmName& name : accepted_harms(result)) add(Diagnosis::kAccepted, name.text());
  const auto is_outage = [](const RunHarm& one) { return one.name.harm == SevereHarm::failed_requests; };
  if (std::ranges::any_of(result.harms, is_outage)) add(Diagnosis::kAllowance, allowance_text(experiment));
  if (result.accepted.size() <= experiment.levels[trial.level].scenario.accepted.size()) return;
  const std::string line = accept_line(result.accepted);
  add(Diagnosis::kEquivalentAccept, line.substr(line.find('[')));
}

// What the requests that a figure leaves out could add to it.
void add_range(Trial& trial, const Measure& measure, const MetricFinding& found, bool counts_failures) {
  const std::optional<FigureRange>& range = counts_failures ? found.range_with_failures : found.range;
  if (!range || !found.figure) return;
  trial.diagnoses.push_back({std::string(counts_failures ? Diagnosis::kFailuresLow : Diagnosis::kUnansweredLow),
                             measure.text, range->low - *found.figure});
  if (range->high > *found.figure)
    trial.diagnoses.push_back({std::string(counts_failures ? Diagnosis::kFailuresHigh : Diagnosis::kUnansweredHigh),
                               measure.text, range->high - *found.figure});
}

// Nothing but the figures that are asked for.
tl::expected<RunResult, std::string> run_measured(const Scenario& scenario, const Outline& outline,
                                                  RunRequest request) {
  request.measures = false;
  const auto plan = plan_faults(scenario, request.seed);
  if (!plan) return run_scenario(scenario, request);  // which says what is wrong
  const OutlineQueries queries(scenario, outline, plan->times);
  std::vector<MetricQuery> all = queries.queries();
  for (MetricQuery& query : load_queries(scenario)) all.push_back(std::move(query));
  Metrics metrics(scenario.placements.size(), all);
  LinkWatch links(scenario.warm_up);
  request.sinks.insert(request.sinks.end(), {&metrics, &links});
  request.keeps_ledger = std::ranges::any_of(queries.queries(), [](const MetricQuery& query) {
    return &family_of(*query.metric) == &data_metrics || &family_of(*query.metric) == &load_metrics ||
           query.metric->name == kLostMessagesMetric;
  });
  auto result = run_scenario(scenario, request);
  if (!result) return result;
  metrics.read(result->data);
  queries.report(*result, metrics, 0);
  result->load = load_finding(scenario, metrics, queries.queries().size(), links);
  return result;
}

void add_result(Trial& trial, const Experiment& experiment, const RunResult& result) {
  trial.outcome = outcome_of(verdict_of(result));
  trial.why = failure_reason(result);
  add_harm_names(trial, experiment, result);
  trial.fingerprint = result.fingerprint;
  trial.records = result.records;
  const auto diagnose = [&](std::string_view kind, const std::string& subject, double value) {
    if (value > 0) trial.diagnoses.push_back({std::string(kind), subject, value});
  };
  for (const std::string& text : result.unmodelled) diagnose(Diagnosis::kUnmodelled, text, 1);
  for (const HarmCount& harm : harms_of(result)) diagnose(harm.kind, harm.subject, harm.amount);
  diagnose(Diagnosis::kUtilisation, result.load.busiest, result.load.utilisation);
  if (result.load.is_of_cpu) diagnose(Diagnosis::kCpuUtilisation, result.load.busiest, result.load.utilisation);
  diagnose(Diagnosis::kLinkUtilisation, result.load.link, result.load.link_utilisation);
  for (const auto& [group, rate] : result.load.growing) diagnose(Diagnosis::kQueueGrowth, group, rate);
  auto told = result.told.begin();
  for (const Measure& measure : experiment.measures) {
    if (trial.figures.size() < experiment.scalar_measures())
      diagnose(Diagnosis::kLeftOut, measure.text, told->left_out);
    for (const bool counts_failures : {false, true}) add_range(trial, measure, *told, counts_failures);
    if (measure.has_histogram())
      trial.histograms[trial.figures.size()] =
          told->figure && !result.program_failure ? told->buckets : std::vector<HistogramBucket>();
    std::optional<double> figure = (told++)->figure;
    if (result.program_failure) figure.reset();  // it would describe only the beginning of the run
    if (measure.is_quotient) figure = quotient(figure, (told++)->figure);
    trial.figures.push_back(figure);
  }
  add_drift(trial, experiment, result);
  if (experiment.is_judged) add_invariant_states(trial, result);
}

}  // namespace

void apply_limits(const Limits& limits) {
  const rlimit no_core{0, 0};
  ::setrlimit(RLIMIT_CORE, &no_core);
  const auto limit = [](int resource, std::int64_t most, std::int64_t grace) {
    if (most == 0) return;
    const rlimit both{static_cast<rlim_t>(most), static_cast<rlim_t>(most + grace)};
    ::setrlimit(static_cast<decltype(RLIMIT_AS)>(resource), &both);
  };
  limit(RLIMIT_CPU, limits.processor_seconds, 1);
  if (kCanLimitMemory) limit(RLIMIT_AS, limits.memory, 0);
}

RunBody trial_body(const Experiment& experiment, std::size_t level, std::uint64_t seed, const Limits& limits) {
  return [&experiment, level, seed, limits] {
    apply_limits(limits);
    const Scenario& scenario = experiment.levels[level].scenario;
    Outline outline{with_halves(experiment, level, seed), {}};
    std::size_t figure = 0;
    for (const Measure& measure : experiment.measures) {
      if (measure.has_histogram()) outline.histograms.push_back(figure);
      // A later batch can reuse this run for another target.
      if (!measure.is_quotient && &measure < experiment.measures.data() + experiment.scalar_measures())
        outline.bounded.push_back(figure);
      figure += measure.is_quotient ? 2 : 1;
    }
    RunRequest request;
    request.seed = seed;
    request.replays_programs = seed == experiment.seeds[0];
    auto result = experiment.is_judged ? run_judged(experiment, scenario, outline, request)
                                       : run_measured(scenario, outline, request);
    if (result) shorten(*result);
    return result;
  };
}

Trial trial_of(const Experiment& experiment, std::size_t level, std::uint64_t seed,
               const tl::expected<RunResult, RunError>& result) {
  Trial trial;
  trial.level = level;
  trial.seed = seed;
  if (!result) {
    trial.outcome = outcome_of(result.error());
    trial.why = abort_reason(result.error().text);
    return trial;
  }
  if (!experiment.is_judged || scoped_invariants(experiment).empty()) {
    add_result(trial, experiment, *result);
  } else {
    RunResult own = *result;
    trial.diagnoses = take_scoped_states(own, experiment);
    add_result(trial, experiment, own);
  }
  return trial;
}

}  // namespace orrery::experiment
