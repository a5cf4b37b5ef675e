// Finds and prepares lessons, for `describe`, `validate` and `export`.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "apps/cli/documents/documents.h"
#include "base/output/temporary.h"
#include "scenario/diagnostics.h"
#include "study/experiment/seeds.h"
#include "teaching/lesson/catalog.h"
#include "teaching/lesson/lesson.h"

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

}  // namespace orrery::cli
