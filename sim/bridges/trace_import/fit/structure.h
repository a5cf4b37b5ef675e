// The check of a draft's structure: the rate of each call in its run, beside the count of the recording's spans.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "bridges/trace_import/model/draft.h"

namespace orrery::trace_import {

// A simulated rate agrees if it is within this share of the recorded one, or within the noise of the run.
inline constexpr double kRateTolerance = 0.1;

enum class CallVerdict : std::uint8_t { agrees, differs, too_rare };

// The calls of a run from one service to one operation, with the names of CountedCall.
struct SimulatedCall {
  TextId caller = 0, service = 0, operation = 0;
  std::int64_t count = 0;
};

struct SimulatedCalls {
  double seconds = 0;  // in which the counted requests arrived
  std::vector<SimulatedCall> calls;
};

struct CallFit {
  std::string caller = {}, service = {}, operation = {};  // as recorded; see CountedCall for the empty ones
  bool is_orphan = false;
  std::int64_t count = 0;                        // in the spans
  double recorded_rate = 0, simulated_rate = 0;  // per second
  CallVerdict verdict = CallVerdict::agrees;

  bool is_entry() const { return caller.empty() && !is_orphan; }
};

// A row for each call that the spans or the run show. Entry points come first, each part sorted by name.
std::vector<CallFit> compare_calls(const Recording& recording, const Draft& draft, const SimulatedCalls& run);

}  // namespace orrery::trace_import
