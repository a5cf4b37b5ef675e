// A sharded store: its key space beside its shards, a request traced from key to owner, and chunks that migrate.
#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "kit/client_records.h"
#include "kit/store_operations.h"
#include "patterns/sharding/bucket_functions.h"
#include "patterns/sharding/leaderless/quorum_store.h"
#include "patterns/sharding/shard_zones.h"
#include "patterns/sharding/sharding_events.h"
#include "presentation/patterns/sharding/key_map.h"
#include "presentation/patterns/diagrams/recorded_diagram.h"
#include "services/calls/call_events.h"

namespace orrery::picture::diagrams {

namespace {

constexpr Box kShardArea{362, kKeyMapArea.y, 240, kKeyMapArea.height};
constexpr std::size_t kShardRowsMax = 13, kTransfersMax = 6;
constexpr std::int64_t kExampleKeys = 12, kTokensMax = 64;

// As the directory divides its keys. The salt of `hash: seeded` is not recorded.
sharding::Keyspace keyspace_of(const ParameterValues& directory) {
  sharding::Keyspace keyspace{.pieces = directory.integer("chunks"),
                              .is_ordered = directory.form("placement").name == "ranges",
                              .items = directory.integer("items"),
                              .keys_per_tag = directory.integer("keys_per_tag"),
                              .span = directory.integer(directory.has("span") ? "span" : "items")};
  if (const auto zones = sharding::ShardZones::read(directory)) zones->split_chunks(keyspace);
  return keyspace;
}

bool replicates_by_zone(const GroupSpec& quorum_store) { return quorum_store.values.word("replication") != "none"; }

class ShardingDiagram final : public RecordedDiagram {
 public:
  // `placer` is a shard directory, or a quorum store, which places its own keys.
  ShardingDiagram(const DiagramInput& input, const GroupSpec& placer, const GroupSpec& store);

 private:
  struct Membership {
    std::string_view word = {};  // "spare", "draining"; empty for an ordinary member
    bool is_member = false;
  };
  struct Rebalance {
    RecordId began{};
    NodeId shard = kNoNode;
    std::string_view cause = {};  // "added": what happened to the shard
    std::int64_t planned = 0, moved = 0;
    bool is_running = false;
  };
  struct Request {
    NameId operation = kNoName;
    KeyMap::Key key;
    Instant time;
    RecordId event{};
  };

  bool follow(const Record& record) override;
  bool follow_placer(const Record& record);
  bool follow_request(const Record& record);
  void change_members(const Record& record, NodeId shard, Membership membership, std::string_view cause);

  void draw(Canvas& canvas, RecordId now) const override;
  KeyMap key_map(RecordId now) const;
  void describe(Shape& shape, const Chunk& chunk) const;
  void draw_progress(Canvas& canvas, const KeyMap& map, RecordId now) const;
  void draw_shards(Canvas& canvas, const KeyMap& map, RecordId now) const;
  void draw_holdings(Canvas& canvas, const KeyMap& map, std::size_t shard) const;
  void draw_transfers(Canvas& canvas, const KeyMap& map) const;
  void draw_trace(Canvas& canvas, const KeyMap& map, Point from, const Request& request) const;

  std::optional<std::int64_t> position_of(std::int64_t key) const;
  std::size_t shard_count() const { return store_.nodes.size() / replicas_; }
  // Of any node of the shard; the last shard for a node of another group.
  std::size_t number_of(NodeId node) const {
    return std::min<std::size_t>((index(node) - index(store_.nodes.front())) / replicas_, shard_count() - 1);
  }
  NodeId node_of(std::size_t shard) const { return store_.nodes[shard * replicas_]; }
  Colour colour_of(NodeId node) const {
    return node == kNoNode ? Colour{Ink::hairline} : Colour{Ink::owner, static_cast<std::int64_t>(number_of(node))};
  }
  Box box_of(std::size_t shard) const;

