// The logical replication slots of a primary: where each change capture stands, and how much log that retains.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "base/core/ids.h"

namespace orrery::database {

class ReplicationSlots {
 public:
  struct Slot {
    std::int64_t created = 0;    // nothing before this position can be read through the slot
    std::int64_t confirmed = 0;  // PostgreSQL's confirmed_flush_lsn
    bool is_in_snapshot = false;
    bool is_invalidated = false;
    friend bool operator==(const Slot&, const Slot&) = default;
  };
  // What a fetch gets. gap: its position is gone. skip: it is before the confirmed position, where reading resumes.
  enum class Access : std::uint8_t { read, skip, gap };

  // Creates the slot if there is none: at `first` for a new reader, at `end` for one whose slot was lost.
  const Slot& open(NodeId owner, std::int64_t first, std::int64_t end);
  // The slot must be open.
  Access access(NodeId owner, std::int64_t from);
  // These do nothing without a slot.
  void confirm(NodeId owner, std::int64_t position);
  void begin_snapshot(NodeId owner);

  // Invalidates the slots before `position`. Returns their owners and positions.
  std::vector<std::pair<NodeId, std::int64_t>> invalidate_before(std::int64_t position);
  // The oldest position that a slot retains.
  std::optional<std::int64_t> oldest() const;
  // At a promotion. A copied slot cannot be ahead of the new primary's log.
  void take_over(bool are_copied, std::int64_t log_length);

  friend bool operator==(const ReplicationSlots&, const ReplicationSlots&) = default;

 private:
  std::map<NodeId, Slot> slots_;
  bool were_dropped_ = false;
};

}  // namespace orrery::database
