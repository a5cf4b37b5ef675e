// Which groups a shard directory can place keys on.
#include <algorithm>

#include <fmt/format.h>

#include "parts/data/change_log.h"
#include "parts/election/elected_node.h"
#include "parts/kit/node_kind.h"
#include "patterns/sharding/directory.h"

namespace orrery {

namespace {

bool holds_data(const GroupSpec& group) {
  const NodeKind& kind = *group.kind;
  return (kind.source && executes_operations(group)) || is_broker(kind) || (kind.server && has_own_election(kind)) ||
         replication_of(kind) != StoreRole::Replication::none;
}

}  // namespace

bool stores_shards(const GroupSpec* group) {
  return group != nullptr && replication_of(*group->kind) == StoreRole::Replication::sets;
}

std::string misfit_of_shards(const GroupSpec& group) {
  const SystemGraph& system = system_of(group.values);
  const GroupSpec& directory = *system.linked(group.values, "directory");
  if (directory.values.word("shards") != group.name)
    return fmt::format("directory: '{}' places keys on '{}': each group of shards needs a directory of its own",
                       directory.name, directory.values.word("shards"));
  if (group.kind->name == "shard" && group.values.word("hand_over") == "redis" && is_followed(system, &group))
    return "hand_over: redis has no change feed for a consumer or change capture to read, because it can lose "
           "acknowledged writes: use hand_over: mongodb or kind replica-shard";
  return {};
}

std::string ShardDirectory::misfit(const GroupSpec& group) {
  const SystemGraph& system = system_of(group.values);
  const GroupSpec& shards = *system.linked(group.values, "shards");
  const auto zones = sharding::ShardZones::read(group.values).value();
  if (stores_shards(&shards)) {
    const auto replicas = static_cast<std::size_t>(shards.values.integer("replication_factor"));
    if (shards.values.word("directory") == group.name) return zones.misfit(shards.nodes.size() / replicas);
    return fmt::format("shards: '{}' uses the directory '{}': a group of shards has only one", shards.name,
                       shards.values.word("directory"));
  }
  if (!shards.kind->server || holds_data(shards))
    return fmt::format(
        "shards: '{}' (kind {}) {}: name a group of kind shard or replica-shard, or a stateless group that serves "
        "requests",
        shards.name, shards.kind->name,
        shards.kind->server ? "holds data that a directory cannot move" : "does not serve requests");
  const auto moves_nothing = [&](std::string_view remedy) {
    return fmt::format("'{}' is stateless, so its keys never move: remove {}", shards.name, remedy);
  };
  for (const std::string_view key : {"members", "range_max", "moves.max_concurrent", "large.key"})
    if (group.values.has(key)) return moves_nothing(fmt::format("'{}'", key));
  if (group.values.duration("moves.pause") > Duration()) return moves_nothing("'moves.pause'");
  for (const GroupSpec& other : system.groups())
    if (other.kind->name == "shard-balancer" && other.values.word("directory") == group.name)
      return moves_nothing(fmt::format("the shard-balancer '{}'", other.name));
  return zones.misfit(shards.nodes.size());
}

}  // namespace orrery
