// What a draft knows and does not know, in a few lines.
#pragma once

#include <string>
#include <vector>

#include "bridges/trace_import/fit/other_loads.h"

namespace orrery::trace_import {

struct ImportNote {
  std::string heading;  // Found, Assumed, Unknown, Guessed, Left out or Corrected
  std::vector<std::string> items = {};
};

// The size of the recording, and the draft's load.
std::string recording_summary(const Recording& recording, const Draft& draft);

// Only the notes that have items. It needs none of the recording's traces.
std::vector<ImportNote> import_notes(const Recording& recording, const Limits& limits, const Draft& draft,
                                     const std::vector<Tally>& tallies, const std::vector<LoadFit>& loads);

}  // namespace orrery::trace_import
