#include "engine/faults/fault_contacts.h"

#include "base/core/check.h"

namespace orrery {

void FaultContacts::watch(StrikeId strike, std::span<const NodeId> nodes, Contact contact) {
  Tally& tally = strikes_[strike];
  ORRERY_CHECK(tally.watched.empty(), "a strike to act in one way");
  tally.watched.assign(nodes.begin(), nodes.end());
  tally.contact = contact;
  tally.count -= total_of_watched(tally);
}

void FaultContacts::end(StrikeId strike) {
  Tally& tally = strikes_[strike];
  if (tally.contact == Contact::clock) return;
  tally.count += total_of_watched(tally);
  tally.watched.clear();
}

std::int64_t FaultContacts::count(StrikeId strike) const {
  const auto found = strikes_.find(strike);
  if (found == strikes_.end()) return 0;
  const Tally& tally = found->second;
  std::int64_t count = tally.count + std::ssize(tally.changed) + total_of_watched(tally);
  for (const ConditionId condition : tally.conditions) count += world_.contacts(condition);
  return count;
}

std::int64_t FaultContacts::total_of_watched(const Tally& tally) const {
  std::int64_t total = 0;
  for (const NodeId node : tally.watched) total += world_.contacts(node, tally.contact);
  return total;
}

}  // namespace orrery
