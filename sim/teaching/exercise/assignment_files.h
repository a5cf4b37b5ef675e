// The place of one assignment's reports in a grade folder: its class report, and the files for Moodle and Canvas.
//
// A grade folder only grows. The first assignment has its reports at the top, and each later one has them in a
// subfolder. A result that a command replaces or withdraws is kept in `earlier/N`, where N numbers the commands.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

#include "base/output/output_folder.h"

namespace orrery::exercise {

inline constexpr const char* kGradesFile = "grades.csv";
inline constexpr const char* kGradescopeFile = "results.json";
inline constexpr const char* kPrivateFolder = "private";
inline constexpr const char* kEarlierFolder = "earlier";
inline constexpr const char* kClassReportStem = "class-report";

// These include the names with a number that OutputFolder::free_name() has added.
bool is_class_report(std::string_view name);
bool is_platform_file(std::string_view name);

class AssignmentFiles {
 public:
  // An empty folder means results/grades/NAME. The name is the exercise's short_name().
  AssignmentFiles(const std::filesystem::path& folder, std::string name);

  const std::filesystem::path& folder() const { return folder_; }
  const std::string& name() const { return name_; }
  // The following paths are relative to the folder. This one is empty for the top.
  std::filesystem::path reports() const;
  // What the folder remembers for this assignment, such as "worksheet.csv".
  std::string private_file(std::string_view subject) const;

  // Records which assignment has the top. Call it with each change of the table.
  void record_first(output::OutputFolder& out) const;
  // Keeps the earlier version of each report that `out` changes, and of each other file that `is_kept` accepts.
  void keep_earlier(output::OutputFolder& out, bool (*is_kept)(const std::filesystem::path& name) = nullptr) const;
  // For reports that no longer agree with the table. Use it with keep_earlier().
  void remove_reports(output::OutputFolder& out) const;
  // For a command that does not finish: sets aside the files that could pass for its result, but no grade. Returns the
  // folder that has them, or an empty path if there were none. The error is one line.
  tl::expected<std::filesystem::path, std::string> withdraw() const;

 private:
  std::string first_assignment() const;

  std::filesystem::path folder_;
  std::string name_;
  std::filesystem::path earlier_;
};

}  // namespace orrery::exercise
