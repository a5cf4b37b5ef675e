// Frees the simulator's memory for log entries that only recovery would read. Unlike Storage::discard, this is not a
// simulated write: it takes no time, no crash undoes it, and it changes no Record.
#pragma once

#include "base/core/storage.h"

namespace orrery {

class CompactableStorage : public Storage {
 public:
  // No crash changes the entries before this position.
  virtual std::size_t durable_length(Name log) const = 0;
  // Drops the entries before `first`, which must be durable, and puts the checkpoint in the cell with the log's name.
  // Recovery from the checkpoint must give exactly the state that those entries would give.
  virtual void compact(Name log, std::size_t first, StoredValue checkpoint) = 0;
};

// Call once for each appended entry. Returns nullptr unless the log is long enough to amortise a checkpoint of `rows`.
inline CompactableStorage* due_for_compaction(Storage& storage, Name log, std::size_t rows) {
  constexpr std::size_t kInterval = 4096;
  const std::size_t length = storage.length(log);
  if (length % kInterval != 0 || length - storage.first(log) <= rows) return nullptr;
  return dynamic_cast<CompactableStorage*>(&storage);
}

}  // namespace orrery
