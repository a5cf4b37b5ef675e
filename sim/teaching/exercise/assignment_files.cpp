#include "teaching/exercise/assignment_files.h"

#include <utility>

#include <fmt/format.h>

#include "base/output/digest.h"
#include "base/text/safe_text.h"
#include "teaching/exercise/grade_table.h"

namespace orrery::exercise {

namespace fs = std::filesystem;

namespace {

constexpr const char* kFirstAssignmentFile = "private/first-assignment.txt";

bool is_assignment_report(std::string_view name) { return is_class_report(name) || is_platform_file(name); }

fs::path unused_earlier_folder(const fs::path& folder) {
  for (int number = 1;; ++number) {
    fs::path name = fs::path(kEarlierFolder) / std::to_string(number);
    if (std::error_code error; !fs::exists(folder / name, error)) return name;
  }
}

}  // namespace

bool is_class_report(std::string_view name) { return name.starts_with(kClassReportStem) && name.ends_with(".html"); }

bool is_platform_file(std::string_view name) {
  return (name.starts_with(kMoodle) || name.starts_with(kCanvas)) && (name.ends_with(".csv") || name.ends_with(".zip"));
}

AssignmentFiles::AssignmentFiles(const fs::path& folder, std::string name)
    : folder_(folder.empty() ? fs::path("results/grades") / name : folder),
      name_(std::move(name)),
      earlier_(unused_earlier_folder(folder_)) {}

// As a cell of the table. Up to version 0.5.0, the top had the reports of the assignment that was graded last, whose
// rows alone have no warning.
std::string AssignmentFiles::first_assignment() const {
  if (auto recorded = output::file_content(folder_ / kFirstAssignmentFile)) return *std::move(recorded);
  std::string first = name_;
  for (const GradeRow& row : read_grade_table(output::file_content(folder_ / kGradesFile).value_or("")))
    if (row.contains("exercise") && cell_in(row, "warning").empty()) first = cell_in(row, "exercise");
  return csv_cell(first);
}

fs::path AssignmentFiles::reports() const { return first_assignment() == csv_cell(name_) ? "" : name_; }

std::string AssignmentFiles::private_file(std::string_view subject) const {
  return fmt::format("{}/{}-{}", kPrivateFolder, name_, subject);
}

void AssignmentFiles::record_first(output::OutputFolder& out) const {
  out.add(kFirstAssignmentFile, first_assignment());
}

void AssignmentFiles::keep_earlier(output::OutputFolder& out, bool (*is_kept)(const fs::path&)) const {
  out.keep_earlier(earlier_, [is_kept](const fs::path& name) {
    return is_assignment_report(name.filename().native()) || (is_kept != nullptr && is_kept(name));
  });
}

void AssignmentFiles::remove_reports(output::OutputFolder& out) const { out.remove(reports(), is_assignment_report); }

tl::expected<fs::path, std::string> AssignmentFiles::withdraw() const {
  std::error_code error;
  if (!fs::exists(folder_ / kGradesFile, error)) return fs::path();
  output::OutputFolder out(folder_);
  out.lock();
  keep_earlier(out, [](const fs::path&) { return true; });
  remove_reports(out);
  out.remove({}, [](std::string_view name) { return name == kGradescopeFile; });
  return out.commit().map([&] { return fs::exists(folder_ / earlier_, error) ? folder_ / earlier_ : fs::path(); });
}

}  // namespace orrery::exercise
