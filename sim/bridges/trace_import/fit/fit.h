// Each operation's recorded latency and errors, beside those of the draft's run.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "bridges/trace_import/model/draft.h"

namespace orrery::trace_import {

// A simulated percentile fits if it is within this share of the recorded one.
inline constexpr double kFitTolerance = 0.2;
// With fewer traces, chance alone often moves the median by more than the tolerance.
inline constexpr std::int64_t kFitTracesMin = 30;
// With fewer traces, the p99 is just the slowest of them.
inline constexpr std::int64_t kTailTracesMin = 100;

// Of all attempts, failed ones included. Latency runs from the arrival at the service to its response, in nanoseconds.
struct CallFigures {
  std::int64_t calls = 0, errors = 0;
  std::int64_t p50 = 0, p99 = 0;  // by nearest rank

  double error_rate() const { return calls == 0 ? 0 : static_cast<double>(errors) / static_cast<double>(calls); }
};

class CallSamples {
 public:
  void add(std::int64_t latency, bool is_error);
  CallFigures figures();

 private:
  std::vector<std::int64_t> latencies_;
  std::int64_t errors_ = 0;
};

enum class FitVerdict : std::uint8_t { fits, differs, few_traces, not_simulated };

struct OperationFit {
  std::string service = {}, operation = {};  // as recorded
  std::string group = {};                    // in the draft; empty if the draft lacks the operation
  std::vector<std::string> handlers = {};    // of that group
  bool is_entry = false;                     // some trace begins with it
  std::int64_t traces = 0;
  CallFigures recorded = {}, simulated = {};

  bool has_tail() const { return traces >= kTailTracesMin; }
  bool p50_differs() const;
  bool p99_differs() const;
  bool errors_differ() const;
  FitVerdict verdict() const;
};

// The operations of services and databases, without `simulated`. Entry points come first, each part sorted by name.
std::vector<OperationFit> recorded_operations(const Recording& recording, const TraceList& traces, const Draft& draft);
// The figures are those of the typical traces, or of all traces if none of these has the operation.
std::vector<OperationFit> recorded_operations(const Recording& recording, const Draft& draft);

}  // namespace orrery::trace_import
