#include "patterns/sharding/redis/redis_shard.h"

#include <algorithm>
#include <utility>

#include "parts/data/key_value.h"
#include "parts/data/machines.h"
#include "parts/kit/store_operations.h"
#include "parts/sharding/sharding_events.h"

namespace orrery {

using namespace sharding;

namespace {

constexpr Name kStep{"slot_step"}, kFsync{"append_fsync"}, kTick{"cluster_cron"};
constexpr Name kNodes{"nodes_conf"};
constexpr Bytes kNodesSize = 4096;
constexpr Duration kStepAgain = Duration::milliseconds(100);
constexpr Duration kWritableDelay = Duration::seconds(2);
// Of MIGRATE, as redis-cli sets it.
constexpr Duration kMigrateTimeout = Duration::seconds(60);

// Linux writes a dirty page back after vm.dirty_expire_centisecs.
Duration sync_delay_of(const std::string& persistence) {
  return Duration::seconds(persistence == "always" ? 0 : persistence == "unsynced" ? 30 : 1);
}

}  // namespace

RedisShard::RedisShard(const ParameterValues& values)
    : ShardServer(values),
      data_settings_(values),
      node_timeout_(values.duration("node_timeout")),
      shutdown_timeout_(values.duration("shutdown_timeout")),
      sync_delay_(sync_delay_of(values.word("persistence"))),
      has_append_only_file_(values.word("persistence") != "snapshots"),
      save_points_(read_save_points(values).value_or(std::vector<SavePoint>())),
      min_replicas_(values.integer("min_replicas")),
      min_replicas_lag_(values.duration("min_replicas_lag")),
      validity_factor_(values.integer("replica_validity_factor")),
      batch_(values.size("copy.batch")),
      pause_(values.duration("copy.pause")),
      health_(0, node_timeout_) {}

void RedisShard::on_start(Context& ctx) {
  peers_ = ctx.peers();
  number_ = number_of(ctx.self());
  health_ = ClusterHealth(number_, node_timeout_);
  if (ctx.clock() == Instant::start()) in_sync_at_ = ctx.clock();
  ShardServer::on_start(ctx);
  started_ = saved_at_ = ctx.clock();
  tick_timer_ = ctx.set_timer(kTick, Ticks(kCron, ctx.random(kTick)).after(ctx.clock()) - ctx.clock());
  tick_count_ = ctx.random(kTick).between(0, 9);
}

void RedisShard::on_restart(Context& ctx) {
  if (const Kept* kept = ctx.storage().read<Kept>(kNodes)) {
    slots_.emplace(kept->slots);
    master_ = kept->master;
    keyspace_ = kept->keyspace;
    gone_ = kept->gone;
    come_ = kept->come;
    offset_base_ = kept->offset_base;
  }
  ShardServer::on_restart(ctx);
  if (!has_append_only_file_) load_snapshot(ctx);
  ctx.record(kCameBack);
  if (slots_ && !is_master()) ask_for_sync(ctx);
  const auto replicas = static_cast<std::int32_t>(data_settings_.integer("replication_factor"));
  for (std::int32_t node = number_ / replicas * replicas; node / replicas == number_ / replicas; ++node)
    if (node != number_) unsynced_replicas_.insert(node);
  // A master that was away first hears whether another has taken its place.
  is_down_ = true;
  writable_from_ = ctx.clock() + kWritableDelay;
}

// prepareForShutdown in server.c of Redis 7.0.15. The wait ends at a tick.
void RedisShard::on_stop(Context& ctx) {
  if (!save_points_.empty()) save(ctx, data_size());
  ShardServer::on_stop(ctx);
  if (slots_ && is_master() && !acknowledged_.empty()) shutdown_deadline_ = ctx.clock() + shutdown_timeout_;
}

// Everything is done by the one thread that answers clients.
void RedisShard::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  const auto later = [&](auto message, Bytes copied, auto handler) {
    work_on(ctx, copied, [=, this](Context& now) { (this->*handler)(now, from, message); });
  };
  const bool is_of_cluster = match(
      envelope, [&](const ClusterBeat& beat) { later(beat, 0, &RedisShard::on_beat); },
      [&](const MigrateKeys& keys) { later(keys, keys.size, &RedisShard::take_keys); },
      [&](const SetSlot& order) { later(order, 0, &RedisShard::set_slot); },
      [&](const AskPromotion& asked) { later(asked, 0, &RedisShard::on_promotion_asked); },
      [&](const PromotionVote& vote) { later(vote, 0, &RedisShard::on_vote); },
      [&](const ClusterUpdate& update) { later(update, 0, &RedisShard::on_update); },
      [&](const OrphanedRanges& confirmed) { later(confirmed, 0, &RedisShard::claim_orphans); },
      [&](const ManualFailoverStart& start) { later(start, 0, &RedisShard::pause_writes); },
      [&](const AskSlotOwners& asked) { later(asked, 0, &RedisShard::tell_owners); },
      [&](const MasterPaused& paused) { on_master_paused(ctx, from, paused); },
      // What the node waits for with its hands full.
      [&](const KeysMigrated& migrated) { on_migrated(ctx, migrated); },
      [&](const SlotWasSet& set) { on_slot_set(ctx, set); },
      [&](const ClusterFail& fail) { on_failed(ctx, fail.node); },
      [&](const ReplicaStream& stream) { on_stream(ctx, stream); },
      [&](const ReplicaOffset& replica) {
        acknowledged_[from] = replica.offset;
        reported_at_[from] = ctx.clock();
      },
      [&](const FullSync& sync) { on_full_sync(ctx, sync); },
      [&](const AskSync&) {
        if (!slots_ || !is_master()) return;
        work_on(ctx, 0, [=, this](Context& now) {
          unsynced_replicas_.erase(number_of(from));
          const StateMachine::Part part = data_.part();
          now.send(from, FullSync{offset(now), part.state, kDefaultWireSize + part.size + data_size()});
        });
      });
  if (!is_of_cluster) return ShardServer::on_message(ctx, envelope);
  show(ctx);
}

