// The declaration of `orrery why`.
#pragma once

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct WhyOptions {
  std::string run;
  std::string event;  // its number, or NAME or NAME@NODE
  std::string at;     // of a name: the last one up to this time
  bool json = false;
  ColorChoice color = ColorChoice::automatic;
};

// The causes of an event, from the first on.
ExitCode why(const WhyOptions& options);

inline Command declare_why(WhyOptions& options) {
  Command command{.name = "why", .group = kReading, .about = "Print the causal chain of an event in a run file"};
  command.argument("run", options.run, "A run file").required().reads({FileKind::run_file});
  command.argument("event", options.event, "An event number or name, such as became_leader or became_leader@server-2")
      .required();
  command.option("--at", "TIME", options.at, "Choose the last event of that name up to this time");
  command.flag("--json", options.json, "Print one JSON document");
  add_color(command, options.color);
  return command;
}

}  // namespace orrery::cli
