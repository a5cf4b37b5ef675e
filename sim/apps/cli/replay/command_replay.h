// The declaration of `orrery replay`.
#pragma once

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct ReplayOptions {
  std::string run;
  std::string stream;           // an entity; empty: a line for each
  std::string at;               // empty: the end
  std::string position;         // of the last event that counts; empty: of all
  std::string store;            // empty: the first event store
  std::string without, change;  // VERSION, VERSION=VALUE
  bool json = false;
  ColorChoice color = ColorChoice::automatic;
};

// Prints the state of an aggregate after each of its events.
[[gnu::weak]] ExitCode replay(const ReplayOptions& options);

inline Command declare_replay(ReplayOptions& options) {
  Command command{
      .name = "replay", .group = kReading, .about = "Rebuild an aggregate from the event store in a run file"};
  command.argument("run", options.run, "A run file").required().reads({FileKind::run_file});
  command.argument("entity", options.stream, "Aggregate id, such as an account number (default: list all aggregates)");
  command.option("--at", "TIME", options.at, "Replay up to this time (default: the end of the run)");
  command.option("--position", "NUMBER", options.position, "Replay up to this position in the event log");
  command.option("--without", "VERSION", options.without,
                 "Compare with a replay that omits the event with this version");
  command.option("--change", "VERSION=VALUE", options.change,
                 "Compare with a replay in which the event with this version has another value");
  command.option("--store", "NODE", options.store, "Event store to read (default: the first)");
  command.flag("--json", options.json, "Print one JSON document");
  add_color(command, options.color);
  return command;
}

}  // namespace orrery::cli
