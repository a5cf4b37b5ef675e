#include "analysis/fuzz/failure.h"

#include <algorithm>

#include <fmt/format.h>

namespace orrery::fuzz {

std::string_view kind_text(Failure::Kind kind) {
  constexpr std::string_view kTexts[] = {"invariant", "recovery", "expectation", "program-error", "orrery-crash"};
  return kTexts[static_cast<std::size_t>(kind)];
}

std::string headline(const Failure& failure) {
  switch (failure.kind) {
    case Failure::Kind::invariant: return fmt::format("the invariant {} is violated", failure.name);
    case Failure::Kind::recovery: return "the system does not recover";
    case Failure::Kind::expectation: return fmt::format("the expectation '{}' fails", failure.name);
    case Failure::Kind::program: return "the program fails";
    case Failure::Kind::crash: return "Orrery crashes";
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
    if (invariant.breaches.empty()) continue;
    const auto first = std::ranges::min_element(invariant.breaches, {}, &InvariantFinding::Breach::time);
    const bool is_program = invariant.name == kProgramInvariant;
    // A program's error ends the run, which leaves its work unfinished.
    if (outcome->program_failure && !is_program && first->time >= outcome->end) continue;
    failures.push_back({is_program ? Failure::Kind::program : Failure::Kind::invariant, invariant.name, first->text,
                        first->time, first->node, first->record, invariant.breach_is_expected});
  }
  std::ranges::stable_sort(failures, {}, &Failure::time);
  for (const ExpectationFinding& found : outcome->expectations)
    if (found.finding.verdict == Verdict::failed)
      failures.push_back({Failure::Kind::expectation, found.claim, found.finding.figure, outcome->end});
  std::ranges::stable_sort(failures, {}, &Failure::is_expected);
  return failures;
}

}  // namespace orrery::fuzz
