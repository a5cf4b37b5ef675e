#include "patterns/sharding/shard.h"

#include <algorithm>
#include <utility>

#include "parts/data/machines.h"
#include "parts/protocol/reset_after.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/store_events.h"
#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/redis/redis_shard.h"

namespace orrery {

using namespace sharding;

namespace {

constexpr Name kCommitAgain{"commit_again"}, kDelete{"delete_what_moved"}, kOrphanWait{"orphan_wait"};
constexpr Name kTaken{"copies_taken"}, kBatchHeader{"batch_header"}, kToDelete{"ranges_to_delete"};
constexpr Bytes kCellSize = 64;

// Precedes a copied batch, whose size includes it. If a crash keeps the batch but loses the update of kTaken, the
// header identifies the source's retry as a duplicate.
struct BatchHeader {
  CopiesTaken taken;
  std::int64_t log_length = 0;  // with the batch
};

}  // namespace

const Parameters Shard::parameters{
    {"directory", ParameterType::group_name, "", "shard-directory",
     "Name of the shard-directory group, which records the shard that owns each key"},
    {"hand_over", ParameterType::choice, "mongodb", "mongodb|redis",
     "How keys move between shards. mongodb: keys are copied while in use, then requests pause briefly while the owner "
     "changes; redis: keys move in steps, each of which blocks the shard. Choosing redis also selects Redis Cluster's "
     "replication and failover"},
    {"replication_factor", ParameterType::integer, "1", "1..100",
     "Number of nodes per shard. The first is the master and the others are its replicas. Values above 1 require "
     "`hand_over` to be redis",
     against(harms::kRequests | harms::kLoss, "2")},
    kPeerResetAfter,
    {"node_timeout", ParameterType::duration, "15s", "10ms..1h",
     "Time without a response after which a Redis node suspects that another has failed (Redis's cluster-node-timeout: "
     "15s)",
     against(harms::kRequests, "<node_timeout/3>|<node_timeout*10>",
             "waits {0} for a silent master[ before a failover]")},
    {"persistence", ParameterType::choice, "everysec", "always|everysec|unsynced|snapshots",
     "What a Redis node has after a restart. always, everysec: its append-only file, synced before each response or "
     "every second; unsynced: that file, which Linux syncs after 30s; snapshots: only its latest snapshot (appendonly, "
     "appendfsync)",
     against(harms::kLoss, "always")},
    {"save_points", ParameterType::text, "3600 1 300 100 60 10000", "",
     "Pairs of seconds and changes. A Redis node takes a snapshot once both of a pair have passed since the last one, "
     "and when it stops. With `none`, it does neither (save)"},
    {"min_replicas", ParameterType::integer, "0", "0..1000000",
     "A Redis master rejects writes while fewer replicas than this have reported within `min_replicas_lag` "
     "(min-replicas-to-write)"},
    {"min_replicas_lag", ParameterType::duration, "10s", "1s..24h",
     "Time for which a replica's report counts towards `min_replicas` (min-replicas-max-lag)"},
    {"replica_validity_factor", ParameterType::integer, "10", "0..1000000",
     "A Redis replica does not replace its failed master if it has been out of touch with it for this many node "
     "timeouts, plus one more and 10s, or if it has not synchronised since it started. 0 turns the check off "
     "(cluster-replica-validity-factor)"},
    {"shutdown_timeout", ParameterType::duration, "0s", "0s..1h",
     "Longest time that a stopping Redis master waits for its replicas to acknowledge its writes, which they do "
     "every second. It accepts no requests meanwhile (shutdown-timeout: 10s)",
     described_as("waits up to {0} for its replicas[ before it exits]")},
    or_no_limit("unlimited",
                {"workers", ParameterType::integer, "1", "1..1000000",
                 "Number of worker threads per shard. Each handles one request, or one batch of data moving between "
                 "shards, at a time"}),
    {"service_time", ParameterType::distribution, "100us", "0ns..24h", "Time for a worker to process one request"},
    {"queue.limit", ParameterType::integer, "none", "0..1000000",
     "Maximum requests waiting for a worker. Further requests are rejected. If unset, the queue is unbounded"},
    kScalabilityParameter,
    kContentionParameter,
    kCoherencyParameter,
    kAnswerSizeParameter,
    kMaxConnectionsParameter,
    {"copy.batch", ParameterType::size, "1MiB", "1B..1GiB",
     "Amount of data sent in one batch when keys move to another shard",
     described_as("copies in batches of {0}[, and requests wait behind each batch]")},
    {"copy.pause", ParameterType::duration, "0ns", "0ns..24h",
     "Delay between two batches of data when keys move to another shard"},
    {"copy.speed", ParameterType::bandwidth, "none", "1B/s..",
     "Rate at which a shard reads or stores data that is moving between shards. The worker thread that does this "
     "serves no requests during that time. If unset, this work takes no time"},
    {"delete_after", ParameterType::duration, "15min", "0ns..8760h",
     "Delay before a shard deletes its leftover copy of data that has moved to another shard (MongoDB's "
     "orphanCleanupDelaySecs). Until then, that data cannot move back. Redis deletes each key as it moves"},
    {"orphan_wait", ParameterType::duration, "10s", "1ms..8760h",
     "Time for which a migration waits for the receiving shard to delete its leftover copy of the same keys. The "
     "migration then fails (MongoDB's receiveChunkWaitForRangeDeleterTimeoutMS)"},
    {"counts", ParameterType::choice, "owned", "owned|held",
     "Which records a shard includes when a client asks for the number of records. owned: only those that the shard "
     "owns; held: all that it stores, including copies of records that have moved away or are still arriving",
     against(harms::kWrong, "owned",
             "held: counts every stored record[, including moved ones that await their cleanup]|"
             "counts only the records that it owns")},
    {"fetch_time", ParameterType::duration, "1us", "0ns..1s",
     "Time that a shard takes to check that it owns one record when a client asks for the number of records; used only "
     "with `counts: owned`"},
    {"memory", ParameterType::size, "none", "1B..",
     "Memory available for a shard's data. Data that does not fit is read from disk. If unset, memory is unlimited"},
    {"disk_time", ParameterType::distribution, "5ms", "0ns..1min",
     "Extra time for a request whose record must be read from disk"},
    {"compacts", ParameterType::boolean, "true", "",
     "Whether a shard frees memory when it deletes data that has moved to another shard. If false, fragmentation keeps "
     "the memory in use",
     described_as("true: compacts its data[ to free the memory of moved chunks]")},
    kDataParameter,
    kDeduplicateParameter,
    kRemembersUndoParameter,
};
std::unique_ptr<Node> Shard::make(const ParameterValues& values) {
  if (values.word("hand_over") == "redis") return std::make_unique<RedisShard>(values);
  return std::make_unique<Shard>(values);
}

std::string Shard::contradiction(const ParameterValues& values) {
  const bool is_redis = values.word("hand_over") == "redis";
  if (!is_redis && values.integer("replication_factor") > 1)
    return "replication_factor above 1 requires hand_over: redis; for Raft replication use kind: replica-shard";
  if (!is_redis && values.integer("replica_validity_factor") != 10)
    return "replica_validity_factor requires hand_over: redis";
  if (!sharding::read_save_points(values))
    return "save_points: expected pairs of seconds and changes, such as '60 1000', or none";
  if (is_redis && values.integer("workers") != 1)
    return "a shard with hand_over: redis is single-threaded: remove 'workers'";
  return Scalability::contradiction(values);
}

const std::vector<Field> Shard::fields{kShare, kMoving, kWaiting};
const std::vector<DomainEvent> Shard::events{kTookOver,
                                             kHandedOver,
                                             kPaused,
                                             kBatchSent,
                                             kBatchReceived,
                                             kMisrouted,
                                             kStored,
                                             kKeyHot,
                                             kKeyCooled,
                                             kLargeKeyMoves,
                                             kStalled,
                                             kFailureAgreed,
                                             kPromotionAsked,
                                             kPromoted,
                                             kPromotionBarred,
                                             kWritesPaused,
                                             kFailoverTimedOut,
                                             kDemoted,
                                             kWriteStreamed,
                                             kWritesLost,
                                             kSlotsClaimed,
                                             kCameBack,
                                             kClusterDown,
                                             kClusterUp,
                                             service::kQueueFull,
                                             service::kEffectApplied,
                                             service::kEffectKnown,
                                             service::kErrorAnswered,
                                             store::kCommitted};
const std::vector<std::string_view> Shard::orders{kAddShard.text(),  kRemoveShard.text(), kAbandonShard.text(),
                                                  kMoveRange.text(), kSplitRange.text(),  kClusterFailover.text()};

Shard::Shard(const ParameterValues& values)
    : ShardServer(values),
      copy_rules_{
          .batch = values.size("copy.batch"), .pause = values.duration("copy.pause"), .patience = Duration::seconds(5)},
      delete_after_(values.duration("delete_after")),
      orphan_wait_(values.duration("orphan_wait")),
      has_increments_(values.word("data") != "key-value"),
      migrator_(copy_rules_, *this) {}

void Shard::on_restart(Context& ctx) {
  if (const CopiesTaken* taken = ctx.storage().read<CopiesTaken>(kTaken)) taken_ = *taken;
  if (const auto* header = ctx.storage().read<BatchHeader>(kBatchHeader)) {
    if (header->log_length <= log_length(ctx))
      taken_ = header->taken;
    else  // The batch is lost, and another entry will take its place.
      ctx.storage().write(kBatchHeader, BatchHeader{taken_}, 0);
  }
  ShardServer::on_restart(ctx);
  if (const auto* ranges = ctx.storage().read<std::vector<Range>>(kToDelete))
    for (const Range range : std::vector<Range>(*ranges)) delete_later(ctx, range);
}

void Shard::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  const bool is_of_copy = match(
      envelope,
      [&](const CopyBatch& batch) {
        work_on(ctx, batch.size, [=, this](Context& now) { take_batch(now, from, batch); });
      },
      [&](const BatchTaken& taken) { migrator_.on_taken(ctx, from, taken); });
  if (!is_of_copy) {
    ShardServer::on_message(ctx, envelope);
    if (!early_) return;
    const EarlyBatch early = *std::exchange(early_, std::nullopt);
    take_batch(ctx, early.source, early.batch);
  }
  let_held_go_on(ctx);
  show(ctx);
}

