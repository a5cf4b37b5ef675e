// The files for real systems that express what a remedy changes in the policies of calls.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "scenario/loader.h"

namespace orrery {

struct PolicyExport {
  std::string call;                       // as in `orrery export --call`: "eta.maps"
  std::string format;                     // as in `orrery export --to`: "envoy"
  std::string text;                       // of the file
  std::vector<std::string> omitted = {};  // the changed policies that the file does not express: "fallback"
};

// One for each call and format whose settings, apart from comments, depend on a policy that `overrides` change. These
// follow the overrides of `options`. Empty if the scenario is invalid. Nothing is run.
std::vector<PolicyExport> changed_policy_exports(const ScenarioText& source, const LoadOptions& options,
                                                 const std::vector<std::pair<std::string, std::string>>& overrides);

}  // namespace orrery
