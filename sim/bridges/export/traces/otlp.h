// Spans in the JSON encoding of the OpenTelemetry protocol, with one ExportTraceServiceRequest on each line.
#pragma once

#include "bridges/export/run_formats.h"
#include "bridges/export/traces/run_spans.h"
#include "bridges/export/traces/traced_nodes.h"

namespace orrery::traces {

// 2026-01-01T00:00:00Z. OTLP reads a time of 0 as a missing one.
inline constexpr std::int64_t kDefaultStart = 1'767'225'600'000'000'000;

struct OtlpRun {
  std::vector<TracedNode> nodes = {};
  std::string fingerprint = {};        // the ids derive from it and from `start`
  std::int64_t start = kDefaultStart;  // in nanoseconds since 1970
  // A trace is written whole if it begins in this time.
  Instant since = {}, until = Instant::max();
};

// Returns the number of traces. Without any, it writes one empty request.
std::size_t write_otlp(const RunSpans& spans, const OtlpRun& run, const TextOutput& out);

}  // namespace orrery::traces
