// The route by which changes reach a read model or relay: stores, brokers and the consumers between them.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/core/context.h"
#include "parts/kit/node_kind.h"

namespace orrery {

// What one instance of the consumer reads: the source group, reduced to one node if they are paired.
std::shared_ptr<const GroupSpec> source_of_instance(const ParameterValues& consumer, std::size_t instances,
                                                    std::size_t position);

// Empty for values made outside a scenario.
struct EventPath {
  struct Topic {
    const GroupSpec* broker = nullptr;
    std::string name;
    bool is_filtered = false;  // the name is an MQTT filter that excludes some of the broker's messages
  };

  EventPath(const ParameterValues& consumer, std::size_t instances);

  // The nodes of `stores`.
  std::vector<NodeId> store_nodes() const;
  // Tells the metrics, which see only Records, where the changes of a topic come from.
  void record_origins(Context& ctx) const;

  const SystemGraph* system;
  SystemGraph::Groups stores;    // whose committed changes take this path
  std::vector<Topic> topics;     // the nearest first; empty if the consumer follows a store
  SystemGraph::Groups carriers;  // the relays and consumers that publish what they read
  bool is_paired = false;
  bool has_publishers = false;    // some messages are not the changes of `stores`
  bool merges_histories = false;  // the same version of an entity can come from several stores

 private:
  void add_source(const ParameterValues& consumer);
};

}  // namespace orrery
