#include "view/claim/claim.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <utility>

#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/badge.h"
#include "run/expectation_text.h"
#include "run/goals.h"
#include "run/outline.h"
#include "run/run_file/closing.h"
#include "run/run_file/replay.h"
#include "run/run_file/sqlite.h"
#include "run/summary_queries.h"
#include "scenario/expectations/read_sentence.h"
#include "scenario/expectations/warm_up.h"
#include "view/claim/closing_figure.h"
#include "view/claim/damage.h"
#include "view/claim/measure_choice.h"
#include "view/claim/sampler.h"

namespace orrery::scene {

namespace {

// Instant::max() if there is none.
Instant first_fault_of(const run_file::RunFile& file) {
  const auto first = file.events_of(RecordKind::fault_began, kNoName, RecordId{1}, 1);
  return first.empty() ? Instant::max() : first.front().record.time;
}

Claim unmeasured_claim(const run_file::RunFile& file, const Scenario& scenario, const Expectation& figure,
                       bool is_changed) {
  Claim claim{.name = scenario.variant,
              .end = file.reached(),
              .variant = scenario.variant,
              .figure = figure,
              .metric = find_metric(figure.subject),
              .is_changed = is_changed};
  if (!figure.during) claim.figure.warm_up = warm_up_of(*claim.metric, scenario.warm_up);
  for (const Variant& variant : scenario.variants)
    if (variant.id == scenario.variant && !variant.title.empty()) claim.name = variant.title;
  for (const Expectation& told : scenario.result.figures)
    if (claim.foil.empty() && told.variant != scenario.variant) claim.foil = told.variant;
  if (figure.of && !is_same_scope(scenario, figure, figure_named(figure.subject))) claim.scope = figure.of->text();
  // The cost of a fault leaves out that of the start-up, such as the first election.
  const Caption caption = caption_of(*claim.metric);
  if (!figure.during) return claim;
  const bool is_total = caption.aggregation == Aggregation::total && !figure.during->begin.fault.empty();
  const bool is_cost = is_total && caption.better == Better::lower;
  // What every variant does before and after the fault would drown the difference.
  const bool is_work = is_total && caption.better == Better::neither;
  if (caption.aggregation != Aggregation::since && !is_cost && !is_work) return claim;
  claim.begin = view::instantOf(file, figure.during->begin).value_or(Instant::start());
  if (is_work && !is_changed) claim.until = view::instantOf(file, figure.during->end).value_or(Instant::max());
  // An earlier fault, such as one that the user injected, counts too.
  if (const Instant first = first_fault_of(file); (is_cost || is_changed) && first > Instant::start())
    claim.begin = std::min(claim.begin, first);
  return claim;
}

void add_peers(Claim& claim, const run_file::RunFile& file, const Scenario& scenario) {
  constexpr std::size_t kPeersMax = 3;
  for (const Expectation& figure : scenario.result.figures) {
    if (!is_same_metric(figure, claim.figure) || claim.scope.empty() || claim.peers.size() == kPeersMax) continue;
    Claim peer = unmeasured_claim(file, scenario, figure, claim.is_changed);
    if (!peer.scope.empty() && peer.scope != claim.scope &&
        std::ranges::count(claim.peers, peer.scope, &Claim::scope) == 0)
      claim.peers.push_back(std::move(peer));
  }
}

void add_other_harms(Claim& claim, const run_file::RunFile& file, const Scenario& scenario, const RunResult& result) {
  constexpr std::size_t kHarmsMax = 4;
  for (const RunFinding& finding : result.findings) {
    const bool is_of_client = is_of_requests(finding.kind) && finding.counts_requests();
    if (finding.is_minor || finding.series.empty() ||
        !(is_of_client || is_of_data(finding.kind) || is_of_leaders(finding.kind) || finding.kind == Harm::backlog))
      continue;
    const Expectation figure = figure_of_group(is_of_client ? "success_rate" : finding.series, finding.subject);
    const auto is_same = [&](const Claim& known) {
      return is_same_metric(known.figure, figure) && is_same_scope(scenario, known.figure, figure);
    };
    if (!is_same(claim) && std::ranges::none_of(claim.peers, is_same) && claim.peers.size() < kHarmsMax)
      claim.peers.push_back(unmeasured_claim(file, scenario, figure, claim.is_changed));
  }
}

// A short window forgets an outage, and its worst value says nothing of how long that lasted.
void add_since_fault(Claim& claim, const run_file::RunFile& file, const Claim* like) {
  if (claim.metric->name != "success_rate") return;
  const Instant begin = like == nullptr             ? first_fault_of(file)
                        : like->since_fault.empty() ? Instant::start()
                                                    : like->since_fault[0].begin;
  if (begin == Instant::start() || begin == Instant::max()) return;
  Claim since = claim;
  since.begin = begin;
  claim.since_fault.push_back(std::move(since));
}

// A count of the work done hides a little damage, and can rank the faulty variant first.
void prefer_damage(Claim& claim, const run_file::RunFile& file, const Scenario& scenario, const Claim* like) {
  const Caption caption = caption_of(*claim.metric);
  const bool is_fallback = claim.metric->name == "success_rate" &&
                           std::ranges::count(scenario.result.figures, "success_rate", &Expectation::subject) == 0;
  const bool hides_damage = !claim.is_found && !scenario.show.claim && scenario.variants.size() > 1 &&
                            (caption.better == Better::neither || is_fallback);
  if (claim.is_damage || (like != nullptr ? !like->is_damage : !hides_damage)) return;
  for (const Damage& damage : damage_of(file, system_of(scenario.groups[0].values))) {
    if (like != nullptr ? damage.metric != like->metric : damage.count_at(file.last()) == 0) continue;
    claim.metric = damage.metric;
    claim.is_damage = true;
    claim.scope = claim.figure.statistic = "";
    claim.begin = Instant::start();
    claim.trailing.reset();
    claim.bound.reset();
    claim.since_fault.clear();
    claim.closing.reset();
    claim.verdict_ink.reset();
    std::ranges::fill(claim.left_out, 0);
    std::ranges::fill(claim.overdue, 0);
    claim.missing = claim.overdue;
    claim.is_stalled.assign(claim.values.size(), false);
    for (std::size_t i = 0; i < claim.values.size(); ++i)
      claim.values[i] = static_cast<double>(damage.count_at(file.last_until(claim.time_of(i))));
    // The models see a missed change only once a later one of its key arrives. The ledger sees them all.
    for (const RunFinding& finding : claim.findings)
      if (finding.kind == Harm::lost_data && finding.subject == damage.view)
        claim.values.back() = std::max(claim.values.back().value_or(0), finding.amount);
    return;
  }
}

// Of the bounds on the claim's figure: one that is missed, or the first goal, or the first.
std::optional<view::ExpectedBound> bound_of(const Claim& claim, const run_file::RunFile& file, const Scenario& scenario,
                                            const RunResult& result) {
  const Aggregation aggregation = caption_of(*claim.metric).aggregation;
  std::optional<view::ExpectedBound> first;
  for (const Expectation& expectation : scenario.expectations) {
    if (!is_same_metric(expectation, claim.figure) || !is_same_scope(scenario, expectation, claim.figure)) continue;
    const auto found = view::boundOf(file, scenario, expectation);
    if (!found) continue;
    view::ExpectedBound bound = *found;
    if (is_missed(expectation, result)) bound.verdict = Verdict::failed;
    if (aggregation == Aggregation::total && bound.from >= claim.begin) {
      const double before = claim.values[claim.index_at(bound.from)].value_or(0);
      bound.bound = bound.bound.value_or(0) + before;
      if (before > 0) bound.figure += " more";
    } else if (!claim.trailing && bound.from != claim.begin) {
      continue;
    }
    if (bound.verdict) return bound;
    if (!first || (bound.isGoal && !first->isGoal)) first = bound;
  }
  return first;
}

// The ledger counts only when the run ends, so the line has no value from the first case until then.
void plot_ledger_count(Claim& claim) {
  constexpr std::int64_t kSteps = 200;
  claim.is_damage = true;
  claim.step = std::max(Duration::nanoseconds(1), claim.end.since_start() / kSteps);
  double total = 0;
  Instant first = claim.end;
  for (const RunFinding& one : claim.findings) {
    if (!measures_harm(claim.figure, one)) continue;
    total += one.amount;
    if (!one.episodes.empty()) first = std::min(first, one.episodes.front().begin);
  }
  for (std::size_t i = 0; claim.time_of(i) < claim.end; ++i)
    claim.values.push_back(claim.time_of(i) < first ? std::optional(0.0) : std::nullopt);
  claim.values.emplace_back(total);
  claim.left_out = claim.overdue = claim.missing = std::vector(claim.values.size(), 0.0);
  claim.is_stalled.assign(claim.values.size(), false);
}

// A short window has forgotten a fault when the run ends. So such a line ends on its value for the whole run.
class OverallMeasure {
 public:
  OverallMeasure(Claim& line, MetricQuery query, std::size_t node_count, Instant first_fault)
      : line_(line),
        from_(query.window.begin = std::min(first_fault, Instant::at(line.figure.warm_up))),
        metrics_(node_count, {query}) {}

