#include "study/experiment/analysis/drift.h"

#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "engine/faults/fault_times.h"
#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/report_end.h"
#include "study/experiment/analysis/summary.h"

namespace orrery::experiment {

namespace {

constexpr std::string_view kDriftKind = "drift", kWarmUpKind = "warm_up";  // of a Diagnosis

// The figure's period, unless a fault defines it or changes the system during it: such a change is intended.
std::optional<Window> undisturbed_period(const Scenario& scenario, const Expectation& figure, std::uint64_t seed) {
  Window period{Instant::at(figure.warm_up), Instant::at(scenario.run_for)};
  if (const auto& during = figure.during) {
    if (!during->begin.fault.empty() || !during->end.fault.empty()) return std::nullopt;
    period = {Instant::at(during->begin.offset), Instant::at(during->end.offset)};
  }
  const auto times = resolve_times(scenario.faults, seed);
  if (scenario.nemesis || !times) return std::nullopt;
  // A period that `during` begins with a change shows the reaction to it, unless the run has no earlier state.
  const auto is_inside = [&](Instant time) {
    const bool begins_period = figure.during && time == period.begin && time > Instant::start();
    return begins_period || (period.begin < time && time < period.end);
  };
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    const auto& [strike, end] = times->of(i);
    const bool repeats = scenario.faults[i].schedule.kind == FaultSchedule::Kind::every;
    if (scenario.faults[i].is_enabled && (repeats || is_inside(strike) || is_inside(end.value_or(strike))))
      return std::nullopt;
  }
  return period;
}

struct Halves {
  std::vector<std::size_t> measures;  // that are checked
  std::vector<Expectation> figures;   // both halves of each figure of those measures
};

Halves halves_of(const Experiment& experiment, const Scenario& scenario, std::uint64_t seed) {
  Halves halves;
  for (std::size_t measure = 0, next = 0; measure < experiment.scalar_measures(); ++measure) {
    const std::size_t count = experiment.measures[measure].is_quotient ? 2 : 1, before = halves.figures.size();
    for (const Expectation& figure : std::span(scenario.result.figures).subspan(next, count)) {
      const Metric& metric = *find_metric(figure.subject);
      const Aggregation aggregation = caption_of(metric).aggregation;
      const bool has_steady_state = aggregation == Aggregation::total ? count == 2 : aggregation != Aggregation::since;
      const auto period = undisturbed_period(scenario, figure, seed);
      if (!period || metric.is_final || !has_steady_state) break;
      const Duration half = (period->end - period->begin) / 2;
      for (const Duration begin : {period->begin.since_start(), period->begin.since_start() + half})
        halves.figures.emplace_back(figure).during = WindowExpression{{{}, false, begin}, {{}, false, begin + half}};
    }
    next += count;
    if (halves.figures.size() == before + 2 * count)
      halves.measures.push_back(measure);
    else
      halves.figures.resize(before);
  }
  return halves;
}

}  // namespace

Sentence with_halves(const Experiment& experiment, std::size_t level, std::uint64_t seed) {
  const Scenario& scenario = experiment.levels[level].scenario;
  Sentence sentence = scenario.result;
  std::ranges::move(halves_of(experiment, scenario, seed).figures, std::back_inserter(sentence.figures));
  sentence.texts.resize(sentence.figures.size() + 1);
  return sentence;
}

void add_drift(Trial& trial, const Experiment& experiment, const RunResult& result) {
  if (result.warm_up > Duration())
    trial.diagnoses.push_back({std::string(kWarmUpKind), "", static_cast<double>(result.warm_up.nanoseconds())});
  const Scenario& scenario = experiment.levels[trial.level].scenario;
  std::size_t position = scenario.result.figures.size();
  const auto next = [&] { return result.told.at(position++).figure.value_or(NAN); };
  for (const std::size_t measure : halves_of(experiment, scenario, trial.seed).measures) {
    double first = next(), second = next();
    if (experiment.measures[measure].is_quotient) {
      first /= next();
      second /= next();
    }
    if (std::isfinite(second - first))
      trial.diagnoses.push_back({std::string(kDriftKind), experiment.measures[measure].text, second - first});
  }
}

Steadiness steadiness_of(const Experiment& experiment, const Summary& summary, std::size_t level,
                         std::span<const Diagnosis> diagnoses) {
  constexpr double kFalseAlarms = 0.01;  // for the whole report
  // With enough seeds, any trace of the start is significant.
  constexpr double kNotableShare = 0.05, kNotablePoints = 0.01;
  const auto tests = static_cast<double>(experiment.levels.size() * experiment.scalar_measures());
  Steadiness found;
  std::map<std::string_view, std::vector<double>> changes;
  for (const Diagnosis& one : diagnoses) {
    if (one.kind == kWarmUpKind) found.warm_up = Duration::nanoseconds(std::llround(one.value));
    if (one.kind == kDriftKind) changes[one.subject].push_back(one.value);
  }
  for (std::size_t measure = 0; measure < experiment.scalar_measures(); ++measure) {
    const std::vector<double>& sample = changes[experiment.measures[measure].text];
    if (sample.empty()) continue;
    const auto [change, interval] = mean_of(sample, 1 - kFalseAlarms / tests);
    double notable = kNotableShare * summary.figures[measure][level].finite_mean.value;
    if (experiment.measures[measure].unit == MetricUnit::percent) notable = std::min(notable, kNotablePoints);
    if (interval && !interval->contains(0) && std::fabs(change) > notable)
      found.drifts.push_back({measure, change, *interval});
  }
  return found;
}

std::string with_steadiness(std::string text, const Experiment& experiment, std::span<const Steadiness> levels) {
  const auto say = [&](const std::string& sentence) { text += (text.empty() ? "" : " ") + sentence; };
  std::set<Duration> warm_ups;
  std::multimap<double, std::pair<std::size_t, Steadiness::Drift>, std::greater<>> drifts;  // by size, with the level
  for (std::size_t level = 0; level < levels.size(); ++level) {
    warm_ups.insert(levels[level].warm_up);
    for (const Steadiness::Drift& drift : levels[level].drifts)
      drifts.insert({std::fabs(drift.change), {level, drift}});
  }
  std::map<std::size_t, std::vector<std::string>> changes;  // by measure
  for (const auto& [size, found] : drifts) {
    const auto& [level, drift] = found;
    changes[drift.measure].push_back(mean_text(experiment.measures[drift.measure].unit, drift.change, true) +
                                     (levels.size() > 1 ? " at " + experiment.levels[level].label() : ""));
  }
  if (const std::string excluded = warm_up_text(warm_ups); !excluded.empty()) say("Warm-up: " + excluded + ".");
  constexpr std::size_t kNamed = 3;
  for (const auto& [measure, all] : changes)
    say(fmt::format("Still drifting: {} changes between the halves of its period by {}{}.",
                    experiment.measures[measure].name,
                    fmt::join(std::span(all).first(std::min(kNamed, all.size())), "; "),
                    all.size() > kNamed ? fmt::format(", and at {} more", all.size() - kNamed) : ""));
  if (!changes.empty()) say("If the system has a steady state, increase warm_up and run_for to reach it.");
  return text;
}

}  // namespace orrery::experiment
