#include "bridges/trace_import/model/groups.h"

#include <algorithm>

#include <fmt/format.h>

#include "bridges/trace_import/model/cases.h"
#include "bridges/trace_import/model/load.h"
#include "bridges/trace_import/model/names.h"
#include "bridges/trace_import/model/times.h"

namespace orrery::trace_import::model {

namespace {

using GroupKind = DraftGroup::Kind;

// More processes are probably users' devices, and the largest draft must stay within a scenario's number of nodes.
constexpr std::int64_t kInstancesMax = 200;

// The instances of a service, in the first period that shows one. A later period can have others after a rollout.
struct Instances {
  const RecordedPeriod* period = nullptr;
  std::map<std::uint64_t, std::size_t> positions;
  std::vector<Interval> active;  // from the first request of each to its last
};

void add_instances(const RecordedCall& call, const RecordedPeriod& period, std::vector<Instances>& by_service) {
  for (const RecordedCall& child : call.children) add_instances(child, period, by_service);
  Instances& own = by_service[call.service];
  if (!call.has_callee_span || call.instance == 0 || (own.period != nullptr && own.period != &period)) return;
  own.period = &period;
  const auto [entry, is_new] = own.positions.try_emplace(call.instance, own.active.size());
  if (is_new) own.active.push_back(call.at_callee);
  Interval& active = own.active[entry->second];
  active = {std::min(active.start, call.at_callee.start), std::max(active.end, call.at_callee.end)};
}

// By TextId.
std::vector<Instances> instances_of(const Recording& recording) {
  std::vector<Instances> by_service(recording.texts.size());
  for (const RecordedPeriod& period : recording.periods)
    for (const RecordedTrace& trace : period.traces) add_instances(trace.root, period, by_service);
  return by_service;
}

Based<std::int64_t> count_of(const Instances& recorded) {
  const std::int64_t instances = peak_of(recorded.active), named = std::ssize(recorded.active);
  if (instances == 0) return {1, Basis::assumed, "the spans name no instance"};
  if (instances > kInstancesMax) return {kInstancesMax, Basis::assumed, fmt::format("{} were recorded", instances)};
  if (instances < named)
    return {instances, Basis::inferred, fmt::format("{} were recorded, but not at the same time", named)};
  // Several processes can share the name of their host.
  if (instances == 1) return {1, Basis::inferred, "the spans name only one host or process"};
  return {instances, Basis::measured};
}

std::size_t first_site_of(const DraftStep& step) {
  return step.kind == DraftStep::Kind::call ? step.site : first_site_of(step.steps.front());
}

bool calls_group(const DraftGroup& caller, const std::string& callee) {
  return std::ranges::count(caller.calls, callee, &DraftCall::group) > 0;
}

bool only_passes_on(const DraftHandler& handler) {
  const DraftStep& step = handler.steps.front();
  return handler.steps.size() == 1 && step.kind == DraftStep::Kind::call && step.chance == 1 && step.times_max == 1;
}

// A service that does nothing but consume every message of one topic needs no separate subscriber.
void merge_subscribers(std::vector<DraftGroup>& groups) {
  for (DraftGroup& subscriber : groups) {
    if (subscriber.kind != GroupKind::subscriber || subscriber.handlers.front().operation ||
        !std::ranges::all_of(subscriber.handlers, only_passes_on))
      continue;
    DraftGroup& service = *std::ranges::find(groups, subscriber.calls.front().group, &DraftGroup::name);
    if (service.kind != GroupKind::service || subscriber.calls.size() > 1 || subscriber.calls.front().limits.retry ||
        std::ranges::count_if(groups, [&](const DraftGroup& group) { return calls_group(group, service.name); }) > 1)
      continue;
    // A subscriber may not publish to its own topic.
    if (calls_group(service, subscriber.topic)) continue;
    std::vector<DraftHandler> handlers;
    for (const DraftHandler& passing : subscriber.handlers) {
      handlers.push_back(*std::ranges::find(service.handlers, passing.steps.front().operation, &DraftHandler::name));
      handlers.back().name = passing.name;
    }
    service.kind = GroupKind::subscriber;
    service.topic = subscriber.topic;
    service.handlers = std::move(handlers);
    subscriber = {};
  }
  std::erase_if(groups, [](const DraftGroup& group) { return group.name.empty(); });
}

class GroupDrafter {
 public:
  GroupDrafter(const Recording& recording, const Limits& limits, const Operations& operations, Handlers handlers)
      : recording_(recording),
        limits_(limits),
        operations_(operations),
        drafted_(std::move(handlers)),
        instances_(instances_of(recording)) {}

