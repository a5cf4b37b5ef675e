// The identities of a course and its items. Addresses and students' saved work depend on them, so they must survive a
// new order of the items (docs/teach/course.md).
#pragma once

#include <cstddef>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "teaching/course/course_file.h"

namespace orrery::cli {

// What a site records for the next export to its folder.
struct PublishedNames {
  std::map<std::string, std::string> items;    // of the course and its named items, by a digest of the source
  std::map<std::string, std::string> aliases;  // the name of each own scenario, by its name in version 0.4.0
};

// No name needs escaping in an address. The members may throw std::filesystem::filesystem_error.
class CourseNames {
 public:
  CourseNames(const teaching::Course& course, PublishedNames previous);

  const std::string& course_id() const { return course_id_; }
  // Digests of the course's title and folder, by which a page recognises a course whose derived id has changed.
  const std::vector<std::string>& traits() const { return traits_; }
  // The name of the lesson, exercise or challenge at this index of Course::items.
  const std::string& item(std::size_t index) const { return items_.at(index); }
  // Names a scenario that the gallery lacks. `folder` has its data files. Call it in the order of the course.
  std::string add_scenario(const std::filesystem::path& file, const std::filesystem::path& folder);

  PublishedNames published() const;
  // A line for each ambiguous name.
  const std::string& warnings() const { return warnings_; }

 private:
  void name_course(const teaching::Course& course);
  void name_items(const teaching::Course& course);
  std::filesystem::path portable_path(const std::filesystem::path& source) const;
  std::string released_name(const std::filesystem::path& source, const std::string& wanted);
  void warn(const std::string& text);

  std::string course_file_, course_id_, warnings_;
  std::vector<std::string> traits_;
  std::filesystem::path folder_;
  PublishedNames previous_, published_;
  std::map<std::size_t, std::string> items_;
  std::map<std::string, std::filesystem::path> released_sources_;  // by their name in version 0.4.0
  std::map<std::string, std::string> first_scenarios_;             // by the stem of their file
};

// Whether `path` is the folder or below it. Neither needs to exist.
bool is_within(const std::filesystem::path& path, const std::filesystem::path& folder);

}  // namespace orrery::cli
