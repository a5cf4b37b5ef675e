// The count of calls against which a draft is checked. It has two rules, and uses no names and no guesses:
//
//   - A client or producer span is one call. Of nested ones in a process, only the innermost count.
//   - A span with which a service starts to work is one request, unless a client span already counts for it.
#include "bridges/trace_import/cleaning/span_forest.h"

namespace orrery::trace_import::cleaning {

namespace {

bool starts_work(const SpanForest& forest, Index index, bool is_in_message) {
  const Span& span = forest.spans[index];
  if (forest.parents[index] == kNone) return true;
  // A message has a delivery for each consumer. Asking for messages within another request is no delivery.
  if (is_in_message) return span.is_incoming() || !forest.is_local(index);
  if (span.kind == SpanKind::consumer)
    return span.purpose != Purpose::poll || !forest.is_local(index) || forest.evidence[index].sender != kNone;
  return forest.evidence[index].sender == kNone && !forest.is_local(index) && !span.is_outgoing();
}

}  // namespace

void count_spans(SpanForest& forest) {
  forest.evidence.assign(forest.spans.size(), {});
  std::vector<bool> is_in_message(forest.spans.size());
  for (const Index i : forest.order) {
    const Span& span = forest.spans[i];
    SpanEvidence& own = forest.evidence[i];
    if (const Index parent = forest.parents[i]; parent != kNone) {
      const Span& outer = forest.spans[parent];
      const bool continues = forest.is_local(parent) && !outer.is_incoming();
      own.sender = outer.is_outgoing() ? parent : continues ? forest.evidence[parent].sender : kNone;
      is_in_message[i] = outer.kind == SpanKind::producer || (continues && is_in_message[parent]);
      // One span can cover the receipt of messages, and its children their processing.
      if (span.kind == SpanKind::consumer && outer.kind == SpanKind::consumer && forest.is_local(i) &&
          span.purpose != Purpose::poll)
        forest.evidence[parent].receives = false;
    }
    own.sends = span.is_outgoing();
    own.receives = starts_work(forest, i, is_in_message[i]);
    if (own.sends && own.sender != kNone && forest.is_local(i) && !starts_after(span, forest.spans[own.sender]))
      forest.evidence[own.sender].sends = false;
  }
}

}  // namespace orrery::trace_import::cleaning
