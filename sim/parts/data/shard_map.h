// Who owns what: positions cut into ranges, each with an owner and the epoch in which it got there. Positions are
// whatever is divided among owners: hash slots, keys, the routes of a facade.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <limits>
#include <memory>
#include <vector>

#include "base/core/ids.h"
#include "base/core/observed.h"

namespace orrery {

namespace sharding {
// What an operator tells those who divide data among them. The subject is to have a part of it, or none any more.
inline constexpr Name kAddShard{"add-shard"}, kRemoveShard{"remove-shard"};

struct RangePlacement {
  NodeId owner = kNoNode;
  std::int64_t start = 0, end = 0;  // positions; `end` is not in the range
  std::int64_t epoch = 0;           // from which the placement holds
  ORRERY_FIELDS(owner, start, end, epoch);
};
inline constexpr EventOf<RangePlacement> kPlaced{"range_placed", Tone::in_charge, Weight::detail,
                                                 "assigns range {start}..{end} to {owner}, epoch {epoch}"};
inline constexpr EventOf<RangePlacement> kMoveOrdered{"move_ordered", Tone::undecided, Weight::detail,
                                                      "starts moving range {start}..{end} to {owner}, epoch {epoch}"};
}  // namespace sharding

// A plain value: a directory keeps the one that counts, its readers keep copies that may be out of date. Every change
// of an owner has an epoch of its own, so that an older news never replaces a newer. Copies share what they have in
// common: a thousand readers of a large map need memory for what has changed since they read it.
class ShardMap {
 public:
  static constexpr std::int64_t kEnd = std::numeric_limits<std::int64_t>::max();

  // Positions `from` up to, and without, `to`.
  struct Range {
    std::int64_t from = 0;
    std::int64_t to = 0;
    bool contains(std::int64_t position) const { return from <= position && position < to; }
    friend bool operator==(const Range&, const Range&) = default;
  };
  struct Entry {
    Range range;
    NodeId owner = kNoNode;  // a node, or the first one of a replica set or group; kNoNode: nobody
    NodeId next = kNoNode;   // who is about to take it over, while it is still the owner's
    std::int64_t epoch = 0;  // of the latest change of owner or next
    friend bool operator==(const Entry&, const Entry&) = default;
  };

  ShardMap() = default;  // without positions
  // One entry over all positions from 0 up to, and without, `end` (> 0).
  explicit ShardMap(std::int64_t end, NodeId owner = kNoNode, std::int64_t epoch = 0);

  // Walks the entries in the order of their positions.
  class Iterator {
   public:
    using iterator_category = std::forward_iterator_tag;
    using value_type = Entry;
    using difference_type = std::ptrdiff_t;
    using pointer = const Entry*;
    using reference = const Entry&;

    Iterator() = default;
    Iterator(const ShardMap* map, std::size_t block) : map_(map), block_(block) {}
    reference operator*() const { return (*map_->blocks_[block_])[place_]; }
    pointer operator->() const { return &**this; }
    Iterator& operator++() {
      if (++place_ == map_->blocks_[block_]->size()) {
        ++block_;
        place_ = 0;
      }
      return *this;
    }
    Iterator operator++(int) {
      const Iterator before = *this;
      ++*this;
      return before;
    }
    friend bool operator==(const Iterator&, const Iterator&) = default;

   private:
    const ShardMap* map_ = nullptr;
    std::size_t block_ = 0, place_ = 0;
  };
  struct Entries {
    Iterator first, last;
    std::size_t count;
    Iterator begin() const { return first; }
    Iterator end() const { return last; }
    std::size_t size() const { return count; }
  };

  // Without gaps, as small as they were cut: neighbours of one owner stay apart. Valid until the map changes.
  Entries entries() const { return {Iterator(this, 0), Iterator(this, blocks_.size()), count_}; }
  bool is_empty() const { return blocks_.empty(); }
  std::int64_t end() const { return blocks_.empty() ? 0 : blocks_.back()->back().range.to; }
  // The highest of any entry.
  std::int64_t epoch() const { return epoch_; }

  // Of a position from 0 to end() - 1.
  const Entry& at(std::int64_t position) const;
  NodeId owner(std::int64_t position) const { return at(position).owner; }

  // An entry begins at `position` from now on.
  void cut(std::int64_t position);
  // Gives a range to an owner, whoever had it, and cuts the map at its ends. `epoch` is above those of the range.
  void assign(Range range, NodeId owner, std::int64_t epoch, NodeId next = kNoNode);
  // What somebody else says of a range: taken over where it is newer, position by position. True where anything was.
  bool learn(const Entry& news);
  // What somebody says without an epoch, as Redis' MOVED, is taken over whatever is known. The next news replaces it.
  void believe(Range range, NodeId owner);

 private:
  using Block = std::vector<Entry>;
  static constexpr std::size_t kBlockMax = 64;  // entries
  struct Place {
    std::size_t block, place;
  };
  Place place_of(std::int64_t position) const;
  Block& own(std::size_t block);  // to be changed: nobody else's any more

  std::vector<std::shared_ptr<Block>> blocks_;  // none is empty
  std::size_t count_ = 0;
  std::int64_t epoch_ = 0;
};

}  // namespace orrery