void Shard::on_timer(Context& ctx, TimerId timer) {
  if (timer == commit_timer_) {
    on_copied(ctx);
  } else if (timer == delete_timer_) {
    delete_old(ctx);
    resume_blocked_move(ctx);
  } else if (timer == blocked_timer_) {
    abort_blocked_move(ctx);
  } else if (!migrator_.on_timer(ctx, timer)) {
    return ShardServer::on_timer(ctx, timer);
  }
  show(ctx);
}

void Shard::on_order(Context& ctx, const Order& order) {
  if (order.what == kClusterFailover) return ctx.reject_order("only shards with hand_over: redis have replicas");
  ShardServer::on_order(ctx, order);
}

void Shard::on_reset(Context& ctx, NodeId peer) {
  ShardServer::on_reset(ctx, peer);
  if (peer == migrator_.target()) migrator_.on_reset(ctx);
}

void Shard::on_durable(Context& ctx) {
  acknowledge_durable(ctx);
  if (disk_.is_durable(paused_after_)) migrator_.on_paused(ctx);
}

void Shard::on_range(Context& ctx, const ShardMap::Entry& before, const ShardMap::Entry& entry) {
  if (taking_ && map_.at(taking_->from).next != self_) {
    taking_.reset();
    ready_.reset();
  }
  if (entry.owner == self_ && before.owner != self_)
    ctx.record(kTookOver,
               {.former_owner = before.owner, .start = entry.range.from, .end = entry.range.to, .epoch = entry.epoch});
  if (entry.owner != self_ && before.owner == self_) {
    ctx.record(kHandedOver, {.target = entry.owner,
                             .start = entry.range.from,
                             .end = entry.range.to,
                             .pause = ctx.clock() - paused_since_});
    delete_later(ctx, entry.range);
  }
  follow(ctx, entry);
}

