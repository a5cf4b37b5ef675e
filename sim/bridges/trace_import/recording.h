// Traces as trees of calls between services. No later stage knows spans or formats.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "bridges/trace_import/spans.h"

namespace orrery::trace_import {

// In nanoseconds since 1970.
struct Interval {
  std::int64_t start = 0, end = 0;
  std::int64_t length() const { return end - start; }
};

// No tree of calls is deeper, so a stage may use recursion.
inline constexpr int kCallDepthMax = 64;

// One request to a service, one query of a database, or one message to a topic. The children of a message are its
// deliveries to consumers.
struct RecordedCall {
  TextId service = 0, operation = 0;  // of the callee; ids in names have become placeholders
  PeerKind kind = PeerKind::service;
  Status status = Status::ok;  // as the caller saw it
  // Both are corrected for skewed clocks. If only one side has a span, they are equal.
  Interval at_caller, at_callee;
  bool has_caller_span = false, has_callee_span = false;
  std::uint32_t instance = 0;          // of the callee, as in Span
  std::vector<RecordedCall> children;  // in the order of at_caller.start

  // The stages in import/limits set these.
  std::int64_t queued = 0;         // the part of at_callee in which it waited for a worker
  std::int64_t queued_before = 0;  // the same between at_caller.start and at_callee.start, which is thus no transit
  std::int64_t held = 0;  // how long it waited before at_caller for a place in a pool, or for a retry's backoff
  bool is_retry = false;  // it repeats an earlier sibling that failed
};

struct RecordedTrace {
  RecordedCall root;
  double weight = 1;          // the number of requests that it stands for, which is above 1 after sampling
  bool is_disturbed = false;  // it met an incident, so it shows reactions, but no normal times or error rates
};

// A period of continuous recording. Files that overlap or follow each other directly make one period.
struct RecordedPeriod {
  Interval time;  // from the start of the first trace to the start of the last
  std::vector<std::string> files;
  std::string source;                 // what the report calls these files; the import sets it
  std::vector<RecordedTrace> traces;  // in the order of their starts

  // The time over which its rates are taken. Fewer traces are probably chosen examples, and show no rate.
  std::optional<double> seconds() const {
    constexpr std::size_t kTracesMin = 10;
    if (traces.size() < kTracesMin || time.length() <= 0) return std::nullopt;
    // The period ends with the last start, so it lacks one interval.
    const auto count = static_cast<double>(traces.size());
    return static_cast<double>(time.length()) / 1e9 * count / (count - 1);
  }
};

// How often the spans show one service calling one operation. The count is made before cleaning, which only supplies
// the names. So it is a check on the trees of calls, and on the draft that is made from them.
struct CountedCall {
  TextId caller = 0;                  // 0: a trace begins with it. The caller of a consumer is its topic
  TextId service = 0, operation = 0;  // a topic has no operation
  bool is_orphan = false;             // its caller's span is missing, and it was left out
  std::int64_t count = 0;
  std::int64_t squares = 0;  // the sum of the squares of its counts in each trace
  // The calls that the count stands for after sampling, by the service at which their traces begin.
  std::map<TextId, double> weights = {};
};

struct Recording {
  std::vector<std::string> texts;       // sorted, so the order of TextIds is that of their texts
  std::vector<RecordedPeriod> periods;  // the first belongs to the first file, and gives the draft its load
  std::int64_t traces = 0;              // distinct ids; one with several roots gives several RecordedTraces
  std::int64_t spans = 0;               // all that were read
  std::int64_t spans_used = 0;          // the tallies say why the others were left out
  // Of the first period, or of all if that shows no rate.
  std::vector<CountedCall> counted;
  std::vector<Tally> tallies;
};

}  // namespace orrery::trace_import
