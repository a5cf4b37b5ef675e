// The replicas of sharded stores without a log: Redis Cluster's masters, and the nodes of a leaderless ring.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "parts/kit/phrase_text.h"
#include "parts/sharding/leaderless/quorum_events.h"
#include "parts/sharding/sharding_events.h"
#include "view/patterns/sharding/shard_scene.h"

namespace orrery::scene::replicas {

namespace {

// The start of the migration of a large key that blocks the node, if any.
Record blockage(const ShardScene& scene, NodeId node) {
  const Record last = scene.model.records().latest(
      {sharding::kLargeKeyMoves, sharding::kStalled, sharding::kWritesLost}, node, scene.now);
  return is(last, sharding::kLargeKeyMoves) && last.time >= scene.state(node).since ? last : Record{};
}

std::string timeout_text(const ShardScene& scene) {
  return "the node timeout of " + phrase::duration(scene.group.values.duration("node_timeout"));
}

bool was_alive(const ShardScene& scene, const Record& promoted) {
  const NodeId former = sharding::kPromoted.of(promoted).former_master;
  return scene.state(former).up && scene.state(former).since < promoted.time;
}

void add_redis_node(const ShardScene& scene, NodeId node, NodeId master) {
  if (const Record blocked = blockage(scene, node); exists(blocked)) {
    const std::int64_t megabytes = sharding::kLargeKeyMoves.of(blocked).megabytes;
    scene.set_state(node, {"blocked", Ink::refusing});
    scene.note(node, fmt::format("migrates a key of {} MB", megabytes), Ink::refusing);
    scene.say(Rank::transition,
              fmt::format("{} answers nobody while it migrates a key of {} MB", scene.name(node), megabytes));
  }
  const Record takeover = scene.latest({sharding::kPromoted}, master);
  const NodeId replaced = sharding::kPromoted.of(takeover).former_master;
  if (replaced == node && was_alive(scene, takeover) &&
      scene.latest({sharding::kDemoted, sharding::kWritesLost}, node).id < takeover.id) {
    scene.set_state(node, {"replaced master", Ink::undecided});
    scene.card(node).parts.front() = {.label = {"has not stepped down yet", Ink::refusing}};
  } else if (node != master) {
    scene.set_state(node, {"replica"});
    scene.card(node).parts.front() = {
        .label = scene.reachable(node, {&master, 1}) > 0
                     ? Text{"its master is " + scene.name(master)}
                     : Text{fmt::format("master {} is silent", scene.name(master)), Ink::refusing}};
  } else if (scene.model.replicas > 1) {
    scene.set_state(node, {"master", Ink::in_charge});
  }
  if (exists(takeover) && node == master)
    scene.note(node,
               fmt::format("replaced {}, {}", scene.name(replaced),
                           was_alive(scene, takeover) ? "which was still running" : "at " + time_text(takeover.time)),
               was_alive(scene, takeover) ? Ink::refusing : Ink::text);
  if (const std::int64_t lost = scene.model.records().sum(sharding::kWritesLost, node, scene.now); lost > 0)
    scene.note(node, counted(lost, "unreplicated write") + " discarded", Ink::undecided);
  if (const Record health = scene.latest({sharding::kClusterDown, sharding::kClusterUp}, node);
      is(health, sharding::kClusterDown) && node == master && health.time >= scene.state(node).since)
    scene.note(node, "cluster is down, rejects all requests", Ink::refusing);
}

// Of kLevelReached or kUnavailable.
Consistency level_of(const Record& request) {
  return quorum::kLevelReached.is(request) ? quorum::kLevelReached.of(request).consistency
                                           : quorum::kUnavailable.of(request).consistency;
}

std::string level_text(const Record& request) {
  const int level = std::to_underlying(level_of(request));
  return fill_phrase("{level|a quorum|ANY|ONE|TWO|THREE|QUORUM|ALL|LOCAL_ONE|LOCAL_QUORUM|EACH_QUORUM}",
                     [&](std::string_view) { return std::optional(std::to_string(level)); });
}

void add_overlap(const ShardScene& scene) {
  const ParameterValues& values = scene.group.values;
  const std::int64_t reads = values.integer("reads"), writes = values.integer("writes");
  const std::int64_t replicas =
      std::min<std::int64_t>(values.integer("replication_factor"), std::ssize(scene.group.nodes));
  const bool overlap = reads + writes > replicas;
  scene.say(overlap && scene.claimed != "own_writes_missed" && scene.claimed != "stale_reads" ? Rank::routine
            : overlap                                                                         ? Rank::steady
                                                                                              : Rank::transition,
            fmt::format("A write waits for {} of {} replicas and a read for {}, so {}", writes, replicas, reads,
                        overlap ? "the two always share one" : "a read can miss the write"));
}

}  // namespace

void add_redis_roles(const ShardScene& scene) {
  const ShardModel& model = scene.model;
  std::vector<NodeId> failed;
  std::size_t masters = 0;
  for (std::size_t shard = 0; shard < model.shard_count(); ++shard) {
    if (!model.membership(shard, scene.now).is_member && scene.held[shard].now == 0) continue;
    const NodeId master = scene.server_of(shard);
    for (const NodeId node : model.nodes_of(shard)) add_redis_node(scene, node, master);
    if (scene.held[shard].now == 0) continue;
    ++masters;
    if (!scene.is_running(master)) failed.push_back(master);
  }
  if (model.replicas == 1 || scene.frame.time == Instant()) return;
  if (!failed.empty())
    scene.say(
        Rank::transition,
        2 * failed.size() >= masters ? fmt::format("No replica can be promoted: only {} of {} masters can vote",
                                                   masters - failed.size(), masters)
        : is(scene.latest({sharding::kClusterDown, sharding::kClusterUp}, scene.group.nodes), sharding::kClusterDown)
            ? "A master that finds a slot without a working master rejects all requests"
            : fmt::format("The slots of {} have no running master, and no replica is promoted yet",
                          scene.names(failed)));
  if (const Record promoted = scene.latest({sharding::kPromoted}, scene.group.nodes);
      exists(promoted) && scene.is_running(promoted.node)) {
    // The key blocks its receiver too.
    const Record large = scene.model.records().latest({sharding::kLargeKeyMoves}, scene.group.nodes, promoted.id);
    const auto move = sharding::kLargeKeyMoves.of(large);
    const NodeId former = sharding::kPromoted.of(promoted).former_master;
    if (was_alive(scene, promoted) && (large.node == former || move.target == former))
      scene.say(Rank::transition,
                fmt::format("{} was replaced while alive: migrating a {} MB key silenced it beyond {}",
                            scene.name(former), move.megabytes, timeout_text(scene)));
    else
      scene.say_dated(Rank::steady, fmt::format("{} was promoted at {} in place of {}", scene.name(promoted.node),
                                                time_text(promoted.time), scene.name(former)));
  }
}

void add_quorum_health(const ShardScene& scene) {
  const RecordIndex& records = scene.model.records();
  const NodeSpan nodes = scene.group.nodes;
  std::int64_t members = 0, up = 0;
  for (const NodeId node : nodes) {
    if (!scene.model.membership(scene.model.number_of(node), scene.now).is_member) continue;
    ++members;
    if (!scene.state(node).up) {
      if (scene.group.values.has("grace") &&
          scene.frame.time - scene.state(node).since > scene.group.values.duration("grace")) {
        scene.note(node, "can miss purged deletes", Ink::refusing);
        scene.say(Rank::transition,
                  fmt::format("The others can now purge tombstones that {} has never seen", scene.name(node)));
      }
      continue;
    }
    ++up;
    if (const std::int64_t rows = records.sum(quorum::kReturned, node, scene.now); rows > 0)
      scene.note(node, counted(rows, "deleted row") + " returned", Ink::refusing);
    if (const std::int64_t hints = scene.count(quorum::kHintStored, node); hints > 0)
      scene.note(node,
                 fmt::format("{} stored, {} delivered", counted(hints, "hint"),
                             records.sum(quorum::kHintsDelivered, node, scene.now)),
                 Ink::text);
    if (const std::int64_t repairs = scene.count(quorum::kReadRepaired, node); repairs > 0)
      scene.note(node, counted(repairs, "read repair"), Ink::quiet);
  }
  if (exists(scene.latest({quorum::kReturned}, nodes)))
    scene.say(Rank::loss,
              "Deleted rows are back: a repair copied them from a replica that missed their purged tombstones");
  const Record request = scene.latest({quorum::kLevelReached, quorum::kUnavailable}, nodes);
  if (const Record refused = scene.latest({quorum::kUnavailable}, nodes);
      exists(refused) && scene.frame.time - refused.time < Duration::seconds(1))
    scene.say(Rank::transition, fmt::format("{} found too few replicas for {}", scene.group.name, level_text(refused)));
  else if (level_of(request) == Consistency::unset && scene.group.values.word("replication") == "none")
    add_overlap(scene);
  else if (exists(request) && scene.content.walls.empty() &&
           scene.frame.time - request.time < Duration::milliseconds(200))
    scene.say(Rank::steady,
              fmt::format("A request reached {} with {} of {} nodes up", level_text(request), up, members));
}

}  // namespace orrery::scene::replicas
