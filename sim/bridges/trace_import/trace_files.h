// From the names that a user gives to the files that an import reads.
#pragma once

#include <string>
#include <vector>

#include <tl/expected.hpp>

namespace orrery::trace_import {

struct TraceFiles {
  std::vector<std::string> paths;    // at least one
  std::vector<std::string> skipped;  // the names of the folders' other entries
};

// A name is a file, a folder, `-` for standard input, or a shipped recording such as `traces/hotrod`. A folder gives
// the trace files that are directly in it, in the order of their names.
tl::expected<TraceFiles, std::string> find_trace_files(const std::vector<std::string>& names);

}  // namespace orrery::trace_import
