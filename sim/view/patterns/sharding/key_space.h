// The key space of a sharded store over time: who had which positions when, what was on its way, which keys were hot,
// and how long users waited meanwhile. Read from the run file, on and on while it grows.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "patterns/sharding/placement_history.h"
#include "view/record_feed.h"

namespace orrery::view {

// A stretch of time in the life of some positions.
struct KeyStay {
  Instant from, to;        // Instant::max(): still so
  NodeId shard = kNoNode;  // that has them, or is to have them
  RecordId event{};
  RecordId ended{};  // 0: still so
  bool holdsAt(RecordId now) const { return event <= now && (ended == RecordId{} || now < ended); }
};

// Neighbouring positions that have always been together.
struct KeyStrip {
  ShardMap::Range range;
  std::vector<KeyStay> owned, moving;  // each in order
  double top = 0, bottom = 0;          // its place in the band, from 0 to 1
  NodeId first() const { return owned.front().shard; }
};

struct HotSpot {
  std::int64_t position = 0, key = 0, percent = 0;  // of the shard's requests
  KeyStay stay;
};

class KeySpace {
 public:
  // `store` is the group that places the data; empty: the first such group.
  explicit KeySpace(const run_file::RunFile& file, std::string store = {});
  void update();

  // `placement`: by position, which scatters the pieces of a shard where keys are hashed. `shards`: what one shard had
  // first lies together, sorted by where it goes.
  enum class Order { placement, shards };
  Order order() const { return order_; }
  void setOrder(Order order);
  // From the top of the band to its bottom.
  const std::vector<KeyStrip>& strips() const { return strips_; }
  const std::vector<HotSpot>& hotSpots() const { return hot_; }
  // Without any stay if the position has not been placed.
  const KeyStrip& stripOf(std::int64_t position) const;
  // Of the strip with the position; 0 to 1.
  double placeOf(std::int64_t position) const;

  // Those that ever had data, in the order of their group, and their places in it.
  std::vector<NodeId> shards() const;
  std::int64_t placeInGroup(NodeId shard) const;
  // Whether the node belongs to the group of the shards.
  bool isMember(NodeId node) const;
  // Of the positions at that time, from 0 to 1.
  double shareOf(NodeId shard, Instant time) const;
  // Giver and taker of all that is on its way at that time.
  std::set<std::pair<NodeId, NodeId>> movesAt(Instant time) const;
  // When it changed, and to what.
  const std::map<Instant, std::int64_t>& heldBy(NodeId shard) const { return held_.at(shard); }
  std::int64_t end() const { return end_; }  // positions are from 0 on

 private:
  void own(const Record& record);
  void followPlacement(const Record& record);
  void followHotKey(const Record& record);
  void arrange();
  void cutAt(std::int64_t position);
  template <class Visit>
  void forEachIn(ShardMap::Range range, Visit visit);

  const run_file::RunFile& file_;
  picture::RecordFeed feed_;
  std::string store_;
  sharding::PlacementHistory history_;
  Order order_ = Order::placement;
  std::int64_t end_ = 0;
  std::map<std::int64_t, KeyStrip> cells_;  // by their first position
  std::vector<KeyStrip> strips_;
  std::vector<HotSpot> hot_;
  std::map<NodeId, std::map<Instant, std::int64_t>> held_;
};

// Where writes crowd together, as they do with keys that count up.
class HotRanges {
 public:
  static constexpr Duration kBucket = Duration::milliseconds(200);
  static constexpr std::int64_t kParts = 16;  // of the key space; one is hot where it has most of a bucket's writes

  explicit HotRanges(const run_file::RunFile& file) : file_(file) {}
  void update(const KeySpace& space);
  // By the beginning of each bucket that has a hot range: the median position of its writes.
  const std::map<Instant, std::int64_t>& all() const { return hot_; }
  // A key in the range that was written.
  std::optional<std::int64_t> keyIn(ShardMap::Range range) const;

 private:
  void closeBucket(std::int64_t width);

  const run_file::RunFile& file_;
  RecordId read_{};
  Instant bucket_;
  std::vector<std::int64_t> written_;  // positions, in that bucket
  std::map<Instant, std::int64_t> hot_;
  std::map<std::int64_t, std::int64_t> keys_;  // by position
};

// How users fared, by stretches of `kBucket` in which their requests ended.
class UserWaits {
 public:
  static constexpr Duration kBucket = Duration::milliseconds(100);
  struct Wait {
    Duration sum;
    std::int64_t count = 0, failed = 0;
    Duration mean() const { return count == 0 ? Duration() : sum / count; }
  };

  explicit UserWaits(const run_file::RunFile& file) : file_(file) { update(); }
  void update();
  const std::vector<Wait>& all() const { return waits_; }

 private:
  const run_file::RunFile& file_;
  RecordId read_{};
  std::map<std::int64_t, Instant> open_;  // since when, by operation
  std::vector<Wait> waits_;
};

}  // namespace orrery::view