void RedisShard::on_timer(Context& ctx, TimerId timer) {
  if (timer == sync_timer_) {
    sync_timer_ = {};
    disk_.begin_sync(ctx);
  } else if (timer == tick_timer_) {
    tick_timer_ = ctx.set_timer(kTick, kCron);
    work_on(ctx, 0, [this](Context& now) { tick(now); });
  } else if (timer == campaign_timer_) {
    campaign(ctx);
  } else if (manual_ && timer == manual_->timeout) {
    ctx.record(kFailoverTimedOut, {.partner = manual_->peer});
    campaign_ = 0;
    end_manual(ctx);
  } else if (timer == step_timer_) {
    // After MIGRATE has timed out, the target has to answer before the node waits for it again.
    if (std::exchange(is_migrating_, false)) {
      moving_->is_open = false;
      free_worker(ctx);
    }
    next_step(ctx);
  } else {
    return ShardServer::on_timer(ctx, timer);
  }
  show(ctx);
}

void RedisShard::on_reset(Context& ctx, NodeId peer) {
  ShardServer::on_reset(ctx, peer);
  acknowledged_.erase(peer);
  reported_at_.erase(peer);
  // A closed link alone raises no suspicion in Redis 7.0: only a ping without a pong does.
  if (health_.awaits_pong(number_of(peer))) pinged_.erase(number_of(peer));
  if (is_migrating_ && peer == node_of(moving_->to)) ctx.reset_timer(step_timer_, kStep, kStepAgain);
  if (slots_ && !is_master() && peer == node_of(master_)) retry_sync(ctx);
}

void RedisShard::begin_sync(Context& ctx) {
  if (sync_delay_ == Duration()) return ShardServer::begin_sync(ctx);
  if (ctx.is_stopping()) disk_.begin_sync(ctx);
  if (sync_timer_ == TimerId{} && disk_.latest() != disk_.durable()) sync_timer_ = ctx.set_timer(kFsync, sync_delay_);
}

