// The names are those of Moodle's mod/assign/classes/downloader.php and Canvas's lib/content_zipper.rb:
//
//   Moodle   NAME_ID_assignsubmission_PLUGIN/FILE, or with _ for the slash; older versions write _/. A group has its
//            own name and id, and the default group has no id; older versions write GROUP-NAME_ID for each member
//   Canvas   name_[LATE_]USER_ATTACHMENT_FILE, with anon_ID for name and user if grading is anonymous; a text or a link
//            ends in _USER_text.html or _USER_link.html. A group has its own name, and one member as the user
#include "teaching/exercise/download.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <optional>
#include <regex>

#include <fmt/format.h>

namespace orrery::exercise {

namespace fs = std::filesystem;

namespace {

struct Upload {
  std::string platform, student, id, file;
  std::string attachment = {};  // its id in Canvas
  std::string doubt = {};       // as in Submission

  std::string key() const { return student + (student.empty() || id.empty() ? "" : "_") + id; }
};

// The download may have been packed again with its folder.
std::optional<Upload> upload_named(const std::string& name) {
  static const std::regex kMoodleName(
      R"((?:[^/]+/)??(?:[^/]+/)??([^/]*?)(?:_(\d+))?_assignsubmission_[a-z]+(?:_?/|_)(.*))");
  static const std::regex kCanvasName(R"((?:[^/]+/)?(?:(?:LATE_)?(anon_[A-Za-z0-9]{5})|([^A-Z/]*?)_(?:LATE_)?(\d+)))"
                                      R"(_(?:(\d+)_([^/]+)|((?:text|link)\.html)))");
  std::smatch match;
  if (std::regex_match(name, match, kMoodleName)) return Upload{kMoodle, match[1], match[2], match[3]};
  if (!std::regex_match(name, match, kCanvasName)) return std::nullopt;
  return Upload{kCanvas, match[2], match.str(1) + match.str(3), match.str(5) + match.str(6), match[4]};
}

// "team_1_101_9001_a.py" is the file 9001_a.py of user 1, or it is from the group team_1. This gives the second
// reading, if there is one. Canvas removes the underscores around any other number in a name.
std::optional<Upload> as_numbered_group(const Upload& upload) {
  static const std::regex kRest(R"((\d+)_(.+)|((?:text|link)\.html))");
  std::smatch match;
  if (upload.attachment.empty() || upload.student.empty() || !std::regex_match(upload.file, match, kRest))
    return std::nullopt;
  return Upload{kCanvas, upload.key(), upload.attachment, match.str(2) + match.str(3), match[1]};
}

// How far an id is from the nearest of these; infinite if there is none.
double id_distance(const std::string& id, const Names& others) {
  double least = HUGE_VAL;
  for (const std::string& other : others)
    least = std::min(least, std::abs(std::strtod(id.c_str(), nullptr) - std::strtod(other.c_str(), nullptr)));
  return least;
}

void resolve_numbered_groups(std::map<std::string, Upload>& uploads) {
  std::map<std::string, std::size_t> files_of_group, files_of_name;
  for (const auto& [name, upload] : uploads) {
    ++files_of_name[upload.student];
    if (const auto group = as_numbered_group(upload)) ++files_of_group[group->key()];
  }
  // Each file has its own attachment id, so a number that two files share is a user's.
  std::vector<std::pair<Upload*, Upload>> ambiguous;
  std::map<std::string, std::size_t> files_of_user;
  Names attachments;
  for (auto& [name, upload] : uploads) {
    const auto group = as_numbered_group(upload);
    if (group && files_of_group[group->key()] == 1 && !group->attachment.empty()) {
      ambiguous.emplace_back(&upload, *group);
    } else {
      upload = group.value_or(upload);
      if (!upload.attachment.empty()) attachments.insert(upload.attachment);
    }
    ++files_of_user[upload.key()];
  }
  for (auto& [user, group] : ambiguous) {
    // A group has only one user.
    if (files_of_user[user->key()] > 1) continue;
    // The attachments of one assignment have similar ids.
    const double as_user = id_distance(user->attachment, attachments);
    const double as_group = id_distance(group.attachment, attachments);
    const bool is_clear = 10 * std::min(as_user, as_group) < std::max(as_user, as_group);
    const bool is_common_name = files_of_name[user->student] > std::max<std::size_t>(uploads.size() / 2, 1);
    const bool is_group_name = user->student.ends_with("group") || user->student.ends_with("team");
    const bool is_group = is_group_name || (is_clear ? as_group < as_user : is_common_name || user->id.size() < 3);
    const std::string other_id = is_group ? user->id : group.id;
    if (is_group) *user = group;
    if (!is_clear || is_group != (as_group < as_user))
      user->doubt =
          fmt::format("the file's name is ambiguous; check that the Canvas user is {} and not {}", user->id, other_id);
  }
}

// Finds nothing unless the package is a download: a student's own files can have names like those of Canvas.
Submissions split_download(const fs::path& source, const Names& names, const Names& ignored) {
  std::map<std::string, Upload> uploads;
  Submissions split;
  int majority = 0;         // of the programs and archives that belong to a student
  int design_majority = 0;  // decides a tie
  for (const Names* list : {&names, &ignored})
    for (const std::string& name : *list) {
      const auto upload = upload_named(name);
      if (list == &names && (name.ends_with(".py") || is_archive(name))) majority += upload ? 1 : -1;
      if (list == &names && (name.ends_with(".yaml") || name.ends_with(".yml"))) design_majority += upload ? 1 : -1;
      if (upload)
        uploads.emplace(name, *upload);
      else if (!name.ends_with('/'))
        split.strays.push_back(source / name);
    }
  resolve_numbered_groups(uploads);
  std::map<std::string, Submission> students;
  for (const auto& [name, upload] : uploads) {
    const Submission first{
        source / upload.key(), source.empty() ? "." : source, {}, {}, upload.student, upload.id, upload.platform,
        upload.doubt};
    Submission& student = students.try_emplace(upload.key(), first).first->second;
    if (!upload.attachment.empty() && (student.attachment.id.empty() || is_archive(student.attachment.name)))
      student.attachment = {upload.attachment, upload.file};
    if (names.contains(name))
      student.members[name] = upload.file;
    else
      student.ignored.insert(upload.file);
  }
  for (auto& [key, submission] : students) split.found.push_back(std::move(submission));
  const bool is_download = (majority != 0 ? majority : design_majority) > 0 || split.strays.empty() ||
                           std::ranges::count(split.found, std::string(kMoodle), &Submission::platform) > 1;
  return is_download ? split : Submissions{};
}

Submissions split_package(const fs::path& package) try {
  std::error_code error;
  if (!fs::is_directory(package, error) && !(is_archive(package) && fs::is_regular_file(package, error))) return {};
  Names ignored;
  const Names names = list_files(package, &ignored);
  Submissions split = split_download(package, names, ignored);
  const auto ahead = split.found.size() > 1 ? std::make_shared<const Files>(read_ahead(package)) : nullptr;
  for (Submission& one : split.found) one.ahead = ahead;
  return split;
} catch (const PackagingProblem&) {
  return {};
}

// `download/*` names each file or folder of a student. With one student, the names of files more likely follow a scheme
// of the lecturer's.
std::vector<Submission> students_in(const fs::path& folder) {
  Names files, folders;
  std::error_code error, ignored;
  for (fs::directory_iterator at(folder.empty() ? "." : folder, error), end; at != end; at.increment(error))
    if (at->is_directory(ignored))
      folders.insert(at->path().filename() / "");
    else if (fs::is_regular_file(at->symlink_status(ignored)) && !is_system_file(at->path().filename()))
      files.insert(at->path().filename());
  std::vector<Submission> students = split_download(folder, files, folders).found;
  return students.size() > 1 ? students : std::vector<Submission>{};
}

// The student's folder of a Moodle download that the path names or is directly in; otherwise empty.
fs::path student_folder(const fs::path& path) {
  for (const fs::path& folder : {path, path.parent_path()})
    if (const auto upload = upload_named(folder.filename() / ""); upload && upload->file.empty()) return folder;
  return {};
}

}  // namespace

Submissions find_submissions(const std::vector<std::string>& arguments) {
  Submissions all;
  std::map<fs::path, std::vector<Submission>> students_by_folder;
  const auto students_beside = [&](const fs::path& path) -> const std::vector<Submission>& {
    const auto [entry, is_new] = students_by_folder.try_emplace(path.parent_path());
    if (is_new) entry->second = students_in(path.parent_path());
    return entry->second;
  };
  for (const std::string& argument : arguments) {
    const fs::path file = fs::path(argument).filename(), folder = student_folder(argument);
    if (const auto upload = upload_named(folder.filename() / "")) {
      students_beside(folder);
      all.found.push_back({argument, argument, {}, {}, upload->student, upload->id, upload->platform});
      continue;
    }
    if (upload_named(file)) {
      const std::vector<Submission>& students = students_beside(argument);
      const auto owner = std::ranges::find_if(students, [&](auto& one) { return one.members.contains(file); });
      if (owner != students.end()) {
        if (std::ranges::count(all.found, owner->name, &Submission::name) == 0) all.found.push_back(*owner);
        continue;
      }
    }
    Submissions split = split_package(argument);
    if (split.found.empty()) split.found.push_back({argument, argument});
    all.found.insert(all.found.end(), split.found.begin(), split.found.end());
    all.strays.insert(all.strays.end(), split.strays.begin(), split.strays.end());
  }
  for (const auto& [folder, students] : students_by_folder)
    for (const Submission& student : students)
      if (all.found.size() > 1 && std::ranges::count(all.found, student.student_id, &Submission::student_id) == 0)
        all.not_given.push_back(student.name);
  return all;
}

}  // namespace orrery::exercise
