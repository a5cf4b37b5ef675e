#include "study/experiment/tuning/tuner.h"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "base/output/interrupt.h"
#include "study/experiment/analysis/invariant_runs.h"
#include "study/experiment/analysis/run_verdicts.h"
#include "study/experiment/tuning/objectives.h"
#include "study/experiment/tuning/optimiser.h"

namespace orrery::experiment {

namespace {

constexpr const char* kSearchInterrupted =
    "orrery batch: interrupted; completed runs are saved; repeat the command to resume\n";

// The start of a range without any of the fresh seeds. It stays the same if those are extended from 1..N.
std::uint64_t first_search_seed(const Seeds& fresh) {
  std::uint64_t first = kMaxSeeds + (fresh[0] - 1) % kMaxSeeds * tuning::kMaxSearchSeeds + 1;
  for (const SeedRange& range : fresh.ranges())
    if (range.first < first + tuning::kMaxSearchSeeds && range.last >= first) first = range.last + 1;
  return first;
}

// The first message of a diagnostic, without its place.
std::string invalidity_reason(const std::string& error) {
  constexpr std::string_view kLabel = "error: ";
  const std::string line = error.substr(0, error.find('\n'));
  const std::size_t label = line.find(kLabel);
  return label == std::string::npos ? line : line.substr(label + kLabel.size());
}

// Reads one stored run.
class RunScorer {
 public:
  RunScorer(const Experiment& wave, const Store& store, std::size_t level, std::uint64_t seed)
      : wave_(wave), store_(store), level_(level), seed_(seed, seed), diagnoses_(store.diagnoses(level, seed_)) {}

  // A violation that the scenario expects counts only if the target names its invariant.
  bool has_violation() const {
    const auto is_violated = [&](const Condition& condition) {
      return condition.is_of_invariants() &&
             invariants_verdict(tally_invariants(diagnoses_), condition.invariants) == Verdict::failed;
    };
    return std::ranges::count(diagnoses_, Diagnosis::kViolations, &Diagnosis::kind) > 0 ||
           std::ranges::any_of(wave_.target, is_violated);
  }

  bool is_damaged() const { return has_violation() || unaccepted_damage(diagnoses_).runs > 0; }

  tuning::Score score() const {
    tuning::Score score;
    for (std::size_t i = 0; i < wave_.tuning.objectives.size(); ++i) {
      const Objective& objective = wave_.tuning.objectives[i];
      score.losses[i] = objective.loss(objective.measure ? figure(*objective.measure) : objective.costs[level_]);
    }
    for (const Condition& condition : wave_.target) {
      if (condition.is_of_invariants()) continue;
      const Measure& measure = wave_.measures[condition.measure];
      const FigureRange omitted{
          diagnosed(condition.counts_failures ? Diagnosis::kFailuresLow : Diagnosis::kUnansweredLow, measure),
          diagnosed(condition.counts_failures ? Diagnosis::kFailuresHigh : Diagnosis::kUnansweredHigh, measure)};
      std::ranges::copy(excesses_of(condition, measure.unit, figure(condition.measure), omitted,
                                    diagnosed(Diagnosis::kLeftOut, measure)),
                        std::back_inserter(score.excesses));
    }
    const auto is_finite = [](double value) { return std::isfinite(value); };
    score.is_usable =
        !is_damaged() && std::ranges::all_of(score.losses, is_finite) && std::ranges::all_of(score.excesses, is_finite);
    return score;
  }

 private:
  double figure(std::size_t measure) const {
    const std::vector<SeedFigure> figures = store_.figures(level_, measure, seed_);
    return figures.empty() ? NAN : figures.front().figure;
  }

  double diagnosed(std::string_view kind, const Measure& measure) const {
    const auto found = std::ranges::find_if(
        diagnoses_, [&](const Diagnosis& one) { return one.kind == kind && one.subject == measure.text; });
    return found == diagnoses_.end() ? 0 : found->value;
  }

  const Experiment& wave_;
  const Store& store_;
  const std::size_t level_;
  const Seeds seed_;
  const std::vector<Diagnosis> diagnoses_;
};

class Tuner {
 public:
  Tuner(const Question& question, const WaveRunner& run, Standings& standings)
      : question_(question), run_(run), standings_(standings), first_seed_(first_search_seed(question.seeds)) {}

