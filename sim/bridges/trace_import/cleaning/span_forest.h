// Spans with their parents.
#pragma once

#include <vector>

#include "bridges/trace_import/cleaning/pseudonyms.h"
#include "bridges/trace_import/cleaning/tables.h"
#include "bridges/trace_import/reading/tallies.h"
#include "bridges/trace_import/reading/text_table.h"

namespace orrery::trace_import::cleaning {

// Some tracers round to milliseconds, so a smaller difference between two times proves nothing.
inline constexpr std::int64_t kClockResolution = 1'000'000;

// A callback inherits the finished span as its parent, but is no part of it.
inline bool starts_after(const Span& span, const Span& outer) {
  return span.start > outer.start + outer.duration + kClockResolution;
}

// What one span contributes to the count of calls.
struct SpanEvidence {
  Index sender = kNone;   // the client or producer span in whose call it lies
  bool sends = false;     // it counts as a call to its peer
  bool receives = false;  // it counts as a request to its own service, because no client span counts for that
  Guesses guesses;        // those of the passes that changed its meaning
};

struct SpanForest {
  std::vector<Span> spans;  // their order does not depend on that in the files
  std::vector<Index> parents;
  std::vector<Index> order;  // the usable spans, each after its parent
  std::vector<SpanEvidence> evidence;

  bool is_local(Index span) const {
    return parents[span] != kNone && spans[parents[span]].service == spans[span].service;
  }
};

// Merges duplicates and fragments, follows links, and leaves out loops and spans without times.
SpanForest link_spans(std::vector<Span> spans, TextTable& texts, Tallies& tallies);

// Sets the evidence, from the kinds and parents as they were recorded. It must precede each pass that changes those.
void count_spans(SpanForest& forest);

// Two layers of instrumentation can record one request side by side. This puts the inner span below the outer one.
void nest_layers(SpanForest& forest);

// Finds the calls among the spans without a kind, and makes a client span internal if it wraps several calls.
void infer_kinds(SpanForest& forest, Tallies& tallies);

// Turns an unmarked span that is named after a database into a query. Of the other leaves, it names the long ones.
void judge_leaves(SpanForest& forest, const Vocabulary& vocabulary, TextTable& texts, Tallies& tallies,
                  Pseudonyms& pseudonyms);

}  // namespace orrery::trace_import::cleaning
