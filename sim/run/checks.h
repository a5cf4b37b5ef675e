// The checks on which the verdict of a run rests. Every report lists these, so none can disagree with verdict_of().
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "run/result.h"

namespace orrery {

struct Check {
  enum class Subject : std::uint8_t { expectation, invariant, harm, fault };

  Subject subject = Subject::expectation;
  std::string name;  // the claim, the invariant, "lost writes at db", or "the fault 'cut'"
  // An accepted harm has held. An invariant that was not exercised and an optional fault are unchecked.
  Verdict verdict = Verdict::unchecked;
  std::string figure;      // what was found, in words
  int line = 0;            // of an expectation, in the scenario file
  bool is_detail = false;  // another check fails for the same reason, so a count leaves this one out
};

// In the order of Check::Subject.
std::vector<Check> checks_of(const RunResult& result);
// "NAME: FIGURE" of the first check that decides the verdict; empty if the run passes.
std::string objection_of(const RunResult& result);
// Of variants that ran together.
Verdict verdict_of(std::span<const RunResult> results, std::span<const ExpectationFinding> comparisons);

// The harms and the violations that fail the run, each once.
std::vector<HarmName> unaccepted_harms(const RunResult& result);
// The same for those that the scenario allows.
std::vector<HarmName> accepted_harms(const RunResult& result);
// Whether the run has damage, accepted or not.
bool has_damage(const RunResult& result);

// It precedes HarmNames::accept_line in every report.
inline constexpr std::string_view kAcceptHint = "To tolerate this harm, put this line in the scenario:";

// Collects the harms of any number of runs of one scenario.
class HarmNames {
 public:
  HarmNames() = default;
  explicit HarmNames(std::span<const RunResult> results);

  void add(const RunResult& result);
  // For stored runs. `listed` is the scenario's `accept`.
  void add(std::span<const HarmName> unaccepted, std::span<const HarmName> accepted, std::span<const HarmName> listed);
  // The scenario's line that accepts all of them; empty if none is unaccepted. A stage has none either,
  // because a student cannot change what it accepts.
  std::string accept_line() const;
  // For a verdict: ", with accepted lost writes at db". Empty if no run has an accepted harm.
  std::string accepted_clause() const;

 private:
  std::vector<HarmName> listed_, unaccepted_, accepted_;
  bool is_stage_ = false;
};

}  // namespace orrery
