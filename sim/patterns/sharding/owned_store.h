// The machine of a shard that several nodes keep by one log: the data, and which ranges of it are the shard's.
// Each step of a move is a command in the log, so that all copies agree on it, and a new leader goes on where the old
// one was. What is not the shard's is answered with a redirect, and a write for a range that is paused is refused.
#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "parts/sharding/keyspace.h"

namespace orrery::sharding {

class OwnedStore final : public StateMachine {
 public:
  // The directory's news: the body is Ranges. A range is paused until the next news of it: the body is its entry.
  static constexpr Name kLearnRanges{"learn-ranges"}, kPauseRange{"pause-range"};
  struct Ranges {
    Keyspace keyspace;
    std::shared_ptr<const ShardMap> map = {};  // where it knows none
    std::vector<ShardMap::Entry> changes = {};
  };

  explicit OwnedStore(std::unique_ptr<StateMachine> store) : store_(std::move(store)) {}
  // `shard`: the first node of its own.
  void be(NodeId shard) { shard_ = shard; }

  const ShardMap& map() const { return map_; }
  const Keyspace& keyspace() const { return keyspace_; }
  bool is_paused(const ShardMap::Entry& entry) const { return paused_ == entry; }
  // What has happened since it was asked last, for whoever copies a range.
  std::vector<StoredEvent> take_recent() { return std::exchange(recent_, {}); }
  std::int64_t records_in(ShardMap::Range range) const;
  // Whether the shard owns all of the ranges and has paused none of them.
  bool accepts_writes(const std::vector<ShardMap::Range>& ranges) const;

  bool is_read(Name operation) const override;
  Result read(const Operation& operation) const override;
  Result decide(const Operation& operation, std::vector<StoredEvent>& events) const override;
  void evolve(const StoredEvent& event) override;
  Result result_of(const StoredEvent& event) const override { return store_->result_of(event); }
  Lineage lineage_of(std::int64_t key) const override { return store_->lineage_of(key); }
  void for_each_lineage(const LineageVisitor& visit) const override { store_->for_each_lineage(visit); }
  std::int64_t digest() const override;
  Part part(const KeyTest& is_wanted = nullptr) const override;
  void join(const StoredValue& part) override;
  void drop(const KeyTest& is_gone = nullptr) override;

 private:
  // Of a range come rows alone.
  struct Snapshot {
    StoredValue rows;
    Keyspace keyspace = {};
    ShardMap map = {};
    std::optional<ShardMap::Entry> paused = {};
  };
  std::optional<Result> refusal(const Operation& operation) const;

  NodeId shard_ = kNoNode;
  std::unique_ptr<StateMachine> store_;
  Keyspace keyspace_;
  ShardMap map_;
  std::optional<ShardMap::Entry> paused_;
  std::vector<StoredEvent> recent_;
};

}  // namespace orrery::sharding
