#include "view/comparison/runs_compared.h"

#include <algorithm>

#include <fmt/format.h>

#include "run/run_file/closing.h"
#include "run/run_file/diff.h"
#include "run/run_file/event_text.h"
#include "run/run_file/sqlite.h"
#include "scenario/editing/run_changes.h"
#include "view/claim/measure_choice.h"
#include "view/claim/sampler.h"

namespace orrery::view {

namespace {

using run_file::RunFile;

std::string eventSentence(const RunFile& run, const std::optional<run_file::Event>& event) {
  if (!event) return "the run has ended";
  const run_file::EventText told = run_file::EventTeller(run).tell(*event);
  return told.who.empty() || told.who == "fault" ? told.text : told.who + " " + told.text;
}

Instant timeOrNever(const std::optional<run_file::Event>& event) { return event ? event->record.time : Instant::max(); }

// Of two events at different times only the earlier one is the difference. The other may well be in both runs.
std::string divergenceText(const RunFile& before, const RunFile& after, const run_file::Divergence& divergence) {
  if (divergence.is_internal) return "The runs differ only in internal numbers, such as those of timers.";
  const Instant first = timeOrNever(divergence.a), second = timeOrNever(divergence.b);
  const std::string one = eventSentence(before, divergence.a), other = eventSentence(after, divergence.b);
  return fmt::format("The runs diverge at {}. {}", to_text(std::min(first, second)),
                     first < second   ? fmt::format("Only before the change: {}.", one)
                     : second < first ? fmt::format("Only after the change: {}.", other)
                                      : fmt::format("Before the change: {}. After it: {}.", one, other));
}

// The scenario's result, if it compares these two variants; otherwise empty.
std::string jointResult(const RunFile& before, const Scenario& scenario, const RunFile& after) {
  if (before.head().variant == after.head().variant) return {};
  const std::string joint = run_file::closing_sentence(before, scenario, {&after, 1});
  return joint == run_file::closing_sentence(before, scenario) ? "" : joint.substr(0, joint.find_last_not_of(" \n") + 1);
}

// The claims of both runs, if they leave out a part of the run, such as the first election.
std::optional<ComparisonChart> claimsWithPeriod(const RunFile& before, const RunFile& after, const Scenario& scenario,
                                                const std::function<bool()>& goesOn) {
  if (!scene::claimed_figure(scenario).during) return std::nullopt;
  auto later = scene::measure_claim(after, nullptr, goesOn, {.is_change = true});
  if (!later || later->trailing || later->is_damage || before.head().scenario != after.head().scenario)
    return std::nullopt;
  auto earlier = scene::measure_claim(before, &*later, goesOn);
  if (!earlier) return std::nullopt;
  return ComparisonChart{*std::move(earlier), *std::move(later)};
}

// The table must not give another value for the metric than the large figure does.
void adoptClaim(RunResult& result, const scene::Claim& claim) {
  const Expectation& figure = claim.figure;
  for (MetricFinding& one : result.metrics)
    if (one.name == figure.subject && one.statistic == figure.statistic &&
        one.of == (figure.of ? figure.of->text() : ""))
      one.figure = claim.values.back();
}

void addResults(RunsCompared& found, const RunFile& before, const RunFile& after, const std::function<bool()>& goesOn) {
  const auto earlier = run_file::scenario_of(before), later = run_file::scenario_of(after);
  if (!earlier || !later) {
    found.figures.conclusion = "The scenario of one run cannot be read, so the outcomes cannot be compared.";
    return;
  }
  found.changes = editing::changesInWords(*earlier, before.head().seed, *later, after.head().seed);
  auto first = before.result(), second = after.result();
  if (!first || !second) {
    found.figures.conclusion = "One run is incomplete, so the outcomes cannot be compared.";
    return;
  }
  std::optional<ComparisonChart> claims = claimsWithPeriod(before, after, *later, goesOn);
  if (claims) {
    adoptClaim(*first, claims->before);
    adoptClaim(*second, claims->after);
  }
  found.figures = compareFigures({*earlier, *first}, {*later, *second});
  // The worse run is measured first, because it has the harm that its claim would show.
  const bool isAfterFirst = found.figures.trend == Trend::worse;
  if (const auto& charted = found.figures.charted;
      claims && (!charted || scene::is_same_metric(*charted, claims->after.figure))) {
    found.chart = *std::move(claims);
  } else {
    scene::Claim one = measureLine(isAfterFirst ? after : before, charted, nullptr, goesOn);
    scene::Claim other = measureLine(isAfterFirst ? before : after, charted, &one, goesOn);
    if (isAfterFirst) std::swap(one, other);
    found.chart = {std::move(one), std::move(other)};
  }
  if (std::string result = jointResult(before, *earlier, after); !result.empty())
    found.notes.push_back(std::move(result));
}

RunsCompared compared(const RunFile& before, const RunFile& after, const std::function<bool()>& goesOn) {
  RunsCompared found;
  addResults(found, before, after, goesOn);
  if (const auto divergence = run_file::find_divergence(before, after, [&](RecordId) { return goesOn(); })) {
    found.partsAt = std::min(timeOrNever(divergence->a), timeOrNever(divergence->b));
    found.notes.push_back(divergenceText(before, after, *divergence));
  } else {
    found.areSame = true;
    found.notes.push_back(fmt::format("The runs are identical in all {} events.", static_cast<std::uint64_t>(before.last())));
  }
  return found;
}

}  // namespace

std::vector<std::string> RunsCompared::mainChanges() const {
  constexpr std::size_t kLinesMax = 3;
  if (changes.size() <= kLinesMax) return changes;
  std::vector<std::string> lines(changes.begin(), changes.begin() + kLinesMax - 1);
  lines.push_back(fmt::format("and {} more changes", changes.size() - lines.size()));
  return lines;
}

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

}  // namespace orrery::view
