#include "view/patterns/publish_subscribe/partition_replicas.h"

#include <algorithm>
#include <map>

#include <fmt/ranges.h>

#include "parts/pubsub/kafka/leadership.h"

namespace orrery::scene::events {

namespace {

// The end of a sentence about a partition that has lost its leader.
std::string takeover_text(const PartitionReplicas& topic, std::int32_t partition) {
  const TopicModel::Extent extent = topic.extent_of(partition);
  const replicas::GroupScene& scene = topic.scene;
  const std::vector<NodeId> replicas = topic.replicas_of(partition);
  if (replicas.size() == 1) return "and no other replica";
  // The Records say how many replicas are in sync, but not which. A restart also takes a replica out of sync.
  bool are_all_in_sync = extent.in_sync == 0 || extent.in_sync == std::ssize(replicas);
  std::vector<std::string> running;
  for (const NodeId node : replicas) {
    if (node == extent.leader || !scene.is_running(node)) continue;
    running.push_back(scene.name(node));
    are_all_in_sync &= scene.state(node).since <= std::max(extent.elected, extent.in_sync_since);
  }
  if (running.empty()) return "and no other replica is running";
  const bool takes_any = topic.brokers.values.boolean("unclean_election");
  if (extent.in_sync == 1 && !takes_any) return "and no other replica is in sync";
  return fmt::format("but {} can take over{}", fmt::join(running, " or "),
                     are_all_in_sync || takes_any ? "" : " if in sync");
}

}  // namespace

std::vector<NodeId> PartitionReplicas::replicas_of(std::int32_t partition) const {
  const TopicSlot slot = slot_of(brokers, model.topic());
  std::vector<NodeId> replicas(static_cast<std::size_t>(brokers.values.integer("replication_factor")));
  std::int32_t nth = 0;
  for (NodeId& node : replicas)
    node = brokers.nodes.at(static_cast<std::size_t>(replica_of(
        partition * slot.count + slot.index, nth++, static_cast<std::int32_t>(brokers.nodes.size()), slot.count)));
  return replicas;
}

bool PartitionReplicas::has_lost_leader(std::int32_t partition) const {
  const TopicModel::Extent extent = extent_of(partition);
  return extent.leader != kNoNode &&
         (!scene.is_running(extent.leader) || scene.state(extent.leader).since > extent.elected);
}

std::optional<replicas::Quorum> PartitionReplicas::weakest_quorum(Partitions partitions) const {
  std::optional<replicas::Quorum> weakest;
  for (const std::int32_t partition : partitions) {
    const NodeId leader = extent_of(partition).leader;
    if (leader == kNoNode || has_lost_leader(partition)) continue;
    const replicas::Quorum quorum = scene.quorum_at(leader, replicas_of(partition), instances_needed(brokers));
    if (!weakest || quorum.reached < weakest->reached) weakest = quorum;
  }
  return weakest;
}

std::vector<std::string> PartitionReplicas::lost_leaders(Partitions partitions) const {
  constexpr std::size_t kNamesMax = 2;
  std::map<std::string, std::vector<std::string>> by_takeover;
  for (const std::int32_t partition : partitions)
    if (has_lost_leader(partition)) by_takeover[takeover_text(*this, partition)].push_back(partition_name(partition));
  const std::string topic = slot_of(brokers, model.topic()).count > 1 ? " of " + model.topic() : "";
  std::vector<std::string> sentences;
  sentences.reserve(by_takeover.size());
  for (const auto& [takeover, names] : by_takeover)
    sentences.push_back(fmt::format(
        "{}{} {} no leader, {}",
        names.size() > kNamesMax ? counted(std::ssize(names), "partition") : fmt::to_string(fmt::join(names, " and ")),
        topic, names.size() == 1 ? "has" : "have", takeover));
  return sentences;
}

void PartitionReplicas::mark_lost_leaders(Partitions partitions, Parts& parts) const {
  for (const std::int32_t& partition : partitions) {
    if (!has_lost_leader(partition)) continue;
    const std::string name = partition_name(partition), tip = lost_leaders({&partition, 1}).front();
    for (Part& part : parts)
      for (Item& item : part.items) {
        if (item.text != name && part.label.text != name) continue;
        item.colour = {Ink::refusing};
        item.tip = tip;
      }
  }
  for (const std::string& sentence : lost_leaders(partitions)) parts.push_back({.label = {sentence, Ink::refusing}});
}

}  // namespace orrery::scene::events
