// The timers that are set at one moment of a run.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include <boost/iterator/filter_iterator.hpp>

#include "base/core/ids.h"
#include "base/core/name.h"
#include "base/core/time.h"

namespace orrery::run_file {

struct PendingTimer {
  NodeId node = kNoNode;
  NameId name;
  Instant set_at;
  Instant due;
};

// A map by the timer's number. Numbers count up and most timers end soon, so this is a sorted array in which an
// erased entry only loses its node.
class PendingTimers {
 public:
  using Entry = std::pair<std::uint64_t, PendingTimer>;

  auto begin() const { return boost::make_filter_iterator(is_pending, entries_.begin(), entries_.end()); }
  auto end() const { return boost::make_filter_iterator(is_pending, entries_.end(), entries_.end()); }
  std::size_t size() const { return size_; }

  // A timer that is pending already takes only the new `due`.
  void set(std::uint64_t number, const PendingTimer& timer);
  void erase(std::uint64_t number);
  void erase_of(NodeId node);

 private:
  static bool is_pending(const Entry& entry) { return entry.second.node != kNoNode; }
  std::vector<Entry>::iterator lower_bound(std::uint64_t number);

  std::vector<Entry> entries_;
  std::size_t size_ = 0;  // of the pending ones
};

}  // namespace orrery::run_file
