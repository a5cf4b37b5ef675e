#include "patterns/sharding/directory.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/data/change_log.h"
#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/recovered_range.h"

namespace orrery {

using namespace sharding;

namespace {

constexpr Name kKept{"directory"}, kSaltDraws{"shard-hash"};
constexpr Bytes kDirectorySize = 184;

}  // namespace

const Parameters ShardDirectory::parameters{
    {"shards", ParameterType::group_name, "", "",
     "Group whose instances own the keys: shards (kind shard or replica-shard), or a stateless group that serves "
     "requests, such as command handlers"},
    {"placement", ParameterType::form, "ring points=160", "", "Strategy that assigns chunks (groups of keys) to shards",
     against(harms::kRequests, "ring",
             "modulo: uses hash modulo shard count[, so every key's place depends on that count]|"
             "ring: uses a hash ring[, where a new shard takes over only its own arcs]|"
             "ranges: places keys by range[, which keeps consecutive keys together]|"
             "slots: hashes keys to slots[, which scatters consecutive keys]"),
     &placement_forms},
    {"hash", ParameterType::choice, "fixed", "fixed|seeded",
     "Hash function for keys and shards. fixed: the same at every seed; seeded: drawn from the seed, so that a batch "
     "averages over hash functions"},
    {"chunks", ParameterType::integer, "256", "1..16384",
     "Number of chunks into which the keys are divided. A chunk is a group of keys that move between shards together "
     "(Redis Cluster: 16384 hash slots)"},
    {"load_max", ParameterType::number, "none", "1..100",
     "Maximum number of chunks (groups of keys) per shard, as a multiple of the mean: 1.25 allows 25% more than the "
     "mean (bounded loads). Applies when `placement` is ring or rendezvous. If unset, there is no limit"},
    {"zones", ParameterType::section, "none", "",
     "Zone sharding: stores ranges of keys only on the shards of a zone, for example to keep data in its users' "
     "region. Requires `placement: ranges`",
     described_as("none: ignores regions[, so keys can lie far from their users]|"
                  "pins key ranges to regions[, so requests can stay in their own]")},
    {"zones.shards", ParameterType::text, "", "",
     "Zone of each shard in order, such as [us, eu]. The list repeats if there are more shards, as `on` does. us+eu "
     "puts a shard in two zones, and `none` in no zone (MongoDB: sh.addShardToZone)"},
    {"zones.ranges", ParameterType::text, "", "",
     "Key ranges and their zones, such as [us=1..5000, eu=5001..10000]; both ends are included. Other keys can be "
     "stored on any shard (MongoDB: sh.updateZoneKeyRange)"},
    {"members", ParameterType::integer, "none", "1..1000000",
     "Number of shards that own data when the run starts. The others join when an add-shard command names them. If "
     "unset, all shards start with data"},
    {"items", ParameterType::integer, "10000", "0..1000000000000",
     "Number of keys that exist when the run starts, numbered from 1"},
    {"span", ParameterType::integer, "none", "1..1000000000000",
     "Highest key expected by `placement: ranges`. Keys are numbered from 1: with 1000, keys 1 to 1000 are divided "
     "into equal ranges, and all higher keys go to the last range. If unset, the value of `items` is used"},
    {"value_size", ParameterType::size, "1KiB", "1B..1GiB", "Size of each stored value"},
    {"large.key", ParameterType::integer, "none", "1..1000000000000",
     "One key, given by its number, that stores an unusually large value; `large.size` sets the size. If unset, all "
     "values have the same size"},
    {"large.size", ParameterType::size, "100MiB", "1B..1024GiB",
     "Size of the one unusually large value, whose key is set by `large.key`"},
    {"keys_per_tag", ParameterType::integer, "1", "1..1000000",
     "Number of consecutive keys that are hashed as one, so that they are stored on the same shard (Redis Cluster: "
     "hash tags)",
     described_as("1: hashes each key separately[, so a query for several can span many shards]|"
                  "keeps {0} consecutive keys together[ on one shard]")},
    {"range_max", ParameterType::size, "none", "1B..1GiB",
     "Target size of a chunk (a range of keys); requires `placement: ranges`. The balancer moves data, at most this "
     "much at a time, while one shard has at least three times this size more than another; it splits a larger chunk "
     "first. A single key above twice this size is a jumbo chunk, which the balancer cannot move. If unset, shards are "
     "balanced by their number of chunks (MongoDB's chunk size: 128MiB)"},
    {"balancer", ParameterType::choice, "own", "own|others",
     "Component that decides which data to move to even out shard sizes; used only when `range_max` is set. own: the "
     "directory itself; others: nodes of kind shard-balancer"},
    {"moves.max_concurrent", ParameterType::integer, "none", "1..1000000",
     "Maximum number of chunks (groups of keys) that migrate between shards at the same time. A shard takes part in "
     "only one migration at a time. If unset, the limit is half the number of shards"},
    {"moves.pause", ParameterType::duration, "0ns", "0ns..24h",
     "Delay after one chunk (a group of keys) has moved between shards before the next move starts"},
};
const std::vector<Field> ShardDirectory::fields{kMapEpoch};
const std::vector<DomainEvent> ShardDirectory::events{kPlaced,       kMoveOrdered,   kReshardingBegan, kReshardingEnded,
                                                      kShardAdded,   kShardDrained,  kShardRemoved,    kShardAbandoned,
                                                      kOrderRefused, kMoveCancelled, kMoveRefused,     kRangeSplit,
                                                      kSplitRefused, kJumboFound,    kRangeRecovered,  kMoveFailed};

std::unique_ptr<Node> ShardDirectory::make(const ParameterValues& values) {
  return std::make_unique<ShardDirectory>(values);
}

std::string ShardDirectory::contradiction(const ParameterValues& values) {
  const std::string_view placement = values.form("placement").name;
  if (values.has("load_max") && placement != "ring" && placement != "rendezvous")
    return fmt::format("load_max requires placement ring or rendezvous, found {}", placement);
  if (values.word("hash") == "seeded" && placement == "ranges")
    return "hash: seeded has no effect with placement ranges, which does not hash keys";
  if (values.has("range_max") && placement != "ranges")
    return fmt::format("range_max requires placement ranges, found {}", placement);
  if (values.has("zones") && placement != "ranges")
    return fmt::format("zones requires placement ranges, found {}", placement);
  const auto zones = ShardZones::read(values);
  return zones ? std::string() : zones.error().text;
}

ShardDirectory::ShardDirectory(const ParameterValues& values)
    : group_(values.word("shards")),
      is_stateless_(system_of(values).find(group_) != nullptr && !stores_shards(system_of(values).find(group_))),
      is_followed_(is_followed(system_of(values), system_of(values).find(group_))),
      placement_(values.form("placement"), values.has("load_max") ? values.number("load_max") : 0),
      is_hash_seeded_(values.word("hash") == "seeded"),
      zones_(ShardZones::read(values).value()),
      initial_members_(values.has("members") ? values.integer("members") : 0),
      moves_max_(values.has("moves.max_concurrent") ? values.integer("moves.max_concurrent") : 0),
      pause_(values.duration("moves.pause")),
      balances_(values.word("balancer") == "own"),
      keyspace_{.pieces = values.integer("chunks"),
                .is_ordered = placement_.is_ordered(),
                .items = values.integer("items"),
                .value_size = values.size("value_size"),
                .keys_per_tag = values.integer("keys_per_tag"),
                .large_key = values.has("large.key") ? values.integer("large.key") : 0,
                .large_size = values.size("large.size"),
                .span = values.integer(values.has("span") ? "span" : "items"),
                .range_max = values.has("range_max") ? values.size("range_max") : 0} {}

// The first shard that asks says how many nodes make up one.
void ShardDirectory::on_start(Context& ctx) {
  if (is_stateless_) place_first(ctx, {.replicas = 1});
}

void ShardDirectory::place_first(Context& ctx, const AskMap& asked) {
  kept_.replicas = asked.replicas;
  kept_.splits = asked.splits;
  if (is_hash_seeded_) kept_.salt = static_cast<std::uint32_t>(ctx.random(kSaltDraws).between(1, UINT32_MAX));
  find_shards(ctx);
  const auto count = static_cast<std::int64_t>(shards_.size());
  kept_.members.resize(static_cast<std::size_t>(initial_members_ == 0 ? count : std::min(count, initial_members_)));
  std::iota(kept_.members.begin(), kept_.members.end(), 0);
  kept_.map = ShardMap(keyspace_.end());
  place();
  // Neighbouring pieces of one shard are told as one.
  for (std::int64_t piece = 0, end = 0; piece < keyspace_.pieces; piece = end) {
    const NodeId shard = wanted(piece);
    for (end = piece; end < keyspace_.pieces && wanted(end) == shard; ++end)
      kept_.map.assign(keyspace_.piece(end), shard, 1);
    ctx.record(kPlaced,
               {.owner = shard, .start = keyspace_.piece(piece).from, .end = keyspace_.piece(end - 1).to, .epoch = 1});
  }
  keep();
  begin(ctx);
}

void ShardDirectory::on_restart(Context& ctx) {
  const Kept* kept = ctx.storage().read<Kept>(kKept);
  if (kept == nullptr) return on_start(ctx);
  if (const auto* abandoned = ctx.storage().read<std::vector<StoredEvent>>(kAbandonedCell)) abandoned_ = *abandoned;
  feed_.grow_to(ctx, std::ssize(abandoned_));
  kept_ = *kept;
  for (const Entry& entry : kept_.map.entries()) {
    if (entry.epoch > 1) {
      changed_[entry.epoch] = entry.range.from;
      ctx.record(kRangeRecovered,
                 {.owner = entry.owner, .start = entry.range.from, .end = entry.range.to, .epoch = entry.epoch});
    }
    if (entry.next != kNoNode) moving_[entry.range.from] = entry;
  }
  find_shards(ctx);
  for (std::size_t i = 0; i < ctx.storage().length(kGrowthLog); ++i)
    add_growth(ctx.storage().entry<SizesTold>(kGrowthLog, i));
  begin(ctx);
}

void ShardDirectory::find_shards(Context& ctx) {
  keyspace_.replicas = kept_.replicas;
  keyspace_.salt = kept_.salt;
  zones_.split_chunks(keyspace_);
  const auto nodes = ctx.group(group_);
  for (std::size_t i = 0; i < nodes.size(); i += static_cast<std::size_t>(keyspace_.replicas))
    shards_.push_back(nodes[i]);
  ORRERY_CHECK(!shards_.empty(), "a group of shards");
}

void ShardDirectory::begin(Context& ctx) {
  plan(ctx);
  end_handler(ctx);
}

void ShardDirectory::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  if (const AskMap* const first = envelope.as<AskMap>(); first != nullptr && shards_.empty()) {
    asking_[from] = first->epoch;
    if (first->replicas > 0) place_first(ctx, *first);
  }
  if (shards_.empty()) return;
  match(
      envelope, [&](const AskMap& asked) { on_asked(ctx, from, asked); },
      [&](const SizesTold& told) { on_sizes(ctx, told); }, [&](const CommitMove& move) { on_commit(ctx, from, move); },
      [&](const AbortMove& move) { on_abort(ctx, move); },
      [&](const AskSplit& asked) { on_split(ctx, asked); },
      [&](const AskBalance&) { ctx.send(from, BalanceTold{keyspace_.range_max, moves_at_once(), weigh()}); },
      [&](const AskMove& asked) { on_move_asked(ctx, from, asked); },
      [&](const OrphanedRanges& asked) {
        OrphanedRanges valid = asked;
        std::erase_if(valid.entries, [&](const Entry& entry) { return kept_.map.at(entry.range.from) != entry; });
        ctx.send(from, std::move(valid));
      },
      [&](const Fetch& fetch) { feed_.on_fetch(ctx, from, fetch); },
      [&](const ShardOrder& order) { on_passed_on(ctx, from, order); });
  end_handler(ctx);
}

