#include "models/expectation_list.h"

#include <algorithm>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "presentation/cards/phrases.h"
#include "presenters/run_session.h"
#include "run/expectation_text.h"
#include "run/fault_names.h"
#include "run/goals.h"
#include "run/report_end.h"
#include "run_file/sqlite.h"

namespace orrery::gui {

std::string ExpectationList::summary() const {
  if (whole) return badge.text;
  return lines.empty() ? "○ running" : fmt::format("○ {} pending", lines.size());
}

namespace {

// The claim names the invariant, so the figure says how it was violated.
std::string figureOf(const ExpectationFinding& found, const RunResult& result,
                     const std::optional<Scenario>& scenario) {
  if (!scenario || found.finding.verdict != Verdict::failed) return found.finding.figure;
  for (const Expectation& one : scenario->expectations) {
    if (one.kind != ExpectationKind::invariants || claim_text(one) != found.claim) continue;
    const auto invariant = std::ranges::find(result.invariants, one.subject, &InvariantFinding::name);
    if (invariant != result.invariants.end() && !invariant->breaches.empty())
      return with_hint({Verdict::failed, invariant->breaches.front().text}, one).figure;
  }
  return found.finding.figure;
}

}  // namespace

ExpectationList expectationsOf(const RunSession& session, const std::optional<Scenario>& scenario) {
  ExpectationList list;
  std::optional<RunResult> result;
  try {
    if (!session.isRecording() && !session.isCovered()) result = session.file().result();
  } catch (const SqliteError&) {
    // What cannot be read is told by the session; here it is as if there were no result.
  }
  const FaultNames faults = scenario ? FaultNames({&*scenario, 1}) : FaultNames();
  if (result) {
    const bool isChanged = scenario && (is_changed(*scenario) || !session.consequence().empty());
    list.badge = badge_of(scenario.value_or(Scenario()), *result, isChanged);
    if (isChanged) result = without_demonstrations(*scenario, *std::move(result));
    list.findings = listed_findings(*result, faults);
    for (const ExpectationFinding& one : result->expectations)
      list.lines.push_back({one.finding.verdict, one.claim, figureOf(one, *result, scenario)});
    // As in the terminal, so that both count the same.
    for (const InvariantFinding& one : result->invariants)
      if (one.breach_count > 0 && !one.breach_is_expected && !has_expectation_on(*result, one))
        list.lines.push_back({Verdict::failed, "invariant " + one.name, one.breaches.front().text});
      else if (one.doubt_count > 0 && !has_expectation_on(*result, one))
        list.lines.push_back({Verdict::undecided, "invariant " + one.name, one.doubts.front().text});
    list.whole = {verdict_of(*result), "Not every expectation and invariant held.",
                  fmt::format("{} events, fingerprint {}", result->records, result->fingerprint.substr(0, 12))};
    if (result->warm_up > Duration()) list.whole->figure += ". Warm-up: " + warm_up_text({result->warm_up});
    for (const std::string& limit : result->unmodelled) list.whole->figure += ". Caveat for " + limit;
    if (list.whole->verdict == Verdict::held) {
      const std::string held = held_text({&*result, 1});
      list.whole->claim = isChanged            ? "No goal was missed."
                          : held == "all held" ? "The run went as the scenario expects."
                                               : "Overall result: " + held + ".";
    }
  } else if (scenario) {
    for (const Expectation& one : scenario->expectations)
      if (one.variant.empty() || one.variant == session.file().head().variant)
        list.lines.push_back(
            {std::nullopt, claim_text(one), one.kind == ExpectationKind::invariants ? "" : bounds_text(one)});
  }
  for (auto& line : list.lines) {
    line.claim = scene::phrase::with_plain_invariants(faults.claim(line.claim));
    // An event happens at a node, whereas a metric is of it.
    if (const std::size_t of = line.claim.find(" of "); of != std::string::npos && find_event(name_id(line.claim.substr(0, of))) != nullptr && find_metric(line.claim.substr(0, of)) == nullptr)
      line.claim = fmt::format("event “{}” at {}", line.claim.substr(0, of), line.claim.substr(of + 4));
  }
  return list;
}

}  // namespace orrery::gui
