// A run file as other tools read it: each format is one file of this folder and a row in catalog.h.
#pragma once

#include "bridges/export/catalog.h"
#include "run/run_file/exported_run.h"

namespace orrery {

void write_run(RunFormat format, const ExportedRun& run, const TextOutput& out);

// A log with vector clocks, with the expressions by which ShiViz reads it on its first two lines: the file can be
// loaded as it is (Beschastnikh et al., "Debugging Distributed Systems", CACM 59(8), 2016).
void write_shiviz(const ExportedRun& run, const TextOutput& out);
// Chrome's trace events in JSON, which ui.perfetto.dev opens: a track a node, arrows for messages from the slice of
// their sending to that of their arrival, slices for client operations, counters for numbers that nodes show; and under
// each node a track for each of its fields with words (a role, the state of a breaker), a slice as long as it says one.
void write_perfetto(const ExportedRun& run, const TextOutput& out);
// The history of client operations in EDN as Jepsen's checkers (Knossos, Elle) read it; keys as [key value].
void write_edn(const ExportedRun& run, const TextOutput& out);
// Every event, one JSON object a line.
void write_jsonl(const ExportedRun& run, const TextOutput& out);
// Every event, one line of comma-separated values (RFC 4180) under a line that names the columns.
void write_csv(const ExportedRun& run, const TextOutput& out);
// The logs of event stores as a history of git, for `git fast-import`: a branch for each store, a commit for each
// event, a file for each entity with its state.
void write_git(const ExportedRun& run, const TextOutput& out);

}  // namespace orrery