void ShardDirectory::on_timer(Context& ctx, TimerId timer) {
  if (feed_.on_timer(ctx, timer) || timer != pause_timer_) return;
  pause_timer_ = {};
  plan(ctx);
  end_handler(ctx);
}

void ShardDirectory::on_synced(Context& ctx, SyncId sync) {
  if (!disk_.on_synced(sync)) return;
  if (disk_.is_durable(disk_.latest())) feed_.grow_to(ctx, std::ssize(abandoned_));
  for (; !telling_.empty() && disk_.is_durable(telling_.front().write); telling_.pop_front()) {
    const auto& [write, entry, formerly] = telling_.front();
    tell_range(ctx, entry, entry.owner);
    if (entry.next != kNoNode) tell_range(ctx, entry, entry.next);
    if (formerly == entry.owner) continue;
    ctx.record(kPlaced, {.owner = entry.owner, .start = entry.range.from, .end = entry.range.to, .epoch = entry.epoch});
    tell_range(ctx, entry, formerly);
  }
  for (const auto& [node, write] : std::exchange(ordering_, {})) {
    if (disk_.is_durable(write))
      ctx.send(node, OrdersKept{kept_.orders[node]});
    else
      ordering_[node] = write;
  }
  tell_map(ctx);
  if (telling_.empty() && (kept_.is_moving || !kept_.leaving.empty()) && pause_timer_ == TimerId{}) plan(ctx);
  end_handler(ctx);
}

