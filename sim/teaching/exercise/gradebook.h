// Grades in the forms that Moodle and Canvas import.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "teaching/exercise/grade_table.h"
#include "teaching/exercise/worksheet.h"

namespace orrery::exercise {

// A student without points has no line, because an empty cell would erase a grade in Canvas.
struct Gradebook {
  std::string csv = {};                 // empty if nobody has a line
  std::vector<std::string> notes = {};  // they name everyone who is left out
  std::string commented_csv = {};       // the same with the column "Feedback comments"; only for Moodle
};

using Comments = std::map<std::string, std::string>;  // HTML, by the cell `program` of a row

// Each row for Moodle needs this cell besides those of the table: the date of its grade, in ISO 8601.
inline constexpr const char* kDateColumn = "date";

Gradebook moodle_gradebook(const std::vector<GradeRow>& rows, const std::optional<Worksheet>& worksheet,
                           const Comments& comments);
Gradebook canvas_gradebook(const std::vector<GradeRow>& rows, const std::string& title);

}  // namespace orrery::exercise
