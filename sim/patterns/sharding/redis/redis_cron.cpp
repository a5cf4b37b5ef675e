// What a node of a Redis Cluster does periodically, after clusterCron and clusterUpdateState of Redis 7.0.
#include <algorithm>

#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/redis/redis_shard.h"

namespace orrery {

using namespace sharding;

namespace {

constexpr Name kPingDraws{"cluster-ping"};
constexpr Duration kRejoinDelayMin = Duration::milliseconds(500), kRejoinDelayMax = Duration::seconds(5);

}  // namespace

void RedisShard::tick(Context& ctx) {
  if (!slots_) return;
  const Instant now = last_tick_ = ctx.clock();
  if (health_.has_failed(master_)) on_failed(ctx, master_);
  if (syncing_since_ && now - *syncing_since_ >= kSyncTimeout) ask_for_sync(ctx);
  save_if_due(ctx);
  constexpr std::int64_t kTicksPerExtraPing = 10;
  if (++tick_count_ % kTicksPerExtraPing == 0) {
    ping_one_at_random(ctx);
    // replicationCron in replication.c of Redis 7.0.15. Only a shutdown and min_replicas read the report.
    if (!is_master() && !syncing_since_ && (shutdown_timeout_ > Duration() || min_replicas_ > 0))
      ctx.send(node_of(master_), ReplicaOffset{offset(ctx)});
  }
  const auto lags = [&](const auto& replica) { return replica.second != offset(ctx); };
  if (shutdown_deadline_ && (now >= *shutdown_deadline_ || std::ranges::none_of(acknowledged_, lags)))
    shutdown_deadline_.reset();
  const std::vector<std::int32_t> owners = masters();
  bool hears_replicas = true;
  for (std::int32_t node = 0; node < static_cast<std::int32_t>(peers_.size()); ++node) {
    if (node == number_) continue;
    if (is_ping_due(node, now)) ping(ctx, node);
    if (shard_of(node) == shard_of(number_) && health_.is_suspected(node, now)) hears_replicas = false;
  }
  // A master that hears neither its replicas nor most masters may have been replaced.
  if (now >= writable_from_ && (hears_replicas || hears_majority(owners, now))) ask_for_orphans(ctx);
  update_state(ctx, owners);
}

// An unanswered ping is repeated on a new link, if the old one breaks or stays silent.
bool RedisShard::is_ping_due(std::int32_t node, Instant now) const {
  const auto pinged = pinged_.find(node);
  if (pinged == pinged_.end()) return true;
  if (health_.awaits_pong(node)) return now - pinged->second >= node_timeout_ / 2;
  return now - health_.latest_pong(node) > node_timeout_ / 2;
}

void RedisShard::ping(Context& ctx, std::int32_t node) {
  pinged_[node] = ctx.clock();
  health_.ping(node, ctx.clock());
  ctx.send(node_of(node), make_beat(ctx, false));
}

// Of five random nodes, the one whose pong is oldest.
void RedisShard::ping_one_at_random(Context& ctx) {
  constexpr int kDraws = 5;
  std::optional<std::int32_t> oldest;
  for (int draw = 0; draw < kDraws; ++draw) {
    const auto node = static_cast<std::int32_t>(ctx.random(kPingDraws).below(peers_.size()));
    if (node == number_ || health_.awaits_pong(node)) continue;
    if (!oldest || health_.latest_pong(node) < health_.latest_pong(*oldest)) oldest = node;
  }
  if (oldest) ping(ctx, *oldest);
}

// clusterSendPing: a tenth of the nodes and at least three, with times in whole seconds.
std::vector<ClusterBeat::Pong> RedisShard::gossip(Context& ctx) const {
  const std::size_t wanted = std::max<std::size_t>(3, peers_.size() / 10);
  std::vector<ClusterBeat::Pong> pongs;
  for (std::size_t draw = 0; draw < wanted * 3 && pongs.size() < wanted; ++draw) {
    const auto node = static_cast<std::int32_t>(ctx.random(kPingDraws).below(peers_.size()));
    if (node == number_ || health_.is_suspected(node, last_tick_) ||
        std::ranges::count(pongs, node, &ClusterBeat::Pong::node) > 0)
      continue;
    pongs.push_back({node, ctx.clock() - Ticks(Duration::seconds(1)).at_or_before(health_.latest_pong(node))});
  }
  return pongs;
}

void RedisShard::fail_if_agreed(Context& ctx, std::int32_t node, std::span<const std::int32_t> owners) {
  if (!health_.agree(node, owners, last_tick_) || !health_.fail(node, ctx.clock())) return;
  ctx.record(kFailureAgreed, {.failed_node = node_of(node)});
  for (const NodeId peer : peers_)
    if (peer != self_) ctx.send(peer, ClusterFail{node});
  on_failed(ctx, node);
}

bool RedisShard::hears_majority(std::span<const std::int32_t> owners, Instant now) const {
  const auto is_heard = [&](std::int32_t owner) { return !health_.is_suspected(owner, now); };
  return std::ranges::count_if(owners, is_heard) > std::ssize(owners) / 2;
}

// A node that was in a minority waits to learn whether it has been replaced.
void RedisShard::update_state(Context& ctx, std::span<const std::int32_t> owners) {
  const Instant now = ctx.clock();
  if (!hears_majority(owners, now))
    writable_from_ = std::max(writable_from_, now + std::clamp(node_timeout_, kRejoinDelayMin, kRejoinDelayMax));
  const bool is_covered = std::ranges::none_of(owners, [&](std::int32_t owner) { return health_.has_failed(owner); });
  const bool was_down = std::exchange(is_down_, !is_covered || now < writable_from_);
  if (was_down != is_down_ && is_master()) ctx.record(is_down_ ? kClusterDown : kClusterUp);
}

}  // namespace orrery
