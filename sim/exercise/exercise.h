// An exercise: a folder with a task, a skeleton, and a scenario for each stage (docs/teaching/exercises.md).
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "exercise/catalog.h"
#include "experiment/seeds.h"
#include "scenario/language/language.h"
#include "scenario/loader.h"

namespace orrery::exercise {

inline constexpr const char* kSolutionFile = "solution.py";
inline constexpr const char* kTaskFile = "task.md";

// A group of `kind: program` that a student implements.
struct Part {
  std::string group;
  std::string file;                // its name in a submission
  std::filesystem::path skeleton;  // relative to the exercise's folder
};

struct Stage {
  std::string id, title;
  std::int64_t points = 0;
  experiment::Seeds seeds;     // the public ones
  std::filesystem::path file;  // the scenario, relative to the exercise's folder
  ScenarioText text;
  Scenario scenario;
  std::vector<Part> parts;  // those that the scenario runs; at least one
};

struct Exercise {
  std::string name;  // "circuit-breaker", or the folder as the user gave it
  std::filesystem::path folder;
  std::string title;
  std::vector<Part> parts;  // at least one
  std::vector<Stage> stages;
};

// Reads a shipped exercise, or a folder with an exercise.yaml. The error is the text to show, with its final newline.
tl::expected<Exercise, std::string> read_exercise(const std::string& name_or_folder);
language::Format file_format();

// The options that bind the stage's groups to the files in the folder, each after a space: " --node
// proxy=a/solution.py".
std::string node_options(const Stage& stage, const std::filesystem::path& folder);

}  // namespace orrery::exercise