// An entry of its own with a `next` is to be copied there; a copy whose entry has changed is given up.
void Shard::follow(Context& ctx, const ShardMap::Entry& entry) {
  if (giving_ && map_.at(giving_->range.from) != *giving_) {
    giving_.reset();
    ctx.cancel_timer(commit_timer_);
    migrator_.stop(ctx);
    // The next order may have been heard before the end of this one.
    for (const ShardMap::Entry& other : map_.entries()) follow(ctx, other);
  }
  if (giving_ || entry.owner != self_ || entry.next == kNoNode) return;
  giving_ = entry;
  // A value moves in one piece, however large it is.
  const Bytes size = size_of(entry.range), batch = std::max(copy_rules_.batch, keyspace_.value_size);
  const std::int64_t batches = std::max<std::int64_t>(1, (size + batch - 1) / batch);
  values_in_batch_ = size / batches;
  migrator_.begin(ctx, first_copy_of(entry), entry.range, entry.next, keyspace_.keys_in(entry.range),
                  batches * copy_rules_.batch);
}

bool Shard::is_held(std::int64_t position) const {
  const bool is_paused = giving_ && migrator_.state() >= Migrator::State::pausing && giving_->range.contains(position);
  return is_paused || (ready_ && ready_->contains(position) && !owns(position));
}