void ShardDirectory::tell_range(Context& ctx, const Entry& entry, NodeId shard) const {
  for (std::uint32_t i = 0; i < static_cast<std::uint32_t>(keyspace_.replicas); ++i)
    ctx.send(NodeId{index(shard) + i}, RangeTold{entry});
}

void ShardDirectory::on_asked(Context& ctx, NodeId from, const AskMap& asked) {
  if (asked.is_new_life) {
    const NodeId shard = keyspace_.shard_of(from, shards_.front());
    std::vector<Entry> moving;
    // A single target has on its disk how far a copy is; the new leader of a replica set does not know.
    for (const auto& [position, entry] : moving_)
      if (entry.owner == shard || (entry.next == shard && keyspace_.replicas > 1)) moving.push_back(entry);
    for (const Entry& entry : moving) change(entry.range, entry.owner, entry.next);
  }
  if (asked.epoch >= kept_.map.epoch()) return;
  asking_[from] = asked.epoch;
  tell_map(ctx);
}

// Nobody hears of what a crash might still take back.
void ShardDirectory::tell_map(Context& ctx) {
  if (asking_.empty() || !telling_.empty()) return;
  if (std::exchange(told_epoch_, kept_.map.epoch()) != kept_.map.epoch()) told_.clear();
  const auto map = told_.empty() ? std::make_shared<const ShardMap>(kept_.map) : told_.begin()->second.map;
  for (const auto& [asking, epoch] : std::exchange(asking_, {})) {
    auto [told, is_new] = told_.try_emplace(epoch, MapTold{keyspace_, kept_.map.epoch(), map});
    if (is_new && epoch > 0) {
      std::vector<Entry> changes;
      for (auto change = changed_.upper_bound(epoch); change != changed_.end(); ++change)
        changes.push_back(kept_.map.at(change->second));
      told->second.changes = std::make_shared<const std::vector<Entry>>(std::move(changes));
    }
    ctx.send(asking, told->second);
  }
}

