// A shard whose ranges change hands while they are in use, after MongoDB's chunk migration.
//
//   of another --every batch taken, CommitMove--> own --told of a `next`--> copying --few changes left--> paused
//       ^                                                                                                   |
//       +------------------------------- told that the other has it ----------------------------------------+
//
// What it owns the directory says: after a crash it serves nothing until it has heard the map. What it was copying then
// begins anew. What is written is on the disk before it is answered, and so is what it has taken of a copy. Calls for a
// range that is about to change hands wait, at either end. What was handed over is deleted after a while.
// Until then the shard takes no range that overlaps those orphans.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "parts/data/migrator.h"
#include "patterns/sharding/ordered_copy.h"
#include "patterns/sharding/shard_server.h"

namespace orrery {

class Shard : public ShardServer, private CopyOwner {
 public:
  static const Parameters parameters;  // of every kind of shard
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;

  static std::unique_ptr<Node> make(const ParameterValues& values);  // of either hand_over
  static std::string contradiction(const ParameterValues& values);

  explicit Shard(const ParameterValues& values);

  void on_restart(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_reset(Context& ctx, NodeId peer) override;

 protected:
  // Whether calls for the position have to wait: it is about to be another's, or about to be its own.
  bool is_held(std::int64_t position) const override;
  virtual bool serves(std::int64_t position) const { return owns(position); }

 private:
  struct Acknowledgement {
    SyncedDisk::Write write;
    NodeId source;
    BatchTaken taken;
  };
  struct Deletion {
    Instant due;
    Range range;
  };

  std::optional<Result> refusal(const ServiceCall& call, std::int64_t position) const override;
  void on_range(Context& ctx, const ShardMap::Entry& before, const ShardMap::Entry& entry) override;
  void follow(Context& ctx, const ShardMap::Entry& entry);
  void on_event(const StoredEvent& event) override { migrator_.on_event(event); }
  void on_durable(Context& ctx) override;
  bool is_in_a_hurry() const override { return ready_ || ShardServer::is_in_a_hurry(); }
  Name hand_over() const override;
  std::int64_t others_items() const override;

  StateMachine::Part part_to_copy(const StateMachine::KeyTest& is_wanted) override;
  void send_batch(Context& ctx, NodeId target, CopyBatch batch) override;
  bool on_pause(Context& ctx) override;
  void on_copied(Context& ctx) override;
  void take_batch(Context& ctx, NodeId source, const CopyBatch& batch);
  bool overlaps_orphans(Range range) const;
  void wait_for_deletion(Context& ctx, NodeId source, const CopyBatch& batch);
  void resume_blocked_move(Context& ctx);
  void abort_blocked_move(Context& ctx);
  void acknowledge_durable(Context& ctx);
  void delete_later(Context& ctx, Range range);
  std::vector<Range> orphans_in(Range range) const;
  void delete_old(Context& ctx);
  void keep_deletions(Context& ctx);

  const CopyRules copy_rules_;
  const Duration delete_after_, orphan_wait_;
  const bool has_increments_;  // its events are not idempotent, unlike those that hold a whole value

  std::deque<Acknowledgement> acknowledgements_;
  Migrator migrator_;
  std::optional<ShardMap::Entry> giving_;
  Instant paused_since_;
  SyncedDisk::Write paused_after_ = 0;  // the last write before the pause
  std::shared_ptr<const Handover> paused_handover_;
  Bytes values_in_batch_ = 0;
  TimerId commit_timer_;
  CopiesTaken taken_;
  std::optional<sharding::EarlyBatch> early_;
  std::optional<Range> taking_;  // of which batches come
  Bytes taking_size_ = 0;        // of the batches that have come
  std::optional<Range> ready_;   // all of it is here, and the directory has not said yet whose it is
  std::deque<Deletion> deletions_;
  TimerId delete_timer_;
  std::optional<sharding::EarlyBatch> blocked_;  // the first batch of a range that overlaps orphans
  TimerId blocked_timer_;
};

}  // namespace orrery
