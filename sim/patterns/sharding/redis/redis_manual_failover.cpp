// CLUSTER FAILOVER: an operator promotes a replica. None of the modes checks the age of the replica's data.
//
//   planned:   the master pauses writes --> the replica reaches the master's offset --> election
//   force:     election at once
//   takeover:  promotion at once, with an epoch that nobody has voted for
#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/redis/redis_shard.h"

namespace orrery {

using namespace sharding;

namespace {
constexpr Name kManualTimer{"manual_failover_timeout"};
constexpr Duration kManualTimeout = Duration::seconds(5);
}  // namespace

void RedisShard::on_order(Context& ctx, const Order& order) {
  if (order.what != kClusterFailover) return ShardServer::on_order(ctx, order);
  if (!slots_) return ctx.reject_order("it has not joined the cluster yet");
  if (is_master()) return ctx.reject_order("it is a master; name one of its replicas");
  if (!owns_any(master_)) return ctx.reject_order("its master has no slots");
  const auto mode = static_cast<FailoverMode>(order.value);
  if (mode == FailoverMode::planned && health_.has_failed(master_))
    return ctx.reject_order("its master has failed; use mode: force");
  begin_manual(ctx, node_of(master_));
  if (mode == FailoverMode::planned) {
    ctx.send(node_of(master_), ManualFailoverStart{});
  } else if (mode == FailoverMode::force) {
    ask_for_votes(ctx, true);
  } else if (slots_) {
    campaign_ = slots_->begin_epoch();
    become_master(ctx);
  }
  show(ctx);
}

void RedisShard::begin_manual(Context& ctx, NodeId peer) {
  if (manual_) ctx.cancel_timer(manual_->timeout);
  manual_ = ManualFailover{peer, ctx.set_timer(kManualTimer, kManualTimeout)};
}

void RedisShard::pause_writes(Context& ctx, NodeId replica, const ManualFailoverStart&) {
  if (!slots_ || !is_master()) return;
  begin_manual(ctx, replica);
  ctx.record(kWritesPaused, {.partner = replica});
  ctx.send(replica, MasterPaused{offset(ctx)});
}

void RedisShard::on_master_paused(Context& ctx, NodeId from, const MasterPaused& paused) {
  if (!manual_ || manual_->peer != from || is_master()) return;
  manual_->awaited_offset = paused.offset;
  // The stream precedes this message, so anything that is missing now was lost.
  if (!syncing_since_ && offset(ctx) < paused.offset) ask_for_sync(ctx);
  campaign_if_caught_up(ctx);
}

void RedisShard::campaign_if_caught_up(Context& ctx) {
  if (!manual_ || !manual_->awaited_offset || syncing_since_ || offset(ctx) < *manual_->awaited_offset) return;
  manual_->awaited_offset.reset();
  ask_for_votes(ctx, true);
}

// The writes that waited are now served, or redirected to the new master.
void RedisShard::end_manual(Context& ctx) {
  if (!manual_) return;
  ctx.cancel_timer(manual_->timeout);
  manual_.reset();
  let_held_go_on(ctx);
}

}  // namespace orrery
