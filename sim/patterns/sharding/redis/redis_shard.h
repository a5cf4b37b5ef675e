// A shard that hands its hash slots over as Redis Cluster 7.0 does, and fails over to its replicas as that does. What
// it answers a command for a slot, and whose epoch counts, is for redis_slots.h.
//
//   a slot:  own --SETSLOT IMPORTING there, MIGRATING here--> open --no key left, SETSLOT NODE--> of the other
//            while it is open keys move one after the other: who asks for one that has gone is sent after it, once
//            (ASK)
//   a node:  replica --its master failed, most masters vote for it--> master --another took its slots--> replica
//
// A node does one thing at a time: while it reads, sends or takes in keys it answers nobody, pings neither. It answers
// writes before its replicas have them and, depending on `persistence`, before they are on the disk: what it has
// acknowledged may be lost with it.
//
// Otherwise than in Redis the source of a slot takes the steps of the operator's tool, and clients learn the first map
// from the directory. A master also does the work of `redis-cli --cluster fix`: it claims a slot that the directory
// gives to its shard and that nobody serves.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "parts/protocol/ticks.h"
#include "patterns/sharding/cluster_health.h"
#include "patterns/sharding/redis/redis_messages.h"
#include "patterns/sharding/redis/redis_slots.h"
#include "patterns/sharding/shard_server.h"

