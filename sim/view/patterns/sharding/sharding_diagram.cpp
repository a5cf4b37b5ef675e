// A sharded store: its key space beside its shards, a request traced from key to owner, and chunks that migrate.
#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "patterns/sharding/bucket_functions.h"
#include "view/patterns/diagrams/recorded_diagram.h"
#include "view/patterns/sharding/key_map.h"

namespace orrery::picture::diagrams {

namespace {

constexpr Box kShardArea{362, kKeyMapArea.y, 240, kKeyMapArea.height};
constexpr std::size_t kShardRowsMax = 13, kTransfersMax = 6;
constexpr std::int64_t kExampleKeys = 12, kTokensMax = 64;

bool replicates_by_zone(const GroupSpec& quorum_store) { return quorum_store.values.word("replication") != "none"; }

class ShardingDiagram final : public RecordedDiagram {
 public:
  // `placer` is a shard directory, or a quorum store, which places its own keys.
  ShardingDiagram(const DiagramInput& input, const GroupSpec& placer, const GroupSpec& store)
      : RecordedDiagram(input, ShardModel::events(), {RecordKind::invoked}),
        model_(input.file, placer, store, input.run_for) {}

 private:
  using Request = ShardModel::Request;

  bool follow(const Record& record) override { return model_.follow(record); }
  void draw(Canvas& canvas, RecordId now) const override;
  KeyMap key_map(RecordId now) const;
  void describe(Shape& shape, const Chunk& chunk) const;
  void draw_progress(Canvas& canvas, const KeyMap& map, RecordId now) const;
  void draw_shards(Canvas& canvas, const KeyMap& map, RecordId now) const;
  void draw_holdings(Canvas& canvas, const KeyMap& map, std::size_t shard) const;
  void draw_transfers(Canvas& canvas, const KeyMap& map) const;
  // Returns it in words.
  std::string draw_trace(Canvas& canvas, const KeyMap& map, Point from, const Request& request) const;

  Box box_of(std::size_t shard) const;

