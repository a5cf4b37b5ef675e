// A recorded run, and the actions that a click offers in it.
#pragma once

#include "run/outcome/finished.h"
#include "view/actions/action_time.h"
#include "view/actions/admin_commands.h"
#include "view/actions/branch_scenario.h"
#include "view/actions/breaks.h"
#include "view/claim/claim.h"

namespace orrery::view {

struct Action {
  AdminCommand command;
  Instant at;
};

struct WatchedRun {
  explicit WatchedRun(const Scenario& scenario)
      : run{scenario, test::run_traced(scenario, scenario.seed, folder.file("run"))} {}

  // Without the commands that ask for values. `share` is the moment, as a share of the run.
  std::vector<Action> actionsAt(double share) const {
    run_file::FrameReader frames(file);
    const run_file::Frame& frame =
        frames.at(Instant::nanoseconds(std::llround(share * static_cast<double>(run.result.end.nanoseconds()))));
    const RunMoment moment{run.scenario, file, frame, marks};
    std::vector<Action> all;
    const auto add = [&](const std::vector<AdminCommand>& commands) {
      for (const AdminCommand& one : commands)
        if (one.asks.empty() &&
            std::ranges::none_of(all, [&](const Action& known) { return known.command.faults == one.faults; }))
          all.push_back({one, breakTime(file, frame)});
    };
    const auto addFaults = [&](const std::vector<Break>& faults, const std::vector<std::string>& targets) {
      const Duration usual = usualDuration(file, targets);
      for (const Break& one : faults) add({{one.told, {}, lastingFor(one, usual).faults}});
    };
    for (std::uint32_t i = 0; i < file.info().nodes.size(); ++i) {
      addFaults(breaksOf(file, frame, NodeId{i}), {file.info().nodes[i].name});
      add(commandsFor(moment, {.node = NodeId{i}}));
    }
    for (const run_file::Link& link : file.links()) {
      const bool isInner = link.from == link.to;
      addFaults(breaksOfLink(link.from + (isInner ? "-1" : ""), link.to + (isInner ? "-2" : "")), {link.from, link.to});
    }
    for (const Group& group : run.scenario.groups) add(commandsFor(moment, {.name = group.name}));
    add(commandsToEndFaults(moment, {}));
    return all;
  }

  Action actionAt(double share, std::string_view part) const {
    for (const Action& one : actionsAt(share))
      if (one.command.faults.back().find(part) != std::string::npos) return one;
    FAIL("no action has " << part);
    return {};
  }

  Scenario with(const Action& action) const {
    const auto changed =
        scenarioWith(file, overridesOfAction(file, action.command.settings, action.command.faults, action.at));
    if (!changed) FAIL(changed.error());
    return *changed;
  }

  scene::Claim claim(const scene::Precedent& precedent = {}) const {
    return scene::read_claim(file.path(), nullptr, {}, precedent).value();
  }

  std::string headlineAfter(const Action& action) const {
    const WatchedRun after(with(action));
    const scene::Claim claim = after.claim();
    return scene::consequence_text(run, after.run, after.file, &claim);
  }

  test::TemporaryFolder folder;
  scene::FinishedRun run;
  run_file::RunFile file = test::open_run(folder.file("run"));
  Marks marks{file};
};

}  // namespace orrery::view
