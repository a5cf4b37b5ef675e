#include "apps/cli/exercise/lesson_memory.h"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "apps/cli/dispatch/named_output.h"
#include "base/text/json.h"
#include "base/text/safe_text.h"

namespace orrery::cli {

LessonMemory::LessonMemory(const std::string& text) {
  using Stored = nlohmann::ordered_json;
  try {
    const Stored json = parse_json(text);
    for (const Stored& lesson : json.at("lessons")) lessons_.push_back(class_report::questions_in(lesson));
    // Version 0.5.0 stored only the answers.
    for (const Stored& answers : json.value("work", Stored::array()))
      work_.push_back({.answers = exercise::answers_in(answers)});
    for (const Stored& one : json.value("files", Stored::array()))
      work_.push_back({one.value("identity", ""), one.value("student", ""), one.value("replaces", ""),
                       exercise::answers_in(one.at("answers"))});
    for (const Stored& one : json.value("submissions", Stored::array()))
      submitted_[one.value("identity", "")] = exercise::answers_in(one.at("answers"));
  } catch (const Stored::exception&) {
    lessons_.clear();
    work_.clear();
    submitted_.clear();
  }
}

std::string LessonMemory::text() const {
  nlohmann::ordered_json json{{"lessons", nlohmann::ordered_json::array()}};
  for (const auto& lesson : lessons_) json["lessons"].push_back(class_report::questions_json(lesson));
  for (const Work& one : work_)
    json["files"].push_back({{"identity", one.identity},
                             {"student", one.student},
                             {"replaces", one.replaces},
                             {"answers", exercise::answers_json(one.answers)}});
  for (const auto& [identity, answers] : submitted_)
    json["submissions"].push_back({{"identity", identity}, {"answers", exercise::answers_json(answers)}});
  return dump_json(json, 2) + "\n";
}

void LessonMemory::add_lesson(class_report::LessonQuestions lesson) {
  std::erase_if(lessons_, [&](const auto& known) { return known.page == lesson.page; });
  lessons_.push_back(std::move(lesson));
}

void LessonMemory::add_work(const std::vector<exercise::StudentAnswers>& work, const std::filesystem::path& folder) {
  for (const auto& [origin, answers] : work) {
    // A path need not be UTF-8, which the stored text is.
    const std::string identity = terminal_text(exercise::student_identity(
        {{"platform", origin.platform},
         {"student", origin.student},
         {"student_id", origin.student_id},
         {"program", resolved_path(origin.source).lexically_proximate(resolved_path(folder))}}));
    auto known = std::ranges::find(work_, identity, &Work::identity);
    if (known == work_.end())
      known =
          std::ranges::find_if(work_, [&](const Work& one) { return one.identity.empty() && one.answers == answers; });
    Work& one = known == work_.end() ? work_.emplace_back() : *known;
    one = {identity, origin.student, one.replaces, answers, true};
  }
}

bool LessonMemory::is_replaced(const std::string& identity) const {
  return std::ranges::count(work_, identity, &Work::replaces) > 0;
}

// A loose file has no name. It is taken to be of a submission's student if both come with one command, and it has all
// of the submission's answers.
void LessonMemory::add_submissions(const std::vector<exercise::RecordedRow>& rows,
                                   const std::set<std::string>& graded) {
  const auto identity_of = [](const exercise::GradeRow& row) { return terminal_text(exercise::student_identity(row)); };
  for (const auto& [row, record] : rows)
    if (record.answers) submitted_[identity_of(row)] = *record.answers;
  const auto pair_up = [&](const auto& is_same_student) {
    for (const auto& [row, record] : rows) {
      const std::string identity = identity_of(row);
      if (!submitted_.contains(identity) || is_replaced(identity)) continue;
      const auto same = std::ranges::find_if(
          work_, [&](const Work& one) { return one.replaces.empty() && is_same_student(one, row, identity); });
      if (same != work_.end()) same->replaces = identity;
    }
  };
  pair_up([](const Work& one, const exercise::GradeRow& row, const std::string& identity) {
    return one.identity == identity || (!one.student.empty() && one.student == exercise::cell_in(row, "student"));
  });
  for (const bool needs_equal : {true, false})
    pair_up([&](const Work& one, const exercise::GradeRow& row, const std::string& identity) {
      const bool has_other_name = !one.student.empty() && !exercise::cell_in(row, "student").empty();
      const bool are_together =
          one.identity.empty() || (one.is_new && graded.contains(csv_cell(exercise::cell_in(row, "submission"))));
      const exercise::Answers& answers = submitted_.at(identity);
      return are_together && !has_other_name &&
             (needs_equal ? one.answers == answers : std::ranges::includes(one.answers, answers));
    });
}

std::vector<exercise::Answers> LessonMemory::students() const {
  std::vector<exercise::Answers> all;
  all.reserve(work_.size() + submitted_.size());
  for (const Work& one : work_) all.push_back(one.answers);
  for (const auto& [identity, answers] : submitted_)
    if (!is_replaced(identity)) all.push_back(answers);
  return all;
}

}  // namespace orrery::cli
