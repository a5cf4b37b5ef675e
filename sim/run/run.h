// One run: a scenario and a seed become a World with its nodes, faults, sinks and checkers, and then a result.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "base/core/sink.h"
#include "run/outline.h"
#include "run/result.h"
#include "scenario/scenario.h"

namespace orrery {

class FaultInjector;
class Story;
class World;

// What a result holds besides the verdict, the ledger's report and the warnings of the story. Each costs time.
enum class RunDetail {
  verdict,
  outline,   // the figures of the request's outline, the load, and the findings
  findings,  // also the clients' metrics and the story
  all,       // also the main metrics, by phase too, and the breakers
};

struct RunRequest {
  std::uint64_t seed = 1;
  std::optional<Instant> until;      // ends the run early; later than the scenario's end: no effect
  std::vector<Sink*> sinks;          // further sinks, for the time of the run
  const Outline* outline = nullptr;  // what else is measured, for the end; nullptr: nothing
  bool measures = true;              // false: no metrics, expectations, checkers and story, only the fingerprint
  RunDetail detail = RunDetail::all;  // with `measures`
  bool keeps_ledger = false;         // even without `measures`
  bool starts_programs = true;       // false: idle nodes stand in for groups of `kind: program`
  // Programs are checked for nondeterminism and shared state after a run that fails. True: after any run.
  bool replays_programs = false;
  // Called just before the run starts, by a caller that adds faults while it runs.
  std::function<void(World&, FaultInjector&)> before_run = {};
  // A Story of Weight::story that one of `sinks` feeds. The result takes its lines, instead of deriving them again.
  Story* story = nullptr;
  bool tells_story = true;  // false: the result has no story, not even its warnings
  // For runs that differ only in the scenario's last fault, and so can share their start. Just before that fault is
  // due, this is called. It may put another one with the same id and times in its place, or end the run with an error.
  std::function<std::string()> before_last_fault = {};
};

// What is wrong with the scenario's platform file as SimGrid sees it, or with the hosts that nodes are to live on, as
// the text to show with its final newline; empty where nothing is. Makes no engine in this process.
std::string find_platform_error(const Scenario& scenario);

// Once a process (see launch.h). The error is a mistake of the user's that only a run can see: a platform that SimGrid
// refuses, a fault that hits nothing. It is the text to show, with its place and its final newline.
tl::expected<RunResult, std::string> run_scenario(const Scenario& scenario, const RunRequest& request);

}  // namespace orrery
