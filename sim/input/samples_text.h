// Measured durations from a table.
#pragma once

#include <string_view>

#include "core/value_text.h"

namespace orrery {

// The arguments of `empirical`.
struct SamplesSource {
  std::string_view file;
  std::string_view column = {};  // a heading or a number from 1; empty: the one column that can hold durations
  std::string_view unit = {};    // of plain numbers; empty: the unit in the heading, or seconds
};

// Errors name the file and the line.
Read<Distribution> read_samples(const SamplesSource& source, std::string_view directory);

}  // namespace orrery
