// Writes the class report of `orrery grade`: its two forms, and the pages of the runs that they link to.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "apps/cli/exercise/command_grade.h"
#include "apps/cli/exercise/course_questions.h"
#include "apps/cli/exercise/example_runs.h"
#include "teaching/class_report/answer_tally.h"
#include "teaching/exercise/grade_folder.h"

namespace orrery::cli {

// What --work and --course name. The grade folder remembers both for later gradings.
struct LessonInputs {
  std::vector<exercise::StudentAnswers> work = {};
  std::optional<CourseQuestions> course = {};
};

// The error is text to show, with its final newline. Notes are one line.
tl::expected<LessonInputs, std::string> read_lesson_inputs(const GradeOptions& options,
                                                           std::vector<std::string>& notes);

// Its arguments must outlive it.
class ClassReporter {
 public:
  ClassReporter(const exercise::Exercise& task, const exercise::Sandbox* sandbox, const exercise::GradeFolder& folder,
                const LessonInputs& inputs)
      : task_(task), folder_(folder), inputs_(inputs), runs_(task, sandbox) {}

  // For each grade that this command has recorded.
  void add(const exercise::Grade& graded);
  // Returns the names of the two forms. It writes nothing after a signal, or for a single row without any answers.
  // The error and the notes are one line.
  tl::expected<std::vector<std::string>, std::string> write(std::vector<std::string>& notes) const;

 private:
  class_report::AnswerTally count_answers(const std::vector<exercise::RecordedRow>& rows, output::OutputFolder& out,
                                          std::vector<std::string>& notes) const;

  const exercise::Exercise& task_;
  const exercise::GradeFolder& folder_;
  const LessonInputs& inputs_;
  ExampleRuns runs_;
  std::set<std::string> graded_;  // the names of the submissions, as cells
};

}  // namespace orrery::cli
