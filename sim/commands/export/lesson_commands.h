// What `describe`, `validate` and `export` do with lessons and courses.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "commands/parser/commands.h"
#include "commands/validate/validation.h"
#include "experiment/seeds.h"
#include "lesson/catalog.h"
#include "lesson/lesson.h"
#include "output/temporary.h"
#include "scenario/diagnostics.h"

namespace orrery::cli {

// Errors are text to show, with its final newline.
tl::expected<std::vector<lesson::Entry>, std::string> lessons_named(const std::string& what, std::string_view command);

struct PreparedLesson {
  lesson::Lesson lesson;
  output::ScratchFolder scratch;
  std::string folder;  // has the run files, as long as `scratch` lives
  Diagnostics warnings;
};
tl::expected<PreparedLesson, std::string> prepare_lesson(const lesson::Entry& entry, std::uint64_t seed);

ExitCode describe_lesson(const std::string& what, std::uint64_t seed);
// `seeds` is a checked range, or empty for seed 1.
void validate_lessons(const std::string& what, const std::string& seeds, const ReportValidation& report);
ExitCode export_lessons(const ExportOptions& options, const std::string& seeds);
// Whether an option is given that applies only to a run or a scenario.
bool has_run_options(const ExportOptions& options);

// Both take a course file.
ExitCode export_site(const ExportOptions& options, const std::string& seeds);
Validation validate_course(const std::string& path);

}  // namespace orrery::cli
