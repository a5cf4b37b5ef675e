// The whole import, from trace files to a scenario and its report. The command, the window and the page share it.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "bridges/trace_import/fit/report.h"
#include "bridges/trace_import/unknown_words.h"

namespace orrery::trace_import {

struct ImportProgress {
  std::string text;        // "Running the draft"
  double share = 0;        // an estimate of the work that is done, from 0 to 1
  std::int64_t spans = 0;  // read so far; 0 in the later stages
};
using OnImportProgress = std::function<void(const ImportProgress&)>;

// `names` are as for find_trace_files(). The draft runs through launch(), so `on_progress` is also called in a child
// process. An error is a whole message about the input.
tl::expected<ImportReport, std::string> import_traces(const std::vector<std::string>& names, UnknownWords unknown_words,
                                                      const OnImportProgress& on_progress);

}  // namespace orrery::trace_import
