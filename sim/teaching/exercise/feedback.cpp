// The names follow Moodle's mod/assign/feedback/file/importziplib.php, and Canvas's infer_comment_context_from_filename
// in app/models/abstract_assignment.rb. Both split a name at its underscores to find the ids.
#include "teaching/exercise/feedback.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/text/ascii.h"
#include "base/text/json.h"
#include "base/text/safe_text.h"
#include "base/text/words.h"

namespace orrery::exercise {

namespace {

constexpr const char* kFeedbackFile = "feedback.txt";

struct FeedbackFile {
  std::string name, content;
};
// The error says why the student gets no file.
using FeedbackFileOf = tl::expected<FeedbackFile, std::string> (*)(const RecordedRow& student);

std::string indented_feedback(std::string_view text) {
  std::string out;
  for (const std::string_view line : parts_between(text, "\n"))
    out += line.empty() ? "\n" : fmt::format("  {}\n", line);
  return out;
}

// A name must not add a field or a folder.
std::string name_field(const GradeRow& row, char space) {
  std::string name = single_line(cell_in(row, "student"));
  std::ranges::replace_if(name, [](char c) { return c == '_' || c == '/' || c == '\\'; }, space);
  return name;
}

tl::expected<FeedbackFile, std::string> moodle_file(const RecordedRow& student) {
  const std::string id = cell_in(student.row, "student_id");
  if (id.empty()) return tl::unexpected(std::string("Moodle imports no file for a group without an id"));
  return FeedbackFile{fmt::format("{}_{}_assignsubmission_file/{}", name_field(student.row, ' '), id, kFeedbackFile),
                      student.record.feedback};
}

tl::expected<FeedbackFile, std::string> canvas_file(const RecordedRow& student) {
  const Attachment& attachment = student.record.attachment;
  if (attachment.id.empty())
    return tl::unexpected(std::string("Canvas needs the id of an uploaded file, and none is recorded"));
  // The prefix keeps a name such as "7" or "anon" from being read as an id.
  const std::string id = cell_in(student.row, "student_id");
  const std::string user = id.starts_with("anon_") ? id : fmt::format("for-{}_{}", name_field(student.row, '-'), id);
  const std::string start = fmt::format("{}_{}_", user, attachment.id);
  // Canvas shows the file under the name of the student's upload, so a name that ends in .zip needs a zip file.
  if (!ascii::lower(attachment.name).ends_with(".zip"))
    return FeedbackFile{start + kFeedbackFile, student.record.feedback};
  return zip_of({{kFeedbackFile, student.record.feedback}}).map([&](const std::string& zip) {
    return FeedbackFile{start + "feedback.zip", zip};
  });
}

FeedbackFiles feedback_files(const std::vector<RecordedRow>& rows, std::string_view platform, FeedbackFileOf file_of) {
  FeedbackFiles all;
  for (const RecordedRow& student : rows) {
    if (cell_in(student.row, "platform") != platform) continue;
    auto file = file_of(student);
    if (student.record.feedback.empty()) file = tl::unexpected(std::string("no feedback is recorded; grade it again"));
    if (cell_in(student.row, "status") == "undecided")
      file = tl::unexpected(std::string("it has no grade (undecided)"));
    if (file)
      all.files[file->name] = file->content;
    else
      all.notes.push_back(fmt::format("left out {}: {}", cell_in(student.row, "submission"), file.error()));
  }
  return all;
}

}  // namespace

std::string feedback_text(const std::string& results_json) try {
  const nlohmann::ordered_json results = parse_json(results_json);
  std::string stages;
  std::int64_t points_max = 0;
  bool is_final = true;
  for (const nlohmann::ordered_json& test : results.at("tests")) {
    const auto most = test.at("max_score").get<std::int64_t>();
    const std::string result = test.contains("score")
                                   ? fmt::format("{}, {} of {} points", test.at("status").get<std::string>(),
                                                 test.at("score").get<std::int64_t>(), most)
                                   : "not graded";
    stages += fmt::format("\n{}: {}\n{}", test.at("name").get<std::string>(), result,
                          indented_feedback(ascii::trimmed(test.at("output").get<std::string>())));
    points_max += most;
    is_final = is_final && test.contains("score");
  }
  const std::string total = fmt::format(": {} of {} points", results.at("score").get<std::int64_t>(), points_max);
  return terminal_text(fmt::format("Feedback on your submission{}\n\n{}\n{}", is_final ? total : "",
                                   ascii::trimmed(results.at("output").get<std::string>()), stages));
} catch (const nlohmann::ordered_json::exception&) {
  return {};
}

std::string feedback_html(const std::string& text) {
  return fmt::format(R"(<pre style="white-space: pre-wrap">{}</pre>)", xml_text(ascii::trimmed(text)));
}

FeedbackFiles moodle_feedback(const std::vector<RecordedRow>& rows) {
  return feedback_files(rows, kMoodle, moodle_file);
}

FeedbackFiles canvas_feedback(const std::vector<RecordedRow>& rows) {
  return feedback_files(rows, kCanvas, canvas_file);
}

}  // namespace orrery::exercise
