// The forms of a reason are those of failure_reason() in exercise/grade.cpp, and of challenge/stage.cpp.
#include "teaching/class_report/causes.h"

#include <algorithm>
#include <regex>

namespace orrery::class_report {

namespace {

// std::regex needs stack space for each character.
std::string first_line_of(const std::string& text) {
  constexpr std::size_t kBytesMax = 1000;
  return text.substr(0, std::min(text.find('\n'), kBytesMax));
}

std::string text_before(const std::string& text, std::string_view mark) { return text.substr(0, text.find(mark)); }

// Leaves out what differs between two programs that have the same error.
std::string without_particulars(const std::string& error) {
  static const std::regex kPlace(R"( \(.*, line \d+\)$)"), kQuoted(R"(\B'[^']*'|"[^"]*")"), kNumber(R"(\b\d[\d.]*\b)");
  return std::regex_replace(std::regex_replace(std::regex_replace(error, kPlace, ""), kQuoted, "'…'"), kNumber, "N");
}

}  // namespace

std::optional<std::string> missed_goal(const std::string& reason) {
  const std::string line = first_line_of(reason);
  if (line.find("; the goal is ") == std::string::npos && line.find(": no; ") == std::string::npos) return std::nullopt;
  return text_before(line, ": ");
}

Cause cause_in_reason(const std::string& reason, bool is_design) {
  static const std::regex kInvariant(R"(^(\S+) is violated at )");
  static const std::regex kProgramError(R"((.*) \(\S+ at [\d.]+ ?[^ ,]+, .*\))");
  const std::string line = first_line_of(reason), subject = text_before(line, ": ");
  if (line.empty()) return {"The cause was not recorded"};
  if (is_design) return {missed_goal(reason) ? "Goal missed: " + subject : subject};
  std::smatch match;
  if (std::regex_search(line, match, kInvariant)) return {"Invariant violated: " + match.str(1)};
  if (std::regex_match(line, match, kProgramError)) return {without_particulars(match[1]), "An error in the program"};
  if (subject.starts_with("Damage (") || subject.starts_with("Outage (")) return {subject};
  return {subject == line ? line : "Expectation missed: " + subject};
}

Cause cause_of_problem(const challenge::Problem& problem) {
  if (problem.line == 0) return {kAboveBudget};
  return {text_before(text_before(first_line_of(problem.text) + " ", ". "), ": "), "A change that is not allowed"};
}

}  // namespace orrery::class_report