  const GroupSpec& placer_;
  const GroupSpec& store_;
  const bool is_quorum_;
  const std::string_view placement_;
  const bool is_salted_;
  const std::size_t replicas_;  // nodes of one shard
  const sharding::Keyspace keyspace_;
  const std::string_view unit_;
  ChunkMap chunks_;
  std::vector<Timeline<Membership>> members_;          // by shard
  std::map<NodeId, Timeline<std::int64_t>> hot_keys_;  // 0: none
  Timeline<Rebalance> rebalance_;
  Timeline<Request> request_;
  std::map<std::int64_t, std::int64_t> key_in_chunk_;  // by position, so that a command can name a hashed chunk
};

ShardingDiagram::ShardingDiagram(const DiagramInput& input, const GroupSpec& placer, const GroupSpec& store)
    : RecordedDiagram(
          input,
          {sharding::kPlaced, sharding::kMoveOrdered, sharding::kMoveCancelled, sharding::kRangeSplit,
           sharding::kReshardingBegan, sharding::kReshardingEnded, sharding::kShardAdded, sharding::kShardDrained,
           sharding::kShardRemoved, sharding::kShardGivenUp, sharding::kKeyHot, sharding::kKeyCooled, sharding::kStored,
           quorum::kJoins, quorum::kLeaves, quorum::kChanged, calls::kAttempted},
          {RecordKind::invoked}),
      placer_(placer),
      store_(store),
      is_quorum_(&placer == &store),
      placement_(is_quorum_ ? "ring" : placer.values.form("placement").name),
      is_salted_(!is_quorum_ && placer.values.word("hash") == "seeded"),
      replicas_(is_quorum_
                    ? 1
                    : std::clamp<std::size_t>(static_cast<std::size_t>(replica_set_size(*store.kind, store.values)), 1,
                                              store.nodes.size())),
      keyspace_(is_quorum_ ? sharding::Keyspace{.pieces = 1} : keyspace_of(placer.values)),
      unit_(is_quorum_              ? "range"
            : placement_ == "slots" ? "slot"
                                    : "chunk"),
      chunks_(is_quorum_ ? TokenRing::kPositions : keyspace_.end()),
      members_(shard_count()) {
  for (std::int64_t piece = 1; piece < keyspace_.pieces; ++piece) chunks_.cut(keyspace_.piece(piece).from, {});
  const std::int64_t members = placer.values.has("members") ? placer.values.integer("members") : std::ssize(members_);
  for (std::size_t shard = 0; shard < members_.size(); ++shard)
    members_[shard].set({}, std::cmp_less(shard, members) ? Membership{"", true} : Membership{"spare"});
  if (is_quorum_ || is_salted_ || keyspace_.is_ordered) return;
  // 40 keys for each position miss one with a probability of e^-40.
  for (std::int64_t key = 1; std::ssize(key_in_chunk_) < keyspace_.end() && key <= 40 * keyspace_.end(); ++key) {
    const std::int64_t first_of_tag = (key - 1) * keyspace_.keys_per_tag + 1;
    key_in_chunk_.try_emplace(keyspace_.position(first_of_tag), first_of_tag);
  }
}

std::optional<std::int64_t> ShardingDiagram::position_of(std::int64_t key) const {
  if (is_salted_) return std::nullopt;
  return is_quorum_ ? static_cast<std::int64_t>(TokenRing::hash_of(key) >> 32) : keyspace_.position(key);
}

bool ShardingDiagram::follow(const Record& record) {
  if (record.kind != RecordKind::event) return false;
  if (record.name == calls::kAttempted.id() || record.name == sharding::kStored.id()) return follow_request(record);
  if (record.name == sharding::kKeyHot.id() || record.name == sharding::kKeyCooled.id()) {
    if (!contains(store_, record.node)) return false;
    hot_keys_[node_of(number_of(record.node))].set(record.id, record.name == sharding::kKeyHot.id() ? record.b : 0);
    return true;
  }
  return contains(placer_, record.node) && follow_placer(record);
}

// With a salted hash, only a shard's record of a write tells the position of a key.
bool ShardingDiagram::follow_request(const Record& record) {
  if (!request_.is_empty() && record.time - request_.latest().time < hold_time()) return false;
  if (record.name == sharding::kStored.id()) {
    if (!is_salted_ || !contains(store_, record.node)) return false;
    request_.set(record.id, {kNoName, {record.a, record.b}, record.time, record.id});
    return true;
  }
  const Invocation* invoked = contains(store_, record.peer) ? invocation(record.a) : nullptr;
  if (invoked == nullptr || invoked->name == store_operations::kCount.id() ||
      invoked->name == client_history::kCreate.id())
    return false;
  const std::optional<std::int64_t> position = position_of(invoked->key);
  if (position) request_.set(record.id, {invoked->name, {invoked->key, *position}, record.time, record.id});
  return position.has_value();
}

bool ShardingDiagram::follow_placer(const Record& record) {
  const auto is = [&](const DomainEvent& event) { return record.name == event.id(); };
  if (is(sharding::kPlaced)) {
    if (const std::int64_t moved = chunks_.place(record); moved > 0) rebalance_.change(record.id).moved += moved;
  } else if (is(sharding::kMoveOrdered)) {
    chunks_.begin_move(record);
    // A balancer or an admin command moves chunks after the latest change of members is complete.
    if (const Rebalance last = rebalance_.latest();
        !last.is_running && (last.began == RecordId{} || !last.cause.empty()))
      rebalance_.set(record.id, {.began = record.id});
  } else if (is(sharding::kMoveCancelled)) {
    chunks_.cancel_move(record);
  } else if (is(sharding::kRangeSplit)) {
    chunks_.cut(record.c, record.id);
  } else if (is(sharding::kReshardingBegan)) {
    Rebalance& rebalance = rebalance_.change(record.id);
    rebalance.planned = rebalance.moved + record.a;
    rebalance.is_running = true;
  } else if (is(sharding::kReshardingEnded)) {
    rebalance_.change(record.id).is_running = false;
  } else if (is(sharding::kShardAdded)) {
    change_members(record, record.peer, {"", true}, "was added");
  } else if (is(sharding::kShardDrained)) {
    change_members(record, record.peer, {"draining"}, "was told to drain");
  } else if (is(sharding::kShardGivenUp)) {
    change_members(record, record.peer, {"abandoned"}, "was abandoned");
  } else if (is(sharding::kShardRemoved)) {
    members_[number_of(record.peer)].set(record.id, {"removed"});
  } else if (is(quorum::kJoins) || is(quorum::kLeaves)) {
    change_members(record, record.node, {is(quorum::kJoins) ? "joining" : "leaving", true},
                   is(quorum::kJoins) ? "was added" : "was told to leave");
  } else if (is(quorum::kChanged)) {
    members_[number_of(record.node)].set(record.id, {record.b == 1 ? "" : "removed", record.b == 1});
    rebalance_.change(record.id).is_running = false;
  }
  return true;
}

void ShardingDiagram::change_members(const Record& record, NodeId shard, Membership membership,
                                     std::string_view cause) {
  members_[number_of(shard)].set(record.id, membership);
  rebalance_.set(record.id, {.began = record.id, .shard = shard, .cause = cause, .is_running = true});
}

KeyMap ShardingDiagram::key_map(RecordId now) const {
  KeyMap map{.chunks = chunks_.at(now, rebalance_.at(now).began),
             .is_ordered = keyspace_.is_ordered,
             .unit = unit_,
             .colour_of = [this](NodeId shard) { return colour_of(shard); },
             .name_of = [this](NodeId shard) { return name_of(shard); },
             .describe = [this](Shape& shape, const Chunk& chunk) { describe(shape, chunk); }};
  const std::int64_t step = keyspace_.is_ordered ? std::max<std::int64_t>(1, keyspace_.end() / kExampleKeys) : 1;
  for (std::int64_t key = 1; key <= kExampleKeys * step && key < 100; key += step)
    if (const std::optional<std::int64_t> position = position_of(key)) map.keys.push_back({key, *position});
  if (const Request request = request_.at(now); request.event != RecordId{}) map.traced = request.key;

  std::vector<std::size_t> members;
  for (std::size_t shard = 0; shard < members_.size(); ++shard)
    if (members_[shard].at(now).is_member) members.push_back(shard);
  if (placement_ == "modulo") map.modulus = std::ssize(members);
  if (placement_ != "ring" || is_quorum_ || is_salted_ || members.empty()) return map;
  const std::int64_t points = placer_.values.form("placement").arguments->integer("points");
  if (points * std::ssize(members) > kTokensMax) return map;
  std::vector<std::string> names;
  names.reserve(members.size());
  for (const std::size_t shard : members) names.push_back(fmt::format("shard-{}", shard + 1));  // as in placement.cpp
  const sharding::KetamaRing ring(names, std::vector<std::int64_t>(names.size(), points));
  for (const sharding::KetamaRing::Point& point : ring.points())
    map.tokens.push_back({std::ldexp(static_cast<double>(point.at), -32), node_of(members[point.node])});
  return map;
}

void ShardingDiagram::describe(Shape& shape, const Chunk& chunk) const {
  const std::int64_t base = keyspace_.is_ordered ? 1 : 0;
  const std::string_view noun = keyspace_.is_ordered ? "key" : is_quorum_ ? "token" : unit_;
  shape.tip = chunk.range.to - chunk.range.from == 1
                  ? fmt::format("{} owns {} {}", name_of(chunk.owner), noun, chunk.range.from + base)
                  : fmt::format("{} owns {}s {} to {}", name_of(chunk.owner), noun, chunk.range.from + base,
                                chunk.range.to - 1 + base);
  if (chunk.target != kNoNode) shape.tip += fmt::format(", moving to {}", name_of(chunk.target));
  shape.subject.node = chunk.owner;
  if (keyspace_.is_ordered) shape.subject = {"chunk", std::to_string(chunk.range.from + 1), chunk.owner};
  if (const auto key = key_in_chunk_.find(chunk.range.from); key != key_in_chunk_.end())
    shape.subject = {"chunk", std::to_string(key->second), chunk.owner};
}

void ShardingDiagram::draw(Canvas& canvas, RecordId now) const {
  const KeyMap map = key_map(now);
  const bool is_bar = placement_ == "ranges" || placement_ == "slots";
  if (is_quorum_ && replicates_by_zone(store_))
    canvas.title("Token ring: a key's replicas are the next nodes clockwise in each zone");
  else if (is_quorum_)
    canvas.title(fmt::format("Token ring: a key is stored on the next {} clockwise",
                             counted(store_.values.integer("replication_factor"), "node")));
  else if (placement_ == "ring")
    canvas.title(fmt::format("Hash ring of {}: a key belongs to the next shard clockwise",
                             counted(std::ssize(map.chunks), unit_)));
  else if (placement_ == "modulo")
    canvas.title(fmt::format("Modulo hashing: chunk number mod {} selects the shard", map.modulus));
  else if (is_bar)
    canvas.title(map.is_ordered ? "Range sharding: each shard owns ranges of adjacent keys"
                                : "Hash slots: a key is hashed to a slot, and each slot has one owner");
  else
    canvas.title(fmt::format("Placement by {} hashing: each chunk of keys has one owner", placement_));
  draw_progress(canvas, map, now);
  const Point traced = (placement_ == "ring" ? draw_ring : is_bar ? draw_range_bar : draw_chunk_table)(canvas, map);
  draw_shards(canvas, map, now);
  draw_transfers(canvas, map);
  if (map.traced) draw_trace(canvas, map, traced, request_.at(now));
}

void ShardingDiagram::draw_progress(Canvas& canvas, const KeyMap& map, RecordId now) const {
  const Rebalance rebalance = rebalance_.at(now);
  const std::int64_t all = std::ssize(map.chunks);
  std::string text = fmt::format("No {} has moved", unit_);
  if (rebalance.is_running && rebalance.planned > 0)
    text = fmt::format("rebalancing, {} of {} moved so far", rebalance.moved, counted(rebalance.planned, unit_));
  else if (rebalance.is_running || (rebalance.began != RecordId{} && rebalance.cause.empty()))
    text = fmt::format("{}, {} moved so far", rebalance.cause.empty() ? "Rebalancing" : "rebalancing",
                       counted(rebalance.moved, unit_));
  else if (rebalance.began != RecordId{})
    text = fmt::format("rebalancing moved {} of all {}", rebalance.moved, counted(all, unit_));
  if (!rebalance.cause.empty()) text = fmt::format("{} {}: {}", name_of(rebalance.shard), rebalance.cause, text);
  canvas.statement({0, kTop - 4, kWidth}, text, rebalance.began == RecordId{} ? Ink::quiet : Ink::text);
}

Box ShardingDiagram::box_of(std::size_t shard) const {
  const std::size_t count = shard_count();
  if (count <= kShardRowsMax) return row_of(kShardArea, shard, count, 68, count <= 6 ? 6 : 2);
  const auto columns = static_cast<std::size_t>(std::ceil(std::sqrt(static_cast<double>(count) / 2)));
  Box box = row_of(kShardArea, shard / columns, (count + columns - 1) / columns, 30, 1);
  box.width = (kWidth - kShardArea.x) / static_cast<double>(columns) - 1;
  box.x += (box.width + 1) * static_cast<double>(shard % columns);
  return box;
}

void ShardingDiagram::draw_shards(Canvas& canvas, const KeyMap& map, RecordId now) const {
  std::vector<std::int64_t> held(shard_count()), formerly(shard_count());
  for (const Chunk& chunk : map.chunks) {
    if (chunk.owner == kNoNode) continue;
    const std::int64_t amount = is_quorum_ ? chunk.range.to - chunk.range.from : 1;
    held[number_of(chunk.owner)] += amount;
    formerly[number_of(chunk.former)] += amount;
  }
  // Token ranges differ in length, so their number says little.
  const auto percent = [&](std::int64_t positions) {
    return fmt::format("{}%", (100 * positions + chunks_.end() / 2) / chunks_.end());
  };
  for (std::size_t shard = 0; shard < shard_count(); ++shard) {
    const NodeId node = node_of(shard);
    const Membership membership = members_[shard].at(now);
    std::string condition = condition_of(std::span(store_.nodes).subspan(shard * replicas_, replicas_), now);
    if (const std::int64_t hot = value_at(hot_keys_, node, now); condition.empty() && hot != 0)
      condition = fmt::format("hot key {}", hot);
    const bool is_vacant = !membership.is_member && held[shard] == 0;
    std::string text = is_vacant    ? std::string(membership.word)
                       : is_quorum_ ? percent(held[shard])
                                    : counted(held[shard], unit_);
    if (held[shard] != formerly[shard] && condition.empty())
      text += fmt::format(" (was {})", is_quorum_ ? percent(formerly[shard]) : std::to_string(formerly[shard]));
    const std::string state = !condition.empty() || is_vacant ? condition : std::string(membership.word);
    const std::string whole = fmt::format("{}: {}{}{}", name_of(node), state, state.empty() ? "" : ", ", text);

    const Box box = box_of(shard);
    const bool is_tile = shard_count() > kShardRowsMax;
    const Colour colour = colour_of(node);
    Shape& frame = canvas.cell(box,
                               is_vacant ? Colour{}
                               : is_tile ? colour
                                         : tint(Ink::owner, colour.index),
                               !condition.empty() ? Colour{Ink::refusing}
                               : is_vacant        ? Colour{Ink::quiet}
                                                  : colour);
    frame.stroke_width = condition.empty() ? 1.5 : 3;
    frame.is_dashed = is_vacant;
    frame.tip = whole;
    frame.subject = {"shard", name_of(node), node};
    if (is_tile && box.height >= 14) frame.text = std::to_string(shard + 1);
    if (is_tile) continue;
    canvas.statement(box.height < 2 * kLine ? box : box.line(0), whole,
                     !condition.empty() ? Ink::refusing
                     : is_vacant        ? Ink::quiet
                                        : Ink::text);
    if (box.height >= 2 * kLine && held[shard] > 0) draw_holdings(canvas, map, shard);
  }
}

// The shard's chunks one by one, or else its share of the key space as a bar.
void ShardingDiagram::draw_holdings(Canvas& canvas, const KeyMap& map, std::size_t shard) const {
  const Box box = box_of(shard);
  const Box strip{box.x + 6, box.y + kLine + 5, box.width - 12, std::min(26.0, box.height - kLine - 10)};
  std::vector<std::size_t> own;
  std::int64_t positions = 0;
  for (std::size_t n = 0; n < map.chunks.size(); ++n) {
    if (map.chunks[n].owner != node_of(shard)) continue;
    own.push_back(n);
    positions += map.chunks[n].range.to - map.chunks[n].range.from;
  }
  if (map.chunks.size() > kNumberedChunks) {
    const double share = static_cast<double>(positions) / static_cast<double>(chunks_.end());
    canvas.cell({strip.x, strip.y, std::ceil(strip.width * share), strip.height}, colour_of(node_of(shard)));
    return;
  }
  const double pitch = std::min(28.0, strip.width / static_cast<double>(own.size()));
  for (std::size_t place = 0; place < own.size(); ++place) {
    const Chunk& chunk = map.chunks[own[place]];
    const bool is_leaving = chunk.target != kNoNode;
    Shape& shape = canvas.cell({strip.x + pitch * static_cast<double>(place), strip.y, pitch - 3, strip.height},
                               is_leaving ? Colour{} : colour_of(chunk.owner),
                               is_leaving || chunk.former != chunk.owner ? Colour{Ink::text} : Colour{},
                               pitch >= 20 && strip.height >= 14 ? std::to_string(own[place]) : "");
    shape.is_dashed = is_leaving;
    shape.stroke_width = is_leaving ? 1 : 2;
    describe(shape, chunk);
  }
}

// One arrow for each pair of shards. A migration that never completes stays at its source.
void ShardingDiagram::draw_transfers(Canvas& canvas, const KeyMap& map) const {
  std::map<std::pair<std::size_t, std::size_t>, std::vector<std::size_t>> transfers;
  for (std::size_t n = 0; n < map.chunks.size(); ++n)
    if (const Chunk& chunk = map.chunks[n];
        chunk.target != kNoNode && chunk.owner != kNoNode && chunk.target != chunk.owner)
      transfers[{number_of(chunk.owner), number_of(chunk.target)}].push_back(n);
  std::size_t drawn = 0;
  for (const auto& [shards, moving] : transfers) {
    if (drawn == kTransfersMax) break;
    const Box source = box_of(shards.first), target = box_of(shards.second);
    const double lane = kWidth - 14 - 2 * static_cast<double>(drawn++);
    const bool has_lane = shard_count() <= kShardRowsMax;
    const Point from = has_lane ? Point{lane, source.centre().y} : source.centre();
    const Point to = has_lane ? Point{lane, target.centre().y} : target.centre();
    canvas.arrow(has_lane ? std::vector{source.right_middle(), from, to, target.right_middle()} : std::vector{from, to},
                 {Ink::text});
    const Chunk& chunk = map.chunks[moving.front()];
    const bool is_numbered = moving.size() == 1 && map.chunks.size() <= kNumberedChunks;
    Shape& shape = canvas.marker(from, Symbol::square, 12, colour_of(chunk.owner));
    shape.stroke = {Ink::text};
    shape.text = is_numbered         ? std::to_string(moving.front())
                 : moving.size() > 1 ? fmt::format("×{}", moving.size())
                                     : "";
    shape.tip = fmt::format("{} moving from {} to {}",
                            is_numbered ? fmt::format("Chunk {}", moving.front()) : counted(std::ssize(moving), unit_),
                            name_of(chunk.owner), name_of(chunk.target));
    if (chunk.arrives != Instant::max() && chunk.departs < chunk.arrives)
      shape.motion = Motion{chunk.departs, chunk.arrives, {to.x - from.x, to.y - from.y}};
    canvas.say(shape.tip);
  }
}

void ShardingDiagram::draw_trace(Canvas& canvas, const KeyMap& map, Point from, const Request& request) const {
  const std::size_t first = chunk_index(map.chunks, request.key.position);
  // With replicas by zone, only the owner of the token is traced.
  const std::size_t copies = is_quorum_ && !replicates_by_zone(store_)
                                 ? static_cast<std::size_t>(store_.values.integer("replication_factor"))
                                 : 1;
  std::set<NodeId> seen;
  std::vector<std::string> owners;
  for (std::size_t step = 0; step < map.chunks.size() && owners.size() < copies; ++step) {
    const NodeId owner = map.chunks[(first + step) % map.chunks.size()].owner;
    if (owner == kNoNode || !seen.insert(owner).second) continue;
    owners.push_back(name_of(owner));
    const Point to = box_of(number_of(owner)).left_middle();
    // The arrow begins at the edge of the key's disc.
    const double part = placement_ == "modulo" ? 0 : 11 / std::max(11.0, std::hypot(to.x - from.x, to.y - from.y));
    canvas.arrow({{from.x + (to.x - from.x) * part, from.y + (to.y - from.y) * part}, to}, {Ink::text}, 1.5);
  }
  const std::string text = fmt::format(
      "Request: {} key {} → {} {} → {}", request.operation == kNoName ? "write" : file().name(request.operation),
      request.key.key, is_quorum_ ? "token" : unit_,
      is_quorum_ ? request.key.position : static_cast<std::int64_t>(first), fmt::join(owners, ", "));
  canvas.statement({0, kBottom - kLine, kWidth}, text).event = request.event;
}

}  // namespace

std::vector<NamedDiagram> sharding_diagrams(const DiagramInput& input) {
  std::vector<NamedDiagram> made;
  for (const GroupSpec& group : input.system->groups()) {
    const GroupSpec* store = is_kind(group, "shard-directory") ? input.system->linked(group.values, "shards")
                             : is_kind(group, "quorum-store")  ? &group
                                                               : nullptr;
    if (store != nullptr && !store->nodes.empty())
      made.push_back({store->name, std::make_unique<ShardingDiagram>(input, group, *store)});
  }
  return made;
}

}  // namespace orrery::picture::diagrams
