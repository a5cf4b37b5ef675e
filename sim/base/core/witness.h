// An observer that sees a run from the inside, while it happens. Like a sink, it never changes the run.
#pragma once

#include "base/core/record.h"

namespace orrery {

// parts/data/journal.h
class Audit;
class Journal;

class Witness {
 public:
  virtual ~Witness() = default;

  // What nodes tell it beyond their Records.
  virtual Journal& journal() = 0;
  // Each Record that is neither traffic nor a change of state, at once.
  virtual void on_record(const Record& record) = 0;
  // The node has recovered what its disk held.
  virtual void on_restarted(NodeId node) = 0;
};

}  // namespace orrery