std::optional<Result> Shard::refusal(const ServiceCall&, std::int64_t position) const {
  if (serves(position)) return std::nullopt;
  const ShardMap::Entry& entry = map_.at(position);
  return Result{AnswerStatus::redirected, 0, 0, {entry.owner, entry.epoch}};
}

Name Shard::hand_over() const { return giving_ ? kGiving : taking_ ? kTaking : kSteady; }

// Of ranges that were handed over and are not deleted yet, and of the one that is coming.
std::int64_t Shard::others_items() const {
  Bytes size = taking_ && !owns(taking_->from) ? taking_size_ : 0;
  for (const Deletion& deletion : deletions_)
    for (const Range range : orphans_in(deletion.range)) size += size_of(range);
  return size / std::max<Bytes>(1, keyspace_.value_size);
}

StateMachine::Part Shard::part_to_copy(const StateMachine::KeyTest& is_wanted) {
  StateMachine::Part part = data_.part(is_wanted);
  part.size += values_in_batch_;
  return part;
}

void Shard::send_batch(Context& ctx, NodeId target, CopyBatch batch) {
  if (batch.is_last) batch.handover = paused_handover_;
  work_on(ctx, batch.size, [target, batch = std::move(batch)](Context& now) {
    now.record(kBatchSent, {.shard = target, .bytes = batch.size, .copy = batch.copy, .batch = batch.number});
    now.send(target, batch);
  });
}

// A write that the target takes over must not be missing from this shard's feed after a crash.
bool Shard::on_pause(Context& ctx) {
  paused_since_ = ctx.clock();
  ctx.record(kPaused, {.target = giving_->next, .start = giving_->range.from, .end = giving_->range.to});
  paused_after_ = disk_.latest();
  paused_handover_ = handover_of(data_, changes_.get(), ctx.position());
  return !changes_ || disk_.is_durable(paused_after_);
}

// Until the directory has said whose the range is.
void Shard::on_copied(Context& ctx) {
  ctx.send(directory_, CommitMove{*giving_});
  ctx.reset_timer(commit_timer_, kCommitAgain, Duration::milliseconds(200));
}