namespace orrery {

namespace sharding {
struct SavePoint {
  std::int64_t seconds = 0, changes = 0;
};
// Nothing if `save_points` is malformed.
std::optional<std::vector<SavePoint>> read_save_points(const ParameterValues& values);
}  // namespace sharding

class RedisShard final : public ShardServer {
 public:
  explicit RedisShard(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_stop(Context& ctx) override;
  bool has_drained() const override { return !shutdown_deadline_ && ShardServer::has_drained(); }
  bool audit(Context& ctx, Audit& audit) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_reset(Context& ctx, NodeId peer) override;

 private:
  using Entry = ShardMap::Entry;
  // Which keys of an open slot have moved: those whose remainder by `batches` is below `moved`.
  struct Progress {
    std::int64_t batches = 1, moved = 0;
    bool has(std::int64_t key) const { return key % batches < moved; }
  };
  // What Redis keeps in nodes.conf.
  struct Kept {
    sharding::RedisSlots slots;
    std::int32_t master;
    std::map<std::int64_t, Progress> gone, come;
    std::int64_t offset_base;
    sharding::Keyspace keyspace;
  };
  struct Moving {
    Entry entry;
    std::int32_t to = 0;
    bool is_open = false;   // both ends know
    bool is_given = false;  // the target owns it
  };
  // CLUSTER FAILOVER, at the replica and at its paused master.
  struct ManualFailover {
    NodeId peer = kNoNode;
    TimerId timeout = {};
    std::optional<std::int64_t> awaited_offset = {};  // of the replica, until its election starts
  };

  // Of a shard.
  bool is_held(std::int64_t) const override { return false; }
  bool holds_writes() const override { return manual_ && is_master(); }
  std::optional<Result> refusal(const ServiceCall& call, std::int64_t position) const override;
  SyncedDisk::Write awaited() const override { return sync_delay_ == Duration() ? disk_.latest() : 0; }
  void begin_sync(Context& ctx) override;
  void on_range(Context& ctx, const Entry& before, const Entry& entry) override;
  void on_kept(Context& ctx, const Written& written, Bytes size) override;
  bool splits() const override { return false; }
  Name hand_over() const override;
  bool owns(std::int64_t position) const override { return slots_ && slots_->owner(slot_at(position)) == number_; }
  bool has(const ShardMap::Entry& entry) const override { return owns(entry.range.from); }

  // Slots that move: redis_shard.cpp.
  void begin(Context& ctx);
  void end_move(Context& ctx);
  void close_slot(std::int64_t slot);
  void take_slot(Context& ctx, NodeId from, const Entry& entry);
  bool is_orphan(const Entry& entry) const;
  void ask_for_orphans(Context& ctx);
  void claim_orphans(Context& ctx, NodeId directory, const sharding::OrphanedRanges& confirmed);
  void next_step(Context& ctx);
  void migrate_next(Context& ctx);
  void on_migrated(Context& ctx, const sharding::KeysMigrated& migrated);
  void on_slot_set(Context& ctx, const sharding::SlotWasSet& set);
  void take_keys(Context& ctx, NodeId from, const sharding::MigrateKeys& keys);
  void set_slot(Context& ctx, NodeId from, const sharding::SetSlot& order);
  bool is_here(std::int64_t key, std::int64_t slot) const;
  void keep_slots(Context& ctx);

  // Snapshots: redis_snapshots.cpp.
  void save(Context& ctx, Bytes size);
  void save_if_due(Context& ctx);
  void load_snapshot(Context& ctx);

  // Pings and the state of the cluster: redis_cron.cpp.
  void tick(Context& ctx);
  bool is_ping_due(std::int32_t node, Instant now) const;
  void ping(Context& ctx, std::int32_t node);
  void ping_one_at_random(Context& ctx);
  std::vector<sharding::ClusterBeat::Pong> gossip(Context& ctx) const;
  void fail_if_agreed(Context& ctx, std::int32_t node, std::span<const std::int32_t> owners);
  bool hears_majority(std::span<const std::int32_t> owners, Instant now) const;
  void update_state(Context& ctx, std::span<const std::int32_t> owners);

  // The cluster bus, failures and replicas: redis_failover.cpp.
  sharding::ClusterBeat make_beat(Context& ctx, bool is_answer) const;
  void tell_claim(Context& ctx) const;  // to all, which slots are its own
  void on_beat(Context& ctx, NodeId from, const sharding::ClusterBeat& beat);
  void correct(Context& ctx, NodeId node, const sharding::RedisSlots::Claim& claim);
  void on_update(Context& ctx, NodeId from, const sharding::ClusterUpdate& update);
  bool is_successor(const sharding::RedisSlots::Claim& claim) const;
  bool is_replica(std::int32_t node) const { return masters_of_.contains(node) && masters_of_.at(node) != node; }
  void on_failed(Context& ctx, std::int32_t node);
  bool is_data_recent(Context& ctx);
  void campaign(Context& ctx);
  void ask_for_votes(Context& ctx, bool is_manual);
  void on_promotion_asked(Context& ctx, NodeId from, const sharding::AskPromotion& asked);
  void on_vote(Context& ctx, NodeId from, const sharding::PromotionVote& vote);
  void become_master(Context& ctx);
  void become_replica(Context& ctx, std::int32_t master, std::int64_t its_offset);
  void replace_data(Context& ctx, const sharding::FullSync& copy);
  bool has_enough_replicas() const;
  void on_stream(Context& ctx, const sharding::ReplicaStream& stream);
  void ask_for_sync(Context& ctx);
  void retry_sync(Context& ctx);
  void on_full_sync(Context& ctx, const sharding::FullSync& sync);
  std::vector<std::int32_t> masters() const;  // that have slots
  bool owns_any(std::int32_t node) const;
  bool is_master() const { return master_ == number_; }
  std::int64_t offset(Context& ctx) const { return log_length(ctx) + offset_base_; }
  void tell_owners(Context& ctx, NodeId client, const sharding::AskSlotOwners& asked);

  // CLUSTER FAILOVER: redis_manual_failover.cpp.
  void begin_manual(Context& ctx, NodeId peer);
  void pause_writes(Context& ctx, NodeId replica, const sharding::ManualFailoverStart& start);
  void on_master_paused(Context& ctx, NodeId from, const sharding::MasterPaused& paused);
  void campaign_if_caught_up(Context& ctx);
  void end_manual(Context& ctx);

  std::int64_t slot_at(std::int64_t position) const { return keyspace_.piece_of(position); }
  std::int32_t number_of(NodeId node) const {
    return static_cast<std::int32_t>(index(node)) - static_cast<std::int32_t>(index(peers_.front()));
  }
  NodeId node_of(std::int32_t number) const { return peers_[static_cast<std::size_t>(number)]; }
  NodeId shard_of(std::int32_t number) const { return keyspace_.shard_of(node_of(number), peers_.front()); }

  static constexpr Duration kSyncTimeout = Duration::seconds(60);  // repl-timeout
  static constexpr Duration kCron = Duration::milliseconds(100);   // hz 10

  const ParameterValues data_settings_;
  const Duration node_timeout_, shutdown_timeout_;
  const Duration sync_delay_;  // of the append-only file
  const bool has_append_only_file_;
  const std::vector<sharding::SavePoint> save_points_;  // empty with an append-only file
  const std::int64_t min_replicas_;
  const Duration min_replicas_lag_;
  const std::int64_t validity_factor_;  // 0: a replica is always eligible
  const Bytes batch_;
  const Duration pause_;  // between two batches

  std::span<const NodeId> peers_;
  std::int32_t number_ = 0;
  std::int32_t master_ = 0;  // whose replica it is; itself: of none
  std::optional<sharding::RedisSlots> slots_;
  std::map<std::int64_t, Progress> gone_, come_;  // by open slot: of those that leave, and that come
  std::optional<Moving> moving_;
  TimerId step_timer_;  // another try at the step at hand
  bool is_migrating_ = false;
  Instant migrating_since_;
  TimerId sync_timer_;
  Instant started_, saved_at_;
  std::int64_t unsaved_ = 0;  // changes since the latest snapshot

  sharding::ClusterHealth health_;
  std::map<std::int32_t, Instant> pinged_;
  std::map<std::int32_t, std::int32_t> masters_of_;  // as the others say
  std::map<std::int32_t, std::int64_t> offsets_;
  std::map<std::int32_t, Instant> starts_;
  std::set<std::int32_t> unsynced_replicas_;  // of a restarted master: they may still have what it has lost
  bool is_down_ = false;  // the cluster, as far as this node can tell
  Instant writable_from_, last_tick_;
  std::int64_t tick_count_ = 0;
  TimerId tick_timer_, campaign_timer_;
  std::int64_t campaign_ = 0;  // the epoch that it campaigns for; 0: it does not
  std::set<std::int32_t> votes_;
  std::int64_t voted_epoch_ = 0;
  std::map<std::int32_t, Instant> voted_for_;  // by the master that failed
  std::int64_t offset_base_ = 0;
  std::int64_t promoted_at_ = 0;  // the offset that it had when it took over
  std::optional<Instant> syncing_since_;
  std::optional<Instant> in_sync_at_;  // last contact with the master; none: no synchronisation since this role began
  bool is_barred_ = false;             // from promotion; to report it once
  std::optional<ManualFailover> manual_;
  std::map<NodeId, std::int64_t> acknowledged_;  // offsets, by connected replica
  std::map<NodeId, Instant> reported_at_;        // by connected replica
  std::optional<Instant> shutdown_deadline_;     // while a stopping master waits for them
};

}  // namespace orrery
