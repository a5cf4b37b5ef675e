// Copies a part of a store that is in use to another store: with what it takes to go on from there by the feed. The
// backfill of a new system is this; what a view is rebuilt from may be, too.
//
//   asked --Migrator: parts, then the changes since--> other store --all taken--> whoever asked learns the position in
//                                                                                 the feed from which on to follow
//
// Nobody waits for the copy: what is written after its last batch was made is in the feed. What another store has taken
// over is on its disk before it says so, and is not in its own feed.
#pragma once

#include <deque>
#include <memory>
#include <span>

#include "parts/data/migrator.h"
#include "parts/data/store.h"

namespace orrery {

// To a store: the keys that leave this remainder are wanted at `to`. Asked again it begins no second copy.
struct CopyKeys {
  static constexpr Name name{"CopyKeys"};
  NodeId to = kNoNode;
  std::int64_t remainder = 0, modulus = 1;
  Bytes batch = 1;  // > 0, roughly
  Duration pause;   // between two batches

  void describe(Description& out) const {
    out.add("remainder", remainder);
    out.add("modulus", modulus);
  }
};

struct KeysCopied {
  static constexpr Name name{"KeysCopied"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t remainder = 0;
  std::int64_t position = 0;  // of the first event that is not in the copy

  void describe(Description& out) const {
    out.add("remainder", remainder);
    out.add("position", position);
  }
};

// Both ends of a copy, of one store.
class StoreCopy final : private CopyOwner {
 public:
  // `before`: the size of what the store held before the run. It is part of every copy.
  StoreCopy(Store& store, Bytes before) : store_(store), before_(before) {}

  void on_asked(Context& ctx, NodeId from, const CopyKeys& asked);
  void on_taken(Context& ctx, NodeId from, const BatchTaken& taken);
  // What the store has just carried out.
  void on_written(std::span<const StoredEvent> events);
  void on_batch(Context& ctx, NodeId from, const CopyBatch& batch);
  void on_synced(Context& ctx);
  bool on_timer(Context& ctx, TimerId timer);

 private:
  struct Acknowledgement {
    SyncedDisk::Write write;
    NodeId source;
    BatchTaken taken;
  };
  StateMachine::Part part_to_copy(const StateMachine::KeyTest& is_wanted) override;
  // Nobody is held up: the feed goes on from here.
  bool on_pause(Context&) override {
    end_ = store_.next_position();
    return true;
  }
  void on_copied(Context& ctx) override;

  Store& store_;
  const Bytes before_;  // what the store held before the run
  // The latest copy that was begun, and who asked for it.
  NodeId asker_ = kNoNode;
  CopyKeys asked_;
  std::unique_ptr<Migrator> migrator_;
  std::int64_t parts_ = 0;  // that it is made of
  std::int64_t end_ = 0;    // of the events that are in it
  bool is_copied_ = false;
  std::deque<Acknowledgement> taken_;  // and not yet durable
};

}  // namespace orrery