void ShardDirectory::on_commit(Context& ctx, NodeId from, const CommitMove& move) {
  const Entry known = kept_.map.at(move.entry.range.from);
  const bool is_owner = known.owner == keyspace_.shard_of(from, shards_.front());
  const bool is_as_ordered = known == move.entry && known.next != kNoNode;
  if (!is_owner || !(is_as_ordered || (move.is_done && known.next == move.entry.next))) {
    if (telling_.empty()) tell_range(ctx, known, keyspace_.shard_of(from, shards_.front()));
    return;
  }
  ++kept_.moved;
  is_list_old_ = is_list_old_ || known.next != wanted(keyspace_.piece_of(known.range.from));
  change(known.range, move.entry.next, kNoNode);
  plan_after_pause(ctx);
}

// The balancer does not remember the failure, so it can choose the same move again.
void ShardDirectory::on_abort(Context& ctx, const AbortMove& move) {
  const Entry& entry = move.entry;
  if (kept_.map.at(entry.range.from) != entry) return;
  ctx.record(kMoveFailed, {.target = entry.next, .start = entry.range.from, .end = entry.range.to});
  ctx.record(kMoveCancelled, {.owner = entry.next, .start = entry.range.from, .end = entry.range.to});
  change(entry.range, entry.owner, kNoNode);
  is_list_old_ = true;
  plan_after_pause(ctx);
}

void ShardDirectory::plan_after_pause(Context& ctx) {
  if (pause_ == Duration()) return plan(ctx);
  if (pause_timer_ == TimerId{}) pause_timer_ = ctx.set_timer(kPauseOver, pause_);
}

