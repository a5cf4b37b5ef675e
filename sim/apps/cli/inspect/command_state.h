// The declaration of `orrery state`.
#pragma once

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct StateOptions {
  std::string run;
  std::string at;    // empty: the end
  std::string node;  // empty: all
  bool json = false;
  ColorChoice color = ColorChoice::automatic;
};

ExitCode state(const StateOptions& options);

inline Command declare_state(StateOptions& options) {
  Command command{
      .name = "state", .group = kReading, .about = "Print the state of every node of a run file at one time"};
  command.argument("run", options.run, "A run file").required().reads({FileKind::run_file});
  command.argument("node", options.node, "Print only this node");
  command.option("--at", "TIME", options.at, "Simulated time (default: the end of the run)");
  command.flag("--json", options.json, "Print one JSON document");
  add_color(command, options.color);
  return command;
}

}  // namespace orrery::cli