  std::vector<DraftGroup> draft() {
    for (const Handler& handler : drafted_.handlers) group_of_.push_back(server_for(operations_[handler.operation]));
    for (std::size_t i = 0; i < drafted_.handlers.size(); ++i)
      name_handler(drafted_.handlers[i], servers_[group_of_[i]]);
    std::vector<DraftGroup> groups = clients();
    std::vector<std::int64_t> keys;
    keys.reserve(drafted_.handlers.size());
    for (const Handler& handler : drafted_.handlers) keys.push_back(-operations_[handler.operation].requests);
    for (const std::size_t i : ascending_order(keys)) add_handler(drafted_.handlers[i].draft, servers_[group_of_[i]]);
    for (const DraftGroup& server : servers_) {
      groups.push_back(server);
      for (const DraftGroup& subscriber : subscribers_)
        if (subscriber.topic == server.name) groups.push_back(subscriber);
    }
    merge_subscribers(groups);
    return groups;
  }

 private:
  std::size_t server_for(const Operation& operation) {
    const bool is_topic = operation.kind == PeerKind::topic;
    for (std::size_t i = 0; i < servers_.size(); ++i)
      if (servers_[i].service == operation.service && (servers_[i].kind == GroupKind::topic) == is_topic) return i;
    const std::string label = label_for(recording_.texts[operation.service]);
    DraftGroup& group = servers_.emplace_back();
    if (operation.kind != PeerKind::service) group.kind = is_topic ? GroupKind::topic : GroupKind::database;
    group.name = names_.group(is_topic && names_a_service(operation.service) ? label + " topic" : label);
    if (group.name != label) group.label = label;
    group.service = operation.service;
    if (!is_topic) {
      group.count = count_of(instances_[operation.service]);
      group.workers = limits_.of_service(operation.service).workers;
    }
    return servers_.size() - 1;
  }

  bool names_a_service(TextId name) const {
    return std::ranges::any_of(drafted_.handlers, [&](const Handler& handler) {
      return operations_[handler.operation].service == name && operations_[handler.operation].kind != PeerKind::topic;
    });
  }

  void name_handler(Handler& handler, const DraftGroup& group) {
    const Site& site = drafted_.sites[handler.site];
    std::string qualifier;
    if (handler.level > 0)
      qualifier = fmt::format("depth {}", handler.level + 1);
    else if (handler.is_variant && site.dependency != 0)
      qualifier =
          fmt::format("{}{}{} {}", site.speed, site.speed.empty() ? "" : ", ",
                      std::ranges::binary_search(site.reached, Dependency{site.dependency}) ? "with" : "without",
                      recording_.texts[site.dependency]);
    else if (handler.is_variant && !site.speed.empty())
      qualifier = site.speed;
    else if (handler.is_variant)
      qualifier = "from " + (site.source == 0 ? "users" : recording_.texts[site.source]);
    handler.draft.name = names_.operation(group.name, recording_.texts[operations_[handler.operation].name], qualifier);
  }

  const DraftGroup& callee_of(std::size_t site) const { return servers_[group_of_[drafted_.sites[site].handler]]; }
  const Handler& handler_of(std::size_t site) const { return drafted_.handlers[drafted_.sites[site].handler]; }

