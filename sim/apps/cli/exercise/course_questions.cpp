#include "apps/cli/exercise/course_questions.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "apps/cli/documents/lesson_commands.h"
#include "apps/cli/export/course_names.h"
#include "base/output/digest.h"
#include "scenario/library.h"
#include "teaching/course/course_file.h"

namespace orrery::cli {

tl::expected<CourseQuestions, std::string> CourseQuestions::open(const std::string& path) try {
  namespace fs = std::filesystem;
  CourseQuestions found;
  if (fs::is_directory(path)) {
    if (!fs::is_directory(fs::path(path) / "course"))
      return tl::unexpected(fmt::format(
          "orrery grade: --course: {} is no site, because it has no folder `course`; give a site or a course file\n",
          path));
    for (const fs::path& file : fs::directory_iterator(fs::path(path) / "course"))
      found.pages_.push_back({file.filename(), file});
    std::ranges::sort(found.pages_, {}, &Page::name);
    return found;
  }
  const auto course = teaching::read_course(path.empty() ? library_directory() + "/course.yaml" : path);
  if (!course) return tl::unexpected(course.error());
  const CourseNames names(*course, {});
  for (std::size_t i = 0; i < course->items.size(); ++i) {
    const auto& content = course->items[i].content;
    if (const auto* entry = std::get_if<lesson::Entry>(&content))
      found.pages_.push_back({names.item(i) + ".html", {}, *entry});
    else if (const auto* task = std::get_if<exercise::Exercise>(&content))
      found.homework_names_.emplace(task->title, names.item(i));
    else if (const auto* rules = std::get_if<challenge::Challenge>(&content))
      found.homework_names_.emplace(rules->title, names.item(i));
  }
  return found;
} catch (const std::filesystem::filesystem_error& error) {
  return tl::unexpected(
      fmt::format("orrery grade: --course: {}: {}\n", error.path1().string(), error.code().message()));
}

std::string CourseQuestions::homework_name(const std::string& title) const {
  return homework_names_.count(title) == 1 ? homework_names_.find(title)->second : "";
}

std::vector<class_report::LessonQuestions> CourseQuestions::read(const std::set<std::string>& wanted,
                                                                 std::vector<std::string>& notes) const {
  constexpr std::uint64_t kSiteSeed = 1;  // the default of `export --to site`
  std::vector<class_report::LessonQuestions> lessons;
  for (const Page& page : pages_) {
    if (!wanted.contains(page.name)) continue;
    if (!page.file.empty()) {
      if (auto read = class_report::questions_in_page(page.name, output::file_content(page.file).value_or("")))
        lessons.push_back(*std::move(read));
      else
        notes.push_back(page.file + " is not the page of a lesson");
    } else if (const auto prepared = prepare_lesson(page.entry, kSiteSeed)) {
      lessons.push_back(class_report::questions_of(page.name, prepared->lesson));
    } else {
      notes.push_back(fmt::format("{0} cannot be run; see `orrery validate {0}`", page.entry.name));
    }
  }
  return lessons;
}

}  // namespace orrery::cli
