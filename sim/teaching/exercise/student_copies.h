// The copies of a teacher's files that students get. Whatever gives a file to students takes its content from here.
//
// A copy has none of the teacher's comments, and gives the same runs. Python files keep their comments, and so do
// Orrery's own files, because those are written for students.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "base/input/input_files.h"
#include "base/input/recognised_input.h"
#include "teaching/exercise/exercise.h"

namespace orrery::exercise {

// `text` is that of the file, or was made from it.
std::string scenario_for_students(const std::filesystem::path& file, const std::string& text);
// Of a Markdown file. The error is one line.
tl::expected<std::string, std::string> page_for_students(const std::filesystem::path& file);
// The copy has the digest of the original.
std::string challenge_for_students(const challenge::Challenge& challenge);

// The files that belong to some scenarios, or to an exercise. Errors are one line.
class StudentCopies {
 public:
  explicit StudentCopies(std::vector<ScenarioText> scenarios);
  // The exercise must outlive it.
  explicit StudentCopies(const Exercise& exercise);

  // The copy of the exercise's own file records the original's digest, so ask for it after all that the stages read.
  tl::expected<std::string, std::string> of(const std::filesystem::path& file);

 private:
  tl::expected<std::string, std::string> copy_of(const std::filesystem::path& file) const;
  tl::expected<std::string, std::string> table_copy(const std::filesystem::path& file, const std::string& text) const;
  std::vector<RecognisedInput> read_inputs() const;

  const Exercise* exercise_ = nullptr;
  std::vector<ScenarioText> scenarios_;
  std::map<std::filesystem::path, InputKind> inputs_;    // by canonical path
  std::map<std::filesystem::path, std::string> copies_;  // likewise
};

}  // namespace orrery::exercise
