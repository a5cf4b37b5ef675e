// The call log of a run file that was recorded without one. This is the only code that infers calls from Records.
#pragma once

#include <vector>

#include "base/core/span.h"
#include "run/run_file/run_file.h"

namespace orrery::run_file {

// In the order of their ids. Adds the names that the spans use to `names`. May throw SqliteError.
std::vector<Span> infer_spans(const RunFile& file, NameTable& names);

}  // namespace orrery::run_file
