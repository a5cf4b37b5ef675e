#include "presentation/claim/claim.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "core/value_text.h"
#include "findings/text.h"
#include "kit/captions.h"
#include "patterns/registry.h"
#include "presentation/cards/activity.h"
#include "presentation/claim/damage.h"
#include "presentation/claim/sampler.h"
#include "run/expectation_text.h"
#include "run/goals.h"
#include "run/outline.h"
#include "run/summary_queries.h"
#include "run_file/closing.h"
#include "run_file/replay.h"
#include "run_file/sqlite.h"
#include "scenario/expectations/read_sentence.h"
#include "scenario/expectations/warm_up.h"

namespace orrery::scene {

namespace {

Expectation figure_named(std::string_view metric, std::string_view statistic = {}) {
  Expectation figure;
  figure.kind = ExpectationKind::metric;
  figure.subject = metric;
  figure.statistic = statistic;
  return figure;
}

bool is_same_metric(const Expectation& one, const Expectation& other) {
  return one.kind == other.kind && one.subject == other.subject && one.statistic == other.statistic;
}

// The selected nodes whose kind has the metric.
std::vector<NodeId> measured_nodes(const Scenario& scenario, const Expectation& figure) {
  MetricQuery query = gui::queryOf(scenario, figure);
  const MetricFamily& family = family_of(*query.metric);
  std::erase_if(query.nodes, [&](NodeId node) {
    return !family.concerns(
        *std::ranges::find(scenario.groups, scenario.placements[index(node)].group, &Group::name)->kind);
  });
  return query.nodes;
}

bool is_same_scope(const Scenario& scenario, const Expectation& one, const Expectation& other) {
  return measured_nodes(scenario, one) == measured_nodes(scenario, other) &&
         gui::queryOf(scenario, one).operation == gui::queryOf(scenario, other).operation;
}

Claim unmeasured_claim(const run_file::RunFile& file, const Scenario& scenario, const Expectation& figure) {
  Claim claim{.name = scenario.variant,
              .end = file.reached(),
              .variant = scenario.variant,
              .figure = figure,
              .metric = find_metric(figure.subject)};
  if (!figure.during) claim.figure.warm_up = warm_up_of(*claim.metric, scenario.warm_up);
  for (const Variant& variant : scenario.variants)
    if (variant.id == scenario.variant && !variant.title.empty()) claim.name = variant.title;
  for (const Expectation& told : scenario.result.figures)
    if (claim.foil.empty() && told.variant != scenario.variant) claim.foil = told.variant;
  if (figure.of && !is_same_scope(scenario, figure, figure_named(figure.subject))) claim.scope = figure.of->text();
  // The cost of a fault leaves out that of the start-up, such as the first election.
  const Caption caption = caption_of(*claim.metric);
  const bool is_cost = caption.aggregation == Aggregation::total && caption.better == Better::lower;
  if (figure.during &&
      (caption.aggregation == Aggregation::since || (is_cost && !figure.during->begin.fault.empty()))) {
    claim.begin = gui::instantOf(file, figure.during->begin).value_or(Instant::start());
    // An earlier fault, such as one that the user injected, counts too.
    for (const run_file::Event& first : file.events_of(RecordKind::fault_began, kNoName, RecordId{1}, is_cost ? 1 : 0))
      if (first.record.time > Instant::start()) claim.begin = std::min(claim.begin, first.record.time);
  } else if (figure.during && !figure.during->begin.fault.empty() && caption.aggregation == Aggregation::total &&
             caption.better == Better::neither) {
    // What every variant does before and after the fault would drown the difference.
    claim.begin = gui::instantOf(file, figure.during->begin).value_or(Instant::start());
    claim.until = gui::instantOf(file, figure.during->end).value_or(Instant::max());
  }
  return claim;
}

void add_peers(Claim& claim, const run_file::RunFile& file, const Scenario& scenario) {
  constexpr std::size_t kPeersMax = 3;
  for (const Expectation& figure : scenario.result.figures) {
    if (!is_same_metric(figure, claim.figure) || claim.scope.empty() || claim.peers.size() == kPeersMax) continue;
    Claim peer = unmeasured_claim(file, scenario, figure);
    if (!peer.scope.empty() && peer.scope != claim.scope &&
        std::ranges::count(claim.peers, peer.scope, &Claim::scope) == 0)
      claim.peers.push_back(std::move(peer));
  }
}

Expectation figure_of_group(std::string_view metric, const std::string& group) {
  // Only the maximum of a lag shows a message that still waits.
  const Metric& declared = *find_metric(metric);
  const std::string_view statistic = declared.harm == Harm::backlog ? "max" : "p99";
  Expectation figure = figure_named(metric, declared.form == MetricForm::histogram ? statistic : "");
  figure.of.emplace().group = group;
  return figure;
}

bool is_missed(const Expectation& expectation, const RunResult& result) {
  return std::ranges::any_of(result.expectations, [&](const ExpectationFinding& one) {
    return one.line == expectation.line && one.claim == claim_text(expectation) &&
           one.finding.verdict == Verdict::failed;
  });
}

// A missed bound, or else the most severe finding that a metric shows over time.
Expectation found_figure(const Scenario& scenario, const RunResult& result) {
  for (const Expectation& one : scenario.expectations)
    if (one.kind == ExpectationKind::metric && has_time_series(*find_metric(one.subject)) && is_missed(one, result))
      return one;
  // A stray case of damage is a step, not a curve. The header shows it beside the curve of another harm.
  constexpr double kStray = 3;
  std::vector<RunFinding> findings = result.findings;
  std::ranges::stable_sort(findings, {}, [](const RunFinding& one) {
    return std::pair(one.is_minor, one.kind == Harm::repeated_data && one.amount <= kStray);
  });
  for (const RunFinding& finding : findings) {
    // A success rate would hide that many answers are substitutes.
    const bool is_degraded = is_absorbed(finding) && !finding.series.empty() &&
                             find_metric(finding.series)->unit == MetricUnit::percent &&
                             finding.amount >= kNoticeableShare;
    if (!(is_notable(finding) || is_degraded) || finding.series.empty()) continue;
    Expectation figure = figure_of_group(finding.series, finding.subject);
    // The builder edits the scenario's own bound on the timeline, and writes a new one without a needless group.
    for (const Expectation& one : scenario.expectations)
      if (is_same_metric(one, figure) && is_same_scope(scenario, one, figure)) return one;
    if (is_same_scope(scenario, figure, figure_named(finding.series))) figure.of.reset();
    return figure;
  }
  return claimed_figure(scenario);
}

void add_other_harms(Claim& claim, const run_file::RunFile& file, const Scenario& scenario, const RunResult& result) {
  constexpr std::size_t kHarmsMax = 4;
  for (const RunFinding& finding : result.findings) {
    const bool is_of_client = is_of_requests(finding.kind) && finding.counts_requests();
    if (finding.is_minor || finding.series.empty() ||
        !(is_of_client || is_of_data(finding.kind) || finding.kind == Harm::backlog))
      continue;
    const Expectation figure = figure_of_group(is_of_client ? "success_rate" : finding.series, finding.subject);
    const auto is_same = [&](const Claim& known) {
      return is_same_metric(known.figure, figure) && is_same_scope(scenario, known.figure, figure);
    };
    if (!is_same(claim) && std::ranges::none_of(claim.peers, is_same) && claim.peers.size() < kHarmsMax)
      claim.peers.push_back(unmeasured_claim(file, scenario, figure));
  }
}

// A short window forgets an outage, and its worst value says nothing of how long that lasted.
void add_since_fault(Claim& claim, const run_file::RunFile& file, const Claim* like) {
  if (claim.metric->name != "success_rate") return;
  Instant begin = like != nullptr && !like->since_fault.empty() ? like->since_fault[0].begin : Instant::start();
  if (like == nullptr)
    for (const run_file::Event& first : file.events_of(RecordKind::fault_began, kNoName, RecordId{1}, 1))
      begin = first.record.time;
  if (begin == Instant::start()) return;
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
  if (like != nullptr ? !like->is_damage : !hides_damage) return;
  for (const Damage& damage : damage_of(file, system_of(scenario.groups[0].values))) {
    if (like != nullptr ? damage.metric != like->metric : damage.count_at(file.last()) == 0) continue;
    claim.metric = damage.metric;
    claim.is_damage = true;
    claim.scope = claim.figure.statistic = "";
    claim.begin = Instant::start();
    claim.trailing.reset();
    claim.bound.reset();
    claim.since_fault.clear();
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
std::optional<gui::ExpectedBound> bound_of(const Claim& claim, const run_file::RunFile& file, const Scenario& scenario,
                                           const RunResult& result) {
  const Aggregation aggregation = caption_of(*claim.metric).aggregation;
  std::optional<gui::ExpectedBound> first;
  for (const Expectation& expectation : scenario.expectations) {
    if (!is_same_metric(expectation, claim.figure) || !is_same_scope(scenario, expectation, claim.figure)) continue;
    const auto found = gui::boundOf(file, scenario, expectation);
    if (!found) continue;
    gui::ExpectedBound bound = *found;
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

picture::Ink ink_of_value(const Claim& claim, double value, Instant time) {
  using picture::Ink;
  const Caption caption = caption_of(*claim.metric);
  const bool is_success = caption.better == Better::higher && claim.metric->unit == MetricUnit::percent;
  if ((is_success && value < 0.95) || (caption.better == Better::zero && value > 0) ||
      (caption.better == Better::higher && claim.trailing && value == 0 && time > Instant::start() + *claim.trailing))
    return Ink::refusing;
  if (const auto& expected = claim.bound; expected && expected->isGoal) {
    const double limit = expected->bound.value_or(0);
    const bool is_met = caption.better == Better::higher ? is_at_least(value, limit) : is_at_most(value, limit);
    const Instant begin = std::max(Instant::start(), time - claim.trailing.value_or(Duration()));
    // Only a total or a maximum that is too high cannot be made up for in the rest of the bound's window.
    const bool is_decided = caption.better != Better::higher &&
                            (caption.aggregation == Aggregation::total || claim.figure.statistic == "max");
    if (begin >= expected->from && time <= expected->to)
      return is_met ? Ink::good : is_decided ? Ink::refusing : Ink::serving;
  }
  return is_success && value >= 0.99 ? Ink::good : Ink::serving;
}

std::string moment_text(Instant time) {
  return short_figure(MetricUnit::duration, static_cast<double>(time.nanoseconds()));
}

// The first figure of `result` with the claim's metric. Its period need not be that of the claim's last value.
std::optional<Reading> told_reading(const Claim& claim, const run_file::RunFile& file, const Scenario& scenario,
                                    const RunResult& result) {
  std::vector<Expectation> figures = scenario.result.figures;
  const auto is_foreign = [&](const Expectation& one) {
    return !one.variant.empty() && one.variant != scenario.variant;
  };
  if (result.told.size() != figures.size()) std::erase_if(figures, is_foreign);
  if (result.told.size() != figures.size() || claim.is_damage || result.end < result.planned_end) return std::nullopt;
  for (std::size_t i = 0; i < figures.size(); ++i) {
    const Expectation& figure = figures[i];
    const std::optional<double> value = result.told[i].figure;
    if (is_foreign(figure) || !value || !is_same_metric(figure, claim.figure) ||
        !is_same_scope(scenario, figure, claim.figure))
      continue;
    const auto bound = [&](const InstantExpression& one) {
      return moment_text(std::min(claim.end, gui::instantOf(file, one).value_or(claim.end)));
    };
    const std::string period =
        figure.during ? fmt::format("(from {} to {})", bound(figure.during->begin), bound(figure.during->end))
        : claim.figure.warm_up > Duration() ? "(after the warm-up)"
                                            : "(whole run)";
    const MetricUnit unit = claim.metric->unit;
    const bool is_accepted = figure.subject == "success_rate" && *value > 1 - accepted_failures(scenario);
    return Reading{unit == MetricUnit::percent ? spoken_figure(unit, *value) : short_figure(unit, *value),
                   caption_text(*claim.metric, figure.statistic, claim.scope, value == 1.0) + " " + period,
                   is_accepted ? picture::Ink::good : ink_of_value(claim, *value, claim.end), claim.metric->help,
                   period};
  }
  return std::nullopt;
}

}  // namespace

std::optional<double> Claim::shown(std::size_t position) const {
  const std::optional<double> value = values[position];
  if (metric->unit != MetricUnit::percent) return value;
  if (is_stalled[position]) return 0.0;
  // An author's figure may include requests that are slow by design, such as those that end in a fallback.
  constexpr double kStall = 0.2;
  const bool counts_overdue = metric->caption.better == Better::higher && (is_found || overdue[position] >= kStall);
  return value && counts_overdue ? *value * (1 - missing[position]) : value;
}

bool Claim::is_troubled(Instant time) const {
  return std::ranges::any_of(findings, [&](const RunFinding& one) {
    if (is_of_requests(one.kind)) return one.episode_at(time, activity_window(end)) != nullptr;
    return one.kind <= Harm::repeated_data && !one.is_minor &&
           time >= (one.episodes.empty() ? end : one.episodes.front().begin);
  });
}

std::size_t Claim::index_at(Instant time) const {
  return time >= end ? values.size() - 1
                     : static_cast<std::size_t>(std::max(time, Instant::start()).since_start() / step);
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
                                            const std::function<bool()>& goes_on) {
  const auto file = run_file::RunFile::open(run_file);
  if (!file) return tl::unexpected(file.error());
  return measure_claim(*file, like, goes_on);
}

tl::expected<Claim, std::string> measure_claim(const run_file::RunFile& file, const Claim* like,
                                               const std::function<bool()>& goes_on) try {
  const auto loaded = run_file::scenario_of(file);
  if (!loaded) return tl::unexpected(std::string("this version of Orrery cannot read the run's scenario"));
  const Scenario& scenario = *loaded;
  if (file.info().nodes.empty()) return tl::unexpected(file.path() + ": the run has not started");
  if (like != nullptr && like->metric == nullptr) like = nullptr;
  const RunResult result = without_demonstrations(scenario, file.result().value_or(RunResult()));
  const bool is_found = !has_own_claim(scenario);
  Claim claim = unmeasured_claim(file, scenario,
                                 like != nullptr ? like->figure
                                 : is_found      ? found_figure(scenario, result)
                                                 : claimed_figure(scenario));
  claim.has_failed = verdict_of(result) == Verdict::failed;
  if (like == nullptr && scenario.variants.size() < 2) add_peers(claim, file, scenario);
  add_since_fault(claim, file, like);
  if (is_found) add_other_harms(claim, file, scenario, result);

  bool is_wanted = true;
  const std::function<bool()> proceeds = [&] { return is_wanted = is_wanted && (!goes_on || goes_on()); };
  std::vector<std::unique_ptr<Sink>> samplers;
  std::vector<Sink*> sinks;
  const auto measure = [&](Claim& line, const Claim* model) {
    line.findings = result.findings;
    line.is_found = is_found;
    MetricQuery query = gui::queryOf(scenario, line.figure);
    query.window.begin = line.begin;
    query.window.end = line.until;
    sinks.push_back(
        samplers.emplace_back(make_sampler(line, query, scenario.placements.size(), model, proceeds)).get());
  };
  measure(claim, like);
  for (Claim& peer : claim.peers) measure(peer, peer.metric == claim.metric ? &claim : nullptr);
  for (Claim& since : claim.since_fault) measure(since, nullptr);
  run_file::replay(file, sinks, [&](RecordId) { return proceeds(); });
  if (!is_wanted) return tl::unexpected(std::string("cancelled"));
  // Another variant may lack the nodes; a count of 0 would be a false figure.
  if (measured_nodes(scenario, claim.figure).empty()) std::ranges::fill(claim.values, std::optional<double>());
  claim.bound = bound_of(claim, file, scenario, result);
  prefer_damage(claim, file, scenario, like);
  claim.told = told_reading(claim, file, scenario, result);
  return claim;
} catch (const SqliteError& error) {
  return tl::unexpected(file.path() + ": " + error.what());
}

Reading reading_at(const Claim& claim, Instant time, bool names_scope) {
  if (claim.values.empty()) return {};
  const std::size_t position = claim.index_at(time);
  const std::optional<double> value = claim.shown(position);
  const Caption declared = caption_of(*claim.metric);
  std::string period = declared.aggregation == Aggregation::level || (declared.aggregation == Aggregation::total &&
                                                                      claim.metric->unit == MetricUnit::duration)
                           ? ""
                           : " so far";
  if (claim.begin > Instant::start())
    period = fmt::format(" (from {} {})", moment_text(claim.begin),
                         claim.until < claim.end ? "to " + moment_text(claim.until) : "on");
  if (claim.trailing) period = fmt::format(" (last {})", exact_text(*claim.trailing));
  // A lost message shows only when a later one overtakes it.
  if (claim.metric->harm == Harm::lost_data && claim.is_found && time < claim.end) period = " (detected so far)";
  if (claim.is_stalled[position])
    return {claim.metric->unit == MetricUnit::percent ? "0%" : "none",
            fmt::format("of the requests{}{} {}{}", claim.scope.empty() ? "" : " from ", claim.scope,
                        claim.overdue[position] == 1 || claim.metric->name == "success_rate"
                            ? "complete, all are still waiting"
                            : "succeed",
                        period),
            picture::Ink::refusing};
  const std::string caption =
      caption_text(*claim.metric, claim.figure.statistic, names_scope ? claim.scope : "", value == 1.0);
  if (time < claim.begin && claim.begin == Instant::at(claim.figure.warm_up))
    return {"–", fmt::format("{} (warm-up until {})", caption, moment_text(claim.begin))};
  if (!value && claim.is_found && claim.metric->name == "lag_time")
    return {"0", fmt::format("new messages processed{}{}{}", claim.scope.empty() ? "" : " by ", claim.scope, period)};
  // The headline dates damage in hindsight, before its metric can count it.
  const auto has_begun = [&](const RunFinding& one) {
    return one.series == claim.metric->name && is_of_data(one.kind) && one.resolution == Duration() &&
           !one.episodes.empty() && one.episodes.front().begin <= time;
  };
  if (claim.is_found && value == 0.0 && std::ranges::any_of(claim.findings, has_begun))
    return {"–", caption + " (not yet counted)", picture::Ink::refusing};
  if (!value) return {"–", caption + (claim.trailing ? " (no recent sample)" : " (no sample yet)")};
  constexpr double kNotable = 0.05;
  Reading reading{short_figure(claim.metric->unit, *value), caption, ink_of_value(claim, *value, time),
                  claim.metric->help};
  const double failed = claim.left_out[position], overdue = claim.overdue[position];
  if (claim.is_found && value != claim.values[position]) reading.caption += " in time";
  if (failed >= kNotable)
    reading.caption += fmt::format(", but {} fail", short_figure(MetricUnit::percent, failed));
  else if ((overdue >= kNotable && *value > 0) || value != claim.values[position])
    reading.caption += value == claim.values[position] ? ", some are slow"
                       : claim.values[position] == 1.0 ? ", the others are slow"
                                                       : ", the others fail or are slow";
  reading.caption += period;
  if (!period.empty()) reading.period = period.substr(1);
  if (reading.ink == picture::Ink::good && claim.is_troubled(time)) reading.ink = picture::Ink::serving;
  if (failed >= kNotable || (overdue >= kNotable && claim.is_found) || (claim.has_failed && time >= claim.end))
    reading.ink = picture::Ink::refusing;
  return reading;
}

}  // namespace orrery::scene