  tl::expected<Experiment, std::string> run() {
    const auto shortlist =
        tuning::optimise({space_of(question_.vary), question_.objectives.size(),
                          static_cast<std::size_t>(question_.budget.value_or(kDefaultBudget)),
                          static_cast<std::size_t>(question_.seeds.count()), question_.seeds[0]},
                         {std::bind_front(&Tuner::is_valid, this), std::bind_front(&Tuner::run_wave, this)});
    if (!shortlist) return tl::unexpected(shortlist.error());
    if (output::is_interrupted()) return tl::unexpected<std::string>(kSearchInterrupted);
    if (shortlist->finalists.empty())
      return tl::unexpected(fmt::format("orrery batch: all {} combinations that were tried are invalid, such as: {}\n",
                                        tried_.size(), tried_.begin()->second.error));
    auto confirmation = plan_unchanged(shortlist->finalists, question_.seeds.prefix(shortlist->fresh_seeds));
    if (confirmation)
      for (const auto& [point, level] : tried_) confirmation->tuning.tried.push_back(level);
    return confirmation;
  }

 private:
  tl::expected<Experiment, std::string> plan_points(const std::vector<tuning::Point>& points, Seeds seeds) const {
    Question question = question_;
    question.points = points;
    question.seeds = std::move(seeds);
    return plan(question);
  }

  // Each wave reads the files again, but its runs are compared with those of the earlier waves.
  tl::expected<Experiment, std::string> plan_unchanged(const std::vector<tuning::Point>& points, Seeds seeds) {
    auto experiment = plan_points(points, std::move(seeds));
    if (!experiment) return experiment;
    for (const Level& level : experiment->levels) {
      std::map<std::string, std::string> files{{level.scenario.name, level.scenario.source}};
      for (const InputFile& input : level.inputs) files.emplace(input.path.string(), input.digest);
      for (const auto& [name, content] : files)
        if (files_.try_emplace(name, content).first->second != content)
          return tl::unexpected(fmt::format("orrery batch: {} changed during the search; repeat the command\n", name));
    }
    return experiment;
  }

  bool is_valid(const tuning::Point& point) {
    if (output::is_interrupted()) return false;
    const auto planned = plan_points({point}, {});
    Experiment named;
    if (!planned) static_cast<void>(add_levels(named, question_.vary, {point}));
    tried_[point] = planned ? TriedLevel{planned->levels.front().name}
                            : TriedLevel{named.levels.at(0).name, invalidity_reason(planned.error())};
    return planned.has_value();
  }

  tl::expected<tuning::Scores, std::string> run_wave(const std::vector<tuning::Point>& points, std::size_t begin,
                                                     std::size_t end) {
    auto wave = plan_unchanged(points, {first_seed_ + begin, first_seed_ + end - 1});
    if (!wave) return tl::unexpected(wave.error());
    wave->precision.reset();
    const auto store = run_(*wave);
    if (!store) return tl::unexpected(store.error());
    tuning::Scores scores(points.size());
    for (std::size_t level = 0; level < points.size(); ++level)
      for (const KeptRun& run : store->runs(level, wave->seeds)) {
        const RunScorer scorer(*wave, *store, level, run.seed);
        const bool is_aborted = !has_ended(run.outcome);
        scores[level].push_back(is_aborted ? tuning::Score{.is_usable = false} : scorer.score());
        TriedLevel& tried = tried_[points[level]];
        ++tried.runs;
        tried.aborted += is_aborted;
        tried.violations += scorer.has_violation();
        tried.damaged += scorer.is_damaged() && !scorer.has_violation();
        if (is_aborted || scorer.is_damaged()) tried.error = fmt::format("seed {}: {}", run.seed, run.why);
      }
    standings_.add(*wave, *store, scores);
    if (output::is_interrupted()) return tl::unexpected<std::string>(kSearchInterrupted);
    return scores;
  }

  const Question& question_;
  const WaveRunner& run_;
  Standings& standings_;
  const std::uint64_t first_seed_;
  std::map<tuning::Point, TriedLevel> tried_;
  std::map<std::string, std::string> files_;  // the text or digest of each input, by its name
};

}  // namespace

tl::expected<Experiment, std::string> tune(Question question, const WaveRunner& run, Standings& standings) {
  const auto example = plan(question);
  auto factors = example ? varied_factors(question) : tl::unexpected(example.error());
  if (!factors) return tl::unexpected(factors.error());
  question.vary = *std::move(factors);
  // The notes are about the user's seeds, not about those of a wave.
  const WaveRunner run_with_notes = [&](Experiment& wave) {
    wave.notes = example->notes;
    return run(wave);
  };
  return Tuner(question, run_with_notes, standings).run();
}

}  // namespace orrery::experiment
