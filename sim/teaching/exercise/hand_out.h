// Gives a student the files of an exercise.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "teaching/exercise/exercise.h"
#include "teaching/exercise/package.h"

namespace orrery::exercise {

using Sources = std::map<std::filesystem::path, std::filesystem::path>;  // by their name in the student's folder

// What grading needs: exercise.yaml, the stages, the files that they read, and any skeletons. The error is one line; a
// frozen exercise that has changed is one. A challenge needs only its file, as kChallengeFile.
tl::expected<Sources, std::string> stage_sources(const Exercise& exercise);
// Those, and the task with the files that it mentions: all that a student may see.
tl::expected<Sources, std::string> public_sources(const Exercise& exercise);
// The students' copies of these files (student_copies.h).
tl::expected<Files, std::string> student_files(const Exercise& exercise, const Sources& sources);

// What names a challenge in the student's folder: "challenges/NAME", or else the copy of its file there.
std::string handed_name(const Exercise& exercise);

struct HandedOut {
  std::vector<std::string> written;
  std::vector<std::string> withheld;  // Markdown and YAML files beside the task that nothing refers to
};

// Writes the task and the files that it mentions, the stages and the files that they read, the Python library, and the
// skeleton as the solution. If a file of the user's is in the way, it writes none. The error is one line.
// Of a challenge, it writes the task, the first design and, unless it is shipped, its file.
tl::expected<HandedOut, std::string> hand_out(const Exercise& exercise, const std::filesystem::path& folder);
// Writes the public files as an exercise of its own, which is refused if its stages change. It is for the teacher, so
// it has the comments.
tl::expected<HandedOut, std::string> freeze(const Exercise& exercise, const std::filesystem::path& folder);

}  // namespace orrery::exercise
