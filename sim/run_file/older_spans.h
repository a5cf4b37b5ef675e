// The call log of a run file that was recorded without one. This is the only code that infers calls from Records.
#pragma once

#include <vector>

#include "core/span.h"
#include "run_file/run_file.h"

namespace orrery::run_file {

// May throw SqliteError.
std::vector<Span> infer_spans(const RunFile& file);

}  // namespace orrery::run_file
