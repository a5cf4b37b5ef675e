// The critical path of a tree of spans: for each moment, the innermost span that the root was waiting for.
#pragma once

#include <vector>

#include "base/core/span.h"

namespace orrery {

// A period in which `span` waited for none of its children.
struct PathStretch {
  const SpanNode* span = nullptr;
  Instant from = {}, to = {};

  Duration length() const { return to - from; }
  // Of a serving. The periods before, during and after its service time are separate stretches.
  bool precedes_work() const { return from < span->started; }
};

// The stretches from the beginning of `top` to its end, the latest first. None is empty.
std::vector<PathStretch> critical_path(const SpanNode& top);

}  // namespace orrery
