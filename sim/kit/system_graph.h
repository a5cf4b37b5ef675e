// The groups of a scenario and the links among them. Nodes, checkers and validation all read this one graph.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/ids.h"
#include "core/name.h"
#include "core/parameters.h"

namespace orrery {

struct NodeKind;

struct GroupSpec {
  std::string name;
  const NodeKind* kind = nullptr;
  ParameterValues values;
  std::vector<NodeId> nodes = {};
};

class SystemGraph {
 public:
  using Groups = std::vector<const GroupSpec*>;  // each group once

  SystemGraph() = default;
  // Numbers the nodes in order. Every call and every parameter of type group_name names one of the groups.
  explicit SystemGraph(std::vector<GroupSpec> groups);
  SystemGraph(const SystemGraph&) = delete;
  SystemGraph& operator=(const SystemGraph&) = delete;

  std::span<const GroupSpec> groups() const { return groups_; }
  // These give nullptr where there is no such group.
  const GroupSpec* find(std::string_view name) const;
  const GroupSpec* group_of(NodeId node) const;
  const GroupSpec* linked(const ParameterValues& values, std::string_view parameter) const;

  // The groups that execute the requests sent to `group`: itself, or those that it forwards to at any depth.
  Groups stores_behind(std::string_view group) const;
  // Whether there is such a group, and each of them supports the operation.
  bool supports(std::string_view group, Name operation) const;

  // The group named by `follows` or `subscribes_to`.
  const GroupSpec* source_of(const ParameterValues& consumer) const;
  Groups consumers_of(const GroupSpec& source) const;
  // The groups that call the broker, or name it in `publishes_to`. With a topic, only those that publish to it.
  Groups publishers_to(const GroupSpec& broker, std::string_view topic = {}) const;
  // The stores and publishers whose events reach the consumer, through any number of brokers and relays.
  Groups producers_for(const ParameterValues& consumer) const;

 private:
  std::vector<GroupSpec> groups_;
};

// The graph of the scenario that the values belong to; empty for values made outside a scenario.
const SystemGraph& system_of(const ParameterValues& values);

// The topic of a link written GROUP/TOPIC, such as `publishes_to: news/orders`; empty for the broker's first topic.
std::string_view topic_of(const ParameterValues& values, std::string_view parameter);
std::string_view topic_of(const Call& call);
// The operation that the call names; empty where it forwards the incoming one.
std::string_view operation_of(const Call& call);
// The names in a broker's `topics`; empty where it has one unnamed topic.
std::vector<std::string> topics_of(const GroupSpec& broker);

// A broker numbers the partitions of all its topics together: partition p of a topic is number p * count + index.
struct TopicSlot {
  std::int32_t index = 0, count = 1;
  bool has(std::int32_t partition) const { return partition % count == index; }
};
TopicSlot slot_of(const GroupSpec& broker, std::string_view topic);

}  // namespace orrery
