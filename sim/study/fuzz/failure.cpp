#include "study/fuzz/failure.h"

#include <algorithm>

#include <fmt/format.h>

#include "run/checks.h"
#include "run/harm_acceptance.h"
#include "scenario/checks/group_checks.h"

namespace orrery::fuzz {

namespace {

bool is_unaccepted(const InvariantFinding& invariant) {
  return !invariant.breaches.empty() && !invariant.breach_is_expected;
}

// A harm that violates an invariant is a failure under the invariant's name.
void add_harms(std::vector<Failure>& failures, const RunResult& result, Failure::Kind kind) {
  for (const HarmName& name : unaccepted_harms(result)) {
    const auto harm = std::ranges::find(result.harms, name, &RunHarm::name);
    const auto restates = [&](const InvariantFinding& one) {
      return is_unaccepted(one) && one.restates_harm && can_violate(name.harm, one.name);
    };
    if (harm == result.harms.end() || is_damage(name.harm) != (kind == Failure::Kind::damage) ||
        std::ranges::any_of(result.invariants, restates))
      continue;
    failures.push_back({kind,
                        name.text(),
                        harm->text + (harm->example.empty() ? "" : ". The first: " + harm->example),
                        harm->record != RecordId{} ? harm->time : result.end,
                        {},
                        harm->record});
  }
}

}  // namespace

std::string_view kind_text(Failure::Kind kind) {
  constexpr std::string_view kTexts[] = {"invariant",    "recovery", "expectation", "program-error",
                                         "orrery-crash", "damage",   "outage"};
  return kTexts[static_cast<std::size_t>(kind)];
}

std::string headline(const Failure& failure) {
  switch (failure.kind) {
    case Failure::Kind::invariant: return fmt::format("the invariant {} is violated", failure.name);
    case Failure::Kind::recovery: return "the system does not recover";
    case Failure::Kind::expectation: return fmt::format("the expectation '{}' fails", failure.name);
    case Failure::Kind::program: return "the program fails";
    case Failure::Kind::crash: return "Orrery crashes";
    case Failure::Kind::damage:
    case Failure::Kind::outage: return "the system has " + failure.name;
  }
  return {};
}

std::vector<Failure> failures_of(const Outcome& outcome) {
  if (!outcome) {
    const RunError& error = outcome.error();
    if (error.kind != RunError::Kind::died) return {};
    const Failure::Kind kind = Failure::Kind::crash;
    return {{kind, std::string(kind_text(kind)), error.text.substr(0, error.text.find_last_not_of('\n') + 1)}};
  }
  std::vector<Failure> failures;
  for (const InvariantFinding& invariant : outcome->invariants) {
    if (!is_unaccepted(invariant)) continue;
    const auto first = std::ranges::min_element(invariant.breaches, {}, &InvariantFinding::Breach::time);
    failures.push_back({invariant.name == kProgramInvariant ? Failure::Kind::program : Failure::Kind::invariant,
                        invariant.name, first->text, first->time, first->node, first->record});
  }
  add_harms(failures, *outcome, Failure::Kind::damage);
  // Any other failure so far is the damage that `no damage` forbids.
  if (failures.size() > 1) std::erase_if(failures, [](const Failure& one) { return one.name == kNoDamage; });
  std::ranges::stable_sort(failures, {}, &Failure::time);
  // A program's error ends the run, which leaves its work unfinished.
  if (outcome->program_failure) {
    std::erase_if(failures,
                  [&](const Failure& one) { return one.kind != Failure::Kind::program && one.time >= outcome->end; });
    return failures;
  }
  for (const ExpectationFinding& found : outcome->expectations)
    if (found.finding.verdict == Verdict::failed)
      failures.push_back({Failure::Kind::expectation, found.claim, found.finding.figure, outcome->end});
  add_harms(failures, *outcome, Failure::Kind::outage);
  return failures;
}

}  // namespace orrery::fuzz
