// Balancing by data size (`range_max`), after MongoDB 7.0: a chunk is split when it is moved.
//
// The balancer comes to rest because it moves at most two chunk sizes between shards that differ by at least three, so
// every move of data narrows that difference.
#include <algorithm>

#include "parts/sharding/balance_policy.h"
#include "patterns/sharding/directory.h"

namespace orrery {

using namespace sharding;

namespace {
constexpr Duration kRoundAfterJumbo = Duration::seconds(1);
}  // namespace

void ShardDirectory::on_sizes(Context& ctx, const SizesTold& told) {
  if (keyspace_.range_max == 0) return;
  ctx.storage().append(kGrowthLog, told, kEntrySize);
  add_growth(told);
  if (pause_timer_ == TimerId{}) plan(ctx);
}

void ShardDirectory::add_growth(const SizesTold& told) {
  for (const auto& [position, size] : told.sizes) sizes_.grow(position, size);
}

// A shard asks when a chunk has grown beyond the chunk size, as before MongoDB 6.0.3.
void ShardDirectory::on_split(Context& ctx, const AskSplit& asked) {
  const Entry entry = kept_.map.at(asked.entry.range.from);
  if (entry != asked.entry || entry.next != kNoNode) return;
  if (asked.at != entry.range.from) return split(ctx, entry, asked.at);
  if (unsplittable_.insert(asked.at).second)
    ctx.record(kSplitRefused, {.owner = entry.owner, .start = entry.range.from, .end = entry.range.to});
}

void ShardDirectory::split(Context& ctx, const Entry& entry, std::int64_t at) {
  ctx.record(kRangeSplit, {.owner = entry.owner, .start = entry.range.from, .end = entry.range.to, .position = at});
  sizes_.split(entry.range, at);
  change({entry.range.from, at}, entry.owner, kNoNode);
  change({at, entry.range.to}, entry.owner, kNoNode);
}

// Orders the move of the chunk's front part. False if that part is one key and too large: it is marked as jumbo.
bool ShardDirectory::split_and_move(Context& ctx, const Entry& entry, NodeId to) {
  if (const std::int64_t at = sizes_.split_point(entry.range); kept_.splits && at < entry.range.to)
    split(ctx, entry, at);
  const Entry front = kept_.map.at(entry.range.from);
  if (!kept_.splits || !sizes_.is_too_large(front.range)) {
    order_move(ctx, front, to);
    return true;
  }
  constexpr Bytes kMegabyte = 1'000'000;
  if (jumbo_.insert(front.range.from).second)
    ctx.record(kJumboFound, {.owner = front.owner,
                             .start = front.range.from,
                             .end = front.range.to,
                             .megabytes = sizes_.size_of(front.range) / kMegabyte});
  if (pause_timer_ == TimerId{}) pause_timer_ = ctx.set_timer(kPauseOver, std::max(pause_, kRoundAfterJumbo));
  return false;
}

// Redis cannot split a slot. It moves one of any size, but here only if that slot has to leave its shard.
bool ShardDirectory::is_immovable(const Entry& entry) const {
  if (kept_.splits) return jumbo_.contains(entry.range.from);
  const std::int32_t owner = shard_of(entry.owner);
  return sizes_.is_too_large(entry.range) && is_member(owner) && zones_.allows(entry.range, owner, kept_.members);
}

std::shared_ptr<Balance> ShardDirectory::weigh() const {
  auto balance = std::make_shared<Balance>();
  balance->shards.assign(shards_.size(), {.is_draining = true});
  for (const std::int32_t member : kept_.members) balance->shards[static_cast<std::size_t>(member)].is_draining = false;
  balance->zones = zones_.active(kept_.members);
  for (std::size_t shard = 0; shard < shards_.size(); ++shard)
    balance->shards[shard].zones = zones_.zones_of(static_cast<std::int32_t>(shard));
  for (const Entry& entry : kept_.map.entries()) {
    const auto owner = static_cast<std::size_t>(shard_of(entry.owner));
    balance->ranges.push_back({{entry.range.from, entry.range.to}, owner, is_immovable(entry)});
    balance->entries.push_back(entry);
    balance->shards[owner].size += sizes_.size_of(entry.range);
    if (entry.next == kNoNode) continue;
    ++balance->under_way;
    balance->shards[owner].is_busy = balance->shards[static_cast<std::size_t>(shard_of(entry.next))].is_busy = true;
  }
  return balance;
}

void ShardDirectory::balance(Context& ctx) {
  const std::shared_ptr<const Balance> now = weigh();
  if (balances_)
    for (const PlannedMove& move : plan_moves(now->shards, now->ranges, now->zones, keyspace_.range_max))
      if (moves_under_way() < moves_at_once()) split_and_move(ctx, now->entries[move.range], shards_[move.to]);
  std::erase_if(kept_.leaving, [&](std::int32_t leaving) {
    const auto shard = static_cast<std::size_t>(leaving);
    if (now->shards[shard].is_busy || std::ranges::count(now->ranges, shard, &BalancedRange::shard) > 0) return false;
    ctx.record(kShardRemoved, {.shard = node_of(leaving)});
    keep();
    return true;
  });
}

// What a balancer has seen may be out of date, and another may want the same.
void ShardDirectory::on_move_asked(Context& ctx, NodeId from, const AskMove& asked) {
  const Entry entry = kept_.map.at(asked.entry.range.from);
  const auto to = static_cast<std::int32_t>(asked.to);
  if (entry == asked.entry && may_move(entry, to) && moves_under_way() < moves_at_once())
    split_and_move(ctx, entry, node_of(to));
  else
    ctx.record(kMoveRefused, {.balancer = from, .start = asked.entry.range.from, .end = asked.entry.range.to});
}

// Of a chunk that is too large, only the part that begins at the key moves (moveRange with `min`).
void ShardDirectory::move_by_size(Context& ctx, const ShardOrder& order) {
  const std::int64_t at = keyspace_.position(order.key);
  const Entry entry = kept_.map.at(at);
  if (!may_move(entry, shard_of(order.shard))) return refuse(ctx, order, Refused::is_moving);
  const NodeId to = node_of(shard_of(order.shard));
  if (order.what == kForceMoveRange || !kept_.splits || !sizes_.is_too_large(entry.range))
    return order_move(ctx, entry, to);
  if (at > entry.range.from) split(ctx, entry, at);
  const Entry rest = kept_.map.at(at);  // a copy: splitting changes the map
  if (!split_and_move(ctx, rest, to)) refuse(ctx, order, Refused::is_jumbo);
}

}  // namespace orrery
