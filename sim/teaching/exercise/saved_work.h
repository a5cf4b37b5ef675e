// Reads the file of "Download all work", which web/page/backup.js writes. It is untrusted input.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>
#include <tl/expected.hpp>

#include "teaching/exercise/download.h"

namespace orrery::exercise {

// The texts of the chosen choices, by "LESSON/KEY". No value if the student had the answer shown without a choice.
using Answers = std::map<std::string, std::optional<std::vector<std::string>>>;
nlohmann::ordered_json answers_json(const Answers& answers);
// Throws a JSON exception unless answers_json() wrote it.
Answers answers_in(const nlohmann::ordered_json& json);

struct SavedWork {
  std::string file = {};  // its name, for messages
  Answers answers = {};
  // Both are by the name that an exercise or a challenge has in the course.
  std::map<std::string, Files> homework = {};
  std::map<std::string, Names> checked_stages = {};  // their ids
};

// Only damaged homework or answers are an error. The error is one line that begins with the name.
tl::expected<SavedWork, std::string> read_saved_work(const std::string& name, const std::string& bytes);

struct FoundWork {
  std::vector<SavedWork> files = {};
  std::vector<std::string> problems = {};  // one line for each file that could not be used

  // Of one student's files, the one with the most answers. Null if there is none.
  const SavedWork* fullest() const;
};

// The student's files for an exercise that the course may know by another name, as with an `id` or a frozen copy. They
// are recognised by the stages at which the student has checked them. Null unless exactly one homework fits best.
const Files* homework_with_stages(const SavedWork& work, const Names& stages);

// Adds the saved work among these members of a folder or an archive. Other files are passed over.
void find_saved_work(const std::filesystem::path& package, Names members, FoundWork& found);

struct StudentAnswers {
  Submission origin;  // unless it is from a download, its `source` is the path of the file, also inside an archive
  Answers answers;
};

struct ClassAnswers {
  std::vector<StudentAnswers> students;
  std::vector<std::string> notes;  // they name each argument or file that was not used
};

// An argument is a file of saved work, a folder or an archive of them, or a download of Moodle or Canvas.
ClassAnswers find_class_answers(const std::vector<std::string>& arguments);

}  // namespace orrery::exercise
