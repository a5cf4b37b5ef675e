// What the directory does with an operator's orders.
#include <algorithm>
#include <utility>

#include "parts/data/journal.h"
#include "patterns/sharding/directory.h"

namespace orrery {

using namespace sharding;

void ShardDirectory::on_passed_on(Context& ctx, NodeId from, const ShardOrder& order) {
  std::int64_t& latest = kept_.orders[from];
  if (latest < order.after) return;
  if (latest < order.number) {
    latest = order.number;
    if (order.what == kMoveRange || order.what == kForceMoveRange)
      on_move_order(ctx, order);
    else if (order.what == kSplitRange)
      on_split_order(ctx, order);
    else
      on_shard_order(ctx, order);
  }
  keep();
  ordering_[from] = disk_.latest();
}

void ShardDirectory::on_shard_order(Context& ctx, const ShardOrder& order) {
  const std::int32_t shard = shard_of(order.shard);
  const auto place_of = std::lower_bound(kept_.members.begin(), kept_.members.end(), shard);
  if (order.what == kAddShard) {
    if (is_member(shard)) return refuse(ctx, order, Refused::has_data);
    kept_.members.insert(place_of, shard);
    std::erase(kept_.leaving, shard);
    ctx.record(kShardAdded, {.shard = node_of(shard)});
    set_abandoned(ctx, shard, false);
  } else if (order.what == kAbandonShard &&
             (std::erase(kept_.leaving, shard) > 0 || (is_followed_ && !is_member(shard)))) {
    // A removed shard still holds its partition of the change feed.
    give_up(ctx, node_of(shard));
  } else {
    if (!is_member(shard)) return refuse(ctx, order, Refused::has_none);
    if (kept_.members.size() == 1) return refuse(ctx, order, Refused::is_the_last);
    if (placement_.loses_last_only() && shard != kept_.members.back())
      return refuse(ctx, order, Refused::only_the_last_can_go);
    if (order.what == kRemoveShard && zones_.is_last_of_a_zone(shard, kept_.members))
      return refuse(ctx, order, Refused::is_last_of_zone);
    kept_.members.erase(place_of);
    if (order.what == kAbandonShard) {
      give_up(ctx, node_of(shard));
    } else {
      kept_.leaving.push_back(shard);
      ctx.record(kShardDrained, {.shard = node_of(shard)});
    }
  }
  place();
  if (keyspace_.range_max == 0) {
    cancel_needless(ctx);
    tell_what_moves(ctx);
  }
  plan(ctx);
}

// What is on its way to a shard that is not to have it any more stays where it is.
void ShardDirectory::cancel_needless(Context& ctx) {
  if (!kept_.splits) return;
  for (const auto& [from, entry] : std::map<std::int64_t, Entry>(moving_)) {
    if (entry.next == wanted(keyspace_.piece_of(from))) continue;
    ctx.record(kMoveCancelled, {.owner = entry.next, .start = entry.range.from, .end = entry.range.to});
    change(entry.range, entry.owner, kNoNode);
  }
}

void ShardDirectory::tell_what_moves(Context& ctx) {
  std::int64_t to_move = 0;
  for (const Entry& entry : kept_.map.entries())
    to_move += entry.next != kNoNode || entry.owner != wanted(keyspace_.piece_of(entry.range.from));
  if (to_move == 0) return;
  kept_.moved = 0;
  kept_.is_moving = true;
  ctx.record(kReshardingBegan, {.chunks_to_move = to_move,
                                .chunks = keyspace_.pieces,
                                .percent = (100 * to_move + keyspace_.pieces / 2) / keyspace_.pieces});
}

// What was on the shard is gone: its ranges begin anew, empty, on those that are to have them.
void ShardDirectory::give_up(Context& ctx, NodeId shard) {
  place();
  std::int64_t lost = 0;
  for (const Entry& entry : std::vector<Entry>(kept_.map.entries().begin(), kept_.map.entries().end())) {
    if (entry.next == shard) change(entry.range, entry.owner, kNoNode);
    if (entry.owner != shard) continue;
    change(entry.range, wanted(keyspace_.piece_of(entry.range.from)), kNoNode);
    ++lost;
  }
  ctx.record(kShardAbandoned, {.shard = shard, .chunks = lost, .epoch = kept_.map.epoch()});
  set_abandoned(ctx, shard_of(shard), true);
}

void ShardDirectory::set_abandoned(Context& ctx, std::int32_t shard, bool is_abandoned) {
  journal(ctx).abandoned(node_of(shard), is_abandoned);
  if (!is_followed_) return;
  abandoned_.push_back({.what = is_abandoned ? kAbandonShard : kAddShard, .key = shard, .value = is_abandoned ? 1 : 0});
  ctx.storage().write(kAbandonedCell, abandoned_, kAbandonedSize);
}

// Hash slots move key by key, and their shards decide who has them.
bool ShardDirectory::audit(Context&, Audit& audit) {
  if (kept_.splits && !kept_.map.is_empty())
    audit.routes([this](std::int64_t key) {
      return static_cast<std::size_t>(shard_of(kept_.map.at(keyspace_.position(key)).owner));
    });
  return true;
}

void ShardDirectory::on_split_order(Context& ctx, const ShardOrder& order) {
  const std::int64_t at = keyspace_.position(order.key);
  const Entry entry = kept_.map.at(at);
  if (keyspace_.range_max == 0 || !kept_.splits) return refuse(ctx, order, Refused::cuts_no_ranges);
  if (at == entry.range.from || entry.next != kNoNode) return refuse(ctx, order, Refused::is_no_cut);
  split(ctx, entry, at);
}

// A piece waits until both shards are free, as those do that move because a shard has come.
void ShardDirectory::on_move_order(Context& ctx, const ShardOrder& order) {
  const Entry entry = kept_.map.at(keyspace_.position(order.key));
  const std::int32_t to = shard_of(order.shard);
  if (!placement_.keeps_moved()) return refuse(ctx, order, Refused::is_computed);
  if (!is_member(to)) return refuse(ctx, order, Refused::has_none);
  if (!zones_.allows(entry.range, to, kept_.members)) return refuse(ctx, order, Refused::is_outside_zone);
  const std::int64_t piece = keyspace_.piece_of(entry.range.from);
  if ((keyspace_.range_max > 0 ? entry.owner : wanted(piece)) == node_of(to))
    return refuse(ctx, order, Refused::has_the_key);
  if (keyspace_.range_max > 0) return move_by_size(ctx, order);
  std::vector<std::int32_t> placed = *kept_.wanted;
  placed[static_cast<std::size_t>(piece)] = to;
  kept_.wanted = std::make_shared<const std::vector<std::int32_t>>(std::move(placed));
  is_list_old_ = true;
  cancel_needless(ctx);
  tell_what_moves(ctx);
  plan(ctx);
}

void ShardDirectory::refuse(Context& ctx, const ShardOrder& order, Refused why) {
  ctx.record(kOrderRefused, {.shard = order.shard, .key = order.key, .reason = why});
}

}  // namespace orrery
