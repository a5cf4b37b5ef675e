// Finds experiment files without planning them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::experiment {

// A file is an experiment if its name ends in this, or if it has the top-level key `experiment`.
inline constexpr std::string_view kFileEnding = ".experiment.yaml";

// The database in a results folder, and its application_id in SQLite: "Orrx".
inline constexpr std::string_view kResultsFile = "results.sqlite";
inline constexpr std::int32_t kApplicationId = 0x4f727278;

// The file that is meant: a path, or a name of the library such as `experiments/election-timeouts`. Empty where there
// is no such experiment.
std::string find_experiment(const std::string& path_or_name);
// Those of the library, by name.
std::vector<std::string> experiment_names();

}  // namespace orrery::experiment
