// What a grade folder remembers of the lessons: the questions, and the answers of each student. A grading adds
// students, and replaces only the answers of those that it has new ones for.
#pragma once

#include <cstddef>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "teaching/class_report/questions.h"
#include "teaching/exercise/grade_record.h"

namespace orrery::cli {

class LessonMemory {
 public:
  // Empty if the text is damaged.
  explicit LessonMemory(const std::string& text);
  std::string text() const;

  const std::vector<class_report::LessonQuestions>& lessons() const { return lessons_; }
  // Replaces the lesson of the same page.
  void add_lesson(class_report::LessonQuestions lesson);

  // Takes the files of --work. A student is known by a platform's id, or else by the file's path from the grade folder.
  void add_work(const std::vector<exercise::StudentAnswers>& work, const std::filesystem::path& folder);
  // Takes the answers in the rows. `graded` has the cell `submission` of those that this command has graded.
  void add_submissions(const std::vector<exercise::RecordedRow>& rows, const std::set<std::string>& graded);
  // A student whose answers are both in a file of --work and in a submission counts once, with the former.
  std::vector<exercise::Answers> students() const;

 private:
  struct Work {
    std::string identity = {};  // empty in version 0.5.0
    std::string student = {};   // the name, if a platform tells it
    std::string replaces = {};  // the identity of the same student's submission
    exercise::Answers answers = {};
    bool is_new = false;  // this command names it
  };

  bool is_replaced(const std::string& identity) const;

  std::vector<class_report::LessonQuestions> lessons_;
  std::vector<Work> work_;
  std::map<std::string, exercise::Answers> submitted_;  // by identity
};

}  // namespace orrery::cli
