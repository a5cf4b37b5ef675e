// `./orrery published --set`: the scenario experiments/raft-elections with the user's parameters.
#pragma once

#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "base/core/parameters.h"
#include "study/experiment/experiment.h"

namespace orrery::published {

extern const Parameters election_parameters;

// Runs one leader crash per seed and returns a one-line summary. Each setting has the form PATH=VALUE.
tl::expected<std::string, std::string> run_custom_election(const std::vector<std::string>& settings,
                                                           const experiment::Seeds& seeds);

}  // namespace orrery::published
