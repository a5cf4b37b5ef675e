// A page that plays several runs, with a switch between them.
#pragma once

#include <span>

#include "run/run_file/exported_run.h"

namespace orrery {

// One page that plays the run in any browser, without a network.
void write_html(const ExportedRun& run, const TextOutput& out);
// The page opens with the first run. `runs` is not empty.
void write_page(std::span<const ExportedRun> runs, const TextOutput& out);

}  // namespace orrery