std::optional<Result> RedisShard::refusal(const ServiceCall& call, std::int64_t) const {
  if (!slots_ || is_down_) return AnswerStatus::rejected;
  std::vector<RedisSlots::Key> keys;
  const Operation& operation = call.operation;
  const auto add = [&](std::int64_t key) {
    const std::int64_t slot = slot_at(keyspace_.position(key));
    keys.push_back({slot, is_here(key, slot), false});
  };
  if (operation.body.holds<std::vector<std::int64_t>>()) {
    std::ranges::for_each(*operation.body.as<std::vector<std::int64_t>>(), add);
  } else {
    const std::int64_t count = operation.what == store_operations::kGetMany ? operation.value : 1;
    for (std::int64_t key = operation.key; key < operation.key + count; ++key) add(key);
  }
  const SlotRoute route = slots_->route(keys, call.is_asking);
  switch (route.answer) {
    case SlotAnswer::served:
      if (is_query(operation.what) || data_.machine().is_read(operation.what) || has_enough_replicas())
        return std::nullopt;
      break;
    case SlotAnswer::moved: return Result{AnswerStatus::redirected, 0, 0, {node_of(route.node)}};
    case SlotAnswer::ask: return Result{AnswerStatus::redirected, 0, 0, {node_of(route.node), 0, false}};
    case SlotAnswer::cross_slot: return AnswerStatus::failed;
    case SlotAnswer::try_again:
    case SlotAnswer::unserved:
    case SlotAnswer::down: break;
  }
  return AnswerStatus::rejected;
}

bool RedisShard::is_here(std::int64_t key, std::int64_t slot) const {
  const bool was_written = data_.machine().read({KeyValueStore::kGet, key}).version > 0;
  const auto gone = gone_.find(slot), come = come_.find(slot);
  if (gone != gone_.end()) return !gone->second.has(key) && (was_written || key <= keyspace_.items);
  if (come != come_.end()) return was_written || (come->second.has(key) && key <= keyspace_.items);
  return true;
}

void RedisShard::keep_slots(Context& ctx) {
  ctx.storage().write(kNodes, Kept{*slots_, master_, gone_, come_, offset_base_, keyspace_}, kNodesSize);
  disk_.wrote();
  disk_.begin_sync(ctx);
}

Name RedisShard::hand_over() const { return moving_ ? kGiving : come_.empty() ? kSteady : kTaking; }

// The directory's map is where the cluster begins, and the operator's orders after that.
void RedisShard::on_range(Context& ctx, const Entry& before, const Entry& entry) {
  if (!slots_) {
    const auto count = static_cast<std::int32_t>(peers_.size());
    const auto replicas = static_cast<std::int32_t>(keyspace_.replicas);
    std::vector<std::int32_t> owners;
    for (std::int64_t slot = 0; slot < keyspace_.pieces; ++slot)
      owners.push_back(number_of(map_.owner(keyspace_.piece(slot).from)));
    std::vector<std::int64_t> epochs;
    for (std::int32_t node = 0; node < count; ++node) epochs.push_back(node % replicas == 0 ? node / replicas + 1 : 0);
    master_ = number_ / replicas * replicas;
    // The run begins with the replicas connected.
    for (std::int32_t node = number_ + 1; in_sync_at_ && is_master() && node < number_ + replicas; ++node)
      reported_at_[node_of(node)] = ctx.clock();
    slots_.emplace(number_, std::move(owners), std::move(epochs), true);
    keep_slots(ctx);
  }
  const std::int64_t slot = slot_at(entry.range.from);
  // The other end of a move was given up.
  if (entry.next == kNoNode && (gone_.contains(slot) || (before.next != kNoNode && come_.contains(slot)))) {
    close_slot(slot);
    keep_slots(ctx);
  }
  if (moving_ && moving_->entry.range == entry.range) {
    const bool has_come_back = moving_->is_given && owns(entry.range.from);
    if (entry.owner == moving_->entry.owner && entry.next == moving_->entry.next && !has_come_back) return;
    end_move(ctx);
    begin(ctx);
  } else if (!moving_ && entry.next != kNoNode) {
    begin(ctx);
  }
}

void RedisShard::begin(Context& ctx) {
  if (!is_master()) return;
  for (const Entry& entry : map_.entries()) {
    if (entry.owner != shard_of(number_) || entry.next == kNoNode) continue;
    // A crash may have come between the hand-over and the word to the directory.
    moving_ = Moving{.entry = entry, .is_given = shard_of(slots_->owner(slot_at(entry.range.from))) == entry.next};
    return next_step(ctx);
  }
}

