// Finds exercises without reading them.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace orrery::exercise {

inline constexpr const char* kExerciseFile = "exercise.yaml";

// The exercise file that a shipped name (with or without "exercises/"), a folder or a file stands for. It need not
// exist. A shipped name comes first: a submission's folder of the same name must not replace the stages.
std::filesystem::path exercise_file(const std::string& name_or_path);
std::vector<std::string> shipped_exercises();

}  // namespace orrery::exercise
