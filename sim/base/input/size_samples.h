// Measured message sizes from a table or log.
#pragma once

#include <string>
#include <string_view>

#include "base/core/value_files.h"
#include "base/core/value_text.h"
#include "base/input/input_report.h"

namespace orrery {

struct ReadSamples {
  Distribution distribution;
  InputReport report;
};

// `name` is the file's name for errors.
Read<ReadSamples> parse_size_samples(const std::string& name, std::string bytes, const FileColumn& source);

// A size from 0 to 1 GiB. A plain number has `unit`, or is in bytes if that is empty.
Read<Bytes> read_size_cell(const std::string& cell, std::string_view unit);

}  // namespace orrery
