// Where two runs part, and what that came to.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "run/run_file/replay.h"
#include "run/run_file/run_file.h"

namespace orrery::run_file {

// The first event at which two runs differ in time, node or text. Earlier ones can differ in internal numbers, such as
// that of a timer.
struct Divergence {
  RecordId at;             // the same number in both; what stands before it is common
  std::optional<Event> a;  // nothing where that run has ended before
  std::optional<Event> b;
  bool is_internal = false;  // the runs differ only in internal numbers, and this is the first such event
};

// Nothing where the runs are the same as far as both files go, or where `progress` ended the search. Costs reading both
// up to there.
std::optional<Divergence> find_divergence(const RunFile& a, const RunFile& b, const Progress& progress = {});

struct MetricDifference {
  std::string name, statistic, of;
  std::optional<double> a, b;
};

// The metrics that came out differently, in the order of the first run's result; those of one run alone at the end.
// Both runs must have their results.
std::vector<MetricDifference> differences(const RunResult& a, const RunResult& b);

}  // namespace orrery::run_file
