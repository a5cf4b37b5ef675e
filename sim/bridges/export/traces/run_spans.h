// All spans of a run, for the export of traces and for the fit of an imported scenario.
#pragma once

#include <deque>

#include "base/core/span.h"
#include "run/run.h"
#include "run/run_file/run_file.h"

namespace orrery::traces {

struct RunSpans {
  std::deque<Span> all;  // by id
  NameTable names;

  // nullptr if it has none, or if the file of a run that was cut off lacks it.
  const Span* parent_of(const Span& span) const;
};

// Like run_scenario, and adds the run's spans to `spans`.
tl::expected<RunResult, std::string> run_with_spans(const Scenario& scenario, RunRequest request, RunSpans& spans);
// May throw SqliteError.
void read_spans(const run_file::RunFile& file, RunSpans& spans);

}  // namespace orrery::traces
