#include "apps/cli/exercise/class_reporter.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "apps/cli/exercise/lesson_memory.h"
#include "base/input/input_report.h"
#include "base/output/digest.h"
#include "base/output/interrupt.h"
#include "base/text/safe_text.h"
#include "teaching/class_report/page.h"

namespace orrery::cli {

namespace {

// Running a lesson takes seconds, so this leaves out those that the folder knows.
void add_shipped_lessons(std::set<std::string> pages, LessonMemory& memory, std::vector<std::string>& notes) {
  for (const auto& known : memory.lessons()) pages.erase(known.page);
  if (pages.empty()) return;
  if (const auto shipped = CourseQuestions::open({}))
    for (auto& lesson : shipped->read(pages, notes)) memory.add_lesson(std::move(lesson));
}

}  // namespace

tl::expected<LessonInputs, std::string> read_lesson_inputs(const GradeOptions& options,
                                                           std::vector<std::string>& notes) {
  LessonInputs inputs;
  if (!options.course.empty()) {
    auto course = CourseQuestions::open(options.course);
    if (!course) return tl::unexpected(course.error());
    inputs.course = *std::move(course);
  }
  if (options.work.empty()) return inputs;
  for (const std::string& path : options.work)
    if (std::error_code error; !std::filesystem::exists(path, error))
      return tl::unexpected(fmt::format("orrery grade: --work: no such file or folder: {}\n", single_line(path)));
  exercise::ClassAnswers found = exercise::find_class_answers(options.work);
  if (found.students.empty())
    return tl::unexpected(fmt::format("orrery grade: --work: {}\n", single_line(found.notes.front())));
  for (const std::string& note : found.notes) notes.push_back("--work: " + note);
  inputs.work = std::move(found.students);
  return inputs;
}

void ClassReporter::add(const exercise::Grade& graded) {
  runs_.add(graded, folder_.revision());
  graded_.insert(csv_cell(graded.submission.name));
}

class_report::AnswerTally ClassReporter::count_answers(const std::vector<exercise::RecordedRow>& rows,
                                                       output::OutputFolder& out,
                                                       std::vector<std::string>& notes) const {
  const std::string file = folder_.files().private_file("lessons.json");
  LessonMemory memory(output::file_content(out.path() / file).value_or(""));
  memory.add_work(inputs_.work, out.path());
  memory.add_submissions(rows, graded_);
  const std::vector<exercise::Answers> students = memory.students();
  if (students.empty() && inputs_.course)
    notes.emplace_back(
        "--course has no effect, because no submission has a file from \"Download all work\"; see --work");
  if (students.empty()) return {};

  const std::set<std::string> pages = class_report::answered_pages(students);
  if (inputs_.course)
    for (auto& lesson : inputs_.course->read(pages, notes)) memory.add_lesson(std::move(lesson));
  else
    add_shipped_lessons(pages, memory, notes);
  out.add(file, memory.text());
  class_report::AnswerTally tally = class_report::tally_answers(memory.lessons(), students);
  if (tally.unmatched > 0)
    notes.push_back(
        fmt::format("the report leaves out {} to questions that the course does not have; name the "
                    "students' site with --course",
                    counted_noun(tally.unmatched, "answer")));
  return tally;
}

tl::expected<std::vector<std::string>, std::string> ClassReporter::write(std::vector<std::string>& notes) const {
  using class_report::Form;
  std::vector<std::string> names;
  output::OutputFolder out(folder_.path());
  out.lock();
  folder_.files().keep_earlier(out, [](const std::filesystem::path& name) { return name.extension() == ".json"; });
  const std::filesystem::path reports = folder_.files().reports();
  const std::vector<exercise::RecordedRow> recorded = folder_.recorded_rows();
  const class_report::AnswerTally answers = count_answers(recorded, out, notes);
  if (recorded.size() < 2 && answers.students == 0 && !inputs_.course) return names;

  std::map<std::string, bool> pages;  // by name: whether it exists
  for (const auto& [form, ending] : {std::pair{Form::named, ".html"}, {Form::anonymous, "-anonymous.html"}}) {
    const auto has_page = [&](const std::string& id) {
      const std::string name = reports / class_report::run_page_name(task_, id, form);
      std::error_code error;
      const auto [entry, is_new] = pages.try_emplace(name, std::filesystem::is_regular_file(out.path() / name, error));
      if (entry->second || !is_new || !runs_.has(id) || output::is_interrupted()) return entry->second;
      const auto page = runs_.page_of(id, form);
      if (page)
        out.add(name, *page);
      else if (!output::is_interrupted() && std::ranges::count(notes, page.error()) == 0)
        notes.push_back(page.error());
      return entry->second = page.has_value();
    };
    const class_report::Summary summary =
        class_report::summarize(task_, exercise::one_row_each(recorded), form, has_page);
    out.add(names.emplace_back(out.free_name(reports / (exercise::kClassReportStem + std::string(ending)))),
            class_report::report_page(task_, summary, answers, form));
  }
  if (output::is_interrupted()) return std::vector<std::string>();
  out.remove(reports, exercise::is_class_report);
  return out.commit().map([&] { return names; });
}

}  // namespace orrery::cli
