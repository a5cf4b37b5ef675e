// Grades in the forms that Moodle and Canvas import.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "exercise/grade_table.h"

namespace orrery::exercise {

// Moodle's grading worksheet, in any language.
struct Worksheet {
  std::vector<std::string> headings;
  std::vector<std::vector<std::string>> students = {};  // the first cell is the identifier
  std::size_t grade_column = 0;
  double grade_max = 0;

  std::string csv() const;
};

// The error is one line.
tl::expected<Worksheet, std::string> read_worksheet(const std::string& path);

// A student without points has no line, because an empty cell would erase a grade in Canvas.
struct Gradebook {
  std::string csv = {};                 // empty if nobody has a line
  std::vector<std::string> notes = {};  // they name everyone who is left out
};

Gradebook moodle_gradebook(const std::vector<GradeRow>& rows, const std::optional<Worksheet>& worksheet);
Gradebook canvas_gradebook(const std::vector<GradeRow>& rows, const std::string& title);

}  // namespace orrery::exercise