void Shard::take_batch(Context& ctx, NodeId source, const CopyBatch& batch) {
  const BatchTiming timing = timing_of(batch, map_);
  if (timing == BatchTiming::early) early_ = EarlyBatch{source, batch};
  if (timing != BatchTiming::due) return;
  if (overlaps_orphans(batch.range)) return wait_for_deletion(ctx, source, batch);
  const auto verdict = taken_.judge(source, batch);
  if (verdict == CopiesTaken::Verdict::first || verdict == CopiesTaken::Verdict::next) {
    const bool is_first = verdict == CopiesTaken::Verdict::first;
    const Written written = change_of(batch, is_first, keyspace_);
    data_.take_in(written);
    taken_.take(source, batch);
    ctx.record(kBatchReceived, {.shard = source, .bytes = batch.size, .copy = batch.copy, .batch = batch.number});
    if (has_increments_) ctx.storage().write(kBatchHeader, BatchHeader{taken_, log_length(ctx) + 1}, 0);
    keep(ctx, written, batch.size);
    ctx.storage().write(kTaken, taken_, kCellSize);
    taking_size_ = (is_first ? 0 : taking_size_) + (batch.changes == nullptr ? batch.size : 0);
    taking_ = batch.range;
    ready_.reset();
    if (batch.is_last) {
      ready_ = taking_;
      ask_soon(ctx);
    }
  }
  acknowledgements_.push_back({disk_.latest(), source, taken_.answer(source, batch)});
  acknowledge_durable(ctx);
}

bool Shard::overlaps_orphans(Range range) const {
  return std::ranges::any_of(deletions_, [&](const Deletion& deletion) {
    return deletion.range.from < range.to && range.from < deletion.range.to;
  });
}

// The source repeats an unanswered batch, which must not extend the wait.
void Shard::wait_for_deletion(Context& ctx, NodeId source, const CopyBatch& batch) {
  if (!blocked_ || blocked_->batch.copy != batch.copy) ctx.reset_timer(blocked_timer_, kOrphanWait, orphan_wait_);
  blocked_ = EarlyBatch{source, batch};
}

void Shard::resume_blocked_move(Context& ctx) {
  if (!blocked_ || overlaps_orphans(blocked_->batch.range)) return;
  ctx.cancel_timer(std::exchange(blocked_timer_, TimerId{}));
  const EarlyBatch first = *std::exchange(blocked_, std::nullopt);
  take_batch(ctx, first.source, first.batch);
}

// If the message is lost, the source's next repetition starts another wait.
void Shard::abort_blocked_move(Context& ctx) {
  const CopyBatch batch = std::exchange(blocked_, std::nullopt)->batch;
  if (timing_of(batch, map_) == BatchTiming::due) ctx.send(directory_, AbortMove{map_.at(batch.range.from)});
}

void Shard::acknowledge_durable(Context& ctx) {
  for (; !acknowledgements_.empty() && disk_.is_durable(acknowledgements_.front().write); acknowledgements_.pop_front())
    ctx.send(acknowledgements_.front().source, acknowledgements_.front().taken);
}

void Shard::delete_later(Context& ctx, Range range) {
  deletions_.push_back({ctx.clock() + delete_after_, range});
  if (deletions_.size() == 1) delete_timer_ = ctx.set_timer(kDelete, delete_after_);
  keep_deletions(ctx);
}

// A range that was handed over may have been split since, and parts come back if their owner is abandoned.
std::vector<Shard::Range> Shard::orphans_in(Range range) const {
  std::vector<Range> orphans;
  for (std::int64_t at = range.from; at < range.to; at = map_.at(at).range.to)
    if (const ShardMap::Entry& entry = map_.at(at); entry.owner != self_)
      orphans.push_back({at, std::min(entry.range.to, range.to)});
  return orphans;
}

void Shard::delete_old(Context& ctx) {
  if (map_.is_empty()) {
    delete_timer_ = ctx.set_timer(kDelete, Duration::seconds(1));
    return;
  }
  for (; !deletions_.empty() && deletions_.front().due <= ctx.clock(); deletions_.pop_front())
    for (const Range range : orphans_in(deletions_.front().range)) {
      Written written{.gone = keyspace_.keys_in(range)};
      data_.take_in(written);
      keep(ctx, written, kCellSize);
    }
  keep_deletions(ctx);
  if (!deletions_.empty()) delete_timer_ = ctx.set_timer(kDelete, deletions_.front().due - ctx.clock());
}

void Shard::keep_deletions(Context& ctx) {
  std::vector<Range> ranges;
  for (const Deletion& deletion : deletions_) ranges.push_back(deletion.range);
  ctx.storage().write(kToDelete, std::move(ranges), kCellSize);
}

}  // namespace orrery
