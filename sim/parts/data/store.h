// Data that one node keeps on its disk: a log of events, of which the state is made anew after a crash, and a feed of
// it for others. Nobody hears of an event before it is durable.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "base/core/flat_table.h"
#include "parts/data/data.h"
#include "parts/data/feed.h"
#include "parts/data/migrator.h"
#include "parts/data/outbox.h"
#include "parts/data/synced_disk.h"

namespace orrery {

class Audit;

class Store {
 public:
  // How its feed is made.
  struct FeedRules {
    // A change has its position from when it is begun, as a row of a table has that takes its number from a sequence;
    // otherwise from when it is carried out.
    bool numbers_at_begin = false;
    // Events are kept for readers with the data, as an outbox does; otherwise they are told once, from memory.
    bool has_outbox = true;
    Duration delay = {};  // from when a change is durable to when readers are told
  };

  explicit Store(std::unique_ptr<StateMachine> machine) : Store(std::move(machine), FeedRules()) {}
  Store(std::unique_ptr<StateMachine> machine, FeedRules rules) : rules_(rules), data_(std::move(machine)) {}
  Store(const Store&) = delete;
  Store& operator=(const Store&) = delete;

  // Replaces the log entries that the followers of its feed have passed by a checkpoint, built in this empty machine.
  void enable_compaction(std::unique_ptr<StateMachine> machine, std::vector<NodeId> followers) {
    compacted_.emplace(std::move(machine));
    followers_ = std::move(followers);
  }
  // At the node's start and restart: takes in what the disk has kept.
  void recall(Context& ctx);

  // A change is begun, which may come to nothing: its position, where numbers_at_begin. `carry_out` or `give_up` ends
  // it.
  std::optional<std::int64_t> begin(Context& ctx);
  void give_up(std::optional<std::int64_t> position);
  // Carries a call out, or finds what it was answered before. The answer may be told when what was written by then is
  // durable: is_durable(latest()).
  Result carry_out(Context& ctx, const Origin& origin, IdempotencyKey effect, const Operation& operation,
                   std::optional<std::int64_t> position = {});

  // The events of the latest `carry_out`.
  std::span<const StoredEvent> written() const { return events_; }

  // As of StateMachine, with the effects.
  StateMachine::Part part(const StateMachine::KeyTest& is_wanted) const { return data_.part(is_wanted); }
  // Takes over what another store has copied, where it is next. It is on the disk, and not in the feed.
  BatchTaken join(Context& ctx, NodeId source, const CopyBatch& batch);

  void audit(Context& ctx, Audit& audit) const;

  SyncedDisk::Write latest() const { return disk_.latest(); }
  bool is_durable(SyncedDisk::Write write) const { return disk_.is_durable(write); }
  const StateMachine& machine() const { return data_.machine(); }
  const Effects& effects() const { return data_.effects(); }
  std::int64_t next_position() const { return first_position_ + std::ssize(places_); }

  // Of those who follow it; false where the message is none of theirs.
  bool on_message(Context& ctx, const Envelope& envelope);
  void on_reset(NodeId follower) { outbox_.on_reset(follower); }
  // At the end of each handler that may have written.
  void sync(Context& ctx);
  void on_synced(Context& ctx, SyncId sync);
  bool on_timer(Context& ctx, TimerId timer);

 private:
  // An entry of the log: an event of the feed, or what was taken over from another store.
  struct Kept {
    FeedPlace place;
    StoredEvent event;
    NodeId source = kNoNode;
    std::shared_ptr<const CopyBatch> batch = nullptr;
  };
  // What recovery makes of the compacted entries. Unlike data_, it knows no call that was refused.
  struct Checkpoint {
    StateMachine::Part data;
    CopiesTaken copies;
    std::int64_t events = 0, next_position = 0;
  };
  // How far those have read who say so.
  using Confirmed = std::map<NodeId, std::int64_t>;
  static constexpr std::int64_t kOpen = -1, kHole = -2;

  static void redo(const Kept& kept, Data& data, CopiesTaken& copies);
  void compact(Context& ctx);
  std::int64_t first_needed(Context& ctx) const;
  std::size_t slot(std::int64_t position) const { return static_cast<std::size_t>(position - first_position_); }
  std::int64_t take_position(Context& ctx);
  void place(const FeedPlace& place, std::int64_t entry);
  void on_fetch(Context& ctx, NodeId follower, const Fetch& fetch);
  void on_confirm(Context& ctx, NodeId follower, const ConfirmRead& confirm);
  void forget_confirmed(const Confirmed& confirmed);
  std::int64_t durable_entries() const { return recalled_ + static_cast<std::int64_t>(disk_.durable()); }
  void publish(Context& ctx);
  void read(Context& ctx, std::int64_t from, std::int64_t count, Feed::Page& page) const;

  const FeedRules rules_;
  Data data_;
  CopiesTaken copies_;
  SyncedDisk disk_;
  std::optional<Data> compacted_;
  std::vector<NodeId> followers_;
  Checkpoint checkpoint_;
  std::int64_t first_position_ = 0;   // of places_ and begun_
  std::int64_t recalled_ = 0;         // how many entries the disk had kept
  std::vector<StoredEvent> events_;   // of the call that is being carried out
  std::vector<std::int64_t> places_;  // by position: the entry of the log, or kOpen or kHole
  std::vector<Instant> begun_;        // by position
  FlatTable<std::int64_t> latest_;    // by entity, where numbers_at_begin: the position of its latest change
  struct Untold {
    Instant due;
    std::int64_t end, settled;
  };
  std::deque<Untold> untold_;  // of a feed with a delay
  TimerId telling_;
  std::set<NodeId> in_snapshot_;  // followers that may read before the feed's first position
  std::int64_t end_ = 0;  // of the positions that are visible
  std::int64_t settled_ = 0;
  Feed feed_{
      [this](Context& ctx, std::int64_t from, std::int64_t count, Feed::Page& page) { read(ctx, from, count, page); }};
  Outbox outbox_{feed_};
};

}  // namespace orrery
