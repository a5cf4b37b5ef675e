// The values of a system that are still marked `# assumed`, and which of them a result depends on.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "run/findings/paths.h"
#include "scenario/scenario.h"

namespace orrery::explain {

struct Assumption {
  std::string path, value;  // as for --set
  std::string reason;       // may be empty
  int line = 0;
  bool is_on_path = false;
};
using Assumptions = std::vector<Assumption>;

// In the order of the file, without those that the scenario's variant or overrides replace.
Assumptions assumptions_of(const Scenario& scenario);

// Flags those on the way from the harmed groups to the origins of the harm, and puts them first. Without origins, the
// way includes all that the harmed groups depend on.
Assumptions ranked_by_path(const Assumptions& all, const SystemGraph& system, const findings::GroupSet& harmed,
                           const findings::GroupSet& origins);

// Each names the first few of a ranked list, and is empty if there are none. `result` is "the first finding".
std::string assumptions_note(const Assumptions& ranked, std::string_view result);
std::string assumed_path_note(const Assumptions& ranked);

// [{path, value, reason, line, on_path}]
nlohmann::ordered_json assumptions_json(const Assumptions& ranked);

}  // namespace orrery::explain
