// The shipped lessons as exported pages, which the site's build puts beside the live page.
#include <filesystem>

#include "export/lesson/lesson_page.h"
#include "lesson/prepare.h"
#include "web/handlers.h"

namespace orrery::web {

Json on_course(const Json&) {
  std::vector<CoursePage> pages = course_pages(lesson::shipped_lessons());
  Json files;
  for (CoursePage& page : pages) {
    const std::string folder = "/tmp/" + page.file;
    std::filesystem::create_directories(folder);
    const lesson::Lesson lesson = required(lesson::prepare(page.entry, 1, folder).map_error(&Diagnostics::str));
    page.terms = lesson.terms;
    files[page.file] = required(lesson_page(lesson, folder, page, &page == &pages.back() ? nullptr : &page + 1));
  }
  files[kCourseIndex] = course_index(pages);
  files[kCourseGlossary] = course_glossary(pages);
  return files;
}

}  // namespace orrery::web