void RedisShard::end_move(Context& ctx) {
  moving_.reset();
  if (std::exchange(is_migrating_, false)) free_worker(ctx);
  ctx.cancel_timer(step_timer_);
}

void RedisShard::close_slot(std::int64_t slot) {
  slots_->close(slot);
  gone_.erase(slot);
  come_.erase(slot);
}

// Only a slot that was being imported is taken under a new epoch.
void RedisShard::take_slot(Context& ctx, NodeId from, const Entry& entry) {
  const std::int64_t slot = slot_at(entry.range.from);
  slots_->import_from(slot, number_of(from));
  slots_->assign(slot, number_, 0);
  close_slot(slot);
  ctx.record(kTookOver,
             {.former_owner = from, .start = entry.range.from, .end = entry.range.to, .epoch = slots_->epoch()});
  weigh_anew();
}

// A slot is left over when its shard is given up, or when a replica is promoted that had not heard of it.
bool RedisShard::is_orphan(const Entry& entry) const {
  if (!is_master() || entry.owner != shard_of(number_) || entry.next != kNoNode) return false;
  const std::int32_t owner = slots_->owner(slot_at(entry.range.from));
  return shard_of(owner) != entry.owner || is_replica(owner);
}

// The map here may be old, and the slot another's by right.
void RedisShard::ask_for_orphans(Context& ctx) {
  OrphanedRanges orphans;
  for (const Entry& entry : map_.entries())
    if (is_orphan(entry)) orphans.entries.push_back(entry);
  if (!orphans.entries.empty()) ctx.send(directory_, std::move(orphans));
}

void RedisShard::claim_orphans(Context& ctx, NodeId, const OrphanedRanges& confirmed) {
  std::int64_t claimed = 0;
  for (const Entry& entry : confirmed.entries) {
    if (map_.is_empty() || map_.at(entry.range.from) != entry || !is_orphan(entry)) continue;
    take_slot(ctx, node_of(slots_->owner(slot_at(entry.range.from))), entry);
    ++claimed;
  }
  if (claimed == 0) return;
  ctx.record(kSlotsClaimed, {.claimed = claimed});
  keep_slots(ctx);
  tell_claim(ctx);
}

// Each step is tried again until it is done. The target is whoever is the master there by then.
void RedisShard::next_step(Context& ctx) {
  if (!moving_) return;
  const Entry& entry = moving_->entry;
  const std::int64_t slot = slot_at(entry.range.from);
  if (!moving_->is_given) {
    const std::int32_t former = std::exchange(moving_->to, number_of(entry.next));
    for (std::int64_t i = 0; i < keyspace_.replicas; ++i) {
      const auto node = number_of(entry.next) + static_cast<std::int32_t>(i);
      const auto master = masters_of_.find(node);
      if (master != masters_of_.end() && master->second == node && !health_.has_failed(node)) moving_->to = node;
    }
    if (moving_->to != former) moving_->is_open = false;
  }
  const NodeId to = node_of(moving_->to);
  ctx.reset_timer(step_timer_, kStep, kStepAgain);
  if (moving_->is_given) return ctx.send(directory_, CommitMove{entry, true});
  if (holds_writes()) return;
  if (!moving_->is_open) return ctx.send(to, SetSlot{entry, number_});
  const auto gone = gone_.find(slot);
  if (gone == gone_.end() || gone->second.moved == gone->second.batches) return ctx.send(to, SetSlot{entry, -1});
  ctx.cancel_timer(step_timer_);
  migrate_next(ctx);
}

void RedisShard::on_slot_set(Context& ctx, const SlotWasSet& set) {
  if (!moving_ || set.entry != moving_->entry || moving_->is_given) return;
  const std::int64_t slot = slot_at(set.entry.range.from);
  if (set.is_importing && !moving_->is_open) {
    moving_->is_open = true;
    slots_->migrate_to(slot, moving_->to);
    const Bytes size = size_of(set.entry.range), batch = std::max(batch_, keyspace_.value_size);
    gone_.try_emplace(slot, Progress{std::max<std::int64_t>(1, (size + batch - 1) / batch)});
  } else if (!set.is_importing && moving_->is_open) {
    moving_->is_given = true;
    slots_->assign(slot, moving_->to, 0);
    gone_.erase(slot);
    ctx.record(kHandedOver, {.target = node_of(moving_->to), .start = set.entry.range.from, .end = set.entry.range.to});
    weigh_anew();
  } else {
    return;  // the answer to a repetition
  }
  keep_slots(ctx);
  next_step(ctx);
}

