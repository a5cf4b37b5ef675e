#include "parts/pubsub/event_path.h"

#include <algorithm>

#include "parts/events/cqrs_events.h"
#include "parts/kit/carried.h"
#include "parts/kit/node_kind.h"
#include "parts/pubsub/mqtt/mqtt_adapters.h"
#include "parts/pubsub/mqtt/topic_filter.h"

namespace orrery {

namespace {

bool add_group(SystemGraph::Groups& groups, const GroupSpec* group) {
  const bool is_new = std::ranges::count(groups, group) == 0;
  if (is_new) groups.push_back(group);
  return is_new;
}

}  // namespace

std::shared_ptr<const GroupSpec> source_of_instance(const ParameterValues& consumer, std::size_t instances,
                                                    std::size_t position) {
  const GroupSpec* source = event_source(consumer);
  // Not owning: the graph owns the group.
  if (!is_paired(consumer, instances)) return {std::shared_ptr<void>(), source};
  auto paired = std::make_shared<GroupSpec>(*source);
  paired->nodes = {source->nodes[position % source->nodes.size()]};
  return paired;
}

EventPath::EventPath(const ParameterValues& consumer, std::size_t instances)
    : system(&system_of(consumer)), is_paired(orrery::is_paired(consumer, instances)) {
  add_source(consumer);
  // Adding a source appends to `carriers`.
  for (std::size_t next = 0; next < carriers.size();) add_source(carriers[next++]->values);
  merges_histories = !is_paired && (stores.size() > 1 || (!stores.empty() && has_independent_instances(*stores[0])));
}

void EventPath::add_source(const ParameterValues& consumer) {
  const GroupSpec* source = event_source(consumer);
  if (source == nullptr) return;
  if (!is_broker(*source->kind)) {
    add_group(stores, source);
    return;
  }
  const std::string topic = source_topic(consumer);
  topics.push_back({source, topic});
  const auto is_read = [&](std::string_view published) {
    const bool is_same = is_same_topic(*source, topic, published);
    if (!is_same && topics_of(*source).empty()) topics.back().is_filtered = true;
    return is_same;
  };
  for (const GroupSpec* publisher : system->publishers_to(*source))
    for (const Link& link : publisher->links) {
      if (link.to != source || !link.publishes()) continue;
      if (!link.names_group) {
        for (std::size_t position = 0; position < publisher->nodes.size(); ++position)
          if (is_read(pubsub::topic_of_instance(std::string(link.topic), position))) has_publishers = true;
      } else if (!is_read(link.topic)) {
        continue;
      } else if (link.type == LinkType::publishes && publisher->linked(LinkType::reads) != nullptr) {
        add_group(carriers, publisher);
      } else {
        has_publishers = true;
        const bool is_commit = link.call != nullptr && is_after_commit(*link.call) && executes_operations(*publisher);
        if (is_commit && carries_all_writes(*link.call)) add_group(stores, publisher);
      }
    }
}

void EventPath::record_origins(Context& ctx) const {
  if (topics.empty()) return;
  for (const GroupSpec* group : stores) ctx.record(cqrs::kFedBy, {.origin = group->nodes.front()});
  if (has_publishers) ctx.record(cqrs::kFedBy, {.origin = topics.back().broker->nodes.front(), .is_broker = true});
}

std::vector<NodeId> EventPath::store_nodes() const {
  std::vector<NodeId> nodes;
  for (const GroupSpec* group : stores) nodes.insert(nodes.end(), group->nodes.begin(), group->nodes.end());
  std::ranges::sort(nodes, {}, [](NodeId node) { return index(node); });
  return nodes;
}

}  // namespace orrery
