#include "parts/data/shard_map.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery {

ShardMap::ShardMap(std::int64_t end, NodeId owner, std::int64_t epoch) : count_(1), epoch_(epoch) {
  ORRERY_CHECK(end > 0, "a map of one position at least");
  blocks_.push_back(std::make_shared<Block>(Block{{{0, end}, owner, kNoNode, epoch}}));
}

const ShardMap::Entry& ShardMap::at(std::int64_t position) const {
  const auto [block, place] = place_of(position);
  return (*blocks_[block])[place];
}

void ShardMap::cut(std::int64_t position) {
  if (position == end()) return;
  const auto [block, place] = place_of(position);
  if ((*blocks_[block])[place].range.from == position) return;
  Block& entries = own(block);
  Entry rest = entries[place];
  rest.range.from = position;
  entries[place].range.to = position;
  entries.insert(entries.begin() + static_cast<std::ptrdiff_t>(place) + 1, rest);
  ++count_;
  if (entries.size() <= kBlockMax) return;
  const auto half = entries.begin() + kBlockMax / 2;
  auto second = std::make_shared<Block>(half, entries.end());
  entries.erase(half, entries.end());
  blocks_.insert(blocks_.begin() + static_cast<std::ptrdiff_t>(block) + 1, std::move(second));
}

void ShardMap::assign(Range range, NodeId owner, std::int64_t epoch, NodeId next) {
  ORRERY_CHECK(range.from < range.to && range.to <= end(), "a range of the map");
  cut(range.from);
  cut(range.to);
  for (std::int64_t from = range.from; from < range.to;) {
    const auto [block, place] = place_of(from);
    Entry& entry = own(block)[place];
    ORRERY_CHECK(epoch > entry.epoch, "an epoch above that of what changes hands");
    entry.owner = owner;
    entry.next = next;
    entry.epoch = epoch;
    from = entry.range.to;
  }
  epoch_ = std::max(epoch_, epoch);
}

bool ShardMap::learn(const Entry& news) {
  bool has_learned = false;
  for (std::int64_t from = news.range.from; from < news.range.to;) {
    const Entry known = at(from);
    const std::int64_t to = std::min(known.range.to, news.range.to);
    if (news.epoch > known.epoch) {
      assign({from, to}, news.owner, news.epoch, news.next);
      has_learned = true;
    }
    from = to;
  }
  return has_learned;
}

void ShardMap::believe(Range range, NodeId owner) {
  cut(range.from);
  cut(range.to);
  for (std::int64_t from = range.from; from < range.to;) {
    const auto [block, place] = place_of(from);
    Entry& entry = own(block)[place];
    entry.owner = owner;
    from = entry.range.to;
  }
}

ShardMap::Place ShardMap::place_of(std::int64_t position) const {
  ORRERY_CHECK(position >= 0 && position < end(), "a position of the map");
  const auto block = std::upper_bound(blocks_.begin(), blocks_.end(), position,
                                      [](std::int64_t at, const auto& one) { return at < one->front().range.from; }) -
                     1;
  const auto after = std::upper_bound((*block)->begin(), (*block)->end(), position,
                                      [](std::int64_t at, const Entry& entry) { return at < entry.range.from; });
  return {static_cast<std::size_t>(block - blocks_.begin()), static_cast<std::size_t>(after - (*block)->begin()) - 1};
}

ShardMap::Block& ShardMap::own(std::size_t block) {
  std::shared_ptr<Block>& entries = blocks_[block];
  if (entries.use_count() > 1) entries = std::make_shared<Block>(*entries);
  return *entries;
}

}  // namespace orrery
