#include "apps/cli/gate/run_checks.h"

#include <fmt/format.h>

#include "base/input/input_report.h"

namespace orrery::cli {

namespace {

GateCheck completion_check(const tl::expected<RunResult, RunError>& result) {
  if (!result)
    return {kCompletionCheck, result.error().kind == RunError::Kind::died ? ExitCode::bug : ExitCode::bad_input,
            result.error().text};
  if (!result->run_file_error.empty()) return {kCompletionCheck, ExitCode::bad_input, result->run_file_error};
  return {kCompletionCheck, ExitCode::held, "fingerprint " + result->fingerprint};
}

// A check that cannot fail the run is skipped: it was not exercised, or its harm is accepted.
GateCheck gate_check(const Check& check, const RunResult& result) {
  GateCheck gate{check.name, exit_code(check.verdict), check.figure, check.verdict == Verdict::unchecked};
  if (check.subject == Check::Subject::fault) gate.name += " is tested";
  if (check.subject != Check::Subject::harm) return gate;
  gate.name = "no " + check.name;
  gate.is_skipped = passes(check.verdict);
  if (gate.is_skipped) gate.message.insert(0, "accepted: ");
  if (const std::string line = HarmNames({&result, 1}).accept_line(); !gate.is_skipped && !line.empty())
    gate.message += "\nto tolerate it: " + line;
  return gate;
}

}  // namespace

RunChecks::RunChecks(const RunPlan& plan) : plan_(plan), variants_(plan.scenarios.size()), measures_(plan.scenarios) {}

void RunChecks::add(Histories& histories, std::optional<Check::Subject> section, std::size_t position,
                    std::uint64_t seed, const GateCheck& check) {
  History& history = histories[{section, position, check.name}];
  const bool is_worse = worse(history.worst.code, check.code) != history.worst.code;
  if (history.runs++ == 0 || is_worse || (history.worst.is_skipped && !check.is_skipped)) {
    history.worst = check;
    history.worst_seed = seed;
  }
  if (check.code == ExitCode::held && !check.is_skipped) ++history.held;
}

void RunChecks::on_run(std::size_t variant, std::uint64_t seed, const tl::expected<RunResult, RunError>& result) {
  Histories& histories = variants_.at(variant);
  add(histories, std::nullopt, 0, seed, completion_check(result));
  if (!result) return;
  std::size_t position = 0;
  for (const Check& check : checks_of(*result))
    add(histories, check.subject, check.subject == Check::Subject::expectation ? position++ : 0, seed,
        gate_check(check, *result));
  verdict_ = combined(verdict_, verdict_of(*result));
  measures_.add(variant, *result);
}

void RunChecks::on_comparisons(std::uint64_t seed, const std::vector<ExpectationFinding>& comparisons) {
  std::size_t position = 0;
  for (const ExpectationFinding& found : comparisons)
    add(comparisons_, Check::Subject::expectation, position++, seed,
        {found.claim, exit_code(found.finding.verdict), found.finding.figure});
}

CheckSuite RunChecks::suite_of(const Histories& histories, const std::string& variant) const {
  CheckSuite suite{variant.empty() ? plan_.options.scenario : plan_.options.scenario + " " + variant};
  for (const auto& [key, history] : histories) {
    GateCheck& check = suite.checks.emplace_back(history.worst);
    if (check.message.ends_with('\n')) check.message.pop_back();
    // A harm or an untested fault is a check only at the seeds that have it.
    const std::uint64_t runs = std::get<0>(key) >= Check::Subject::harm ? histories.begin()->second.runs : history.runs;
    if (!plan_.options.seeds.empty() && !check.is_skipped)
      check.message = fmt::format("held at {} of {}; at seed {}: {}", history.held + runs - history.runs,
                                  counted_noun(runs, "seed"), history.worst_seed, check.message);
    if (check.code != ExitCode::held) check.replay = replay_command(plan_.options, variant, history.worst_seed);
  }
  return suite;
}

std::vector<CheckSuite> RunChecks::suites() const {
  std::vector<CheckSuite> suites;
  suites.reserve(variants_.size() + 1);
  for (std::size_t i = 0; i < variants_.size(); ++i)
    suites.push_back(suite_of(variants_[i], plan_.scenarios[i].variant));
  suites.push_back(suite_of(comparisons_, {}));
  return suites;
}

}  // namespace orrery::cli
