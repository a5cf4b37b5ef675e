// The admin commands that apply to a node, a group or a row at one moment of a run, from the offers that their verbs
// declare (engine/faults/command_offers.h). Without Qt.
#pragma once

#include <string>
#include <vector>

#include "scenario/editing/setting_field.h"
#include "scenario/scenario.h"
#include "view/marks.h"
#include "view/picture.h"

namespace orrery::view {

struct AdminCommand {
  std::string label;
  std::string heading = {};                      // shared by commands that belong in one submenu; empty: none
  std::vector<std::string> faults = {};          // each without its time: "add-shard: shard-4"
  std::vector<std::string> settings = {};        // "path=value": what makes room for a new node
  std::vector<editing::SettingField> asks = {};  // options of the last fault that the user has to give
  bool asksPolicies = false;                     // they go into its `set`

  AdminCommand answered(const std::vector<editing::SettingChange>& answers) const;
};

// What the commands depend on. The functions below may throw SqliteError.
struct RunMoment {
  const Scenario& scenario;
  const run_file::RunFile& file;
  const run_file::Frame& frame;
  const Marks& marks;
};

// The subject is a node, a group (by name), or a row.
std::vector<AdminCommand> commandsFor(const RunMoment& moment, const picture::Subject& subject);
// One for each active fault that hits all of these nodes.
std::vector<AdminCommand> commandsToEndFaults(const RunMoment& moment, const std::vector<NodeId>& nodes);

// The overrides ("path=value") of the run with these settings, and with these faults at `at`.
std::vector<std::string> overridesWith(const run_file::RunFile& file, const std::vector<std::string>& settings,
                                       const std::vector<std::string>& faults, Instant at);
tl::expected<Scenario, std::string> scenarioWith(const run_file::RunFile& file,
                                                 const std::vector<std::string>& overrides);
// Why the run's scenario is invalid with these overrides; empty if it is valid.
std::string errorOfOverrides(const run_file::RunFile& file, const std::vector<std::string>& overrides);

}  // namespace orrery::view
