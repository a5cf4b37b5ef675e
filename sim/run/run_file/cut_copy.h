// A run as it was at one moment, for readers that would otherwise draw on what happens later.
#pragma once

#include <string>

#include <tl/expected.hpp>

#include "run/run_file/run_file.h"

namespace orrery::run_file {

// Writes a copy of a complete run file to `path`, cut off after the event and at the time, and opens it. It replaces
// the file at `path`, which must not be open. The error is one line. May throw SqliteError.
tl::expected<RunFile, std::string> cut_copy(const RunFile& file, RecordId last, Instant time, const std::string& path);

}  // namespace orrery::run_file
