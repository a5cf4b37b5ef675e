#include "study/explain/reruns.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/findings/text.h"
#include "run/run.h"
#include "study/explain/inquiry.h"
#include "study/moves/figures.h"

namespace orrery::explain {

namespace {

std::string key_of(const Rerun& rerun) { return fmt::format("{} {}", rerun.seed_offset, option_of(rerun.overrides)); }

Finding check_in(const RunFinding& missed, const RunResult& result) {
  Finding worst;
  for (const ExpectationFinding& one : result.expectations)
    if (one.claim == missed.evidence && (worst.figure.empty() || one.finding.verdict != Verdict::held))
      worst = one.finding;
  return worst;
}

MetricUnit unit_of(const RunFinding& finding) {
  const bool is_count =
      finding.kind == Harm::violation || finding.kind == Harm::unavailable || !finding.profile.empty();
  return is_count ? MetricUnit::count : find_metric(finding.evidence)->unit;
}

// The time without one leader, less the episodes that lie outside the period of `part`.
double outage_in_period(const RunFinding& part, std::span<const RunFinding> all) {
  double amount = whole_harm(part, all).amount;
  for (const RunFinding& one : all)
    for (const Episode& episode : one.episodes)
      if (one.is_same_harm(part) && (episode.last <= part.from || episode.begin >= part.until))
        amount -= static_cast<double>(episode.longest.nanoseconds());
  return amount;
}

std::string outcome_text(const Inquiry& inquiry, const RunResult& result) {
  const RunFinding& finding = inquiry.finding;
  if (finding.kind == Harm::missed_expectation) {
    const Finding check = check_in(finding, result);
    return fmt::format("{}, {}", verdict_text(check.verdict), check.figure);
  }
  const double amount = amount_in(inquiry, &result);
  if (!is_measured(inquiry, result)) return "not measured";
  const MetricUnit unit = unit_of(finding);
  const std::string now = short_figure(unit, amount), before = short_figure(unit, inquiry.amount);
  const std::string fate = finding.kind == Harm::lost_data                                      ? " lost"
                           : finding.kind == Harm::repeated_data                                ? " repeated"
                           : finding.kind == Harm::overdue_requests                             ? " slow"
                           : finding.kind == Harm::failed_requests && finding.counts_requests() ? " failed"
                                                                                                : "";
  std::string text = amount == 0     ? "none" + fate
                     : now == before ? "still " + now + fate
                                     : now + fate + " instead of " + before;
  if (finding.kind == Harm::high_latency) return text + " (p90 latency in this period)";
  if (finding.part > 0 && !finding.profile.empty()) return text + " in this incident";
  return finding.covers(Instant::start()) && finding.covers(result.end) ? text : text + " in this period";
}

}  // namespace

bool is_within(std::string_view path, std::string_view section) {
  return path.starts_with(section) && path.substr(section.size()).starts_with('.');
}

Expectation probe_of(std::string_view metric, std::string_view statistic, const GroupSpec& group) {
  Expectation probe;
  probe.kind = ExpectationKind::metric;
  probe.subject = metric;
  probe.statistic = statistic;
  probe.of.emplace().group = group.name;
  return probe;
}

Outline Reruns::outline_of(const Rerun& rerun, const Scenario& changed) const {
  Outline outline;
  outline.sentence.figures = gauges_;
  // Findings cover the warm-up too.
  for (Expectation& gauge : outline.sentence.figures)
    if (!gauge.during && changed.warm_up > Duration()) gauge.during.emplace().end.offset = changed.run_for;
  for (const GroupSpec& group : system().groups())
    if (group.kind->has_operations)
      for (const auto& [metric, statistic] : {std::pair("throughput", ""), std::pair("latency", "p99")})
        outline.sentence.figures.push_back(probe_of(metric, statistic, group));
  for (const GroupSpec& group : system_of(changed.groups.front().values).groups())
    if (group.values.has("deployment.autoscale")) outline.sentence.figures.push_back(probe_of("instances", "", group));
  if (rerun.seed_offset == 0 && rerun.overrides == without_faults(scenario_))
    std::ranges::copy(moves::figure_probes(changed), std::back_inserter(outline.sentence.figures));
  return outline;
}

// The user's run decides the outline, so the question names that run.
trials::Task Reruns::task_of(const Rerun& rerun) const {
  std::string name = fmt::format("explain seed {} with {} overrides and {} gauges", seed(), scenario_.overrides.size(),
                                 gauges_.size());
  for (const auto& [time, failures] : rerun.limit) name += fmt::format(" {}:{}", time.nanoseconds(), failures);
  const auto answer = [this, &rerun](const Scenario& changed, RunRequest request) {
    const Outline outline = outline_of(rerun, changed);
    RaceWatch race(system_of(changed.groups.front().values), rerun.limit);
    if (!rerun.limit.empty()) request.sinks.push_back(&race);
    request.outline = &outline;
    request.detail = RunDetail::findings;
    return run_scenario(changed, request).map([&](const RunResult& result) {
      nlohmann::ordered_json json = to_json(result);
      json["has_lost"] = race.has_lost() && result.end < result.planned_end;
      return json;
    });
  };
  return {load_options(rerun), seed() + rerun.seed_offset, {std::move(name), answer}};
}

LoadOptions Reruns::load_options(const Rerun& rerun) const {
  LoadOptions options{scenario_.variant, scenario_.overrides};
  options.overrides.insert(options.overrides.end(), rerun.overrides.begin(), rerun.overrides.end());
  return options;
}

tl::expected<Scenario, Diagnostics> Reruns::load(const Rerun& rerun) const {
  return runner_.scenario().load(load_options(rerun));
}

const Reruns::Loaded& Reruns::loaded(const Rerun& rerun) const {
  const auto [known, is_new] = loaded_.try_emplace(rerun.overrides);
  if (!is_new) return known->second;
  if (const auto changed = load(rerun))
    known->second.capacity = run_outcome(*changed, {}).capacity;
  else
    known->second.objection = std::ranges::min(changed.error(), {}, &Diagnostic::severity).text;
  return known->second;
}

RunOutcome Reruns::outcome(const Rerun& rerun) const {
  ORRERY_CHECK(result(rerun) != nullptr, "a rerun that has run");
  return outcome(rerun, *result(rerun));
}

RunOutcome Reruns::outcome(const Rerun& rerun, const RunResult& result) const {
  RunOutcome found = run_outcome(scenario_, result);
  found.capacity = capacity(rerun);
  return found;
}

trials::Moments Reruns::moments(const Overrides& overrides, Duration from) {
  if (runs_left() == 0 || from >= scenario_.run_for || !objection({overrides}).empty()) return {};
  ++report_.runs;
  const auto answer = runner_.run({load_options({overrides}), seed(), trials::moments_question(from)});
  return answer ? result_as<trials::Moments>(*answer).value_or(trials::Moments()) : trials::Moments();
}

void Reruns::keep(const Rerun& rerun, const tl::expected<nlohmann::ordered_json, RunError>& answer) {
  auto made = read_run_result(answer);
  if (made && answer->at("has_lost").get<bool>()) {
    results_.erase(key_of(rerun));
    losses_[key_of(rerun)] = {made->end.since_start(), failed_requests(made->findings),
                              run_outcome(scenario_, *made)[Cost::damaged] > 0};
  } else if (made) {
    losses_.erase(key_of(rerun));
    results_[key_of(rerun)] = *std::move(made);
  } else if (result() == nullptr) {
    error_ = made.error();
  } else if (made.error().kind != RunError::Kind::input) {
    error_ = made.error();
    error_->text += fmt::format(" (--seed {} {})", seed() + rerun.seed_offset, option_of(rerun.overrides));
  }
}

void Reruns::run(const std::vector<Rerun>& batch, std::size_t reserve) {
  std::vector<const Rerun*> fresh;
  std::vector<trials::Task> tasks;
  for (const Rerun& rerun : batch) {
    if (results_.contains(key_of(rerun)) || (!rerun.limit.empty() && loss(rerun) != nullptr) ||
        !objection(rerun).empty())
      continue;
    if (fresh.size() + reserve >= runs_left()) {
      report_.is_cut_short = true;
      break;
    }
    results_.emplace(key_of(rerun), std::nullopt);
    fresh.push_back(&rerun);
    tasks.push_back(task_of(rerun));
  }
  const std::size_t planned = report_.runs + fresh.size();
  runner_.run(tasks, [&](std::size_t number, const tl::expected<nlohmann::ordered_json, RunError>& answer) {
    keep(*fresh[number], answer);
    ++report_.runs;
    is_cancelled_ = error_ || (request_.on_progress && !request_.on_progress(report_.runs, planned));
    return !is_cancelled_;
  });
  if (report_.runs < planned) is_cancelled_ = report_.is_cut_short = true;
}

const Loss* Reruns::loss(const Rerun& rerun) const {
  const auto known = losses_.find(key_of(rerun));
  return known != losses_.end() ? &known->second : nullptr;
}

const RunResult* Reruns::result(const Rerun& rerun) const {
  const auto known = results_.find(key_of(rerun));
  if (known == results_.end()) return nullptr;
  const std::optional<RunResult>& found = known->second;
  return found ? &*found : nullptr;
}

void Reruns::measure(std::vector<Expectation> gauges) {
  if (gauges.empty()) return;
  gauges_ = std::move(gauges);
  report_.runs -= std::exchange(results_, {}).size();
  run({Rerun()});
}

double amount_in(const Inquiry& inquiry, const RunResult* result) {
  const RunFinding& finding = inquiry.finding;
  if (result == nullptr) return inquiry.amount;
  if (inquiry.gauge) return result->told[*inquiry.gauge].figure.value_or(inquiry.amount);
  if (!finding.profile.empty()) return requests_in_rerun(finding, inquiry.parts, result->findings);
  if (finding.part > 0 && (finding.kind == Harm::no_leader || finding.kind == Harm::several_leaders))
    return outage_in_period(finding, result->findings);
  if (const double amount = whole_harm(finding, result->findings).amount; amount > 0) return amount;
  if (finding.kind == Harm::missed_expectation) return check_in(finding, *result).verdict == Verdict::held ? 0 : 1;
  if (finding.kind != Harm::violation) return 0;
  const auto is_open = [](const InvariantFinding& one) {
    return one.breach_count + one.doubt_count > 0 || (!one.unpromised.empty() && one.exercised == 0);
  };
  // A safer setting can replace the invariant by a stronger one.
  const auto same = std::ranges::find(result->invariants, finding.evidence, &InvariantFinding::name);
  const bool is_unknown =
      same != result->invariants.end() ? is_open(*same) : std::ranges::any_of(result->invariants, is_open);
  return is_unknown ? finding.amount : 0;
}

bool is_measured(const Inquiry& inquiry, const RunResult& result) {
  if (inquiry.gauge) return result.told[*inquiry.gauge].figure.has_value();
  return amount_in(inquiry, &result) == 0 || whole_harm(inquiry.finding, result.findings).amount > 0;
}

std::string change_text(const Inquiry& inquiry, double before, double amount) {
  const RunFinding& finding = inquiry.finding;
  if (finding.kind == Harm::missed_expectation) return "the missed expectation now holds";
  return fmt::format("{} → {} {}", short_figure(unit_of(finding), before), short_figure(unit_of(finding), amount),
                     finding.kind == Harm::high_latency ? "p90 latency of " + finding.subject : label_text(finding));
}

Line rerun_line(Line::Type type, const std::string& text, const Inquiry& inquiry, const Overrides& overrides,
                const Reruns& reruns) {
  const RunResult* result = reruns.result({overrides});
  return {type, fmt::format("{}: {}", text, outcome_text(inquiry, *result)), overrides, option_of(overrides),
          amount_in(inquiry, result)};
}

}  // namespace orrery::explain
