// The forms of a reason are those of failure_reason() in exercise/grade.cpp, and of challenge/stage.cpp.
#include "teaching/class_report/causes.h"

#include <algorithm>
#include <regex>

#include "base/text/quoted.h"
#include "scenario/document/yaml_edit.h"

namespace orrery::class_report {

namespace {

std::string first_line_of(const std::string& text) { return text.substr(0, text.find('\n')); }

// std::regex needs stack space for each character.
std::string for_regex(const std::string& line) {
  constexpr std::size_t kBytesMax = 1000;
  return line.substr(0, kBytesMax);
}

std::string text_before(const std::string& text, std::string_view mark) { return text.substr(0, text.find(mark)); }

// Leaves out what differs between two programs that have the same error.
std::string without_particulars(const std::string& error) {
  static const std::regex kPlace(R"( \(.*, line \d+\)$)"), kQuoted(R"(\B'[^']*'|"[^"]*")"), kNumber(R"(\b\d[\d.]*\b)");
  return std::regex_replace(std::regex_replace(std::regex_replace(error, kPlace, ""), kQuoted, "'…'"), kNumber, "N");
}

// The SUMMARY of "SUMMARY (NODE at TIME, HANDLER)", which the program may have chosen.
std::optional<std::string> program_error_in(const std::string& line) {
  static const std::regex kPlace(R"( \(\S+ at [\d.]+ ?[^ ,]+, )");
  if (!line.ends_with(')')) return std::nullopt;
  for (std::size_t at = line.rfind(" ("); at != std::string::npos && at > 0; at = line.rfind(" (", at - 1))
    if (std::regex_search(for_regex(line.substr(at)), kPlace, std::regex_constants::match_continuous))
      return for_regex(line.substr(0, at));
  return std::nullopt;
}

// A student can define an exception, so only those of Python are named.
std::string general_error_text(const std::string& error) {
  for (const std::string_view type :
       {"Assertion", "Attribute", "Import", "Indentation", "Index", "Key", "Memory", "ModuleNotFound", "Name",
        "NotImplemented", "Recursion", "Runtime", "Syntax", "Type", "UnboundLocal", "Value", "ZeroDivision"})
    if (const std::string name = std::string(type) + "Error"; text_before(text_before(error, ":"), " ") == name)
      return name + " in the program";
  return "An error in the program";
}

}  // namespace

std::optional<std::string> missed_goal(const std::string& reason) {
  const std::string line = first_line_of(reason);
  if (line.find("; the goal is ") == std::string::npos && line.find(": no; ") == std::string::npos) return std::nullopt;
  return text_before(line, ": ");
}

Cause cause_in_reason(const std::string& reason, bool is_design) {
  static const std::regex kInvariant(R"(^(\S+) is violated at )");
  const std::string line = first_line_of(reason), subject = text_before(line, ": ");
  if (line.empty()) return {"The cause was not recorded"};
  if (is_design) return {missed_goal(reason) ? "Goal missed: " + subject : subject};
  if (const auto error = program_error_in(line)) return {without_particulars(*error), general_error_text(*error)};
  const std::string start = for_regex(line);
  if (std::smatch match; std::regex_search(start, match, kInvariant)) return {"Invariant violated: " + match.str(1)};
  if (subject.starts_with("Damage (") || subject.starts_with("Outage (")) return {subject};
  return {subject == line ? line : "Expectation missed: " + subject};
}

Cause cause_of_problem(const challenge::Problem& problem, const challenge::Challenge* challenge) {
  if (problem.line == 0) return {kAboveBudget};
  // Most problems begin with the path of a setting. One that the challenge has is not the student's text.
  const std::string path = text_before(problem.text, " ");
  const bool is_authors = challenge != nullptr && path.contains('.') &&
                          (yaml_at(challenge->start_tree, keys_from_path(path)) != nullptr ||
                           std::ranges::count(challenge->settings, path, &challenge::OpenSetting::path) > 0);
  return {text_before(text_before(first_line_of(problem.text) + " ", ". "), ": "),
          is_authors ? path + " may not change in this way" : "A change that is not allowed"};
}

}  // namespace orrery::class_report
