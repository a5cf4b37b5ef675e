#include "models/expectation_list.h"

#include <algorithm>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "presenters/run_session.h"
#include "run/checks.h"
#include "run/expectation_text.h"
#include "run/fault_names.h"
#include "run/report_end.h"
#include "run/run_file/sqlite.h"
#include "view/cards/phrases.h"
#include "view/comparison/changed_example.h"

namespace orrery::gui {

std::string ExpectationList::summary() const {
  if (whole) return badge.text;
  return lines.empty() ? "○ running" : fmt::format("○ {} pending", lines.size());
}

namespace {

// The claim names the invariant, so the figure says how it was violated.
std::string figureOf(const Check& found, const RunResult& result, const std::optional<Scenario>& scenario) {
  if (!scenario || found.verdict != Verdict::failed) return found.figure;
  for (const Expectation& one : scenario->expectations) {
    if (one.kind != ExpectationKind::invariants || claim_text(one) != found.name) continue;
    const auto invariant = std::ranges::find(result.invariants, one.subject, &InvariantFinding::name);
    if (invariant != result.invariants.end() && !invariant->breaches.empty())
      return with_hint({Verdict::failed, invariant->breaches.front().text}, one).figure;
  }
  return found.figure;
}

std::string verdictSentence(const RunResult& result) {
  const Verdict verdict = verdict_of(result);
  if (verdict == Verdict::failed) return "The run fails the checks below.";
  if (verdict == Verdict::undecided) return "The run does not pass, because a check below is undecided.";
  const std::string held = held_text({&result, 1});
  return held == "all held" ? "The run went as the scenario expects." : "Overall result: " + held + ".";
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
    list.badge = badge_of(scenario.value_or(Scenario()), *result);
    list.acceptLine = HarmNames({&*result, 1}).accept_line();
    list.isSetAside = view::hasOriginalSetAside(session.file().head().source);
    list.findings = view::listed_findings(*result, faults);
    for (const Check& one : checks_of(*result)) {
      using enum Check::Subject;
      if (one.subject == expectation)
        list.lines.push_back({one.verdict, one.name, figureOf(one, *result, scenario)});
      else if (one.subject == harm)
        // The findings have its figures.
        list.lines.push_back({one.verdict, (passes(one.verdict) ? "accepted: " : "not accepted: ") + one.name, {}});
      else if (!passes(one.verdict) && !one.is_detail)
        list.lines.push_back({one.verdict, (one.subject == invariant ? "invariant " : "") + one.name, one.figure});
    }
    list.whole = {verdict_of(*result), verdictSentence(*result),
                  fmt::format("{} events, fingerprint {}", result->records, result->fingerprint.substr(0, 12))};
    if (result->warm_up > Duration()) list.whole->figure += ". Warm-up: " + warm_up_text({result->warm_up});
    for (const std::string& limit : result->unmodelled) list.whole->figure += ". Caveat for " + limit;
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
