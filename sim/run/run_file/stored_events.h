// The log of an event store, read back from a run file: as it was at any moment of the run.
#pragma once

#include <vector>

#include "parts/data/commit_history.h"
#include "run/run_file/run_file.h"

namespace orrery::run_file {

std::vector<NodeId> event_stores(const RunFile& run);
// Up to `last`, which is in the file.
std::vector<Commit> stored_events(const RunFile& run, NodeId store, RecordId last);

}  // namespace orrery::run_file
