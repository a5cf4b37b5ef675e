#include "parts/database/replication_slots.h"

#include <algorithm>

namespace orrery::database {

const ReplicationSlots::Slot& ReplicationSlots::open(NodeId owner, std::int64_t first, std::int64_t end) {
  const std::int64_t position = were_dropped_ ? end : first;
  Slot& slot = slots_.try_emplace(owner, Slot{position, position}).first->second;
  if (slot.is_invalidated) slot = {end, end};
  return slot;
}

// A reader at position 0 has no offset. It chooses for itself where to begin.
ReplicationSlots::Access ReplicationSlots::access(NodeId owner, std::int64_t from) {
  Slot& slot = slots_.at(owner);
  if (from >= slot.confirmed) slot.is_in_snapshot = false;
  if (from >= slot.confirmed || slot.is_in_snapshot) return Access::read;
  return from < slot.created || from == 0 ? Access::gap : Access::skip;
}

void ReplicationSlots::confirm(NodeId owner, std::int64_t position) {
  if (const auto slot = slots_.find(owner); slot != slots_.end())
    slot->second.confirmed = std::max(slot->second.confirmed, position);
}

void ReplicationSlots::begin_snapshot(NodeId owner) {
  if (const auto slot = slots_.find(owner); slot != slots_.end()) slot->second.is_in_snapshot = true;
}

std::vector<std::pair<NodeId, std::int64_t>> ReplicationSlots::invalidate_before(std::int64_t position) {
  std::vector<std::pair<NodeId, std::int64_t>> invalidated;
  for (auto& [owner, slot] : slots_)
    if (slot.confirmed < position && !std::exchange(slot.is_invalidated, true))
      invalidated.emplace_back(owner, slot.confirmed);
  return invalidated;
}

std::optional<std::int64_t> ReplicationSlots::oldest() const {
  std::optional<std::int64_t> oldest;
  for (const auto& [owner, slot] : slots_)
    if (!slot.is_invalidated) oldest = std::min(oldest.value_or(slot.confirmed), slot.confirmed);
  return oldest;
}

void ReplicationSlots::take_over(bool are_copied, std::int64_t log_length) {
  if (!are_copied) {
    slots_.clear();
    were_dropped_ = true;
  }
  for (auto& [owner, slot] : slots_) {
    slot.created = std::min(slot.created, log_length);
    slot.confirmed = std::min(slot.confirmed, log_length);
  }
}

}  // namespace orrery::database
