// The closing headline of a run that the user has changed: what the change did.
#pragma once

#include <string>

#include "run/result.h"
#include "run/run_file/run_file.h"
#include "scenario/scenario.h"

namespace orrery::scene {

struct Claim;

struct FinishedRun {
  Scenario scenario;
  RunResult result;
};

// Nothing if the run was cut short, or this version cannot read its scenario.
std::optional<FinishedRun> finished_run(const run_file::RunFile& file);

// Whether `after` is `before` with a change that had an effect. Another seed or variant is no change.
bool is_change_of(const RunResult& before, const RunResult& after);

// A headline, a sentence on the reason, and one on any other cost that has risen. If no cost has changed, the
// headline gives the large figure. `file` and `claim` are those of `after`; the claim can be unknown. May throw
// SqliteError.
std::string consequence_text(const FinishedRun& before, const FinishedRun& after, const run_file::RunFile& file,
                             const Claim* claim = nullptr);

}  // namespace orrery::scene
