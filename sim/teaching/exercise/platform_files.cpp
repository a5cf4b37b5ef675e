#include "teaching/exercise/platform_files.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/chrono.h>
#include <fmt/format.h>

#include "base/output/digest.h"
#include "teaching/exercise/feedback.h"
#include "teaching/exercise/gradebook.h"
#include "teaching/exercise/revision.h"

namespace orrery::exercise {

namespace {

// Moodle reads this form in every language and time zone. The order of the texts is that of the times.
std::string modification_date(const std::filesystem::path& file) {
  std::error_code error;
  const auto written = std::filesystem::last_write_time(file, error);
  const auto time = error ? std::chrono::system_clock::now() : std::chrono::file_clock::to_sys(written);
  return fmt::format("{:%Y-%m-%dT%H:%M:%S}Z", fmt::gmtime(std::chrono::system_clock::to_time_t(time)));
}

// The rows, with the date of each Moodle grade: when it was first recorded, or when the worksheet was downloaded if
// that is later. The folder remembers these, because a repeated grading writes the records again.
std::vector<GradeRow> dated_rows(const AssignmentFiles& files, const std::vector<RecordedRow>& recorded,
                                 const std::string& new_worksheet, output::OutputFolder& out) {
  const std::string file = files.private_file("moodle-dates.csv"), worksheet = "worksheet";
  std::map<std::string, std::string> known;
  for (GradeRow& row : read_grade_table(output::file_content(files.folder() / file).value_or("")))
    known[row["subject"]] = row["date"];
  if (!new_worksheet.empty()) known[worksheet] = modification_date(new_worksheet);
  std::vector<GradeRow> rows;
  std::string lines;
  for (const auto& [row, record] : recorded) {
    rows.push_back(row);
    if (cell_in(row, "platform") != kMoodle) continue;
    const std::string grade = short_digest(csv_line({cell_in(row, "program"), cell_in(row, "submission_digest"),
                                                     cell_in(row, "points"), cell_in(row, "points_max")}));
    const std::string& date = known.try_emplace(grade, modification_date(record.file)).first->second;
    rows.back()[kDateColumn] = std::max(date, known[worksheet]);
    lines += csv_line({grade, date});
  }
  if (!lines.empty()) out.add(file, csv_line({"subject", "date"}) + csv_line({worksheet, known[worksheet]}) + lines);
  return rows;
}

}  // namespace

tl::expected<std::vector<std::string>, std::string> write_platform_files(const GradeFolder& folder,
                                                                         const std::string& title,
                                                                         std::optional<Worksheet> worksheet,
                                                                         std::vector<std::string>& notes) {
  const AssignmentFiles& files = folder.files();
  output::OutputFolder out(files.folder());
  out.lock();
  files.keep_earlier(out, [](const std::filesystem::path& name) { return name.native().ends_with("worksheet.csv"); });
  const std::vector<RecordedRow> recorded = folder.recorded_rows(), students = one_row_each(recorded);
  const std::vector<GradeRow> rows = dated_rows(files, recorded, worksheet ? worksheet->path : "", out);
  const std::string copy = files.private_file("worksheet.csv");
  if (worksheet) {
    out.add(copy, worksheet->csv());
  } else if (std::error_code error; std::filesystem::exists(out.path() / copy, error)) {
    auto earlier = read_worksheet(out.path() / copy);
    if (!earlier) return tl::unexpected(earlier.error());
    worksheet = *std::move(earlier);
  }
  Comments comments;
  for (const auto& [row, record] : recorded)
    if (!record.feedback.empty()) comments[cell_in(row, "program")] = feedback_html(record.feedback);
  const std::filesystem::path reports = files.reports();
  std::vector<std::string> names;
  const auto add = [&](const std::string& wanted, const std::string& content, const std::vector<std::string>& remarks) {
    const std::string name = out.free_name(reports / wanted);
    if (!content.empty()) out.add(names.emplace_back(name), content);
    for (const std::string& note : remarks) notes.push_back(fmt::format("{}: {}", name, note));
  };
  for (const auto& [platform, book, feedback] :
       {std::tuple{kMoodle, moodle_gradebook(rows, worksheet, comments), moodle_feedback(students)},
        {kCanvas, canvas_gradebook(rows, title), canvas_feedback(students)}}) {
    const auto zip = feedback.files.empty() ? std::string() : zip_of(feedback.files);
    if (!zip) return tl::unexpected(zip.error());
    add(fmt::format("{}.csv", platform), book.csv, book.notes);
    add(fmt::format("{}-with-comments.csv", platform), book.commented_csv, {});
    add(fmt::format("{}-feedback.zip", platform), *zip, feedback.notes);
  }
  out.remove(reports, is_platform_file);
  return out.commit().map([&] { return names; });
}

}  // namespace orrery::exercise
