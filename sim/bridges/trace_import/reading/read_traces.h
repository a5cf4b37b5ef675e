// Reads trace files: OTLP as JSON or JSON Lines, Jaeger's JSON and Zipkin's, each also gzipped.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

#include "bridges/trace_import/spans.h"

namespace orrery::trace_import {

struct TraceFile {
  std::string name;
  std::optional<std::string_view> content = {};  // without it, `name` is the path of a file or a pipe
};

struct ReadProgress {
  std::int64_t bytes = 0, bytes_total = 0;  // of all files, as they are stored; a pipe adds nothing to the total
  std::int64_t spans = 0;
};

struct ReadOptions {
  // Called after about each megabyte of text. It returns false to cancel the reading.
  std::function<bool(const ReadProgress&)> on_progress = {};
  // A usual recording of this size needs less than 1 GB of memory.
  std::int64_t spans_max = 2'000'000;
};

// The spans of all files. An error is a whole message that is safe for a terminal: "FILE:LINE:COLUMN: ...".
tl::expected<SpanSet, std::string> read_traces(const std::vector<TraceFile>& files, const ReadOptions& options = {});

}  // namespace orrery::trace_import
