#include "view/patterns/sharding/shard_model.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/text/percent.h"
#include "parts/calls/call_events.h"
#include "parts/kit/client_records.h"
#include "parts/kit/store_operations.h"
#include "parts/sharding/leaderless/quorum_events.h"
#include "parts/sharding/leaderless/token_ring.h"
#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/recovered_range.h"
#include "patterns/sharding/shard_zones.h"
#include "view/patterns/diagrams/recorded_diagram.h"

namespace orrery::picture {

namespace {

constexpr std::int64_t kSampleRequests = 40;  // in a run, so that each stays long enough to be read

// As the directory divides its keys. The salt of `hash: seeded` is not recorded.
sharding::Keyspace keyspace_of(const ParameterValues& directory) {
  sharding::Keyspace keyspace{.pieces = directory.integer("chunks"),
                              .is_ordered = directory.form("placement").name == "ranges",
                              .items = directory.integer("items"),
                              .value_size = directory.size("value_size"),
                              .keys_per_tag = directory.integer("keys_per_tag"),
                              .span = directory.integer(directory.has("span") ? "span" : "items")};
  if (const auto zones = sharding::ShardZones::read(directory)) zones->split_chunks(keyspace);
  return keyspace;
}

const view::KeyStay* stay_at(const std::vector<view::KeyStay>& stays, RecordId event) {
  const auto later = std::ranges::upper_bound(stays, event, {}, &view::KeyStay::event);
  return later != stays.begin() && std::prev(later)->holdsAt(event) ? &*std::prev(later) : nullptr;
}

}  // namespace

std::size_t chunk_index(const std::vector<Chunk>& chunks, std::int64_t position) {
  const auto after =
      std::ranges::upper_bound(chunks, position, {}, [](const Chunk& chunk) { return chunk.range.from; });
  return static_cast<std::size_t>(std::max<std::ptrdiff_t>(after - chunks.begin() - 1, 0));
}

const GroupSpec* ShardModel::store_of(const GroupSpec& group) {
  const GroupSpec* found = diagrams::is_kind(group, "shard-directory")
                               ? system_of(group.values).linked(group.values, "shards")
                           : diagrams::is_kind(group, "quorum-store") ? &group
                                                                      : nullptr;
  return found != nullptr && !found->nodes.empty() ? found : nullptr;
}

ShardModel::ShardModel(const run_file::RunFile& file, const GroupSpec& placing, const GroupSpec& storing,
                       Duration run_for)
    : placer(placing),
      store(storing),
      is_quorum(&placer == &store),
      placement(is_quorum ? "ring" : placer.values.form("placement").name),
      is_salted(!is_quorum && placer.values.word("hash") == "seeded"),
      replicas(is_quorum
                   ? 1
                   : std::clamp<std::size_t>(static_cast<std::size_t>(replica_set_size(*store.kind, store.values)), 1,
                                             store.nodes.size())),
      keyspace(is_quorum ? sharding::Keyspace{.pieces = 1} : keyspace_of(placer.values)),
      unit(is_quorum                                                                        ? "range"
           : diagrams::is_kind(store, "shard") && store.values.word("hand_over") == "redis" ? "slot"
                                                                                            : "chunk"),
      end(is_quorum ? TokenRing::kPositions : keyspace.end()),
      file_(file),
      sample_period_(run_for / kSampleRequests),
      space_(file, placer.name),
      members_(shard_count()) {
  for (std::int64_t piece = 0; piece < keyspace.pieces; ++piece) cut(keyspace.piece(piece).from, {});
  const std::int64_t members = placer.values.has("members") ? placer.values.integer("members") : std::ssize(members_);
  for (std::size_t shard = 0; shard < members_.size(); ++shard)
    members_[shard].set({}, std::cmp_less(shard, members) ? Membership{"", true} : Membership{"spare"});
  if (is_quorum || is_salted || keyspace.is_ordered) return;
  // 40 keys for each position miss one with a probability of e^-40.
  for (std::int64_t key = 1; std::ssize(key_in_chunk_) < keyspace.end() && key <= 40 * keyspace.end(); ++key) {
    const std::int64_t first_of_tag = (key - 1) * keyspace.keys_per_tag + 1;
    key_in_chunk_.try_emplace(keyspace.position(first_of_tag), first_of_tag);
  }
}

std::vector<Name> ShardModel::events() {
  return {sharding::kPlaced,
          sharding::kRangeRecovered,
          sharding::kMoveOrdered,
          sharding::kMoveCancelled,
          sharding::kRangeSplit,
          sharding::kReshardingBegan,
          sharding::kReshardingEnded,
          sharding::kShardAdded,
          sharding::kShardDrained,
          sharding::kShardRemoved,
          sharding::kShardAbandoned,
          sharding::kKeyHot,
          sharding::kKeyCooled,
          sharding::kStored,
          quorum::kJoins,
          quorum::kLeaves,
          quorum::kChanged,
          calls::kAttempted};
}

std::optional<std::int64_t> ShardModel::position_of(std::int64_t key) const {
  if (is_salted) return std::nullopt;
  return is_quorum ? static_cast<std::int64_t>(TokenRing::hash_of(key) >> 32) : keyspace.position(key);
}

void ShardModel::cut(std::int64_t position, RecordId since) {
  if (position >= 0 && position < end) cuts_.try_emplace(position, since);
}

bool ShardModel::follow(const Record& record) {
  if (record.kind == RecordKind::invoked) {
    const auto invoked = record.as<records::Invoked>();
    invoked_[invoked.operation] = {record.name, invoked.key};
  }
  if (record.kind != RecordKind::event) return false;
  if (record.name == calls::kAttempted.id() || record.name == sharding::kStored.id()) return follow_request(record);
  space_.update();
  records_.add(record, record.node);
  if (record.name == sharding::kKeyHot.id() || record.name == sharding::kKeyCooled.id())
    return diagrams::contains(store, record.node);
  return diagrams::contains(placer, record.node) && follow_placer(record);
}

// With a salted hash, only a shard's record of a write tells the position of a key.
bool ShardModel::follow_request(const Record& record) {
  const bool is_write = record.name == sharding::kStored.id();
  const bool is_sent = calls::kAttempted.is(record);
  const auto sent = calls::kAttempted.of(record);
  if (is_sent && sent.attempt == 1 && diagrams::contains(store, sent.next))
    first_attempts_.set(record.id, {record.time, sent.next});
  if (is_write != is_salted || !diagrams::contains(store, is_write ? record.node : sent.next)) return false;
  if (!request_.is_empty() && record.time - sampled_.time < sample_period_) {
    if (is_sent && record.cause == sampled_.cause && sent.operation == calls::kAttempted.of(sampled_).operation)
      request_.change(record.id).asked.insert(sent.next);
    return false;
  }
  if (is_write) {
    const auto stored = sharding::kStored.of(record);
    request_.set(record.id, {kNoName, {stored.key, stored.position}, record});
  } else {
    const auto invoked = invoked_.find(sent.operation);
    if (invoked == invoked_.end()) return false;
    const auto [operation, key] = invoked->second;
    if (operation == store_operations::kCount.id() || operation == client_history::kCreate.id()) return false;
    request_.set(record.id, {operation, {key, position_of(key).value_or(0)}, record, {sent.next}});
  }
  sampled_ = record;
  return true;
}

bool ShardModel::follow_placer(const Record& record) {
  const auto is = [&](const DomainEvent& event) { return record.name == event.id(); };
  const auto range = record.as<sharding::RangePlacement>();  // valid for a placement or an ordered move
  const view::KeyStay* stay = stay_at(space_.stripOf(range.start).owned, record.id);
  const bool is_placed = stay != nullptr && stay->event == record.id;
  if (is_placed || is(sharding::kMoveOrdered)) {
    cut(range.start, record.id);
    cut(range.end, record.id);
  }
  if (is_placed) {
    for (auto chunk = cuts_.lower_bound(range.start); chunk != cuts_.end() && chunk->first < range.end; ++chunk)
      if (const view::KeyStay* before = stay_at(space_.stripOf(chunk->first).owned, RecordId{number(record.id) - 1});
          before != nullptr && before->shard != range.owner)
        ++rebalance_.change(record.id).moved;
  } else if (is(sharding::kMoveOrdered)) {
    // A balancer or an admin command moves chunks after the latest change of members is complete.
    if (const Rebalance last = rebalance_.latest();
        !last.is_running && (last.began == RecordId{} || !last.cause.empty()))
      rebalance_.set(record.id, {.began = record.id});
  } else if (const auto split = sharding::kRangeSplit.in(record)) {
    cut(split->position, record.id);
  } else if (const auto plan = sharding::kReshardingBegan.in(record)) {
    Rebalance& begun = rebalance_.change(record.id);
    begun.planned = begun.moved + plan->chunks_to_move;
    begun.is_running = true;
  } else if (is(sharding::kReshardingEnded)) {
    rebalance_.change(record.id).is_running = false;
  } else if (const auto added = sharding::kShardAdded.in(record)) {
    change_members(record, added->shard, {"", true}, "was added");
  } else if (const auto drained = sharding::kShardDrained.in(record)) {
    change_members(record, drained->shard, {"draining", false, true}, "was told to drain");
  } else if (const auto abandoned = sharding::kShardAbandoned.in(record)) {
    change_members(record, abandoned->shard, {"abandoned"}, "was abandoned");
  } else if (const auto removed = sharding::kShardRemoved.in(record)) {
    members_[number_of(removed->shard)].set(record.id, {"removed"});
  } else if (is(quorum::kJoins) || is(quorum::kLeaves)) {
    change_members(record, record.node, {is(quorum::kJoins) ? "joining" : "leaving", true, true},
                   is(quorum::kJoins) ? "was added" : "was told to leave");
  } else if (const auto changed = quorum::kChanged.in(record)) {
    members_[number_of(record.node)].set(record.id, {changed->is_member ? "" : "removed", changed->is_member});
    rebalance_.change(record.id).is_running = false;
  }
  return true;
}

void ShardModel::change_members(const Record& record, NodeId shard, Membership changed, std::string_view cause) {
  members_[number_of(shard)].set(record.id, changed);
  rebalance_.set(record.id, {.began = record.id, .shard = shard, .cause = cause, .is_running = true});
}

std::vector<Chunk> ShardModel::chunks(RecordId now) const {
  const RecordId before = rebalance_.at(now).began;
  std::vector<Chunk> all;
  for (const auto& [from, since] : cuts_) {
    if (since > now) continue;
    if (!all.empty()) all.back().range.to = from;
    Chunk& chunk = all.emplace_back(Chunk{{from, end}});
    const view::KeyStrip& strip = space_.stripOf(from);
    const view::KeyStay *owned = stay_at(strip.owned, now), *former = stay_at(strip.owned, before);
    if (owned == nullptr) continue;
    chunk.owner = owned->shard;
    chunk.former = former == nullptr ? owned->shard : former->shard;
    chunk.placed = owned->from;
    const view::KeyStay* move = stay_at(strip.moving, now);
    if (move == nullptr) continue;
    chunk.target = move->shard;
    chunk.ordered = move->event;
    chunk.departs = move->from;
    if (const view::KeyStay* then = stay_at(strip.owned, move->ended); then != nullptr && then->shard == move->shard)
      chunk.arrives = move->to;
  }
  return all;
}

std::vector<ShardModel::Holding> ShardModel::holdings(const std::vector<Chunk>& all) const {
  std::vector<Holding> held(shard_count());
  for (const Chunk& chunk : all) {
    if (chunk.owner == kNoNode) continue;
    const std::int64_t amount = is_quorum ? chunk.range.to - chunk.range.from : 1;
    held[number_of(chunk.owner)].now += amount;
    held[number_of(chunk.former)].before += amount;
  }
  return held;
}

std::vector<double> ShardModel::request_shares(RecordId now, Instant time) const {
  constexpr std::size_t kRequests = 200;
  std::vector<double> shares(shard_count());
  const auto recent = first_attempts_.last(kRequests, now);
  if (recent.size() < kRequests || time - recent.front().value.first > Duration::seconds(2)) return shares;
  for (const auto& attempt : recent) shares[number_of(attempt.value.second)] += 1.0 / kRequests;
  return shares;
}

const view::HotSpot* ShardModel::hot_key(std::size_t shard, RecordId now) const {
  for (const view::HotSpot& spot : space_.hotSpots())
    if (spot.stay.holdsAt(now) && number_of(spot.stay.shard) == shard) return &spot;
  return nullptr;
}

std::string ShardModel::percent(std::int64_t positions) const {
  // A half rounds up, as in the share that a shard records for its card.
  return rounded_percent(std::nextafter(static_cast<double>(positions) / static_cast<double>(end), 1.0));
}

std::string ShardModel::tip_of(const Chunk& chunk) const {
  const std::int64_t base = keyspace.is_ordered ? 1 : 0, first = chunk.range.from + base,
                     last = chunk.range.to - 1 + base;
  const std::string_view noun = keyspace.is_ordered ? "key"
                                : is_quorum         ? "token"
                                                    : unit,
                         owner = file_.node_name(chunk.owner);
  std::string tip = first == last ? fmt::format("{} owns {} {}", owner, noun, first)
                                  : fmt::format("{} owns {}s {} to {}", owner, noun, first, last);
  if (chunk.target != kNoNode) tip += fmt::format(", moving to {}", file_.node_name(chunk.target));
  return tip;
}

Subject ShardModel::subject_of(const Chunk& chunk) const {
  if (keyspace.is_ordered) return {"chunk", std::to_string(chunk.range.from + 1), chunk.owner};
  const auto key = key_in_chunk_.find(chunk.range.from);
  return key == key_in_chunk_.end() ? Subject{.node = chunk.owner}
                                    : Subject{"chunk", std::to_string(key->second), chunk.owner};
}

}  // namespace orrery::picture
