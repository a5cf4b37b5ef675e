// Grades as text, as JSON and as Gradescope's results.json.
#pragma once

#include <string>

#include <nlohmann/json_fwd.hpp>

#include "exercise/grade.h"

namespace orrery::exercise {

std::string grade_text(const Exercise& exercise, const Grade& graded);
const char* status_word(Verdict verdict);
// For `grade --json`: it includes the failures at private seeds.
nlohmann::ordered_json grade_json(const Grade& graded);
// Students see this, so it has nothing of a run at a private seed.
std::string gradescope_json(const Exercise& exercise, const Grade& graded);

}  // namespace orrery::exercise
