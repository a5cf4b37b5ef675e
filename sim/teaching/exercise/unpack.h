// Finds the programs or the design in a submission, however it is packaged (docs/teach/assignments.md).
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>

#include "teaching/exercise/download.h"
#include "teaching/exercise/exercise.h"
#include "teaching/exercise/package.h"
#include "teaching/exercise/saved_work.h"

namespace orrery::exercise {

struct Unpacked {
  Files files = {};
  // Each Part::file is in one of these: with the name of its program in `files`, or with one line on why it has none.
  std::map<std::string, std::string> programs = {}, problems = {};
  bool is_in_place = true;              // the files exist under these names,
  std::filesystem::path home = {};      // in this folder
  std::string note = {};                // which files were graded and which were not, unless that is obvious
  bool is_unreadable = false;           // as in PackagingProblem
  std::string machine_error = {};       // one line, if this machine could not hold the copy
  std::optional<Answers> answers = {};  // if the submission has a file from "Download all work"
};

// Replaces `copy` by a folder with the files, which anyone may read. The copy keeps the submission from other
// submissions beside it, and from files that its symbolic links point to. A challenge makes no copy.
Unpacked unpack(const Exercise& exercise, const Submission& submission, const std::filesystem::path& copy);

}  // namespace orrery::exercise