  Sink* sink() { return &metrics_; }
  void close(const RunOutcome& outcome) {
    const std::optional<double> value = metrics_.figure(0);
    if (line_.trailing && value) line_.closing = overall_figure(line_, *value, from_, outcome);
  }

 private:
  Claim& line_;
  Instant from_;
  Metrics metrics_;
};

void judge_line(Claim& line, Light light) {
  const auto is_measured = [&](const RunFinding& one) { return measures_harm(line.figure, one); };
  line.legacy.shows_harm = std::ranges::any_of(line.findings, is_measured);
  if (line.legacy.shows_harm && light != Light::green)
    line.verdict_ink = light == Light::red ? picture::Ink::refusing : picture::Ink::slow;
}

// The claim with its peers, before any of them is measured.
Claim chosen_claim(const run_file::RunFile& file, const Scenario& scenario, const RunResult& result, const Claim* like,
                   const Precedent& precedent) {
  const bool is_found = !has_own_claim(scenario);
  const std::optional<Expectation> of_harm =
      is_found && like == nullptr ? figure_of_harm(scenario, result, precedent) : std::nullopt;
  Claim claim =
      unmeasured_claim(file, scenario, like != nullptr ? like->figure : of_harm.value_or(claimed_figure(scenario)),
                       is_changed(scenario) || precedent.is_change || (like != nullptr && like->is_changed));
  if (of_harm) claim.legacy = {of_harm->subject, of_harm->statistic, of_harm->of ? of_harm->of->group : ""};
  claim.is_found = is_found;
  claim.has_failed = verdict_of(result) == Verdict::failed;
  if (like == nullptr && scenario.variants.size() < 2) add_peers(claim, file, scenario);
  add_since_fault(claim, file, like);
  if (is_found) add_other_harms(claim, file, scenario, result);
  return claim;
}

}  // namespace

std::size_t Claim::index_at(Instant time) const {
  if (time >= end) return values.size() - 1;
  const auto position = static_cast<std::size_t>(std::max(time, Instant::start()).since_start() / step);
  // A violation is shown at its exact time, so the damage must be counted by then.
  const auto violation = std::ranges::lower_bound(violations, time_of(position));
  return position + (violation != violations.end() && *violation <= time ? 1 : 0);
}

Instant Claim::time_of(std::size_t position) const {
  return std::min(end, Instant::at(step * static_cast<std::int64_t>(position)));
}

std::vector<const Claim*> rivals_of(std::span<const Claim> claims, bool by_contrast) {
  std::vector<const Claim*> rivals;
  for (const Claim& other : claims.size() == 1 ? std::span(claims.front().peers) : claims.subspan(1))
    if (other.metric == claims.front().metric && !other.values.empty()) rivals.push_back(&other);
  if (by_contrast)
    std::ranges::stable_sort(rivals, std::greater(), [&](const Claim* rival) {
      const bool is_foil = !rival->variant.empty() && rival->variant == claims.front().foil;
      return std::tuple(contrast_of(claims.front(), *rival, Instant::max()) * (is_foil ? 2.5 : 1), is_foil,
                        rival->values.back().value_or(0));
    });
  return rivals;
}

double contrast_of(const Claim& one, const Claim& other, Instant time) {
  double difference = 0, total = 0;
  for (std::size_t i = 0, last = one.index_at(time); i <= last; ++i) {
    const double own = one.values[i].value_or(0), theirs = other.values[other.index_at(one.time_of(i))].value_or(0);
    difference += std::abs(own - theirs);
    total += std::max(own, theirs);
  }
  return total > 0 ? difference / total : 0;
}

Expectation claimed_figure(const Scenario& scenario) {
  if (scenario.show.claim) return *scenario.show.claim;
  std::vector<Expectation> told = scenario.result.figures;
  std::erase_if(told, [](const Expectation& figure) { return figure.kind != ExpectationKind::metric; });
  std::ranges::stable_sort(told, {}, [&](const Expectation& figure) {
    const bool is_rare =
        !figure.statistic.empty() && caption_of(*find_metric(figure.subject)).aggregation == Aggregation::so_far;
    return std::pair(is_rare,
                     scenario.variants.size() > 1
                         ? 0
                         : -std::ranges::count(scenario.result.figures, figure.subject, &Expectation::subject));
  });
  for (const auto* figures : {&std::as_const(told), &scenario.expectations})
    for (const Expectation& figure : *figures) {
      const bool is_own =
          figure.variant.empty() || figure.variant == scenario.variant || figure.than == scenario.variant;
      if (is_own && figure.kind == ExpectationKind::metric && has_time_series(*find_metric(figure.subject)))
        return figure;
    }
  if (std::ranges::any_of(scenario.groups, [](const Group& group) { return group.kind->has_operations; }))
    return figure_named("success_rate");
  for (const SummaryQuery& summary : summary_queries(scenario)) {
    if (!has_time_series(*summary.query.metric)) continue;
    Expectation figure = figure_named(summary.query.metric->name, summary.query.statistic);
    if (!summary.of.empty()) figure.of.emplace().group = summary.of;
    return figure;
  }
  return figure_named("messages_delivered");
}

tl::expected<Claim, std::string> read_claim(const std::string& run_file, const Claim* like,
                                            const std::function<bool()>& goes_on, const Precedent& precedent) {
  const auto file = run_file::RunFile::open(run_file);
  if (!file) return tl::unexpected(file.error());
  return measure_claim(*file, like, goes_on, precedent);
}

tl::expected<Claim, std::string> measure_claim(const run_file::RunFile& file, const Claim* like,
                                               const std::function<bool()>& goes_on, const Precedent& precedent) try {
  const auto loaded = run_file::scenario_of(file);
  if (!loaded) return tl::unexpected(std::string("this version of Orrery cannot read the run's scenario"));
  const Scenario& scenario = *loaded;
  if (file.info().nodes.empty()) return tl::unexpected(file.path() + ": the run has not started");
  if (like != nullptr && like->metric == nullptr) like = nullptr;
  const RunResult result = file.result().value_or(RunResult());
  Claim claim = chosen_claim(file, scenario, result, like, precedent);

  bool is_wanted = true;
  const std::function<bool()> proceeds = [&] { return is_wanted = is_wanted && (!goes_on || goes_on()); };
  std::vector<std::unique_ptr<Sink>> samplers;
  std::deque<OverallMeasure> overall;
  std::vector<Sink*> sinks;
  const RunOutcome outcome = run_outcome(scenario, result);
  const Light light = badge_of(scenario, result).light;
  const auto measure = [&](Claim& line, const Claim* model) {
    line.findings = result.findings;
    line.is_found = claim.is_found;
    judge_line(line, light);
    if (!has_time_series(*line.metric)) return plot_ledger_count(line);
    MetricQuery query = view::queryOf(scenario, line.figure);
    query.window.begin = line.begin;
    query.window.end = line.until;
    const std::size_t nodes = scenario.placements.size();
    // A measure without a good direction describes a state, so it ends on its latest value.
    if (const Caption caption = caption_of(*line.metric);
        caption.aggregation == Aggregation::trailing && caption.better != Better::neither)
      sinks.push_back(overall.emplace_back(line, query, nodes, first_fault_of(file)).sink());
    sinks.push_back(samplers.emplace_back(make_sampler(line, query, nodes, model, proceeds)).get());
  };
  measure(claim, like);
  for (Claim& peer : claim.peers) measure(peer, peer.metric == claim.metric ? &claim : nullptr);
  for (Claim& since : claim.since_fault) measure(since, nullptr);
  run_file::replay(file, sinks, [&](RecordId) { return proceeds(); });
  if (!is_wanted) return tl::unexpected(std::string("cancelled"));
  // Another variant may lack the nodes; a count of 0 would be a false figure.
  if (measured_nodes(scenario, claim.figure).empty()) std::ranges::fill(claim.values, std::optional<double>());
  claim.legacy.shows_harm |= is_missed(claim.figure, result);
  claim.bound = bound_of(claim, file, scenario, result);
  for (OverallMeasure& one : overall) one.close(outcome);
  prefer_damage(claim, file, scenario, like);
  if (auto told = claim.is_changed ? std::nullopt : told_figure(claim, file, scenario, result))
    claim.closing = std::move(told);
  if (is_of_data(claim.metric->harm) && !claim.trailing && !claim.is_damage)
    for (const auto& violation : file.violations()) claim.violations.push_back(violation.time);
  std::ranges::sort(claim.violations);
  return claim;
} catch (const SqliteError& error) {
  return tl::unexpected(file.path() + ": " + error.what());
}

}  // namespace orrery::scene
