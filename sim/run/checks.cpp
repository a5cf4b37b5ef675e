#include "run/checks.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "parts/kit/story_clock.h"
#include "run/expectation_text.h"
#include "scenario/checks/group_checks.h"

namespace orrery {

namespace {

std::string dated_breach_text(const InvariantFinding::Breach& breach) {
  return fmt::format("at {}, {}", kTurnClock.text(breach.time), breach_sentence(breach));
}

bool is_open_expectation_on(const RunResult& result, const std::string& invariant) {
  const auto claim_of = [](const std::string& name) {
    Expectation expectation;
    expectation.subject = name;
    return claim_text(expectation);
  };
  return std::ranges::any_of(result.expectations, [&](const ExpectationFinding& one) {
    return !passes(one.finding.verdict) && (one.claim == claim_of("all") || one.claim == claim_of(invariant));
  });
}

bool fails_run(const InvariantFinding& invariant) {
  return invariant.breach_count > 0 && !invariant.breach_is_expected;
}

Check check_of(const InvariantFinding& invariant, const RunResult& result) {
  Check check{Check::Subject::invariant, invariant.name, Verdict::unchecked, std::string(invariant.state_text())};
  if (fails_run(invariant)) {
    check.verdict = Verdict::failed;
    if (!invariant.breaches.empty())
      check.figure = (invariant.breach_count > 1 ? "first " : "") + dated_breach_text(invariant.breaches.front());
    check.is_detail = invariant.restates_harm || is_open_expectation_on(result, invariant.name);
  } else if (invariant.doubt_count > 0) {
    check.verdict = Verdict::undecided;
    if (!invariant.doubts.empty()) {
      const InvariantFinding::Breach& doubt = invariant.doubts.front();
      check.figure =
          doubt.time == Instant::start() ? "not checked: " + doubt.text : "not checked " + dated_breach_text(doubt);
    }
    check.is_detail = is_open_expectation_on(result, invariant.name);
  } else if (invariant.breach_count > 0) {
    check.figure = "violated, as expected";
  } else if (invariant.state() == InvariantFinding::State::held) {
    check.verdict = Verdict::held;
    check.figure = checks_text(invariant);
  }
  return check;
}

void add_once(std::vector<HarmName>& names, const HarmName& name) {
  if (std::ranges::count(names, name) == 0) names.push_back(name);
}

}  // namespace

std::vector<Check> checks_of(const RunResult& result) {
  using enum Check::Subject;
  std::vector<Check> checks;
  checks.reserve(result.expectations.size() + result.invariants.size());
  for (const ExpectationFinding& one : result.expectations)
    checks.push_back({expectation, one.claim, one.finding.verdict, one.finding.figure, one.line});
  for (const InvariantFinding& one : result.invariants) checks.push_back(check_of(one, result));
  for (const RunHarm& one : result.harms) {
    if (one.status == RunHarm::Status::bounded) continue;
    const Verdict verdict = one.status == RunHarm::Status::accepted ? Verdict::held : Verdict::failed;
    // Several metrics can count harms of one name.
    Check& last = checks.empty() || checks.back().name != one.name.text()
                      ? checks.emplace_back(Check{harm, one.name.text(), verdict, {}})
                      : checks.back();
    last.verdict = combined(last.verdict, verdict);
    last.figure += (last.figure.empty() ? "" : "; ") + one.text;
  }
  for (const UntestedFault& one : result.untested)
    checks.push_back({fault, one.id == kNemesisId ? "the nemesis" : "the fault '" + one.id + "'",
                      one.is_optional ? Verdict::unchecked : Verdict::undecided, one.text});
  return checks;
}

Verdict verdict_of(const RunResult& result) {
  // A comparison of variants is judged later, but it is a check of this run.
  Verdict verdict = result.compared.empty() ? Verdict::unchecked : Verdict::held;
  for (const Check& check : checks_of(result)) verdict = combined(verdict, check.verdict);
  // A violation that the scenario accepts was checked, like any other accepted harm.
  return has_damage(result) ? combined(verdict, Verdict::held) : verdict;
}

Verdict verdict_of(std::span<const RunResult> results, std::span<const ExpectationFinding> comparisons) {
  Verdict verdict = Verdict::unchecked;
  for (const RunResult& result : results) verdict = combined(verdict, verdict_of(result));
  for (const ExpectationFinding& one : comparisons) verdict = combined(verdict, one.finding.verdict);
  return verdict;
}

std::string objection_of(const RunResult& result) {
  const Verdict verdict = verdict_of(result);
  if (passes(verdict)) return {};
  const std::vector<Check> checks = checks_of(result);
  const Check& first = *std::ranges::find(checks, verdict, &Check::verdict);
  return fmt::format("{}: {}", first.name, first.figure);
}

std::vector<HarmName> unaccepted_harms(const RunResult& result) {
  std::vector<HarmName> names;
  for (const RunHarm& harm : result.harms)
    if (harm.status == RunHarm::Status::unaccepted) add_once(names, harm.name);
  for (const InvariantFinding& invariant : result.invariants)
    if (fails_run(invariant) && !invariant.restates_harm && invariant.name != kNoDamage &&
        invariant.name != kProgramInvariant)
      names.push_back({SevereHarm::violations, invariant.name});
  return names;
}

std::vector<HarmName> accepted_harms(const RunResult& result) {
  std::vector<HarmName> names;
  for (const RunHarm& harm : result.harms)
    if (harm.status == RunHarm::Status::accepted) add_once(names, harm.name);
  for (const InvariantFinding& invariant : result.invariants)
    if (invariant.breach_count > 0 && invariant.breach_is_expected && !invariant.restates_harm &&
        invariant.name != kNoDamage)
      add_once(names, {SevereHarm::violations, invariant.name});
  return names;
}

bool has_damage(const RunResult& result) {
  return std::ranges::any_of(result.harms, [](const RunHarm& one) { return is_damage(one.name.harm); }) ||
         std::ranges::any_of(result.invariants, [](const InvariantFinding& one) { return one.breach_count > 0; });
}

HarmNames::HarmNames(std::span<const RunResult> results) {
  for (const RunResult& result : results) add(result);
}

void HarmNames::add(const RunResult& result) {
  is_stage_ = result.is_stage;
  add(unaccepted_harms(result), accepted_harms(result), result.accepted);
}

void HarmNames::add(std::span<const HarmName> unaccepted, std::span<const HarmName> accepted,
                    std::span<const HarmName> listed) {
  for (const HarmName& name : unaccepted) add_once(unaccepted_, name);
  if (!unaccepted.empty())
    for (const HarmName& name : listed) add_once(listed_, name);
  for (const HarmName& name : accepted) add_once(accepted_, name);
}

std::string HarmNames::accept_line() const {
  if (unaccepted_.empty() || is_stage_) return {};
  std::vector<HarmName> all = listed_;
  for (const HarmName& name : unaccepted_) add_once(all, name);
  return orrery::accept_line(all);
}

std::string HarmNames::accepted_clause() const {
  std::vector<std::string> texts;
  for (const HarmName& name : accepted_)
    if (std::ranges::count(unaccepted_, name) == 0) texts.push_back(name.text());
  if (texts.empty()) return {};
  const std::string last = std::move(texts.back());
  texts.pop_back();
  return fmt::format(", with accepted {}{}{}", fmt::join(texts, ", "), texts.empty() ? "" : " and ", last);
}

}  // namespace orrery
