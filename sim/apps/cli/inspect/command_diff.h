// The declaration of `orrery diff`.
#pragma once

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct DiffOptions {
  std::string a, b;
  bool json = false;
  ColorChoice color = ColorChoice::automatic;
};

ExitCode diff(const DiffOptions& options);

inline Command declare_diff(DiffOptions& options) {
  Command command{.name = "diff",
                  .group = kReading,
                  .about = "Show where two run files diverge and which metrics differ",
                  .footer = "Exit codes: 0 the runs are the same, 1 they differ, 2 a file cannot be read."};
  command.argument("a", options.a, "A run file").required().reads({FileKind::run_file});
  command.argument("b", options.b, "The run file to compare it with").required().reads({FileKind::run_file});
  command.flag("--json", options.json, "Print one JSON document");
  add_color(command, options.color);
  return command;
}

}  // namespace orrery::cli
