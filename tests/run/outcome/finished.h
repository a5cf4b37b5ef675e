// Runs a scenario without a run file.
#pragma once

#include "support/traced_run.h"
#include "view/claim/consequence.h"

namespace orrery::test {

inline scene::FinishedRun finished(const Scenario& scenario) {
  const auto result = launch([&] {
    RunRequest request;
    request.seed = scenario.seed;
    return run_scenario(scenario, request);
  });
  if (!result) FAIL(result.error().text);
  return {scenario, *result};
}

inline Scenario loaded(const std::string& name, const LoadOptions& options = {}) {
  const auto scenario = load_scenario(name, options);
  if (!scenario) FAIL(scenario.error().str());
  return *scenario;
}

}  // namespace orrery::test
