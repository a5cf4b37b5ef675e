// The declaration of `orrery upgrade`.
#pragma once

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct UpgradeOptions {
  Words files;
};

[[gnu::weak]] ExitCode upgrade(const UpgradeOptions& options);

inline Command declare_upgrade(UpgradeOptions& options) {
  using enum FileKind;
  Command command{.name = "upgrade",
                  .group = kWriting,
                  .about = "Rewrite files of format 1 in format 2, with their comments",
                  .footer =
                      "Each file is changed in place. An exercise's stages are separate files, so name them too. "
                      "Exit codes: 0 all files have format 2, 2 a file cannot be upgraded and is unchanged.",
                  .synonyms = {"migrate"}};
  command.argument("file", options.files, "Scenario, experiment, lesson, exercise or challenge files")
      .required()
      .reads({scenario, experiment, lesson, exercise, challenge});
  return command;
}

}  // namespace orrery::cli
