// Turns the text of a failure into a cause, which is equal for all submissions that fail in the same way.
#pragma once

#include <optional>
#include <string>

#include "teaching/challenge/design.h"

namespace orrery::class_report {

struct Cause {
  std::string text;
  // Not empty if the text may quote a student's file. It then says the same without any of the student's words.
  std::string general_text = {};
};

// For a stage that has no cause of its own: that of a program, or of a design that an earlier release graded.
Cause cause_in_reason(const std::string& reason, bool is_design);
// The label of the goal that a design's reason begins with, if it does.
std::optional<std::string> missed_goal(const std::string& reason);
// Why a design is not allowed. The challenge may be null.
Cause cause_of_problem(const challenge::Problem& problem, const challenge::Challenge* challenge);

inline constexpr const char* kAboveBudget = "The price is above the budget";

}  // namespace orrery::class_report
