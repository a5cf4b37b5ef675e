// What `describe`, `validate` and `export` do with lessons.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/commands.h"
#include "experiment/inputs.h"
#include "experiment/seeds.h"
#include "lesson/catalog.h"
#include "lesson/lesson.h"

namespace orrery::cli {

// Empty after an error has been printed.
std::vector<lesson::Entry> lessons_named(const std::string& what, std::string_view command);

struct PreparedLesson {
  lesson::Lesson lesson;
  experiment::ScratchFolder scratch;
  std::string folder;  // has the run files, as long as `scratch` lives
};
// Nothing after the errors have been printed.
std::optional<PreparedLesson> prepare_lesson(const lesson::Entry& entry, std::uint64_t seed);

ExitCode describe_lesson(const std::string& what, std::uint64_t seed);
// `seeds` is a checked range, or empty for seed 1.
ExitCode validate_lessons(const std::string& what, const std::string& seeds);
ExitCode export_lessons(const ExportOptions& options, const std::string& seeds);

}  // namespace orrery::cli
