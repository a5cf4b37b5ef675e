// How the nodes of a Redis Cluster watch one another, and how a replica takes its master's place: the Redis Cluster
// specification, "Fault Tolerance".
#include <algorithm>

#include "parts/calls/expiry.h"
#include "parts/data/journal.h"
#include "parts/data/machines.h"
#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/redis/redis_shard.h"

namespace orrery {

using namespace sharding;

namespace {

constexpr Name kCampaignAgain{"failover_delay"}, kCampaignDraws{"failover-delay"};
constexpr Duration kReplicaPingPeriod = Duration::seconds(10);  // repl-ping-replica-period

// The keys of a slot that is lost by gossip are left where they are.
std::int64_t no_keys(std::int64_t /*slot*/) { return 0; }

}  // namespace

std::vector<std::int32_t> RedisShard::masters() const {
  std::set<std::int32_t> owners;
  for (std::int64_t slot = 0; slot < keyspace_.pieces; ++slot) owners.insert(slots_->owner(slot));
  return {owners.begin(), owners.end()};
}

ClusterBeat RedisShard::make_beat(Context& ctx, bool is_answer) const {
  ClusterBeat beat;
  beat.is_answer = is_answer;
  beat.master = master_;
  beat.offset = is_master() ? promoted_at_ : offset(ctx);
  if (is_master()) beat.claim = std::make_shared<const RedisSlots::Claim>(slots_->claim());
  for (std::int32_t node = 0; node < static_cast<std::int32_t>(peers_.size()); ++node)
    if (health_.is_suspected(node, last_tick_)) beat.suspects.push_back(node);
  beat.started = started_;
  beat.pongs = gossip(ctx);
  return beat;
}

void RedisShard::tell_claim(Context& ctx) const {
  const auto beat = ctx.pack(make_beat(ctx, true));
  for (const NodeId peer : peers_)
    if (peer != self_) ctx.send(peer, beat);
}

void RedisShard::on_beat(Context& ctx, NodeId from, const ClusterBeat& beat) {
  if (!slots_) return;
  const std::int32_t sender = number_of(from);
  health_.hear(sender, ctx.clock(), beat.is_answer, owns_any(sender));
  if (beat.master == sender) health_.hear_suspects(sender, beat.suspects, ctx.clock());
  for (const auto& [node, age] : beat.pongs) health_.hear_of_pong(node, ctx.clock() - age);
  // Redis counts the failure reports only when one arrives.
  if (beat.master == sender)
    for (const std::int32_t node : beat.suspects) fail_if_agreed(ctx, node, masters());
  masters_of_[sender] = beat.master;
  offsets_[sender] = beat.offset;
  if (beat.claim) {
    for (const RedisSlots::Claim& newer : slots_->hear(*beat.claim, no_keys).corrections) correct(ctx, from, newer);
    if (is_successor(*beat.claim)) become_replica(ctx, sender, beat.offset);
  } else if (sender == master_ && beat.master == number_ && beat.offset == 0) {
    // The master has lost its disk, and follows this node as at the start.
    campaign_ = slots_->begin_epoch();
    become_master(ctx);
  }
  // A restarted master has a new replication id. Its replicas copy its data, even if that is less than they have.
  const bool has_restarted =
      std::exchange(starts_.try_emplace(sender, beat.started).first->second, beat.started) != beat.started;
  if (beat.claim && sender == master_ && !syncing_since_) {
    if (in_sync_at_ && !has_restarted)
      in_sync_at_ = ctx.clock();
    else
      ask_for_sync(ctx);
  }
  if (!beat.is_answer) ctx.send(from, make_beat(ctx, true));
}

void RedisShard::correct(Context& ctx, NodeId node, const RedisSlots::Claim& claim) {
  ctx.send(node, ClusterUpdate{claim, claim.node == number_ ? promoted_at_ : offsets_[claim.node]});
}

void RedisShard::on_update(Context& ctx, NodeId, const ClusterUpdate& update) {
  if (!slots_) return;
  slots_->hear(update.claim, no_keys, true);
  weigh_anew();
  if (is_successor(update.claim)) become_replica(ctx, update.claim.node, update.offset);
}

// Of two masters of a shard the one with the later epoch stays.
bool RedisShard::is_successor(const RedisSlots::Claim& claim) const {
  if (shard_of(claim.node) != shard_of(number_) || claim.node == number_ || claim.node == master_) return false;
  return is_replica(master_) || claim.epoch > slots_->claim_of(master_).epoch;
}

bool RedisShard::owns_any(std::int32_t node) const {
  for (std::int64_t slot = 0; slot < keyspace_.pieces; ++slot)
    if (slots_->owner(slot) == node) return true;
  return false;
}

// The replicas of a failed master wait before they campaign, so that the others hear of the failure; whoever has more
// of its data waits less.
void RedisShard::on_failed(Context& ctx, std::int32_t node) {
  health_.fail(node, ctx.clock());
  if (ctx.clock() != last_tick_) return;
  if (is_master() || node != master_ || campaign_timer_ != TimerId{} || !is_data_recent(ctx)) return;
  std::int64_t rank = 0;
  for (const auto& [other, offset] : offsets_)
    if (other != node && masters_of_[other] == master_ && offset > this->offset(ctx)) ++rank;
  const Duration drawn = Duration::milliseconds(ctx.random(kCampaignDraws).between(0, 500));
  const Instant due = ctx.clock() + Duration::milliseconds(500) + drawn + Duration::seconds(rank);
  campaign_timer_ = ctx.set_timer(kCampaignAgain, Ticks(kCron, last_tick_).at_or_after(due) - ctx.clock());
}

// The node timeout does not count towards the age: every failover waits that long.
bool RedisShard::is_data_recent(Context& ctx) {
  const bool is_recent =
      validity_factor_ == 0 || (in_sync_at_ && ctx.clock() - *in_sync_at_ - node_timeout_ <=
                                                   kReplicaPingPeriod + node_timeout_ * validity_factor_);
  if (!std::exchange(is_barred_, !is_recent) && !is_recent)
    ctx.record(kPromotionBarred, {.master = node_of(master_), .has_synchronised = in_sync_at_.has_value()});
  return is_recent;
}

void RedisShard::campaign(Context& ctx) {
  campaign_timer_ = {};
  if (manual_) return;
  campaign_ = 0;
  if (is_master() || !health_.has_failed(master_) || !is_data_recent(ctx)) return;
  ask_for_votes(ctx, false);
  // Votes count for two node timeouts, two seconds at least; then it waits as long again.
  campaign_timer_ = ctx.set_timer(kCampaignAgain, std::max(node_timeout_ * 2, Duration::seconds(2)) * 2);
}

void RedisShard::ask_for_votes(Context& ctx, bool is_manual) {
  campaign_ = slots_->begin_epoch();
  votes_.clear();
  ctx.record(kPromotionAsked, {.master = node_of(master_), .epoch = campaign_});
  const auto claim = std::make_shared<const RedisSlots::Claim>(slots_->claim_of(master_));
  for (const NodeId peer : peers_)
    if (peer != self_) ctx.send(peer, AskPromotion{master_, campaign_, claim, is_manual});
}

// One vote an epoch, for a master that this one takes for failed, too, and not twice for one master in a short time.
void RedisShard::on_promotion_asked(Context& ctx, NodeId from, const AskPromotion& asked) {
  if (!slots_) return;
  slots_->hear_epoch(asked.epoch);
  if (!is_master() || !owns_any(number_) || asked.epoch <= voted_epoch_) return;
  if (!asked.is_manual && !health_.has_failed(asked.master)) return;
  // The replica would take back a slot that has moved.
  if (const auto newer = slots_->correction_of(*asked.claim)) return correct(ctx, from, *newer);
  const auto last = voted_for_.find(asked.master);
  if (last != voted_for_.end() && ctx.clock() - last->second < node_timeout_ * 2) return;
  voted_epoch_ = asked.epoch;
  voted_for_[asked.master] = ctx.clock();
  ctx.send(from, PromotionVote{asked.epoch});
}

void RedisShard::on_vote(Context& ctx, NodeId from, const PromotionVote& vote) {
  if (campaign_ == 0 || vote.epoch != campaign_) return;
  votes_.insert(number_of(from));
  if (votes_.size() <= masters().size() / 2) return;
  if (!manual_) spans::report_expiry(ctx, "node_timeout", self_);
  become_master(ctx);
}

void RedisShard::become_master(Context& ctx) {
  const std::int32_t before = std::exchange(master_, number_);
  slots_->take_over(before, std::exchange(campaign_, 0));
  ctx.cancel_timer(std::exchange(campaign_timer_, TimerId{}));
  promoted_at_ = offset(ctx);
  unsynced_replicas_.clear();
  syncing_since_.reset();
  end_manual(ctx);
  ctx.record(kPromoted, {.former_master = node_of(before), .epoch = slots_->epoch(), .offset = promoted_at_});
  keep_slots(ctx);
  weigh_anew();
  tell_claim(ctx);
  update_state(ctx, masters());
  if (!moving_) begin(ctx);
}

// What it has written since the other took over, or had not sent by then, is lost.
void RedisShard::become_replica(Context& ctx, std::int32_t master, std::int64_t its_offset) {
  if (is_master()) {
    const std::int64_t lost = writes_among_last(ctx, offset(ctx) - its_offset);
    ctx.record(manual_ && lost == 0 ? kDemoted : kWritesLost, {.master = node_of(master), .writes_lost = lost});
    in_sync_at_.reset();
  }
  campaign_ = 0;
  master_ = master;
  acknowledged_.clear();
  reported_at_.clear();
  end_move(ctx);
  for (std::int64_t slot = 0; slot < keyspace_.pieces; ++slot) {
    close_slot(slot);
    if (slots_->owner(slot) == number_) slots_->assign(slot, master, 0);
  }
  keep_slots(ctx);
  weigh_anew();
  ask_for_sync(ctx);
  end_manual(ctx);
}

void RedisShard::on_kept(Context& ctx, const Written& written, Bytes size) {
  ++unsaved_;
  // Redis takes its last snapshot after its last write.
  if (ctx.is_stopping() && !save_points_.empty()) save(ctx, size);
  if (keyspace_.replicas == 1 || !slots_ || !is_master()) return;
  if (!written.events.empty()) ctx.record(kWriteStreamed, {.offset = offset(ctx)});
  ReplicaStream stream{offset(ctx), StoredValue::of(written)};
  stream.size += size;
  for (const auto& [slot, progress] : gone_) stream.gone[slot] = {progress.batches, progress.moved};
  for (const auto& [node, master] : masters_of_)
    if (master == number_ && node != number_) ctx.send(node_of(node), stream);
}

// refreshGoodSlavesCount in replication.c, which counts whole seconds.
bool RedisShard::has_enough_replicas() const {
  const auto is_good = [&](const auto& replica) {
    return last_tick_ - replica.second < min_replicas_lag_ + Duration::seconds(1);
  };
  return std::ranges::count_if(reported_at_, is_good) >= min_replicas_;
}

void RedisShard::on_stream(Context& ctx, const ReplicaStream& stream) {
  if (!slots_ || is_master() || syncing_since_ || stream.offset <= offset(ctx)) return;
  if (stream.offset != offset(ctx) + 1) return ask_for_sync(ctx);
  const Written& written = *stream.written.as<Written>();
  data_.take_in(written);
  gone_.clear();
  for (const auto& [slot, progress] : stream.gone) gone_[slot] = {progress.first, progress.second};
  keep(ctx, written, stream.size);
  if (in_sync_at_) in_sync_at_ = ctx.clock();
  campaign_if_caught_up(ctx);
}

void RedisShard::ask_for_sync(Context& ctx) {
  syncing_since_ = ctx.clock();
  ctx.send(node_of(master_), AskSync{});
}

// A full resynchronisation was interrupted: the next tick requests it again.
void RedisShard::retry_sync(Context& ctx) {
  if (syncing_since_) syncing_since_ = ctx.clock() - kSyncTimeout;
}

void RedisShard::replace_data(Context& ctx, const FullSync& copy) {
  const Written written{.gone = [](std::int64_t) { return true; }, .part = copy.part};
  data_.take_in(written);
  keep(ctx, written, copy.size);
  offset_base_ = copy.offset - log_length(ctx);
}

void RedisShard::on_full_sync(Context& ctx, const FullSync& sync) {
  if (is_master()) return;
  replace_data(ctx, sync);
  if (!has_append_only_file_) save(ctx, 0);  // the copy arrives as a snapshot file
  syncing_since_.reset();
  in_sync_at_ = ctx.clock();
  is_barred_ = false;
  keep_slots(ctx);
  campaign_if_caught_up(ctx);
}

void RedisShard::tell_owners(Context& ctx, NodeId client, const AskSlotOwners&) {
  if (!slots_) return;
  SlotOwners owners{slots_->highest_epoch(), {}};
  owners.masters.reserve(static_cast<std::size_t>(keyspace_.pieces));
  for (std::int64_t slot = 0; slot < keyspace_.pieces; ++slot) owners.masters.push_back(node_of(slots_->owner(slot)));
  ctx.send(client, std::move(owners));
}

// Replicas will copy the master that has the latest configuration epoch. Until they have copied a restarted master, one
// of them may still replace it.
bool RedisShard::audit(Context& ctx, Audit& audit) {
  const bool is_settled =
      std::ranges::all_of(unsynced_replicas_, [&](std::int32_t node) { return health_.has_failed(node); });
  if (slots_ && is_master()) audit.ranks(Audit::kOwnPartition, slots_->epoch(), audit.is_running() && is_settled);
  // A replica, also a paused one, will apply the stream that is on its way.
  if (audit.is_running() && slots_ && !is_master() && !syncing_since_) {
    Data coming(make_machine(data_settings_, 0));
    coming.join(data_.part().state);
    std::map<std::int64_t, const Written*> by_offset;
    for (const Envelope& envelope : audit.inbound())
      if (const auto* stream = envelope.as<ReplicaStream>()) by_offset[stream->offset] = stream->written.as<Written>();
    for (std::int64_t next = offset(ctx) + 1; by_offset.contains(next); ++next) coming.take_in(*by_offset[next]);
    audit.holds(coming.machine());
  }
  return ShardServer::audit(ctx, audit);
}

}  // namespace orrery
