// Grades as text, as CSV and as Gradescope's results.json.
#pragma once

#include <span>
#include <string>

#include "exercise/grade.h"

namespace orrery::exercise {

std::string grade_text(const Exercise& exercise, const Grade& graded);
// A row for each submission. The points of an undecided stage, and then the total, are empty.
std::string grades_csv(const Exercise& exercise, std::span<const Grade> grades);
// Students see this, so it has nothing of a run at a private seed.
std::string gradescope_json(const Exercise& exercise, const Grade& graded);

}  // namespace orrery::exercise
