// A sharded store at one frame, and the steps that describe it in the scene.
#pragma once

#include "view/patterns/replicas/replica_cards.h"
#include "view/patterns/sharding/shard_model.h"

namespace orrery::scene::replicas {

using picture::Chunk;
using picture::ShardModel;

struct ShardScene : GroupScene {
  const ShardModel& model;
  const SystemGraph::Groups& routers;
  const std::vector<std::string>& zones;  // by node
  const std::string_view claimed;         // the metric of the claim, whose mechanism goes into the headline
  const std::vector<Chunk> chunks = model.chunks(now);
  const std::vector<ShardModel::Holding> held = model.holdings(chunks);

  Record latest(std::initializer_list<Name> events, RecordIndex::Nodes nodes) const {
    return model.records().latest(events, nodes, now);
  }
  std::int64_t count(Name event, RecordIndex::Nodes nodes) const { return model.records().count(event, nodes, now); }
  bool is_redis() const { return model.unit == "slot"; }
  // The node that serves the shard: its leader or master, or else its first.
  NodeId server_of(std::size_t shard) const;
  void note(NodeId node, std::string text, Ink ink) const {
    card(node).parts.push_back({.label = {std::move(text), ink}});
  }
};

// Hot keys and shards, memory, orphans, and what the routers know and do.
void add_shard_load(const ShardScene& scene);
// Masters, replicas and promotions of a Redis Cluster.
void add_redis_roles(const ShardScene& scene);
// Consistency levels, hints, repairs and resurrected rows of a leaderless store.
void add_quorum_health(const ShardScene& scene);
// Warns at each node of a leaderless store that reaches too few replicas for the level of some call.
void add_ring_quorums(const ShardScene& scene);

}  // namespace orrery::scene::replicas
