// The quorums of a leaderless store. Each key has its own replicas, and each call its own consistency level.
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "parts/sharding/cassandra/replication.h"
#include "parts/sharding/leaderless/quorum_kind.h"
#include "view/patterns/sharding/shard_scene.h"

namespace orrery::scene::replicas {

namespace {

using cassandra::Datacenter;

class RingQuorums {
 public:
  RingQuorums(const ShardScene& scene, NodeSpan members)
      : store_(scene.group), replication_(cassandra::Replication::read(store_.values).value()) {
    std::vector<std::string_view> zones;
    zones.reserve(store_.nodes.size());
    for (const NodeId node : store_.nodes) zones.emplace_back(scene.zones[index(node)]);
    replication_.locate(store_.nodes.front(), zones);
    const TokenRing ring(members);
    for (const auto& [token, owner] : ring.tokens()) replica_sets_.insert(replication_.replicas(ring, token));
  }

  // That of the requests which lack the most replicas. `reached` is in ascending order.
  Quorum weakest(NodeId coordinator, const std::vector<NodeId>& reached) {
    const Datacenter local = replication_.datacenter_of(coordinator);
    const auto [known, is_new] = known_.try_emplace({local, reached});
    if (!is_new) return known->second;
    const Shortage reads = shortage_of(false, local, reached), writes = shortage_of(true, local, reached);
    const bool is_write = writes.worst.missing() >= reads.worst.missing();
    const Shortage &worse = is_write ? writes : reads, &better = is_write ? reads : writes;
    const bool spares_one_kind = better.worst.missing() == 0, spares_some = worse.is_partly_met;
    const std::string requests = !spares_one_kind ? "requests" : is_write ? "writes" : "reads";
    Quorum quorum = worse.worst;
    if (spares_some || spares_one_kind) quorum.purpose = (spares_some ? " for some " : " for ") + requests;
    return known->second = quorum;
  }

 private:
  struct Shortage {
    Quorum worst = {};
    bool is_partly_met = false;  // some key at some level has enough replicas
  };

  Shortage shortage_of(bool is_write, Datacenter local, NodeSpan reached) const {
    Shortage shortage;
    for (const Consistency level : levels_asked_of(system_of(store_.values), store_.name, is_write))
      for (const std::vector<NodeId>& replicas : replica_sets_) {
        const Quorum quorum = quorum_of(replication_.demand(level, is_write, local), replicas, reached);
        shortage.is_partly_met |= quorum.missing() == 0;
        if (quorum.missing() > shortage.worst.missing()) shortage.worst = quorum;
      }
    return shortage;
  }

  // The first need of the demand that is not met.
  Quorum quorum_of(const cassandra::Demand& demand, NodeSpan replicas, NodeSpan reached) const {
    for (const cassandra::Need& need : demand) {
      Quorum quorum{need.count};
      for (const NodeId node : replicas) {
        if (!replication_.counts(need, node)) continue;
        ++quorum.replicas;
        if (std::ranges::binary_search(reached, node)) ++quorum.reached;
      }
      if (quorum.missing() > 0) return quorum;
    }
    return {};
  }

  const GroupSpec& store_;
  cassandra::Replication replication_;
  std::set<std::vector<NodeId>> replica_sets_;
  std::map<std::pair<Datacenter, std::vector<NodeId>>, Quorum> known_;  // most nodes reach the same others
};

}  // namespace

void add_ring_quorums(const ShardScene& scene) {
  std::vector<NodeId> members = scene.group.nodes;
  std::erase_if(members, [&](NodeId node) {
    const ShardModel::Membership membership = scene.model.membership(scene.model.number_of(node), scene.now);
    return !membership.is_member || membership.word == "joining";
  });
  std::optional<RingQuorums> ring;  // a healthy store needs none
  scene.show_quorums(members, [&](NodeId node) {
    if (!ring) ring.emplace(scene, members);
    return ring->weakest(node, scene.reached_by(node, members));
  });
}

}  // namespace orrery::scene::replicas
