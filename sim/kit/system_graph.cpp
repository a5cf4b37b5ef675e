#include "kit/system_graph.h"

#include <algorithm>

#include "kit/node_kind.h"
#include "text/words.h"

namespace orrery {

namespace {

bool add_once(SystemGraph::Groups& groups, const GroupSpec* group) {
  if (group == nullptr || std::ranges::count(groups, group) > 0) return false;
  groups.push_back(group);
  return true;
}

std::vector<Name> operations_of(const GroupSpec& group) {
  return group.kind->answers ? group.kind->answers(group.values) : std::vector<Name>();
}

std::string_view word_if_set(const ParameterValues& values, std::string_view path) {
  if (!values.has(path) || values.word(path) == "none") return {};
  return values.word(path);
}

std::string topic_or_first(const GroupSpec& broker, std::string_view topic) {
  const std::vector<std::string> topics = topics_of(broker);
  return topic.empty() && !topics.empty() ? topics.front() : std::string(topic);
}

std::string_view source_parameter(const ParameterValues& consumer) {
  return consumer.has("follows") ? "follows" : "subscribes_to";
}

}  // namespace

SystemGraph::SystemGraph(std::vector<GroupSpec> groups) : groups_(std::move(groups)) {
  std::uint32_t next = 0;
  for (GroupSpec& group : groups_) {
    for (NodeId& node : group.nodes) node = NodeId{next++};
    // Not owning: the graph owns these values.
    group.values.set_system(std::shared_ptr<const SystemGraph>(std::shared_ptr<void>(), this));
  }
}

const GroupSpec* SystemGraph::find(std::string_view name) const {
  const auto found = std::ranges::find(groups_, name, &GroupSpec::name);
  return found == groups_.end() ? nullptr : &*found;
}

const GroupSpec* SystemGraph::group_of(NodeId node) const {
  const auto found = std::ranges::partition_point(
      groups_, [&](const GroupSpec& group) { return index(group.nodes.back()) < index(node); });
  return found == groups_.end() ? nullptr : &*found;
}

const GroupSpec* SystemGraph::linked(const ParameterValues& values, std::string_view parameter) const {
  return values.has(parameter) ? find(values.word(parameter)) : nullptr;
}

SystemGraph::Groups SystemGraph::stores_behind(std::string_view group) const {
  Groups reached, stores;
  add_once(reached, find(group));
  for (std::size_t next = 0; next < reached.size(); ++next) {
    const GroupSpec* at = reached[next];
    if (!operations_of(*at).empty()) {
      stores.push_back(at);
      continue;
    }
    // A broker's own calls are not made on behalf of its callers.
    if (at->kind->is_broker) continue;
    for (const Call& call : at->values.calls())
      if (operation_of(call).empty()) add_once(reached, find(call.target));
  }
  return stores;
}

bool SystemGraph::supports(std::string_view group, Name operation) const {
  const Groups stores = stores_behind(group);
  return !stores.empty() && std::ranges::all_of(stores, [&](const GroupSpec* store) {
    return std::ranges::count(operations_of(*store), operation) > 0;
  });
}

const GroupSpec* SystemGraph::source_of(const ParameterValues& consumer) const {
  return linked(consumer, source_parameter(consumer));
}

SystemGraph::Groups SystemGraph::consumers_of(const GroupSpec& source) const {
  Groups consumers;
  for (const GroupSpec& group : groups_)
    if (source_of(group.values) == &source) consumers.push_back(&group);
  return consumers;
}

SystemGraph::Groups SystemGraph::publishers_to(const GroupSpec& broker, std::string_view topic) const {
  const auto is_wanted = [&](std::string_view named) {
    return topic.empty() || topics_of(broker).empty() || topic_or_first(broker, named) == topic;
  };
  Groups publishers;
  for (const GroupSpec& group : groups_) {
    for (const std::string_view link : {"publishes_to", "dead_letters_to"})
      if (linked(group.values, link) == &broker && is_wanted(topic_of(group.values, link)))
        add_once(publishers, &group);
    for (const Call& call : group.values.calls())
      if (call.target == broker.name && is_wanted(topic_of(call))) add_once(publishers, &group);
    if (linked(group.values, "connects_to") == &broker && !word_if_set(group.values, "topic").empty())
      add_once(publishers, &group);
  }
  return publishers;
}

SystemGraph::Groups SystemGraph::producers_for(const ParameterValues& consumer) const {
  Groups producers, relays;
  const auto visit = [&](const ParameterValues& reader) {
    const GroupSpec* source = source_of(reader);
    if (source == nullptr) return;
    if (!source->kind->is_broker) {
      add_once(producers, source);
      return;
    }
    const std::string topic = topic_or_first(*source, topic_of(reader, source_parameter(reader)));
    for (const GroupSpec* publisher : publishers_to(*source, topic))
      add_once(source_of(publisher->values) != nullptr ? relays : producers, publisher);
  };
  visit(consumer);
  // Visiting appends to `relays`.
  for (std::size_t next = 0; next < relays.size();) visit(relays[next++]->values);
  return producers;
}

const SystemGraph& system_of(const ParameterValues& values) {
  static const SystemGraph none;
  return values.system() != nullptr ? *values.system() : none;
}

std::string_view topic_of(const ParameterValues& values, std::string_view parameter) {
  const std::string_view text = values.has(parameter) ? values.text(parameter) : std::string_view();
  const std::size_t slash = text.find('/');
  return slash == std::string_view::npos ? std::string_view() : text.substr(slash + 1);
}

std::string_view topic_of(const Call& call) { return word_if_set(call.policies, "topic"); }

std::string_view operation_of(const Call& call) { return word_if_set(call.policies, "operation"); }

std::vector<std::string> topics_of(const GroupSpec& broker) {
  std::string text(word_if_set(broker.values, "topics"));
  std::ranges::replace(text, ',', ' ');
  const std::vector<std::string_view> names = words(text);
  return {names.begin(), names.end()};
}

TopicSlot slot_of(const GroupSpec& broker, std::string_view topic) {
  const std::vector<std::string> topics = topics_of(broker);
  if (topics.empty()) return {};
  const auto found = std::ranges::find(topics, topic_or_first(broker, topic));
  return {static_cast<std::int32_t>(found - topics.begin()), static_cast<std::int32_t>(topics.size())};
}

}  // namespace orrery
