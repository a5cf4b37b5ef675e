// An exercise: a folder with a task, a skeleton, and a scenario for each stage (docs/teach/assignments.md).
// A challenge is an exercise too. It is one file, and its submission is a design.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

#include "scenario/language/language.h"
#include "scenario/loader.h"
#include "study/experiment/seeds.h"
#include "teaching/challenge/challenge.h"
#include "teaching/exercise/catalog.h"

namespace orrery::exercise {

inline constexpr const char* kSolutionFile = "solution.py";
inline constexpr const char* kTaskFile = "task.md";
// The grader appends this to a stage's scenario that lacks the key, so it is no part of the stage's digest.
inline constexpr std::string_view kStageMark = "\nstage: true\n";

// A group of `kind: program` that a student implements. A challenge has one part, with only the name of the design's
// file.
struct Part {
  std::string group;
  std::string file;                // its name in a submission
  std::filesystem::path skeleton;  // relative to the exercise's folder
};

// In a challenge, the scenario depends on the design, so `file`, `text` and `scenario` are empty.
struct Stage {
  std::string id, title;
  std::int64_t points = 0;
  experiment::Seeds seeds;     // the public ones
  std::filesystem::path file;  // the scenario, relative to the exercise's folder
  ScenarioText text;
  Scenario scenario;
  std::vector<Part> parts;   // those that the scenario runs; none only with a warning
  std::string written = {};  // the file's own text; `text` also has the key `stage`
};

struct Exercise {
  std::string name;  // "circuit-breaker", or the folder as the user gave it
  std::filesystem::path folder;
  std::string title;
  std::vector<Part> parts;  // at least one
  std::vector<Stage> stages;
  std::shared_ptr<const challenge::Challenge> challenge = {};  // null for a programming exercise
  std::string warnings = {};                                   // the text to show, with its final newline
  std::string name_in_course = {};  // under which a site saves its homework; empty unless the course is known
};

// Reads what exercise_file() finds. The error is the text to show, with its final newline.
tl::expected<Exercise, std::string> read_exercise(const std::string& name_or_folder);
language::Format file_format();

// False for a challenge that is a file among others.
bool has_own_folder(const Exercise& exercise);
// The name of that folder or file, however the user spelled its path.
std::string short_name(const Exercise& exercise);
std::string short_name_of_file(const std::filesystem::path& file);  // for an exercise_file(), which need not be valid
bool is_shipped(const Exercise& exercise);

// The options that bind the stage's groups to the files in the folder, each after a space: " --node
// proxy=a/solution.py".
std::string node_options(const Stage& stage, const std::filesystem::path& folder);

}  // namespace orrery::exercise
