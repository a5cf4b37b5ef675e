#include "study/experiment/analysis/invariant_runs.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "run/checks.h"
#include "scenario/checks/group_checks.h"
#include "study/experiment/scoped_invariants.h"

namespace orrery::experiment {

namespace {

// Kinds of Diagnosis whose subject is an invariant. Each value is a number of violations, doubts or checks.
constexpr std::string_view kExpectedViolations = "expected_violations", kInvariantNotChecked = "not_checked",
                           kInvariantHeld = "held", kInvariantNotExercised = "not_exercised", kAnyDamage = "damaged";

bool has_runs(const InvariantTally& tally, std::size_t InvariantRuns::* state) {
  return std::ranges::any_of(tally, [&](const auto& entry) { return entry.second.*state > 0; });
}

void add_invariant_state(Trial& trial, const InvariantFinding& invariant) {
  const auto add = [&](std::string_view kind, std::uint64_t count) {
    trial.diagnoses.push_back({std::string(kind), invariant.name, static_cast<double>(count)});
  };
  if (invariant.breach_count > 0 && !invariant.breach_is_expected) return;
  if (invariant.breach_count > 0)
    add(kExpectedViolations, invariant.breach_count);
  else if (invariant.doubt_count > 0)
    add(kInvariantNotChecked, invariant.doubt_count);
  else if (invariant.exercised > 0)
    add(kInvariantHeld, invariant.exercised);
  else if (invariant.unpromised.empty())
    add(kInvariantNotExercised, 0);
}

}  // namespace

void add_invariant_states(Trial& trial, const RunResult& result) {
  for (const InvariantFinding& invariant : result.invariants) add_invariant_state(trial, invariant);
  if (std::ranges::count(result.invariants, kNoDamage, &InvariantFinding::name) > 0) return;
  const bool has_doubt = std::ranges::any_of(result.data.accounts, [](const auto& one) { return one.unknown > 0; });
  const std::string_view state = has_doubt ? kInvariantNotChecked : kInvariantHeld;
  trial.diagnoses.push_back({std::string(has_damage(result) ? kAnyDamage : state), std::string(kNoDamage), 1});
}

Diagnosis invariant_state(const std::string& name, const Finding& finding) {
  if (finding.verdict == Verdict::failed)
    return {std::string(kExpectedViolations), name, finding.numbers.value_or(JudgedValue()).value.value_or(1)};
  if (finding.verdict == Verdict::held) return {std::string(kInvariantHeld), name, 1};
  if (finding.figure.starts_with("not checked")) return {std::string(kInvariantNotChecked), name, 1};
  return {std::string(kInvariantNotExercised), name, 0};
}

InvariantTally tally_invariants(const std::vector<Diagnosis>& diagnoses) {
  InvariantTally tally;
  for (const Diagnosis& one : diagnoses) {
    if (one.kind == Diagnosis::kViolations || one.kind == kExpectedViolations || one.kind == kAnyDamage) {
      ++tally[one.subject].violated;
      tally[one.subject].violations += one.value;
    }
    if (one.kind == kInvariantNotChecked) ++tally[one.subject].not_checked;
    if (one.kind == kInvariantHeld) ++tally[one.subject].held;
    if (one.kind == kInvariantNotExercised) ++tally[one.subject].not_exercised;
  }
  return tally;
}

InvariantTally named_invariants(const InvariantTally& tally, std::string_view name) {
  InvariantTally named = tally;
  std::erase_if(named, [&](const auto& entry) {
    return name == kAllInvariants ? entry.first == kNoDamage || entry.first.contains(kScopeSeparator)
                                  : entry.first != name;
  });
  return named;
}

Verdict invariants_verdict(const InvariantTally& tally, std::string_view name) {
  const InvariantTally named = named_invariants(tally, name);
  if (has_runs(named, &InvariantRuns::violated)) return Verdict::failed;
  if (has_runs(named, &InvariantRuns::not_checked)) return Verdict::undecided;
  if (has_runs(named, &InvariantRuns::held)) return Verdict::held;
  return name == kAllInvariants && named.empty() ? Verdict::held : Verdict::undecided;
}

std::string invariants_reason(const InvariantTally& tally, std::string_view name, std::size_t runs) {
  const InvariantTally named = named_invariants(tally, name);
  for (const auto& [state, words] :
       {std::pair{&InvariantRuns::violated, "is violated"}, {&InvariantRuns::not_checked, "could not be checked"}}) {
    std::vector<std::string> parts;
    for (const auto& [invariant, counts] : named)
      if (counts.*state > 0)
        parts.push_back(fmt::format("{} {} in {} of {} runs", invariant, words, counts.*state, runs));
    if (!parts.empty()) return fmt::to_string(fmt::join(parts, ", and "));
  }
  if (has_runs(named, &InvariantRuns::held)) return fmt::format("no violation in {} runs", runs);
  if (name == kAllInvariants) return named.empty() ? "the system has no invariants" : "no run exercised an invariant";
  return named.empty() ? fmt::format("the system does not promise {}", name) : fmt::format("no run exercised {}", name);
}

}  // namespace orrery::experiment