  ShardModel model_;
};

KeyMap ShardingDiagram::key_map(RecordId now) const {
  KeyMap map{.chunks = model_.chunks(now),
             .is_ordered = model_.keyspace.is_ordered,
             .unit = model_.unit,
             .colour_of = [this](NodeId shard) { return model_.colour_of(shard); },
             .name_of = [this](NodeId shard) { return name_of(shard); },
             .describe = [this](Shape& shape, const Chunk& chunk) { describe(shape, chunk); }};
  // The first key in each part of the key space: the hashes of the first twelve keys happen to cluster.
  std::set<std::int64_t> parts;
  for (std::int64_t key = 1; key < 100; ++key)
    if (const auto position = model_.position_of(key);
        position && parts.insert(*position * kExampleKeys / model_.end).second)
      map.keys.push_back({key, *position});
  if (const Request request = model_.request(now); request.sent.id != RecordId{}) map.traced = request.key;

  std::vector<std::size_t> members;
  for (std::size_t shard = 0; shard < model_.shard_count(); ++shard)
    if (model_.membership(shard, now).is_member) members.push_back(shard);
  if (model_.placement == "modulo") map.modulus = std::ssize(members);
  if (model_.placement != "ring" || model_.is_quorum || model_.is_salted || members.empty()) return map;
  const std::int64_t points = model_.placer.values.form("placement").arguments->integer("points");
  if (points * std::ssize(members) > kTokensMax) return map;
  std::vector<std::string> names;
  names.reserve(members.size());
  for (const std::size_t shard : members) names.push_back(fmt::format("shard-{}", shard + 1));  // as in placement.cpp
  const sharding::KetamaRing ring(names, std::vector<std::int64_t>(names.size(), points));
  for (const sharding::KetamaRing::Point& point : ring.points())
    map.tokens.push_back({std::ldexp(static_cast<double>(point.at), -32), model_.node_of(members[point.node])});
  return map;
}

void ShardingDiagram::describe(Shape& shape, const Chunk& chunk) const {
  shape.tip = model_.tip_of(chunk);
  shape.subject = model_.subject_of(chunk);
}

void ShardingDiagram::draw(Canvas& canvas, RecordId now) const {
  const KeyMap map = key_map(now);
  const bool is_bar = model_.placement == "ranges" || model_.placement == "slots";
  if (model_.is_quorum && replicates_by_zone(model_.store))
    canvas.title("Token ring: a key's replicas are the next nodes clockwise in each zone");
  else if (model_.is_quorum)
    canvas.title(fmt::format("Token ring: a key is stored on the next {} clockwise",
                             counted(model_.store.values.integer("replication_factor"), "node")));
  else if (model_.placement == "ring")
    canvas.title(fmt::format("Hash ring of {}: a key belongs to the next shard clockwise",
                             counted(std::ssize(map.chunks), model_.unit)));
  else if (model_.placement == "modulo")
    canvas.title(fmt::format("Modulo hashing: chunk number mod {} selects the shard", map.modulus));
  else if (is_bar)
    canvas.title(map.is_ordered
                     ? "Range sharding: each shard owns ranges of adjacent keys"
                     : fmt::format("Hash slots: a key is hashed to a {0}, and each {0} has one owner", model_.unit));
  else
    canvas.title(fmt::format("Placement by {} hashing: each chunk of keys has one owner", model_.placement));
  draw_progress(canvas, map, now);
  const bool is_ring = model_.placement == "ring";
  // The arrow passes beneath the ring and its keys.
  const Request request = model_.request(now);
  std::string trace = map.traced && is_ring ? draw_trace(canvas, map, point_on_ring(map, *map.traced), request) : "";
  const Point traced = (is_ring ? draw_ring : is_bar ? draw_range_bar : draw_chunk_table)(canvas, map);
  draw_shards(canvas, map, now);
  draw_transfers(canvas, map);
  if (map.traced && !is_ring) trace = draw_trace(canvas, map, traced, request);
  if (map.traced) canvas.statement({0, kBottom - kLine, kWidth}, trace).event = request.sent.id;
}

void ShardingDiagram::draw_progress(Canvas& canvas, const KeyMap& map, RecordId now) const {
  const ShardModel::Rebalance rebalance = model_.rebalance(now);
  const std::int64_t all = std::ssize(map.chunks);
  std::string text = fmt::format("No {} has moved", model_.unit);
  if (rebalance.is_running && rebalance.planned > 0)
    text = fmt::format("rebalancing, {} of {} moved so far", rebalance.moved, counted(rebalance.planned, model_.unit));
  else if (rebalance.is_running || (rebalance.began != RecordId{} && rebalance.cause.empty()))
    text = fmt::format("{}, {} moved so far", rebalance.cause.empty() ? "Rebalancing" : "rebalancing",
                       counted(rebalance.moved, model_.unit));
  else if (rebalance.began != RecordId{})
    text = fmt::format("rebalancing moved {} of all {}", rebalance.moved, counted(all, model_.unit));
  if (!rebalance.cause.empty()) text = fmt::format("{} {}: {}", name_of(rebalance.shard), rebalance.cause, text);
  canvas.statement({0, kTop - 4, kWidth}, text, rebalance.began == RecordId{} ? Ink::quiet : Ink::text);
}

Box ShardingDiagram::box_of(std::size_t shard) const {
  const std::size_t count = model_.shard_count();
  if (count <= kShardRowsMax) return row_of(kShardArea, shard, count, 68, count <= 6 ? 6 : 2);
  const auto columns = static_cast<std::size_t>(std::ceil(std::sqrt(static_cast<double>(count) / 2)));
  Box box = row_of(kShardArea, shard / columns, (count + columns - 1) / columns, 30, 1);
  box.width = (kWidth - kShardArea.x) / static_cast<double>(columns) - 1;
  box.x += (box.width + 1) * static_cast<double>(shard % columns);
  return box;
}

void ShardingDiagram::draw_shards(Canvas& canvas, const KeyMap& map, RecordId now) const {
  const std::vector<ShardModel::Holding> held = model_.holdings(map.chunks);
  for (std::size_t shard = 0; shard < model_.shard_count(); ++shard) {
    const NodeId node = model_.node_of(shard);
    const ShardModel::Membership membership = model_.membership(shard, now);
    std::string condition = condition_of(model_.nodes_of(shard), now);
    if (const view::HotSpot* hot = model_.hot_key(shard, now); condition.empty() && hot != nullptr)
      condition = fmt::format("hot key {}", hot->key);
    const bool is_vacant = !membership.is_member && held[shard].now == 0;
    std::string text = is_vacant          ? std::string(membership.word)
                       : model_.is_quorum ? model_.percent(held[shard].now)
                                          : counted(held[shard].now, model_.unit);
    if (held[shard].now != held[shard].before && condition.empty())
      text += fmt::format(" (was {})",
                          model_.is_quorum ? model_.percent(held[shard].before) : std::to_string(held[shard].before));
    const std::string state = !condition.empty() || is_vacant ? condition : std::string(membership.word);
    const std::string whole = fmt::format("{}: {}{}{}", name_of(node), state, state.empty() ? "" : ", ", text);

    const Box box = box_of(shard);
    const bool is_tile = model_.shard_count() > kShardRowsMax;
    const Colour colour = model_.colour_of(node);
    Shape& frame = canvas.cell(box,
                               is_vacant ? Colour{}
                               : is_tile ? colour
                                         : Colour{Ink::owner, colour.index, 0.12},
                               !condition.empty() ? Colour{Ink::refusing}
                               : is_vacant        ? Colour{Ink::quiet}
                                                  : colour);
    frame.stroke_width = condition.empty() ? 1 : 2;
    frame.is_dashed = is_vacant;
    frame.tip = whole;
    frame.subject = {"shard", name_of(node), node};
    if (is_tile && box.height >= 14) frame.text = std::to_string(shard + 1);
    if (is_tile) continue;
    canvas.statement(box.height < 2 * kLine ? Box{box.x + 4, box.y, box.width - 4, box.height} : box.line(0), whole,
                     !condition.empty() ? Ink::refusing
                     : is_vacant        ? Ink::quiet
                                        : Ink::text);
    if (box.height >= 2 * kLine && held[shard].now > 0) draw_holdings(canvas, map, shard);
  }
}

// The shard's chunks one by one, or else its share of the key space as a bar.
void ShardingDiagram::draw_holdings(Canvas& canvas, const KeyMap& map, std::size_t shard) const {
  const Box box = box_of(shard);
  const Box strip{box.x + 6, box.y + kLine + 5, box.width - 12, std::min(26.0, box.height - kLine - 10)};
  std::vector<std::size_t> own;
  std::int64_t positions = 0;
  for (std::size_t n = 0; n < map.chunks.size(); ++n) {
    if (map.chunks[n].owner != model_.node_of(shard)) continue;
    own.push_back(n);
    positions += map.chunks[n].range.to - map.chunks[n].range.from;
  }
  if (map.chunks.size() > kNumberedChunks) {
    const double share = static_cast<double>(positions) / static_cast<double>(model_.end);
    canvas.cell({strip.x, strip.y, std::ceil(strip.width * share), strip.height},
                model_.colour_of(model_.node_of(shard)));
    return;
  }
  const double pitch = std::min(28.0, strip.width / static_cast<double>(own.size()));
  for (std::size_t place = 0; place < own.size(); ++place) {
    const Chunk& chunk = map.chunks[own[place]];
    const bool is_leaving = chunk.target != kNoNode;
    Shape& shape = canvas.cell({strip.x + pitch * static_cast<double>(place), strip.y, pitch - 3, strip.height},
                               is_leaving ? Colour{} : model_.colour_of(chunk.owner),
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
      transfers[{model_.number_of(chunk.owner), model_.number_of(chunk.target)}].push_back(n);
  std::size_t drawn = 0;
  for (const auto& [shards, moving] : transfers) {
    if (drawn == kTransfersMax) break;
    const Box source = box_of(shards.first), target = box_of(shards.second);
    const double lane = kWidth - 14 - 2 * static_cast<double>(drawn++);
    const bool has_lane = model_.shard_count() <= kShardRowsMax;
    const Point from = has_lane ? Point{lane, source.centre().y} : source.centre();
    const Point to = has_lane ? Point{lane, target.centre().y} : target.centre();
    canvas.arrow(has_lane ? std::vector{source.right_middle(), from, to, target.right_middle()} : std::vector{from, to},
                 {Ink::quiet}, transfers.size() > 2 ? 1 : 2);
    const Chunk& chunk = map.chunks[moving.front()];
    const bool is_numbered = moving.size() == 1 && map.chunks.size() <= kNumberedChunks;
    Shape& shape =
        canvas.marker(from, Symbol::square, is_numbered || moving.size() > 1 ? 12 : 4, model_.colour_of(chunk.owner));
    shape.stroke = {Ink::text};
    shape.text = is_numbered         ? std::to_string(moving.front())
                 : moving.size() > 1 ? fmt::format("×{}", moving.size())
                                     : "";
    shape.tip =
        fmt::format("{} moving from {} to {}",
                    is_numbered ? fmt::format("Chunk {}", moving.front()) : counted(std::ssize(moving), model_.unit),
                    name_of(chunk.owner), name_of(chunk.target));
    if (chunk.arrives != Instant::max() && chunk.departs < chunk.arrives)
      shape.motion = Motion{chunk.departs, chunk.arrives, {to.x - from.x, to.y - from.y}};
    canvas.say(shape.tip);
  }
}

std::string ShardingDiagram::draw_trace(Canvas& canvas, const KeyMap& map, Point from, const Request& request) const {
  const std::size_t first = chunk_index(map.chunks, request.key.position);
  // With replicas by zone, only the owner of the token is traced.
  const std::size_t copies = model_.is_quorum && !replicates_by_zone(model_.store)
                                 ? static_cast<std::size_t>(model_.store.values.integer("replication_factor"))
                                 : 1;
  std::set<NodeId> seen;
  std::vector<std::string> owners;
  for (std::size_t step = 0; step < map.chunks.size() && owners.size() < copies; ++step) {
    const NodeId owner = map.chunks[(first + step) % map.chunks.size()].owner;
    if (owner == kNoNode || !seen.insert(owner).second) continue;
    owners.push_back(name_of(owner));
    const Point to = box_of(model_.number_of(owner)).left_middle();
    // The arrow begins at the edge of the key's disc.
    const double part =
        model_.placement == "modulo" ? 0 : 13 / std::max(13.0, std::hypot(to.x - from.x, to.y - from.y));
    canvas.arrow({{from.x + (to.x - from.x) * part, from.y + (to.y - from.y) * part}, to}, {Ink::quiet}, 1.5)
        .is_dashed = true;
  }
  return fmt::format(
      "Request: {} key {} → {} {} → {}", request.operation == kNoName ? "write" : file().name(request.operation),
      request.key.key, model_.is_quorum ? "token" : model_.unit,
      model_.is_quorum ? request.key.position : static_cast<std::int64_t>(first), fmt::join(owners, ", "));
}

}  // namespace

std::vector<NamedDiagram> sharding_diagrams(const DiagramInput& input) {
  std::vector<NamedDiagram> made;
  for (const GroupSpec& group : input.system->groups()) {
    if (const GroupSpec* store = ShardModel::store_of(group))
      made.push_back({store->name, std::make_unique<ShardingDiagram>(input, group, *store)});
  }
  return made;
}

}  // namespace orrery::picture::diagrams
