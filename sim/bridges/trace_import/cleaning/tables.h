// The containers that the passes of cleaning share. Nothing is recursive, because a trace can have any depth.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <limits>
#include <vector>

#include "base/core/flat_table.h"

namespace orrery::trace_import::cleaning {

// A position in a list of spans or of calls.
using Index = std::uint32_t;
inline constexpr Index kNone = std::numeric_limits<Index>::max();

// Each parent comes before its children. What hangs from a loop of parents is missing.
std::vector<Index> top_down(const std::vector<Index>& parents);

// Ties are in ascending order.
void sort_indices(std::vector<Index>& indices, const std::function<bool(Index, Index)>& is_less);
std::vector<Index> all_indices(std::size_t count);

// 0 for an empty list.
std::int64_t value_at_percent(std::vector<std::int64_t> values, std::size_t percent);

using Key = std::uint64_t;
Key key_of(std::initializer_list<std::uint64_t> parts);

class Counts {
 public:
  // Returns the new count.
  std::uint32_t add(Key key, std::uint32_t count = 1);
  std::uint32_t operator[](Key key) const;

 private:
  FlatTable<std::uint32_t> counts_;
};

class Groups {
 public:
  void add(Key key, Index member);
  const std::vector<Index>& operator[](Key key) const;
  // In the order of their first members.
  const std::vector<std::vector<Index>>& all() const { return groups_; }

 private:
  FlatTable<std::uint32_t> positions_;
  std::vector<std::vector<Index>> groups_;
};

}  // namespace orrery::trace_import::cleaning
