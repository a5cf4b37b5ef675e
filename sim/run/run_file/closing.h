// What came of a run that was kept, in the words of its scenario.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "run/run_file/run_file.h"
#include "scenario/scenario.h"

namespace orrery::run_file {

// The scenario as it was run; nothing where this version cannot read it any more.
std::optional<Scenario> scenario_of(const RunFile& file);

// The scenario's `result` with its figures; empty before the run is complete. Where it tells of several variants, and
// `others` lacks a run of one that is like this run in all else, the figures of this variant alone. Without a
// `result`, or if the run has failed, the summary of its findings.
std::string closing_sentence(const RunFile& file, const Scenario& scenario, std::span<const RunFile> others = {});

}  // namespace orrery::run_file