void RedisShard::migrate_next(Context& ctx) {
  const Entry entry = moving_->entry;
  const Progress progress = gone_.at(slot_at(entry.range.from));
  const auto is_in = keyspace_.keys_in(entry.range);
  const StateMachine::KeyTest is_next = [=](std::int64_t key) {
    return key % progress.batches == progress.moved && is_in(key);
  };
  const Bytes size = keyspace_.size_of_batch(entry.range, progress.batches, progress.moved);
  migrating_since_ = ctx.clock();
  if (constexpr Bytes kMegabyte = 1'000'000; keyspace_.large_key > 0 && size >= keyspace_.large_size)
    ctx.record(kLargeKeyMoves, {.target = node_of(moving_->to), .megabytes = keyspace_.large_size / kMegabyte});
  work_on(ctx, size, [=, this](Context& now) {
    if (!moving_ || moving_->entry != entry) return;
    const StateMachine::Part part = data_.part(is_next);
    const MigrateKeys keys{entry, progress.moved, progress.batches, part.state, kDefaultWireSize + size + part.size};
    now.record(kBatchSent,
               {.shard = node_of(moving_->to), .bytes = keys.size, .copy = entry.epoch, .batch = progress.moved});
    now.send(node_of(moving_->to), keys);
    hold_worker();
    is_migrating_ = true;
    now.reset_timer(step_timer_, kStep, kMigrateTimeout);
  });
}

void RedisShard::on_migrated(Context& ctx, const KeysMigrated& migrated) {
  const auto gone = gone_.find(slot_at(migrated.entry.range.from));
  if (!moving_ || migrated.entry != moving_->entry || !is_migrating_ || gone == gone_.end() ||
      gone->second.moved != migrated.number)
    return;
  if (migrated.is_refused) return ctx.reset_timer(step_timer_, kStep, kStepAgain);
  is_migrating_ = false;
  const auto is_in = keyspace_.keys_in(migrated.entry.range);
  const Progress progress = gone->second;
  Written written{.gone = [=](std::int64_t key) { return key % progress.batches == progress.moved && is_in(key); }};
  ++gone->second.moved;
  data_.take_in(written);
  keep(ctx, written, kDefaultWireSize);
  keep_slots(ctx);
  ctx.record(kStalled, {.target = node_of(moving_->to), .duration = ctx.clock() - migrating_since_});
  free_worker(ctx);
  if (pause_ == Duration() || progress.moved + 1 == progress.batches) return next_step(ctx);
  ctx.reset_timer(step_timer_, kStep, pause_);
}

void RedisShard::take_keys(Context& ctx, NodeId from, const MigrateKeys& keys) {
  if (map_.is_empty()) return;
  if (!is_master() || holds_writes()) return ctx.send(from, KeysMigrated{keys.entry, keys.number, true});
  Written written{.part = keys.part};
  data_.take_in(written);
  keep(ctx, written, keys.size);
  come_[slot_at(keys.entry.range.from)] = {keys.batches, keys.number + 1};
  keep_slots(ctx);
  ctx.record(kBatchReceived, {.shard = from, .bytes = keys.size, .copy = keys.entry.epoch, .batch = keys.number});
  ctx.send(from, KeysMigrated{keys.entry, keys.number});
}

void RedisShard::set_slot(Context& ctx, NodeId from, const SetSlot& order) {
  if (map_.is_empty() || !is_master() || holds_writes()) return;
  const std::int64_t slot = slot_at(order.entry.range.from);
  if (order.importing >= 0) {
    if (slots_->import_from(slot, order.importing) == SlotRefusal::none) come_.try_emplace(slot);
  } else if (slots_->owner(slot) != number_) {
    take_slot(ctx, from, order.entry);
    tell_claim(ctx);
  }
  keep_slots(ctx);
  ctx.send(from, SlotWasSet{order.entry, order.importing >= 0});
}

}  // namespace orrery
