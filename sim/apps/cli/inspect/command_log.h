// The declaration of `orrery log`.
#pragma once

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct LogOptions {
  std::string run;
  std::string from, to;  // times of the run
  std::string node, kind, name;
  std::string search;  // a text that the sentence has
  bool all = false;    // every event, not the story alone
  std::size_t limit = 1000;
  bool json = false;
  ColorChoice color = ColorChoice::automatic;
};

ExitCode log(const LogOptions& options);

inline Command declare_log(LogOptions& options) {
  Command command{.name = "log", .group = kReading, .about = "Print the story or the events of a run file"};
  command.argument("run", options.run, "A run file, written by `orrery run --trace`")
      .required()
      .reads({FileKind::run_file});
  command.option("--since,--from", "TIME", options.from, "Start at this simulated time, such as 2s");
  command.option("--until,--to", "TIME", options.to, "Stop at this simulated time");
  command.option("--node", "NODE", options.node, "Only events at this node and messages from it");
  command.option("--kind", "KIND", options.kind, "Only events of this kind, such as delivered, timer_fired or state");
  command.option("--name", "NAME", options.name, "Only the message, timer, field or domain event with this name");
  command.option("--search", "TEXT", options.search, "Only lines that contain this text");
  command.flag("--all", options.all, "Include every message, timer and state change");
  command.option("--limit", "N", store_count([&options](std::uint64_t lines) { options.limit = lines; }, 1, UINT64_MAX),
                 "Maximum number of lines (default 1000)");
  command.flag("--json", options.json, "Print one JSON object per line");
  add_color(command, options.color);
  return command;
}

}  // namespace orrery::cli
