// The log of an event store as its Records tell it. Checkers, metrics, time travel and exports read it here, also long
// after the run.
#pragma once

#include <cstdint>
#include <vector>

#include "core/record.h"
#include "services/data/state_machine.h"

namespace orrery {

struct RecordedEvent {
  StoredEvent event;  // its origin as far as `origin` goes: the client and the number of the operation
  RecordId record{};
  Instant time;
  NodeId writer = kNoNode;
};

class RecordedLog {
 public:
  enum class Change : std::uint8_t { none, appended, attributed, recovered };
  // Takes a Record of the store. attributed: it says whose operation the latest events were for; recovered: the log is
  // as long again as the disk has it.
  Change take(const Record& record);

  const std::vector<RecordedEvent>& events() const { return events_; }  // by position
  // The events that the latest `attributed` is about.
  std::size_t latest_count() const { return latest_count_; }

 private:
  std::vector<RecordedEvent> events_;
  std::size_t latest_count_ = 0;
  RecordId latest_cause_{};
};

}  // namespace orrery
