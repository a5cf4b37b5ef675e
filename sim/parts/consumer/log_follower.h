// Reads a source for a consumer that keeps its own position. It holds the events in reading order, and saves on the
// node's disk how far they are finished. So a crash repeats events, and loses none while the source retains them.
//
//   read --> taken --> finished --all earlier ones too--> done --commit--> saved --> confirmed to the source
//
// Positions advance in reading order across all partitions, so a saved state never splits the order of a key.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <span>

#include "parts/data/synced_disk.h"
#include "parts/events/event_reader.h"

namespace orrery {

// The setting of every consumer that saves its position at intervals on its own disk.
inline constexpr Parameter kCommitEvery{
    "commit_every",
    ParameterType::duration,
    "1s",
    "1ms..24h",
    "Interval at which the position in the source's log is saved, to resume there after a restart (Kafka Connect: "
    "offset.flush.interval.ms)",
    against(harms::kRepeats, "<commit_every/10>")};

class LogFollower final : private EventSink {
 public:
  using Ticket = std::uint64_t;
  struct Item {
    StoredEvent event = {};
    NodeId source = kNoNode;  // of the partition
    std::int32_t partition = 0;
    std::int64_t position = 0;
    std::int64_t behind = 0;  // newer events at the source when it was read
    Ticket ticket = 0;
  };
  // What it does if ReaderSettings::stops_at_deleted, and the log begins after its position.
  enum class OnGap : std::uint8_t {
    fail,
    skip,
    read_all,      // it takes a snapshot, which has every past change
    read_missing,  // it reads the snapshot from its position on
  };
  struct Rules {
    ReaderSettings reader;
    // Replaces the reader of the source's kind.
    std::function<std::unique_ptr<EventReader>(EventSink&)> make_reader = nullptr;
    std::function<void(Context&, const EventBatch&)> on_batch = nullptr;
    KeyShare keys = {};
    Name cell = "positions";
    // Zero: after each event, and before it is acknowledged. Unset: the source keeps the position.
    std::optional<Duration> commit_every = Duration();
    bool commits_on_stop = true;
    bool has_slot = false;    // the source deletes its log once that is confirmed, by default after each commit
    bool frees_feed = false;  // no reader will need the feed before the saved position
    std::optional<Duration> confirm_every = {};
    bool confirms_unsaved = false;
    OnGap on_lost = OnGap::fail;
    std::optional<OnGap> on_missing = {};  // applies instead at position 0
  };

  explicit LogFollower(Rules rules);

  // Reads from its saved positions, or from those of earlier leaders if they are later. False if there are neither.
  bool start(Context& ctx, const Positions& handed_down);
  // Reads on, after its messages were withheld from it.
  void resume(Context& ctx) { reader_->start(ctx, read_, FeedHoles({})); }
  // These return false if the message or timer is not this follower's.
  bool on_message(Context& ctx, const Envelope& envelope) { return reader_->on_message(ctx, envelope); }
  bool on_timer(Context& ctx, TimerId timer);
  void on_synced(Context& ctx, SyncId sync);
  void on_reset(Context& ctx, NodeId peer) { reader_->on_reset(ctx, peer); }
  void on_stop(Context& ctx) { commit_if_due(ctx); }

  // Null if no event waits. The item is valid until it is finished.
  const Item* take();
  const Item& item(Ticket ticket) const { return open_[ticket - first_].item; }
  void finish(Context& ctx, Ticket ticket);
  // The owner has written to the disk. The next commit syncs that too.
  void note_write(Context& ctx);

  std::int64_t waiting() const { return waiting_; }
  std::int64_t unfinished() const { return unfinished_; }
  const KeyShare& keys() const { return rules_.keys; }
  const Positions& read() const { return read_; }
  const Positions& done() const { return done_; }
  const Positions& saved() const { return saved_; }
  bool is_saving() const { return !disk_.is_durable(saving_); }
  // Reports the events that it will still read. With `with_held`, it also reports those in its memory.
  void audit(NodeId self, Audit& audit, bool with_held = true) const;

 private:
  struct Open {
    Item item;
    std::int64_t next = 0;  // the position to resume from after it
    bool is_finished = false;
  };

  void on_events(Context& ctx, const EventBatch& batch) override;
  void on_gap(Context& ctx, const EventBatch& batch);
  void pass_to(Context& ctx, std::int32_t partition, std::int64_t next);
  void advance(Context& ctx);
  void commit_if_due(Context& ctx);
  void confirm(Context& ctx);
  std::int64_t& position_in(Positions& positions, std::int32_t partition) const;
  // The nodes that hold the log of a partition.
  std::span<const NodeId> replicas_of(std::size_t partition) const;

  const Rules rules_;
  const std::unique_ptr<EventReader> reader_;
  std::deque<Open> open_;           // from the oldest that is not finished
  Ticket first_ = 0, untaken_ = 0;  // of the front of open_, and of the first that may wait
  std::int64_t waiting_ = 0, unfinished_ = 0;
  Positions read_, done_, syncing_, saved_;
  SyncedDisk disk_;
  SyncedDisk::Write saving_ = 0;  // what the latest sync covers
  bool is_commit_due_ = false;
  TimerId commit_due_, confirm_due_;
};

}  // namespace orrery
