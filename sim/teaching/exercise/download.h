// Turns the arguments of `orrery grade` into submissions. A bulk download of Moodle or Canvas gives one for each
// student.
#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "teaching/exercise/package.h"

namespace orrery::exercise {

inline constexpr const char *kMoodle = "moodle", *kCanvas = "canvas";

// A file that a student uploaded to Canvas. Feedback is attached under its name.
struct Attachment {
  std::string id = {}, name = {};
};

struct Submission {
  std::string name;              // as the user gave it; in a download, "download.zip/STUDENT_ID"
  std::filesystem::path source;  // a file, folder or archive

  // Only in a download:
  std::map<std::string, std::string> members = {};  // by their name in the source, the names that the student gave
  Names ignored = {};                               // the student's other entries, as in list_files()
  std::string student = {}, student_id = {}, platform = {};
  std::string doubt = {};                   // one line, if the student's id is a guess
  Attachment attachment = {};               // one of the student's; not an archive, if there is a choice
  std::shared_ptr<const Files> ahead = {};  // read_ahead() of the source

  bool is_whole_source() const { return members.empty() && ignored.empty(); }
};

struct Submissions {
  std::vector<Submission> found;
  std::vector<std::string> strays;  // files in a download that belong to no student
  // Students beside those that the arguments name. The shell's * skips a name that starts with a dot.
  std::vector<std::string> not_given;
};

// What cannot be read becomes a submission too, so that it gets its row.
Submissions find_submissions(const std::vector<std::string>& arguments);

}  // namespace orrery::exercise
