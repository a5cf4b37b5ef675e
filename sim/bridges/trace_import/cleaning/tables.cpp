#include "bridges/trace_import/cleaning/tables.h"

#include <algorithm>
#include <numeric>

namespace orrery::trace_import::cleaning {

std::vector<Index> top_down(const std::vector<Index>& parents) {
  std::vector<Index> order, first_child(parents.size(), kNone), next_sibling(parents.size(), kNone);
  for (Index i = 0; i < parents.size(); ++i) {
    if (parents[i] == kNone)
      order.push_back(i);
    else
      next_sibling[i] = std::exchange(first_child[parents[i]], i);
  }
  for (std::size_t done = 0; done < order.size(); ++done)
    for (Index child = first_child[order[done]]; child != kNone; child = next_sibling[child]) order.push_back(child);
  return order;
}

void sort_indices(std::vector<Index>& indices, const std::function<bool(Index, Index)>& is_less) {
  std::sort(indices.begin(), indices.end(), [&](Index a, Index b) { return a < b ? !is_less(b, a) : is_less(a, b); });
}

std::vector<Index> all_indices(std::size_t count) {
  std::vector<Index> indices(count);
  std::iota(indices.begin(), indices.end(), 0);
  return indices;
}

std::int64_t value_at_percent(std::vector<std::int64_t> values, std::size_t percent) {
  std::sort(values.begin(), values.end());
  return values.empty() ? 0 : values[(values.size() - 1) * percent / 100];
}

Key key_of(std::initializer_list<std::uint64_t> parts) {
  Key key = parts.size() * 0x9e3779b97f4a7c15;
  for (const std::uint64_t part : parts) {
    key = (key ^ part) * 0xbf58476d1ce4e5b9;
    key ^= key >> 31;
  }
  return key;
}

std::uint32_t Counts::add(Key key, std::uint32_t count) {
  count += (*this)[key];
  counts_.set(key, count);
  return count;
}

std::uint32_t Counts::operator[](Key key) const {
  const std::uint32_t* count = counts_.find(key);
  return count == nullptr ? 0 : *count;
}

void Groups::add(Key key, Index member) {
  if (!positions_.contains(key)) {
    positions_.set(key, static_cast<std::uint32_t>(groups_.size()));
    groups_.emplace_back();
  }
  groups_[*positions_.find(key)].push_back(member);
}

const std::vector<Index>& Groups::operator[](Key key) const {
  static const std::vector<Index> empty;
  const std::uint32_t* position = positions_.find(key);
  return position == nullptr ? empty : groups_[*position];
}

}  // namespace orrery::trace_import::cleaning
