// Finds the questions of a course's lessons: in its exported site, or by running the lessons of its course file.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "teaching/class_report/questions.h"
#include "teaching/lesson/catalog.h"

namespace orrery::cli {

class CourseQuestions {
 public:
  // Runs nothing. An empty path means the shipped course. The error is text to show, with its final newline.
  static tl::expected<CourseQuestions, std::string> open(const std::string& path);

  // Those of the wanted pages that the course has. A lesson that cannot be read gets a note of one line.
  std::vector<class_report::LessonQuestions> read(const std::set<std::string>& wanted,
                                                  std::vector<std::string>& notes) const;

  // The name under which the course's site saves the homework. Empty unless a course file has one item with this title.
  std::string homework_name(const std::string& title) const;

 private:
  struct Page {
    std::string name;
    std::string file = {};     // in a site
    lesson::Entry entry = {};  // otherwise
  };

  std::vector<Page> pages_;
  std::multimap<std::string, std::string> homework_names_;  // by title
};

}  // namespace orrery::cli
