// Why a shard is slow or an answer wrong: skewed requests, data beyond memory, orphans, and the routers' maps.
#include <algorithm>
#include <cmath>
#include <numeric>

#include <fmt/format.h>

#include "patterns/sharding/sharding_events.h"
#include "presentation/patterns/sharding/shard_scene.h"

namespace orrery::scene::replicas {

namespace {

// Requests per second from the routers, by shard.
std::vector<double> request_rates(const ShardScene& scene) {
  std::vector<double> rates(scene.model.shard_count());
  for (const Traffic& traffic : scene.content.traffic)
    if (contains(scene.group, traffic.to) &&
        std::ranges::any_of(scene.routers, [&](const GroupSpec* router) { return contains(*router, traffic.from); }))
      rates[scene.model.number_of(traffic.to)] += traffic.rate - traffic.failing;
  return rates;
}

void add_hot_spots(const ShardScene& scene) {
  constexpr double kRateMin = 200;  // below it, an uneven share may be chance
  const std::vector<double> rates = request_rates(scene);
  const double total = std::accumulate(rates.begin(), rates.end(), 0.0);
  for (std::size_t shard = 0; shard < rates.size(); ++shard) {
    const NodeId node = scene.server_of(shard);
    if (!scene.state(node).up) continue;
    const double share = total > 0 ? rates[shard] / total : 0;
    const gui::HotSpot* key = scene.model.hot_key(shard, scene.now);
    if (key != nullptr &&
        scene.model.number_of(scene.chunks[picture::chunk_index(scene.chunks, key->position)].owner) != shard)
      key = nullptr;
    const bool is_skewed =
        total >= kRateMin && share > 0.5 && share > 2.1 * ratio(scene.held[shard].now, std::ssize(scene.chunks));
    if (total > 0 && (key != nullptr || is_skewed)) {
      const std::string load = fmt::format("{:.0f}% of all requests", 100 * share);
      if (scene.model.replicas == 1)
        scene.set_state(node, {key != nullptr ? fmt::format("hot key {}", key->key) : "hot spot", Ink::refusing});
      scene.card(node).parts.push_back({Part::Type::gauge, {load, Ink::refusing}, share});
      scene.say(Rank::fault,
                fmt::format("{} serves {}{}", scene.name(node), load,
                            key != nullptr ? fmt::format(", because it owns the hot key {}", key->key)
                            : scene.model.keyspace.is_ordered ? ", because the keys in use lie in its range"
                                                              : ""));
    }
    std::vector<Part>& parts = scene.card(node).parts;
    if (const std::int64_t waiting = scene.field(node, sharding::kWaiting);
        waiting > 0 && std::ranges::count(parts, Part::Type::queue, &Part::type) == 0)
      parts.push_back({Part::Type::queue,
                       {fmt::format("{} waiting", waiting), waiting > 3 ? Ink::slow : Ink::quiet},
                       static_cast<double>(waiting)});
  }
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
                      {fmt::format("needs {:.0f}% of its memory{}", 100 * ratio(used, memory),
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
void add_orphans(const ShardScene& scene, const Record& query) {
  const ParameterValues& values = scene.group.values;
  const Duration kept = values.duration("delete_after");
  std::map<NodeId, std::int64_t> orphans;
  for (const Chunk& chunk : scene.chunks)
    if (chunk.former != chunk.owner && scene.frame.time - chunk.placed < kept) ++orphans[chunk.former];
  const bool are_counted = values.word("counts") == "held";
  for (const auto& [node, chunks] : orphans)
    scene.note(node, counted(chunks, "orphaned chunk"), are_counted ? Ink::refusing : Ink::text);
  const std::string_view reason =
      are_counted ? ", because moved records are also counted on their old shard" : ", and skips the orphaned copies";
  scene.say(are_counted && !orphans.empty() ? Rank::failing : Rank::steady,
            fmt::format("A count returns {}{}", query.b, orphans.empty() ? " records" : reason));
}

std::vector<Part> request_parts(const ShardScene& scene, const GroupSpec& router) {
  const ShardModel& model = scene.model;
  std::vector<Part> parts;
  if (const Record query = scene.latest({sharding::kCounted}, router.nodes); exists(query)) {
    parts.push_back({.label = {fmt::format("last count: {}", query.b), Ink::text}});
    if (is_kind(scene.group, "shard") && !scene.is_redis() && &router == scene.routers.front())
      add_orphans(scene, query);
    return parts;
  }
  const ShardModel::Request request = model.request(scene.now);
  if (!contains(router, request.sent.node)) return parts;
  const std::string_view operation = scene.file.name(request.operation);
  if (request.asked.size() > 1) {
    parts.push_back({.label = {fmt::format("{} → {} shards", operation, request.asked.size()), Ink::text}});
    scene.say(Rank::steady,
              fmt::format("One {} asks {} shards and waits for the slowest", operation, request.asked.size()));
  } else {
    parts.push_back({.label = {fmt::format("key {} → {} {} → {}", request.key.key, model.unit,
                                           picture::chunk_index(scene.chunks, request.key.position),
                                           scene.name(request.sent.peer))}});
  }
  return parts;
}

void add_routers(const ShardScene& scene, const GroupSpec& router) {
  // Redis nodes number their own epochs.
  const std::int64_t epoch = scene.is_redis() ? 0 : scene.latest({sharding::kPlaced}, scene.model.placer.nodes).c;
  Card summary{.parts = request_parts(scene, router)};
  std::int64_t stale = 0;
  for (const NodeId node : router.nodes) {
    if (!scene.state(node).up) continue;
    const std::int64_t known = scene.field(node, sharding::kMapEpoch);
    const bool is_stale = known > 0 && known < epoch;
    stale += is_stale ? 1 : 0;
    scene.set_state(node, is_stale ? Text{"stale map", Ink::undecided} : Text{fmt::format("map v{}", known)});
    if (router.nodes.size() == 1) scene.set_parts(node, summary.parts);
  }
  if (stale > 0) summary.state = {counted(stale, "stale map"), Ink::undecided};
  if (const std::int64_t redirects = scene.count(sharding::kMisrouted, scene.group.nodes);
      redirects > 0 && scene.routers.size() == 1) {
    summary.parts.push_back({.label = {counted(redirects, "request") + " redirected", Ink::text}});
    if (router.nodes.size() == 1)
      scene.card(router.nodes.front()).parts.push_back(summary.parts.back());
    else
      scene.say(Rank::steady,
                fmt::format("Shards have redirected {} from routers with a stale map", counted(redirects, "request")));
  }
  scene.set_summary(router, std::move(summary));
}

}  // namespace

void add_shard_load(const ShardScene& scene) {
  add_hot_spots(scene);
  if (is_kind(scene.group, "shard") && scene.group.values.has("memory")) add_memory(scene);
  for (const GroupSpec* router : scene.routers) add_routers(scene, *router);
}

}  // namespace orrery::scene::replicas
