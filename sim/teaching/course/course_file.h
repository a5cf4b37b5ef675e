// A course file: the lessons, exercises, challenges and scenarios of a site (docs/teach/course.md).
#pragma once

#include <cstddef>
#include <string>
#include <variant>
#include <vector>

#include <tl/expected.hpp>

#include "teaching/catalog.h"
#include "teaching/challenge/challenge.h"
#include "teaching/exercise/exercise.h"
#include "teaching/lesson/catalog.h"

namespace orrery::teaching {

struct CourseUnit {
  std::string title, summary;
};

struct CourseItem {
  std::size_t unit = 0;  // in Course::units
  std::variant<lesson::Entry, exercise::Exercise, challenge::Challenge, Scenario> content;
  std::string summary;  // empty: that of the content
  std::string id;       // empty: the name of its file or folder

  // The alternatives of `content` have the order of ItemType.
  ItemType type() const { return static_cast<ItemType>(content.index()); }
};

struct Course {
  std::string path;
  std::string id;  // may be empty
  std::string title, summary;
  bool is_gallery_first = false;
  std::vector<CourseUnit> units;
  std::vector<CourseItem> items;
};

// Loads the items, but runs none of them. The error is text to show, with its final newline.
tl::expected<Course, std::string> read_course(const std::string& path);
language::Format course_format();

}  // namespace orrery::teaching
