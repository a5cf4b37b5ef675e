#include "patterns/cqrs/event_path.h"

#include <algorithm>

#include "kit/node_kind.h"
#include "patterns/cqrs/cqrs_events.h"
#include "patterns/publish_subscribe/mqtt/mqtt_adapters.h"
#include "patterns/publish_subscribe/mqtt/topic_filter.h"
#include "services/data/outbox.h"
#include "services/events/event_reader.h"
#include "services/protocol/store_events.h"

namespace orrery {

namespace {

bool add_group(SystemGraph::Groups& groups, const GroupSpec* group) {
  const bool is_new = std::ranges::count(groups, group) == 0;
  if (is_new) groups.push_back(group);
  return is_new;
}

// Whether a message published under one name is read under the other. A broker without a list of topics takes filters.
bool is_same_topic(const GroupSpec& broker, std::string_view read, std::string_view published) {
  if (!topics_of(broker).empty()) return slot_of(broker, read).index == slot_of(broker, published).index;
  return read.empty() || pubsub::matches(read, published.empty() ? pubsub::kDefaultMqttTopic : published);
}

}  // namespace

bool has_independent_instances(const GroupSpec& source) {
  return source.nodes.size() > 1 && !source.kind->is_broker &&
         std::ranges::count(source.kind->events, store::kCommitted.id(), &DomainEvent::id) == 0;
}

bool has_outbox_table(const GroupSpec& source) {
  return std::ranges::count(source.kind->messages, &message_type<Unsent>) > 0;
}

bool can_replay(const GroupSpec& source) {
  struct NoSink final : EventSink {
    void on_events(Context&, const EventBatch&) override {}
  } sink;
  return source.kind->make_reader({.source = &source}, sink)->can_replay();
}

bool is_paired(const ParameterValues& consumer, std::size_t instances) {
  const GroupSpec* source = system_of(consumer).source_of(consumer);
  const bool shares_work = consumer.has("shares") ? consumer.word("shares") != "nothing"
                                                  : consumer.has("partitioned") && consumer.boolean("partitioned");
  return source != nullptr && has_independent_instances(*source) && !shares_work && instances >= source->nodes.size();
}

std::shared_ptr<const GroupSpec> source_of_instance(const ParameterValues& consumer, std::size_t instances,
                                                    std::size_t position) {
  const GroupSpec* source = system_of(consumer).source_of(consumer);
  // Not owning: the graph owns the group.
  if (!is_paired(consumer, instances)) return {std::shared_ptr<void>(), source};
  auto paired = std::make_shared<GroupSpec>(*source);
  paired->nodes = {source->nodes[position % source->nodes.size()]};
  return paired;
}

std::string source_topic(const ParameterValues& consumer) {
  return std::string(topic_of(consumer, consumer.has("follows") ? "follows" : "subscribes_to"));
}

EventPath::EventPath(const ParameterValues& consumer, std::size_t instances)
    : system(&system_of(consumer)), is_paired(orrery::is_paired(consumer, instances)) {
  add_source(consumer);
  // Adding a source appends to `carriers`.
  for (std::size_t next = 0; next < carriers.size();) add_source(carriers[next++]->values);
  merges_histories = !is_paired && (stores.size() > 1 || (!stores.empty() && has_independent_instances(*stores[0])));
}

void EventPath::add_source(const ParameterValues& consumer) {
  const GroupSpec* source = system->source_of(consumer);
  if (source == nullptr) return;
  if (!source->kind->is_broker) {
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
  for (const GroupSpec* publisher : system->publishers_to(*source)) {
    const ParameterValues& values = publisher->values;
    const auto is_linked = [&](std::string_view link) {
      return system->linked(values, link) == source && is_read(topic_of(values, link));
    };
    if (is_linked("publishes_to") && system->source_of(values) != nullptr)
      add_group(carriers, publisher);
    else if (is_linked("publishes_to"))
      has_publishers = true;
    if (values.has("connects_to") && values.word("topic") != "none")
      for (std::size_t position = 0; position < publisher->nodes.size(); ++position)
        if (is_read(pubsub::topic_of_instance(values.word("topic"), position))) has_publishers = true;
    if (is_linked("dead_letters_to")) has_publishers = true;
    for (const Call& call : values.calls()) {
      if (call.target != source->name || !is_read(topic_of(call))) continue;
      has_publishers = true;
      const bool has_data = values.has("data") && values.word("data") != "none";
      if (has_data && call.policies.word("when") == "after-commit") add_group(stores, publisher);
    }
  }
}

void EventPath::record_origins(Context& ctx) const {
  if (topics.empty()) return;
  for (const GroupSpec* group : stores) ctx.record(cqrs::kFedBy, group->nodes.front());
  if (has_publishers) ctx.record(cqrs::kFedBy, topics.back().broker->nodes.front(), 1);
}

std::vector<NodeId> EventPath::store_nodes() const {
  std::vector<NodeId> nodes;
  for (const GroupSpec* group : stores) nodes.insert(nodes.end(), group->nodes.begin(), group->nodes.end());
  std::ranges::sort(nodes, {}, [](NodeId node) { return index(node); });
  return nodes;
}

}  // namespace orrery
