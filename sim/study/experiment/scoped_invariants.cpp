#include "study/experiment/scoped_invariants.h"

#include "base/core/check.h"
#include "study/experiment/analysis/invariant_runs.h"

namespace orrery::experiment {

std::vector<std::string> scoped_invariants(const Experiment& experiment) {
  std::vector<std::string> names;
  for (const Condition& condition : experiment.target)
    if (condition.invariants.contains(kScopeSeparator)) names.push_back(condition.invariants);
  return names;
}

Scenario with_scoped_invariants(Scenario scenario, const Experiment& experiment) {
  for (const std::string& name : scoped_invariants(experiment)) {
    const std::size_t split = name.find(kScopeSeparator);
    Expectation& expectation = scenario.expectations.emplace_back();
    expectation.subject = name.substr(0, split);
    expectation.of = read_selector(name.substr(split + kScopeSeparator.size())).value();
  }
  return scenario;
}

std::vector<Diagnosis> take_scoped_states(RunResult& result, const Experiment& experiment) {
  const std::vector<std::string> names = scoped_invariants(experiment);
  ORRERY_CHECK(result.expectations.size() >= names.size(), "a finding for each scoped invariant of the target");
  std::vector<Diagnosis> states;
  for (auto name = names.rbegin(); name != names.rend(); ++name) {
    states.push_back(invariant_state(*name, result.expectations.back().finding));
    result.expectations.pop_back();
  }
  return states;
}

}  // namespace orrery::experiment
