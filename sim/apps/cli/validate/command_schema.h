// The declaration of `orrery schema`.
#pragma once

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct SchemaOptions {
  std::string of = "scenario";
};

ExitCode schema(const SchemaOptions& options);

inline Command declare_schema(SchemaOptions& options) {
  Command command{.name = "schema", .group = kWriting, .about = "Print the JSON Schema of a file format, for editors"};
  command.choice("of", {}, options.of, {"scenario", "experiment", "lesson", "exercise", "challenge", "course"},
                 "scenario (default), experiment, lesson, exercise, challenge or course");
  return command;
}

}  // namespace orrery::cli
