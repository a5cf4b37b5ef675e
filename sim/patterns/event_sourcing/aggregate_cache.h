// The aggregates that a command handler has used most recently. An entry may be stale: another handler may have
// written.
#pragma once

#include <list>
#include <map>
#include <utility>

#include "parts/events/aggregate.h"

namespace orrery {

class AggregateCache {
 public:
  struct Entry {
    Aggregate::Snapshot state;
    std::int64_t snapshot_version = 0;  // of the latest snapshot in the store
  };

  explicit AggregateCache(std::size_t capacity) : capacity_(capacity) {}

  bool is_enabled() const { return capacity_ > 0; }
  // nullptr if the key is not cached. Valid until the cache changes.
  const Entry* find(std::int64_t key) {
    const auto found = by_key_.find(key);
    if (found == by_key_.end()) return nullptr;
    entries_.splice(entries_.begin(), entries_, found->second);
    return &found->second->second;
  }
  // An older version never replaces a newer one.
  void put(std::int64_t key, const Aggregate& aggregate, std::int64_t snapshot_version) {
    if (!is_enabled()) return;
    if (const Entry* known = find(key); known != nullptr && known->state.version >= aggregate.version()) return;
    erase(key);
    entries_.emplace_front(key, Entry{aggregate.snapshot(), snapshot_version});
    by_key_[key] = entries_.begin();
    if (entries_.size() > capacity_) erase(entries_.back().first);
  }
  void erase(std::int64_t key) {
    if (const auto erased = by_key_.extract(key)) entries_.erase(erased.mapped());
  }

 private:
  using Entries = std::list<std::pair<std::int64_t, Entry>>;
  std::size_t capacity_;
  Entries entries_;  // the most recently used first
  std::map<std::int64_t, Entries::iterator> by_key_;
};

}  // namespace orrery
