// Values over a run, written once in event order and read at any event by binary search.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "base/core/ids.h"

namespace orrery::picture::diagrams {

template <class T>
class Timeline {
 public:
  struct Entry {
    RecordId since;
    T value;
  };

  // `since` is not below that of the latest entry.
  void set(RecordId since, T value) { entries_.push_back({since, std::move(value)}); }
  // Appends a copy of the latest value, to be modified.
  T& change(RecordId since) {
    set(since, latest());
    return entries_.back().value;
  }
  bool is_empty() const { return entries_.empty(); }

  // These two return T{} before the first entry.
  T latest() const { return entries_.empty() ? T{} : entries_.back().value; }
  T at(RecordId event) const {
    const std::span<const Entry> known = until(event);
    return known.empty() ? T{} : known.back().value;
  }

  std::span<const Entry> until(RecordId event) const {
    return {entries_.begin(), std::ranges::upper_bound(entries_, event, {}, &Entry::since)};
  }
  // The last entries up to the event, oldest first.
  std::span<const Entry> last(std::size_t count, RecordId event) const {
    const std::span<const Entry> known = until(event);
    return known.last(std::min(count, known.size()));
  }

 private:
  std::vector<Entry> entries_;
};

// Counts events.
class Tally {
 public:
  void add(RecordId event) { events_.push_back(event); }
  std::int64_t at(RecordId event) const { return std::ranges::upper_bound(events_, event) - events_.begin(); }

 private:
  std::vector<RecordId> events_;
};

// The value for a key at an event, in a map of timelines; the default value if the key is missing.
template <class Map>
auto value_at(const Map& timelines, const typename Map::key_type& key, RecordId event) {
  const auto found = timelines.find(key);
  return found == timelines.end() ? decltype(found->second.at(event)){} : found->second.at(event);
}

}  // namespace orrery::picture::diagrams
