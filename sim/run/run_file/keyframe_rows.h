// Keyframes: now and then the state of the whole system, so that that of any time is found without reading from the
// start.
#pragma once

#include <cstdint>
#include <vector>

#include "base/core/record.h"
#include "run/run_file/bulk_insert.h"
#include "run/run_file/format.h"
#include "run/run_file/system_state.h"

namespace orrery::run_file {

class KeyframeRows {
 public:
  KeyframeRows(Database& database, EventForm form);

  // Whether one belongs before this event.
  bool is_due(RecordId event) const { return static_cast<std::uint64_t>(event) - 1 >= next_; }
  // The state after `event`, at its time.
  void write(const SystemState& state, RecordId event, Instant when);
  // Of a message that was delivered or dropped: the keyframes between its sending and that show it under way.
  void note_under_way(const Record& record);
  // Carries out what is not yet in the tables.
  void flush();

 private:
  std::uint64_t events_per_row_;
  BulkInsert keyframes_, nodes_, fields_, timers_, messages_;
  std::vector<RecordId> written_;
  std::uint64_t next_ = 0;
};

}  // namespace orrery::run_file
