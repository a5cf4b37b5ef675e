#include "editing/runs_compared.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "presentation/event_prose.h"
#include "run/fault_names.h"
#include "run/metrics.h"
#include "run_file/closing.h"
#include "run_file/diff.h"
#include "run_file/event_text.h"
#include "run_file/sqlite.h"

namespace orrery::gui {

namespace {

using run_file::RunFile;

std::string eventSentence(const RunFile& run, const std::optional<run_file::Event>& event) {
  if (!event) return {};
  run_file::EventTeller teller(run);
  const run_file::EventText told = proseOf(run, teller, *event);
  return told.who.empty() || told.who == "fault" ? told.text : told.who + " " + told.text;
}

// What a user of the system feels, and whether more of it is better.
std::optional<bool> isMoreBetter(std::string_view metric) {
  constexpr std::string_view kMore[] = {"success_rate", "goodput", "throughput", "full_answer_rate"};
  constexpr std::string_view kLess[] = {"latency",           "leaderless_time", "time_to_recover", "errors",
                                        "staleness",         "stale_reads",     "wrong_answers",   "lost_messages",
                                        "own_writes_missed", "double_effects",  "unowned_time",    "election_time",
                                        "events_behind",     "projection_lag",  "lag_time"};
  if (std::find(std::begin(kMore), std::end(kMore), metric) != std::end(kMore)) return true;
  if (std::find(std::begin(kLess), std::end(kLess), metric) != std::end(kLess)) return false;
  return std::nullopt;
}

// Three times as much, and a third, are equally far away; from nothing to something is as far as it goes.
double changeOf(std::optional<double> a, std::optional<double> b) {
  constexpr double kMost = 10;
  const double before = a.value_or(0), after = b.value_or(0);
  if (before <= 0 || after <= 0) return before == after ? 0 : kMost;
  return std::min(kMost, std::abs(std::log(after / before)));
}

// Checks are paired by their claim, because an edit moves their lines.
void addChecks(std::vector<RunsCompared::Metric>& checks, const RunResult& result, std::size_t side) {
  const std::string absent = "not checked";
  const auto text = side == 0 ? &RunsCompared::Metric::a : &RunsCompared::Metric::b;
  const auto add = [&](const std::string& name, std::string_view figure, bool hasFailed) {
    auto check = std::ranges::find_if(checks, [&](const auto& one) { return one.name == name && one.*text == absent; });
    if (check == checks.end()) check = checks.insert(check, RunsCompared::Metric{name, absent, absent});
    (*check).*text = fmt::format("{}{}", hasFailed ? "✗ " : "", figure);
    check->hasFailed[side] = hasFailed;
    check->change = !check->hasFailed[1] ? 100 : check->hasFailed[0] ? 200 : 300;
  };
  for (const ExpectationFinding& one : result.expectations)
    add(one.claim, one.finding.figure, one.finding.verdict == Verdict::failed);
  for (const InvariantFinding& one : result.invariants) {
    std::string words = one.name;
    std::ranges::replace(words, '-', ' ');
    add(fmt::format("invariant “{}”", words), one.state_text(), one.breach_count > 0 && !one.breach_is_expected);
  }
}

std::vector<RunsCompared::Metric> metricsOf(const RunResult& a, const RunResult& b, const FaultNames& faults) {
  std::vector<RunsCompared::Metric> all;
  addChecks(all, faults.reworded(a), 0);
  addChecks(all, faults.reworded(b), 1);
  std::erase_if(all, [](const auto& check) { return !check.hasFailed[0] && !check.hasFailed[1]; });
  for (const run_file::MetricDifference& one : run_file::differences(a, b)) {
    const Metric* declared = find_metric(one.name);
    std::string name = one.statistic.empty() ? one.name : fmt::format("{} {}", one.statistic, one.name);
    if (!one.of.empty()) name += " of " + one.of;
    RunsCompared::Metric metric{std::move(name),
                                figure_text(declared->unit, one.a),
                                figure_text(declared->unit, one.b)};
    metric.change = changeOf(one.a, one.b);
    if (const std::optional<bool> isMore = isMoreBetter(one.name)) {
      constexpr double kFelt = 20;
      // Whether people are served at all comes before how.
      metric.change += one.name == "success_rate" ? 2 * kFelt : kFelt;
      if (one.a && one.b) metric.isBetter = (*one.b > *one.a) == *isMore;
    }
    all.push_back(std::move(metric));
  }
  std::stable_sort(all.begin(), all.end(), [](const RunsCompared::Metric& one, const RunsCompared::Metric& other) {
    return one.change > other.change;
  });
  return all;
}

RunsCompared compared(const RunFile& a, const RunFile& b, const std::function<bool()>& goesOn) {
  RunsCompared found;
  const auto parting = run_file::find_divergence(a, b, [&](RecordId) { return goesOn(); });
  const auto ofA = a.result(), ofB = b.result();
  const auto scenario = run_file::scenario_of(b);
  if (ofA && ofB) found.metrics = metricsOf(*ofA, *ofB, scenario ? FaultNames({&*scenario, 1}) : FaultNames());
  if (!parting) {
    found.areSame = true;
    found.common = static_cast<std::uint64_t>(a.last());
    return found;
  }
  found.common = static_cast<std::uint64_t>(parting->at) - 1;
  found.partsAt = parting->a && parting->b ? std::min(parting->a->record.time, parting->b->record.time)
                  : parting->a             ? parting->a->record.time
                                           : parting->b->record.time;
  found.a = eventSentence(a, parting->a);
  found.b = eventSentence(b, parting->b);
  return found;
}

}  // namespace

tl::expected<RunsCompared, std::string> compareRuns(const std::string& a, const std::string& b,
                                                    const std::function<bool()>& goesOn) {
  const auto first = RunFile::open(a);
  if (!first) return tl::unexpected(first.error());
  const auto second = RunFile::open(b);
  if (!second) return tl::unexpected(second.error());
  try {
    return compared(*first, *second, goesOn);
  } catch (const SqliteError& error) {
    return tl::unexpected(fmt::format("{} or {} is damaged: {}", a, b, error.what()));
  }
}

}  // namespace orrery::gui
