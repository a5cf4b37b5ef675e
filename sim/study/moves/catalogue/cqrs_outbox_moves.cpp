// The move that replaces a dual write by a transactional outbox.
#include <algorithm>

#include <fmt/format.h>

#include "base/text/words.h"
#include "parts/kit/carried.h"
#include "parts/kit/store_operations.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/handlers.h"
#include "study/moves/rewiring.h"
#include "study/moves/site.h"

namespace orrery::moves {

namespace {

bool carries_writes(const Link* call) {
  return !std::ranges::all_of(sent_over(*call), [](std::string_view name) { return is_query(Name(name)); });
}

// A relay publishes one message for each write. So each handler must do the same, with a plain step.
bool announces_each_write(const steps::Handler& handler, const Link* write, const Link& publish) {
  std::int64_t writes = write == nullptr && !is_query(handler.name) ? 1 : 0, messages = 0;
  steps::for_each_call(handler, [&](const steps::Step& step, std::int64_t times, bool) {
    if (&publish.from->links[step.call] == write && !is_query(step.operation == Name() ? handler.name : step.operation))
      writes += times;
  });
  for (const steps::Step* half : {&handler.before_commit, &handler.after_commit})
    for (const steps::Step& step : half->steps) {
      if (!uses_call(step, publish)) continue;
      if (!step.publishes || step.key || step.value || step.times_max > 1 || step.chance < 1 || handler.is_saga)
        return false;
      ++messages;
    }
  return writes == messages;
}

// The store whose writes the call announces, if a relay could announce exactly the same ones.
const GroupSpec* announced_store(const Link& publish) {
  const GroupSpec& service = *publish.from;
  const auto fits = [&](const GroupSpec& store, const Link* write) {
    return executes_operations(store) && store.kind->source && has_outbox_table(store) &&
           as_source(store).is_atomic(store.values) &&
           std::ranges::all_of(service.handlers, [&](const steps::Handler& handler) {
             return announces_each_write(handler, write, publish);
           });
  };
  if (executes_operations(service)) return fits(service, nullptr) ? &service : nullptr;
  for (const Link& write : service.links)
    if (write.call != nullptr && carries_writes(&write) &&
        std::ranges::count_if(calls_to(*write.to), carries_writes) == 1 && fits(*write.to, &write))
      return write.to;
  return nullptr;
}

// A relay's messages have the names of the store's events, which a consumer that selects by name would ignore.
bool keep_consumers_working(Rewiring& edit, const Link& publish) {
  const auto has_handlers = [](const Reach& reach) { return reach.depth > 0 && !reach.group->handlers.empty(); };
  bool names_events = !operation_of(*publish.call).empty();
  for (const steps::Handler& handler : publish.from->handlers)
    steps::for_each_call(handler, [&](const steps::Step& step, std::int64_t, bool) {
      names_events = names_events || (uses_call(step, publish) && step.operation != Name());
    });
  if (!names_events) return true;
  const OperationNames events = sent_over(publish);
  for (const Link* link : links_into(*publish.to)) {
    const GroupSpec& consumer = *link->from;
    if (link->type != LinkType::reads || !is_same_topic(*publish.to, link->topic, topic_of(*publish.call))) continue;
    if (std::ranges::any_of(consumer.reach, has_handlers)) return false;
    if (consumer.handlers.empty()) continue;
    const bool takes_all =
        consumer.handlers.size() == 1 && events == OperationNames{consumer.handlers.front().name.text()};
    if (!takes_all || system_of(consumer.values).publishers_to(*publish.to, link->topic).size() > 1) return false;
    YamlNode handles = *child(edit.entry_of(consumer), "handles");
    handles.entries.front().key = steps::kOther.text();
    edit.set(consumer, "handles", flow_yaml(handles));
  }
  return true;
}

// Removes the settings that have no effect without a call. False if the entry has none.
bool erase_settings_of_calls(YamlNode& entry, const NodeKind& kind) {
  const std::size_t before = entry.entries.size();
  for (const SettingCondition& condition : kind.conditions)
    if (condition.needs == "calls")
      for (const std::string_view setting : words(condition.settings)) erase(entry, setting);
  return entry.entries.size() < before;
}

void stop_publishing(Rewiring& edit, const Link& publish) {
  const GroupSpec& service = *publish.from;
  YamlNode entry = edit.entry_of(service);
  const bool is_in_calls = yaml_at(entry, {"calls", publish.to->name}) != nullptr;
  if (is_in_calls)
    erase(entry.find("calls")->value, publish.to->name);
  else
    erase(entry, "publishes_to");
  if (!service.handlers.empty())
    editing::editHandlers(entry.find("handles")->value, editing::erasingSteps(publish.to->name));
  // No override removes a single setting, so this replaces the group.
  if (service.values.calls().size() == 1 && erase_settings_of_calls(entry, *service.kind))
    return edit.set(service, "", flow_yaml(entry));
  if (is_in_calls)
    edit.set(service, "calls", flow_yaml(*child(entry, "calls")));
  else
    edit.set(service, "publishes_to", "none");
  if (!service.handlers.empty()) edit.set(service, "handles", flow_yaml(*child(entry, "handles")));
}

std::vector<Change> add_outbox(const Site& site) {
  const GroupSpec& service = site.group;
  if (service.kind->name != "service" || routing_of(service) != Routing::each_call) return {};
  if (executes_operations(service) && !service.values.boolean("feed.outbox"))
    return {
        {{{fmt::format("system.{}.feed.outbox", service.name), "true"}}, "a transactional outbox in " + service.name}};
  std::vector<Change> changes;
  for (const Link& publish : service.links) {
    if (publish.call == nullptr || !is_broker(*publish.to->kind) || publish.call->policies.integer("times") != 1 ||
        !carries_all_writes(*publish.call))
      continue;
    const GroupSpec* store = announced_store(publish);
    Rewiring edit(site.root);
    if (store == nullptr || edit.is_hit_by_fault(publish)) continue;
    const std::string_view topic = topic_of(*publish.call);
    edit.add(store->name + "-relay", *store,
             fmt::format("{{ kind: relay, subscribes_to: {}, publishes_to: {} }}", store->name,
                         scalar_yaml(fmt::format("{}{}{}", publish.to->name, topic.empty() ? "" : "/", topic))));
    stop_publishing(edit, publish);
    if (keep_consumers_working(edit, publish))
      changes.push_back(
          edit.change(fmt::format("an outbox in {}, which a relay publishes to {}", store->name, publish.to->name)));
  }
  return changes;
}

}  // namespace

std::vector<Move> outbox_moves() {
  return {{.id = "outbox",
           .name = "Outbox",
           .purpose = "Publish what was stored",
           .place = Move::Place::group,
           .signs = {Sign::lost_writes},
           .needs = "a service that publishes each write, and is the only writer of its store",
           .drawback = "messages arrive later, and can arrive twice",
           .lesson = "cqrs/write-and-publish",
           .changes = add_outbox}};
}

}  // namespace orrery::moves