void ShardDirectory::place() {
  // What is on its way is as good as there.
  std::vector<std::int32_t> now;
  for (const Entry& entry : kept_.map.entries())
    if (kept_.map.epoch() > 0 && begins_piece(entry))
      now.push_back(shard_of(entry.next != kNoNode && is_member(shard_of(entry.next)) ? entry.next : entry.owner));
  kept_.wanted =
      std::make_shared<const std::vector<std::int32_t>>(zones_.place(placement_, keyspace_, kept_.members, now));
  is_list_old_ = true;
}

void ShardDirectory::list_moves() {
  to_move_.clear();
  for (const Entry& entry : kept_.map.entries()) {
    const std::int64_t piece = keyspace_.piece_of(entry.range.from);
    if (entry.owner != wanted(piece) && entry.next == kNoNode) to_move_[shard_of(entry.owner)].push_back(piece);
  }
  is_list_old_ = false;
}

// No shard takes part in two moves.
bool ShardDirectory::may_move(const Entry& entry, std::int32_t to) const {
  const NodeId target = node_of(to);
  if (entry.owner == target || !is_member(to) || !zones_.allows(entry.range, to, kept_.members)) return false;
  return std::none_of(moving_.begin(), moving_.end(), [&](const auto& under_way) {
    const Entry& other = under_way.second;
    return other.owner == entry.owner || other.owner == target || other.next == entry.owner || other.next == target;
  });
}

void ShardDirectory::order_move(Context& ctx, const Entry& entry, NodeId to) {
  ctx.record(kMoveOrdered,
             {.owner = to, .start = entry.range.from, .end = entry.range.to, .epoch = kept_.map.epoch() + 1});
  change(entry.range, entry.owner, to);
}

bool ShardDirectory::is_member(std::int32_t shard) const {
  return std::binary_search(kept_.members.begin(), kept_.members.end(), shard);
}

std::int64_t ShardDirectory::moves_at_once() const {
  if (moves_max_ > 0) return moves_max_;
  return std::max<std::int64_t>(1, static_cast<std::int64_t>(kept_.members.size()) / 2);
}

// Orders as many moves as may go on at once. No shard takes part in two.
void ShardDirectory::plan(Context& ctx) {
  if (keyspace_.range_max > 0) return balance(ctx);
  if (is_list_old_) list_moves();
  std::set<NodeId> busy;
  for (const auto& [from, entry] : moving_) busy.insert({entry.owner, entry.next});
  for (auto& [shard, pieces] : to_move_) {
    if (moves_under_way() >= moves_at_once()) break;
    if (busy.contains(node_of(shard))) continue;
    const auto piece =
        std::find_if(pieces.begin(), pieces.end(), [&](std::int64_t n) { return !busy.contains(wanted(n)); });
    if (piece == pieces.end()) continue;
    busy.insert({node_of(shard), wanted(*piece)});
    order_move(ctx, kept_.map.at(keyspace_.piece(*piece).from), wanted(*piece));
    pieces.erase(piece);
  }
  std::erase_if(to_move_, [](const auto& one) { return one.second.empty(); });
  if (!to_move_.empty() || !moving_.empty() || !telling_.empty()) return;
  if (std::exchange(kept_.is_moving, false)) ctx.record(kReshardingEnded, {.chunks_moved = kept_.moved});
  let_go(ctx);
}

void ShardDirectory::let_go(Context& ctx) {
  if (kept_.leaving.empty()) return;
  for (const std::int32_t shard : std::exchange(kept_.leaving, {}))
    ctx.record(kShardRemoved, {.shard = node_of(shard)});
  keep();
}

void ShardDirectory::change(ShardMap::Range range, NodeId owner, NodeId next) {
  const Entry before = kept_.map.at(range.from);
  kept_.map.assign(range, owner, kept_.map.epoch() + 1, next);
  changed_.erase(before.epoch);
  changed_[kept_.map.epoch()] = range.from;
  moving_.erase(range.from);
  if (next != kNoNode) moving_[range.from] = kept_.map.at(range.from);
  keep();
  telling_.push_back({disk_.latest(), kept_.map.at(range.from), before.owner});
}

void ShardDirectory::keep() {
  if (!std::exchange(has_changed_, true)) disk_.wrote();
}

// All that a handler has changed is one write: a crash leaves no order half done.
void ShardDirectory::end_handler(Context& ctx) {
  if (std::exchange(has_changed_, false)) ctx.storage().write(kKept, kept_, kDirectorySize);
  disk_.begin_sync(ctx);
  ctx.expose(kMapEpoch, kept_.map.epoch());
}

}  // namespace orrery
