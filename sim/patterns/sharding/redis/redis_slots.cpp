#include "patterns/sharding/redis/redis_slots.h"

#include <algorithm>
#include <utility>

namespace orrery::sharding {

RedisSlots::RedisSlots(std::int32_t self, std::vector<std::int32_t> owners, std::vector<std::int64_t> epochs,
                       bool needs_full_coverage)
    : self_(self),
      needs_full_coverage_(needs_full_coverage),
      slots_(owners.size()),
      epochs_(std::move(epochs)),
      current_epoch_(*std::max_element(epochs_.begin(), epochs_.end())) {
  for (std::size_t slot = 0; slot < owners.size(); ++slot) slots_[slot].owner = owners[slot];
  unowned_ = std::count(owners.begin(), owners.end(), kNobody);
}

SlotRoute RedisSlots::route(std::span<const Key> keys, bool is_asking, bool is_migrate) const {
  if (keys.empty()) return {};
  const std::int64_t number = keys.front().slot;
  const Slot& slot = slots_[at(number)];
  if (slot.owner == kNobody) return {SlotAnswer::unserved, number};
  const bool is_migrating = slot.owner == self_ && slot.migrating_to != kNobody;
  const bool is_importing = !is_migrating && slot.importing_from != kNobody;
  std::size_t missing = 0;
  bool has_several = false;
  for (const Key& key : keys) {
    if (key.slot != number) return {SlotAnswer::cross_slot, number};
    if (!key.is_here) ++missing;
    if (&key != &keys.front() && !key.is_first_again) has_several = true;
  }
  if (needs_full_coverage_ && unowned_ > 0) return {SlotAnswer::down, number};
  if (is_migrate && (is_migrating || is_importing)) return {SlotAnswer::served, number, self_};
  if (is_migrating && missing > 0 && missing < keys.size()) return {SlotAnswer::try_again, number, slot.migrating_to};
  if (is_migrating && missing > 0 && slot.migrating_to != self_) return {SlotAnswer::ask, number, slot.migrating_to};
  if (is_importing && is_asking)
    return {has_several && missing > 0 ? SlotAnswer::try_again : SlotAnswer::served, number, self_};
  return {slot.owner == self_ ? SlotAnswer::served : SlotAnswer::moved, number, slot.owner};
}

SlotRefusal RedisSlots::migrate_to(std::int64_t slot, std::int32_t node) {
  if (owner(slot) != self_) return SlotRefusal::not_owner;
  slots_[at(slot)].migrating_to = node;
  return SlotRefusal::none;
}

SlotRefusal RedisSlots::import_from(std::int64_t slot, std::int32_t node) {
  if (owner(slot) == self_) return SlotRefusal::already_owner;
  slots_[at(slot)].importing_from = node;
  return SlotRefusal::none;
}

void RedisSlots::close(std::int64_t slot) {
  slots_[at(slot)].migrating_to = kNobody;
  slots_[at(slot)].importing_from = kNobody;
}

SlotRefusal RedisSlots::assign(std::int64_t slot, std::int32_t node, std::int64_t keys) {
  if (owner(slot) == self_ && node != self_ && keys > 0) return SlotRefusal::holds_keys;
  if (keys == 0) slots_[at(slot)].migrating_to = kNobody;
  own(slot, node);
  if (node != self_ || importing_from(slot) == kNobody) return SlotRefusal::none;
  // Its new owner says so with an epoch that nobody has agreed to: others believe the highest.
  if (epoch() == 0 || epoch() != std::max(current_epoch_, *std::max_element(epochs_.begin(), epochs_.end())))
    take_new_epoch();
  slots_[at(slot)].importing_from = kNobody;
  return SlotRefusal::none;
}

SlotRefusal RedisSlots::add(std::int64_t slot) {
  if (owner(slot) != kNobody) return SlotRefusal::already_busy;
  slots_[at(slot)].importing_from = kNobody;
  own(slot, self_);
  return SlotRefusal::none;
}

SlotRefusal RedisSlots::remove(std::int64_t slot) {
  if (owner(slot) == kNobody) return SlotRefusal::already_unassigned;
  slots_[at(slot)].importing_from = kNobody;
  own(slot, kNobody);
  return SlotRefusal::none;
}

void RedisSlots::own(std::int64_t slot, std::int32_t node) {
  const std::int32_t before = std::exchange(slots_[at(slot)].owner, node);
  unowned_ += (node == kNobody ? 1 : 0) - (before == kNobody ? 1 : 0);
}

void RedisSlots::take_over(std::int32_t master, std::int64_t epoch) {
  for (std::size_t slot = 0; slot < slots_.size(); ++slot)
    if (slots_[slot].owner == master) own(static_cast<std::int64_t>(slot), self_);
  hear_epoch(epoch);
  epochs_[static_cast<std::size_t>(self_)] = epoch;
}

void RedisSlots::take_new_epoch() { epochs_[static_cast<std::size_t>(self_)] = ++current_epoch_; }

RedisSlots::Claim RedisSlots::claim() const { return claim_of(self_); }

RedisSlots::Claim RedisSlots::claim_of(std::int32_t node) const {
  Claim claim{node, epoch_of(node), current_epoch_, std::vector<bool>(slots_.size())};
  for (std::size_t slot = 0; slot < slots_.size(); ++slot)
    claim.slots[slot] = slots_[slot].owner == node && (node == self_ || !slots_[slot].is_unclaimed);
  return claim;
}

std::optional<RedisSlots::Claim> RedisSlots::correction_of(const Claim& claim) const {
  for (std::size_t slot = 0; slot < slots_.size(); ++slot)
    if (const std::int32_t owner = slots_[slot].owner; claim.slots[slot] && owner != kNobody && owner != claim.node)
      if (epoch_of(owner) > claim.epoch && (owner == self_ || !slots_[slot].is_unclaimed)) return claim_of(owner);
  return std::nullopt;
}

RedisSlots::Heard RedisSlots::hear(const Claim& claim, const CountKeys& count_keys, bool is_correction) {
  Heard heard;
  current_epoch_ = std::max(current_epoch_, claim.current_epoch);
  std::int64_t& known = epochs_[static_cast<std::size_t>(claim.node)];
  if (is_correction) {
    if (claim.node == self_ || known >= claim.epoch) return heard;
    known = claim.epoch;
    heard.lost = rebind(claim, count_keys);
    return heard;
  }
  known = std::max(known, claim.epoch);
  std::size_t same = 0;
  while (same < slots_.size() && (slots_[same].owner == claim.node) == claim.slots[same]) ++same;
  if (same < slots_.size()) {
    heard.lost = rebind(claim, count_keys);
    for (std::size_t slot = 0; slot < slots_.size() && heard.corrections.empty(); ++slot) {
      const Slot& own = slots_[slot];
      if (!claim.slots[slot] || own.owner == claim.node || own.owner == kNobody || own.is_unclaimed) continue;
      if (epoch_of(own.owner) > claim.epoch) heard.corrections.push_back(claim_of(own.owner));
    }
  }
  // Two masters of one epoch: the one with the smaller id takes another.
  if (claim.epoch == epoch() && claim.node > self_) take_new_epoch();
  return heard;
}

std::vector<std::int64_t> RedisSlots::rebind(const Claim& claim, const CountKeys& count_keys) {
  std::vector<std::int64_t> lost;
  for (std::size_t slot = 0; slot < slots_.size(); ++slot) {
    Slot& own_view = slots_[slot];
    if (!claim.slots[slot]) {
      if (own_view.owner == claim.node) own_view.is_unclaimed = true;
      continue;
    }
    if (own_view.owner == claim.node) {
      own_view.is_unclaimed = false;
      continue;
    }
    if (own_view.importing_from != kNobody) continue;  // the operator who opened it will close it
    const bool is_free = own_view.owner == kNobody || own_view.is_unclaimed;
    if (!is_free && epoch_of(own_view.owner) >= claim.epoch) continue;
    const auto number = static_cast<std::int64_t>(slot);
    if (own_view.owner == self_ && count_keys(number) > 0) lost.push_back(number);
    own(number, claim.node);
    own_view.is_unclaimed = false;
  }
  return lost;
}

}  // namespace orrery::sharding
