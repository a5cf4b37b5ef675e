// What `describe`, `list`, `schema` and `validate` do with the files that only orrery-tools can read. Call these
// through in_tools().
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "apps/cli/dispatch/other_programs.h"
#include "apps/cli/validate/validation.h"
#include "scenario/language/language.h"

namespace orrery::cli {

// `name` is lesson, exercise, challenge or course.
[[gnu::weak]] language::Format document_format(const std::string& name);

[[gnu::weak]] ExitCode describe_experiment(const std::string& name, const std::string& file);
[[gnu::weak]] ExitCode describe_lesson(const std::string& what, std::uint64_t seed);
[[gnu::weak]] ExitCode describe_exercise(const std::string& what);

// Checks that every level is a scenario that could run.
[[gnu::weak]] Validation validate_experiment(const std::string& name, const std::string& file);
// `seeds` is a checked range, or empty for seed 1.
[[gnu::weak]] void validate_lessons(const std::string& what, const std::string& seeds, const ReportValidation& report);
[[gnu::weak]] Validation validate_exercise(const std::string& what);
// Grades the start and the solutions. `seeds` is a checked range of further seeds, or empty.
[[gnu::weak]] Validation validate_challenge(const std::string& what, const std::string& seeds);
[[gnu::weak]] Validation validate_course(const std::string& path);

// The shipped ones.
[[gnu::weak]] std::vector<CatalogEntry> exercise_rows();
[[gnu::weak]] std::vector<CatalogEntry> challenge_rows();

}  // namespace orrery::cli
