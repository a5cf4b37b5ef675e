// The spans of one request, from the call log of a run file.
#pragma once

#include <deque>

#include "base/core/span.h"
#include "run/run_file/run_file.h"

namespace orrery::requests {

class RequestTree {
 public:
  // `invoked` begins the operation of a client or of a step. The latter has only its own call. May throw SqliteError.
  RequestTree(const run_file::RunFile& file, const Record& invoked);
  RequestTree(const RequestTree&) = delete;
  RequestTree& operator=(const RequestTree&) = delete;

  // It has the role `request`, and is the only span without a parent. A processing is a child of its producer here.
  const SpanNode& root() const { return spans_.front(); }
  // In the order in which they begin.
  const std::deque<SpanNode>& spans() const { return spans_; }

 private:
  void add(const Span& span, SpanNode& parent);

  std::deque<SpanNode> spans_;
};

// The callee's span for an attempt; nullptr if the call has not arrived. The network can duplicate a call; this is the
// first copy.
const SpanNode* serving_of(const SpanNode& attempt);
// The store or broker that has kept the event of a processing for its consumer.
NodeId source_of(const SpanNode& processing);

}  // namespace orrery::requests
