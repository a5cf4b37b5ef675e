// Recognises callbacks that need a worker of the group whose workers wait for them. If that happens to all workers, the
// group is deadlocked until calls time out.
#pragma once

#include <vector>

#include "base/core/span.h"
#include "parts/kit/system_graph.h"

namespace orrery::findings {

class CallbackWatch {
 public:
  explicit CallbackWatch(const SystemGraph& system);

  // No worker of the system waits for a callback.
  bool is_empty() const { return links_.empty(); }
  // Whether the attempt is a callback that had to wait for a worker.
  bool is_starved(const SpanNode& attempt) const;

 private:
  const SystemGraph& system_;
  std::vector<const Link*> links_;  // that carry such callbacks
};

}  // namespace orrery::findings
