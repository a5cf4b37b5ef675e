// The replicas of a Kafka topic's partitions at one frame: whom each leader reaches, and who can replace a lost one.
#pragma once

#include "view/patterns/publish_subscribe/topic_cells.h"
#include "view/patterns/replicas/replica_cards.h"

namespace orrery::scene::events {

struct PartitionReplicas {
  using Partitions = std::span<const std::int32_t>;

  const CardWriter& out;
  const TopicModel& model;
  const GroupSpec& brokers = model.broker();
  const replicas::GroupScene scene{out.run.file, brokers, out.frame, out.content};

  TopicModel::Extent extent_of(std::int32_t partition) const { return model.partitions().at(partition).at(out.now); }
  // In the order in which the controller prefers them.
  std::vector<NodeId> replicas_of(std::int32_t partition) const;
  // Its leader does not run, or has restarted since its election. False before the first election.
  bool has_lost_leader(std::int32_t partition) const;
  // Of those partitions that have a leader, the one whose leader reaches the fewest replicas.
  std::optional<replicas::Quorum> weakest_quorum(Partitions partitions) const;
  // One sentence for each set of those partitions that have lost their leader, and that the same replicas can take
  // over.
  std::vector<std::string> lost_leaders(Partitions partitions) const;
  // Colours the cells that stand for partitions without a leader, and adds those sentences.
  void mark_lost_leaders(Partitions partitions, Parts& parts) const;
};

}  // namespace orrery::scene::events
