// Finds exercises without reading them.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace orrery::exercise {

inline constexpr const char* kExerciseFile = "exercise.yaml";

std::filesystem::path shipped_folder();
bool is_exercise_folder(const std::filesystem::path& folder);
std::vector<std::string> shipped_exercises();

}  // namespace orrery::exercise
