// The change feed of a replicated or sharded store: one partition for each shard or Raft group.
//
// Events that arrive with a migrated chunk are not published again. The new owner appends a barrier instead, which
// names the position up to which a reader must first consume the former owner's partition. This keeps per-key order.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "parts/data/feed.h"
#include "parts/kit/system_graph.h"

namespace orrery {

class Audit;

// By partition: the events before this position must be delivered first.
using Barrier = std::vector<std::int64_t>;
// StoredEvent::what of a barrier in a feed. The body is a Barrier that includes all earlier ones of the partition.
inline constexpr Name kFeedBarrier{"feed-barrier"};

// The consumers and change captures that read the feed of this group.
std::vector<NodeId> followers_of(const SystemGraph& system, const GroupSpec* store);
inline bool is_followed(const SystemGraph& system, const GroupSpec* store) {
  return !followers_of(system, store).empty();
}

// Of a follower that has these positions on its disk, and goes back only if it loses that or gets an admin command.
// `store` is the first node of its source.
void hold_feed(Context& ctx, NodeId store, std::span<const std::int64_t> positions);
// Of a store: the lowest position of the partition that one of its followers can still fetch.
std::int64_t feed_held_from(Context& ctx, std::size_t partition, std::span<const NodeId> followers);

// A value that is cheap to copy into snapshots: copies share their full segments.
class ChangeLog {
 public:
  std::int64_t size() const { return static_cast<std::int64_t>(full_.size() * kSegmentSize + tail_.size()); }
  const StoredEvent& at(std::int64_t position) const;
  void append(const StoredEvent& event);
  // Does nothing for an empty barrier.
  void append_barrier(Barrier barrier);
  // Adds holes until the next event has at least this position (feed_numbers.h).
  void skip_to(std::int64_t position);
  // The page begins with the latest barrier before `from`: a reader that resumes there may not have satisfied it.
  void read(std::int64_t from, std::int64_t count, Feed::Page& page) const;

 private:
  static constexpr std::size_t kSegmentSize = 256;
  std::vector<std::shared_ptr<const std::vector<StoredEvent>>> full_;
  std::vector<StoredEvent> tail_;
  std::vector<std::int64_t> barriers_;  // their positions
};

// A ChangeLog and the Feed that serves its published part.
class ChangeFeed {
 public:
  ChangeFeed() = default;
  ChangeFeed(const ChangeFeed&) = delete;
  ChangeFeed& operator=(const ChangeFeed&) = delete;

  ChangeLog& log() { return log_; }
  Feed& feed() { return feed_; }
  void audit(Audit& audit) const;
  // The events before `end` are committed and durable. Records store::kCommitted for the new ones.
  void commit_to(Context& ctx, std::int64_t end);

 private:
  ChangeLog log_;
  Feed feed_{
      [this](Context&, std::int64_t from, std::int64_t count, Feed::Page& page) { log_.read(from, count, page); }};
};

}  // namespace orrery
