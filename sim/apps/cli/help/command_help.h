// The declaration of `orrery help`.
#pragma once

#include <span>

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct HelpOptions {
  std::string command = {};  // empty: the program
  bool all = false;
};

ExitCode help(const HelpOptions& options);
std::string program_help(std::span<const Command> commands, bool is_full);
// Of those that this installation can run.
Words command_names();

inline Command declare_help(HelpOptions& options) {
  Command command{.name = "help",
                  .group = kHelping,
                  .about = "List the commands, or explain one",
                  .synonyms = {"manual", "docs", "man"}};
  command.argument("command", options.command, "The command to explain, or `manual` to open the manual")
      .completes([](const Words&) { return command_names(); });
  command.flag("--all", options.all, "List every command, with examples and the exit codes")
      .excludes("command", "--all lists all commands");
  return command;
}

}  // namespace orrery::cli