  // One for each service at which traces begin, the busiest first. A mix cannot name events, so each has its own.
  std::vector<DraftGroup> clients() {
    std::vector<DraftGroup> found;
    std::vector<std::size_t> sites;
    for (std::size_t site = 0; site < drafted_.entries; ++site) {
      const DraftGroup& callee = callee_of(site);
      auto client = std::ranges::find_if(found, [&](const DraftGroup& one) { return calls_group(one, callee.name); });
      if (client == found.end() || callee.kind == GroupKind::topic) {
        client = found.insert(found.end(), {.kind = GroupKind::client, .service = callee.service});
        client->calls.push_back({callee.name});
        sites.push_back(site);
      }
      client->mix.push_back({handler_of(site).draft.name, operations_[handler_of(site).operation].name});
    }
    std::vector<std::int64_t> keys;
    for (std::size_t i = 0; i < found.size(); ++i) {
      const DraftGroup& callee = callee_of(sites[i]);
      const std::string role = callee.kind == GroupKind::topic ? "producers" : "users";
      found[i].name = names_.group(found.size() == 1 ? role : fmt::format("{} {}", callee.name, role));
      set_load(recording_, recording_.periods.front(), callee.kind == GroupKind::topic, found[i]);
      keys.push_back(Duration::from_seconds(1 / found[i].rate).nanoseconds());
    }
    std::vector<DraftGroup> ordered;
    for (const std::size_t i : ascending_order(keys)) ordered.push_back(std::move(found[i]));
    return ordered;
  }

  void add_handler(DraftHandler handler, DraftGroup& group) {
    if (group.kind != GroupKind::topic) {
      name_calls(handler.steps, group.service, group);
      return group.handlers.push_back(std::move(handler));
    }
    for (DraftStep& delivery : handler.steps) {
      DraftGroup& subscriber = subscriber_for(group, callee_of(first_site_of(delivery)));
      name_calls(delivery.steps, group.service, subscriber);
      subscriber.handlers.push_back({.name = handler.name,
                                     .requests = handler.requests,
                                     .service_time = {{}, Basis::inferred, "the service does the work"},
                                     .steps = std::move(delivery.steps)});
    }
  }

  DraftGroup& subscriber_for(const DraftGroup& topic, const DraftGroup& consumer) {
    for (DraftGroup& known : subscribers_)
      if (known.topic == topic.name && known.service == consumer.service) return known;
    subscribers_.push_back({.kind = GroupKind::subscriber,
                            .name = names_.group(fmt::format("{} to {}", topic.name, consumer.name)),
                            .service = consumer.service,
                            .count = {1, Basis::inferred, "it only passes the messages to " + consumer.name},
                            .workers = {std::nullopt, Basis::inferred, "the service's workers are the limit"},
                            .topic = topic.name});
    return subscribers_.back();
  }

  void name_calls(std::vector<DraftStep>& steps, TextId caller, DraftGroup& group) const {
    for (DraftStep& step : steps) {
      name_calls(step.steps, caller, group);
      if (step.kind != DraftStep::Kind::call) continue;
      const DraftGroup& callee = callee_of(step.site);
      step.group = callee.name;
      step.operation = handler_of(step.site).draft.name;
      if (!calls_group(group, callee.name))
        group.calls.push_back({callee.name, limits_.of_call(caller, callee.service)});
    }
  }

  const Recording& recording_;
  const Limits& limits_;
  const Operations& operations_;
  Handlers drafted_;
  std::vector<Instances> instances_;
  Names names_;
  std::vector<DraftGroup> servers_, subscribers_;
  std::vector<std::size_t> group_of_;  // for each handler, a position in `servers_`
};

}  // namespace

std::vector<DraftGroup> draft_groups(const Recording& recording, const Limits& limits, const Operations& operations,
                                     Handlers handlers) {
  return GroupDrafter(recording, limits, operations, std::move(handlers)).draft();
}

}  // namespace orrery::trace_import::model
