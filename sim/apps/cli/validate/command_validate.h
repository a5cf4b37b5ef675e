// The declaration of `orrery validate`.
#pragma once

#include <algorithm>

#include "apps/cli/dispatch/shared_options.h"
#include "teaching/lesson/catalog.h"

namespace orrery::cli {

struct ValidateOptions {
  Words files;
  std::string seeds;  // a checked range; empty: none
  bool json = false;
};

ExitCode validate(const ValidateOptions& options);

inline Command declare_validate(ValidateOptions& options) {
  using enum FileKind;
  Command command{.name = "validate",
                  .group = kWriting,
                  .about = "Check scenarios, experiments, lessons, exercises and challenges",
                  .progress = {.is_shown = true},
                  .synonyms = {"check"}};
  command.argument("file", options.files, "One or more files or ids, or a folder of lessons")
      .required()
      .reads({scenario, experiment, lesson, course, course_file, exercise, challenge});
  add_any_seeds(command, options.seeds, "Seeds for lessons (default 1), or further seeds for a challenge's solutions");
  command.flag("--json", options.json, "Print one JSON document, with the errors and warnings of each file");
  command.needs_tools = [&options] {
    return std::ranges::any_of(options.files, [](const std::string& file) {
      const FileKind kind = kind_of(file);
      return (kind != scenario && kind != unknown) || orrery::lesson::names_lessons(file);
    });
  };
  return command;
}

}  // namespace orrery::cli
