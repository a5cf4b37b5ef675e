// The spans that older_spans.cpp has inferred so far. It can add one after the fact, and correct how one has ended.
#pragma once

#include <deque>
#include <map>
#include <vector>

#include "base/core/record.h"
#include "base/core/span.h"

namespace orrery::run_file {

struct SpanDraft : Span {
  std::int64_t operation = 0;    // as Records give it; the operation of a step has its own number
  SpanDraft* above = nullptr;    // its parent
  SpanDraft* first = nullptr;    // of its call
  SpanDraft* serving = nullptr;  // of an attempt
  std::int64_t key = 0;          // of a serving

  bool is_open() const { return ended == Instant::max(); }
};

class SpanDrafts {
 public:
  // `handler` is the event in whose handler it begins. The span is for the request of its parent.
  SpanDraft& begin(const Span& span, SpanDraft* parent, std::int64_t operation, RecordId handler, Instant time);
  void end(SpanDraft& span, Span::End end, RecordId handler, Instant time, NameId reason = kNoName);
  void end_all_at(const Record& crashed);

  // The node's latest span for the operation that passes the test; nullptr if there is none.
  template <class Test>
  SpanDraft* latest(NodeId node, std::int64_t operation, const Test& is_wanted) const {
    for (auto [first, one] = by_operation_.equal_range({node, operation}); one != first;)
      if (is_wanted(*(--one)->second)) return one->second;
    return nullptr;
  }

  // Numbers the spans, and ends the open ones. It omits an attempt whose callee is unknown.
  std::vector<Span> finish(RecordId last, Instant reached);

 private:
  std::deque<SpanDraft> all_;  // a parent precedes its children
  std::multimap<std::pair<NodeId, std::int64_t>, SpanDraft*> by_operation_;
  std::map<NodeId, std::vector<SpanDraft*>> since_crash_;
};

}  // namespace orrery::run_file
