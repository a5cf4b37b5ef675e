// Why a shard is slow or an answer wrong: skewed requests, data beyond memory, orphans, and the routers' maps.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/text/percent.h"
#include "parts/calls/call_events.h"
#include "parts/sharding/sharding_events.h"
#include "view/patterns/sharding/shard_scene.h"

namespace orrery::scene::replicas {

namespace {

void add_hot_spots(const ShardScene& scene) {
  const ShardModel& model = scene.model;
  const std::vector<double> shares = model.request_shares(scene.now, scene.frame.time);
  for (std::size_t shard = 0; shard < shares.size(); ++shard) {
    const NodeId node = scene.server_of(shard);
    const view::HotSpot* key = model.hot_key(shard, scene.now);
    if (key != nullptr &&
        model.number_of(scene.chunks[picture::chunk_index(scene.chunks, key->position)].owner) != shard)
      key = nullptr;
    const double usual = ratio(scene.held[shard].now, std::ssize(scene.chunks));
    if (!scene.state(node).up || shares[shard] <= (key != nullptr ? usual : std::max(0.5, usual + 0.3))) continue;
    const std::string load = phrase::percent(shares[shard]) + " of the requests";
    if (model.replicas == 1)
      scene.set_state(node, {key != nullptr ? fmt::format("hot key {}", key->key) : "hot spot", Ink::refusing});
    scene.card(node).parts.push_back({Part::Type::gauge, {load, Ink::refusing}, std::min(1.0, shares[shard])});
    scene.say(Rank::fault, fmt::format("{} gets {}{}", scene.name(node), load,
                                       key != nullptr              ? fmt::format(", because key {} is hot", key->key)
                                       : model.keyspace.is_ordered ? ", because the keys in use lie in its range"
                                                                   : ""));
  }
}

void add_queues(const ShardScene& scene) {
  constexpr std::int64_t kLongQueue = 8;
  std::vector<NodeId> saturated;
  std::int64_t total = 0;
  bool is_copying = false;
  for (const NodeId node : scene.group.nodes) {
    const std::int64_t waiting = scene.field(node, sharding::kWaiting);
    if (waiting == 0) continue;
    scene.card(node).parts.push_back(
        {Part::Type::queue,
         {fmt::format("{} waiting", waiting), waiting < kLongQueue ? Ink::quiet : Ink::slow},
         static_cast<double>(waiting)});
    if (waiting < kLongQueue || !scene.is_running(node)) continue;
    saturated.push_back(node);
    total += waiting;
    is_copying = is_copying || scene.field(node, sharding::kMoving) != sharding::kSteady.value();
  }
  if (saturated.empty()) return;
  if (is_copying)
    scene.say(Rank::transition, fmt::format("{} requests queue at {} during the copy", total, scene.names(saturated)));
  else
    scene.say(Rank::steady, fmt::format("{} {} saturated, with {} requests waiting", scene.names(saturated),
                                        saturated.size() == 1 ? "is" : "are", total));
}

// Of the router's requests, if the shards lie in several zones.
std::optional<double> remote_share(const ShardScene& scene, const GroupSpec& router) {
  const auto zone = [&](NodeId node) -> const auto& { return scene.zones[index(node)]; };
  if (std::ranges::all_of(scene.group.nodes,
                          [&](NodeId node) { return zone(node) == zone(scene.group.nodes.front()); }))
    return std::nullopt;
  double all = 0, remote = 0;
  for (const Traffic& traffic : scene.content.traffic) {
    if (!contains(router, traffic.from) || !contains(scene.group, traffic.to)) continue;
    all += traffic.rate;
    if (zone(traffic.from) != zone(traffic.to)) remote += traffic.rate;
  }
  return all > 0 ? std::optional(remote / all) : std::nullopt;
}

// Shards do not record their size, so this is their measured share of the initial data.
void add_memory(const ShardScene& scene) {
  const ShardModel& model = scene.model;
  const Bytes memory = model.store.values.size("memory"), data = model.keyspace.size_of({0, model.end});
  const bool compacts = model.store.values.boolean("compacts");
  std::vector<NodeId> full;
  bool is_fragmented = false;
  for (const NodeId node : model.space().shards()) {
    Bytes live = 0, used = 0;
    for (const auto& [time, positions] : model.space().heldBy(node)) {
      if (time > scene.frame.time) break;
      live = std::llround(static_cast<double>(data) * ratio(positions, model.end));
      used = compacts ? live : std::max(used, live);
    }
    if (used == 0 || !scene.state(node).up) continue;
    std::vector<Part>& parts = scene.card(node).parts;
    parts.insert(parts.begin() + 1,
                 Part{Part::Type::gauge,
                      {fmt::format("{} of memory{}", rounded_percent(ratio(used, memory)),
                                   used > live ? fmt::format(", {} in holes", bytes_text(used - live)) : ""),
                       used > memory ? Ink::refusing : Ink::quiet},
                      std::min(1.0, ratio(used, memory))});
    if (used > memory) full.push_back(node);
    is_fragmented = is_fragmented || (used > memory && live <= memory);
  }
  if (!full.empty())
    scene.say(Rank::fault, fmt::format("Reads on {} {}", scene.names(full),
                                       is_fragmented ? "still go to disk: moved data left holes and freed no memory"
                                                     : "go to disk: the data exceeds the memory"));
}

// Orphans matter only to a query that counts records.
void add_orphans(const ShardScene& scene, std::int64_t last_count) {
  const ParameterValues& values = scene.group.values;
  const Duration kept = values.duration("delete_after");
  std::map<NodeId, std::int64_t> orphans;
  for (const Chunk& chunk : scene.chunks)
    if (chunk.former != chunk.owner && scene.frame.time - chunk.placed < kept) ++orphans[chunk.former];
  const bool are_counted = values.word("counts") == "held";
  for (const auto& [node, chunks] : orphans)
    scene.note(node, counted(chunks, "orphaned chunk"), are_counted ? Ink::refusing : Ink::text);
  const std::string_view reason =
      are_counted ? ", while moved records still lie on their old shard too" : ", without the orphaned copies";
  scene.say(are_counted && !orphans.empty() ? Rank::failing : Rank::steady,
            fmt::format("The last count was {}{}", last_count, orphans.empty() ? " records" : reason));
}

std::vector<Part> request_parts(const ShardScene& scene, const GroupSpec& router) {
  const ShardModel& model = scene.model;
  std::vector<Part> parts;
  if (const auto query = sharding::kCounted.in(scene.latest({sharding::kCounted}, router.nodes))) {
    parts.push_back({.label = {fmt::format("last count: {}", query->count), Ink::text}});
    if (is_kind(scene.group, "shard") && !scene.is_redis() && &router == scene.routers.front())
      add_orphans(scene, query->count);
    return parts;
  }
  if (const std::optional<double> remote = remote_share(scene, router)) {
    scene.say(Rank::routine,
              fmt::format("{} sends {} of its requests to another zone", router.name, phrase::percent(*remote)));
    return {Part{Part::Type::gauge, {phrase::percent(*remote) + " leave its zone", Ink::text}, *remote}};
  }
  const ShardModel::Request request = model.request(scene.now);
  if (!contains(router, request.sent.node)) return parts;
  const std::string_view operation = scene.file.name(request.operation);
  if (request.asked.size() > 1) {
    parts.push_back({.label = {fmt::format("{} → {} shards", operation, request.asked.size()), Ink::text}});
    scene.say(Rank::steady,
              fmt::format("One {} asks {} shards and waits for the slowest", operation, request.asked.size()));
  } else if (scene.file.head().patterns.size() < kComposedPatterns) {
    parts.push_back({.label = {fmt::format("key {} → {} {} → {}", request.key.key, model.unit,
                                           picture::chunk_index(scene.chunks, request.key.position),
                                           scene.name(calls::kAttempted.of(request.sent).next))}});
  }
  return parts;
}

void add_routers(const ShardScene& scene, const GroupSpec& router) {
  // Redis nodes number their own epochs.
  const std::int64_t epoch =
      scene.is_redis() ? 0 : sharding::kPlaced.of(scene.latest({sharding::kPlaced}, scene.model.placer.nodes)).epoch;
  Card summary{.parts = request_parts(scene, router)};
  const bool is_claimed = scene.claimed == "misrouted";
  const std::int64_t redirects = scene.count(sharding::kMisrouted, scene.group.nodes);
  if (redirects > 0 && scene.routers.size() == 1) summary.parts.push_back({.label = {counted(redirects, "redirect")}});
  const Ink ink = is_claimed ? Ink::undecided : Ink::quiet;
  std::int64_t stale = 0;
  for (const NodeId node : router.nodes) {
    if (!scene.state(node).up) continue;
    const std::int64_t known = scene.field(node, sharding::kMapEpoch);
    // A stale map is routine, unless the scenario is about it.
    const bool is_stale = known > 0 && known < epoch && (is_claimed || !scene.content.is_sparse);
    stale += is_stale ? 1 : 0;
    scene.set_state(node, is_stale ? Text{"stale map", ink} : Text{});
    if (router.nodes.size() == 1 && !summary.parts.empty()) scene.set_parts(node, summary.parts);
    if (is_claimed)
      scene.note(node, fmt::format("map v{}{}", known, is_stale ? fmt::format(", lacks v{}", epoch) : ""), Ink::text);
  }
  if (is_claimed && redirects > 0 && scene.routers.size() == 1)
    scene.content.links.push_back({router.name, scene.group.name, {counted(redirects, "redirect"), Ink::undecided}});
  if (stale > 0) summary.state = {counted(stale, "stale map"), ink};
  if (is_claimed)
    scene.say(redirects > 0 ? Rank::transition : Rank::steady,
              redirects > 0 ? fmt::format("Stale maps sent {} to a chunk's former shard, which redirected them",
                                          counted(redirects, "call"))
                            : "Each router routes by its own copy of the shard map");
  scene.set_summary(router, std::move(summary));
}

}  // namespace

void add_shard_load(const ShardScene& scene) {
  if (scene.claimed != "moves_refused") add_hot_spots(scene);
  if (is_kind(scene.group, "shard") && scene.group.values.has("memory")) add_memory(scene);
  for (const GroupSpec* router : scene.routers) add_routers(scene, *router);
  add_queues(scene);
}

}  // namespace orrery::scene::replicas
