#include "patterns/registry.h"

#include <algorithm>
#include <map>
#include <unordered_map>
#include <vector>

#include "base/core/check.h"
#include "base/core/field_values.h"
#include "base/core/flat_table.h"
#include "base/core/life_cycle.h"
#include "engine/faults/fault_effects.h"
#include "parts/coordination/config_watcher.h"
#include "parts/deployment/deployment_events.h"
#include "parts/deployment/deployment_settings.h"
#include "parts/kit/measure_traffic.h"
#include "parts/metrics/fault_delays.h"
#include "parts/server/starting_state.h"
#include "patterns/presets.h"

namespace orrery {

namespace {

template <class Row>
void append(std::vector<Row>& all, std::span<const Row> more) {
  all.insert(all.end(), more.begin(), more.end());
}

}  // namespace

const Pattern* find_pattern(std::string_view name) {
  for (const Pattern* pattern : patterns())
    if (pattern->name == name) return pattern;
  return nullptr;
}

std::span<const NodeKind> node_kinds() {
  static const std::vector<NodeKind> kinds = [] {
    std::vector<NodeKind> all;
    for (const Pattern* pattern : patterns()) append(all, pattern->kinds);
    for (NodeKind& kind : all)
      if (has_all_policies(kind) && std::ranges::count(kind.fields, kUpdatesRejected.id(), &Field::id) == 0)
        kind.fields.push_back(kUpdatesRejected);
    for (NodeKind& kind : all)
      if (has_all_policies(kind)) config::add_config_watching(kind);
    for (NodeKind& kind : all)
      if (has_steps(kind))
        kind.conditions.insert(kind.conditions.end(), {{"service_time", "a handler without service_time"},
                                                       {"error_rate", "a handler without error_rate"}});
    for (NodeKind& kind : all) add_presets(kind);
    for (NodeKind& kind : all) add_starting_state(kind);
    for (NodeKind& kind : all) deployment::add_settings(kind);
    return all;
  }();
  return kinds;
}

const NodeKind* find_node_kind(std::string_view name) {
  for (const NodeKind& kind : node_kinds())
    if (kind.name == name) return &kind;
  return nullptr;
}

std::vector<std::unique_ptr<Checker>> make_checkers(const NodeKind& kind, CheckedGroup group) {
  group.kind = &kind;
  std::vector<std::unique_ptr<Checker>> checkers;
  if (kind.make_checkers) checkers = kind.make_checkers(group);
  for (const Pattern* pattern : patterns()) {
    if (pattern->make_checkers == nullptr) continue;
    for (auto& checker : pattern->make_checkers(group)) checkers.push_back(std::move(checker));
  }
  return checkers;
}

std::span<const FaultVerb> fault_verbs() {
  static const std::vector<FaultVerb> verbs = [] {
    std::vector<FaultVerb> all;
    append(all, general_verbs());
    for (const Pattern* pattern : patterns()) append(all, pattern->orders);
    return all;
  }();
  return verbs;
}

const FaultVerb* find_fault_verb(std::string_view name) {
  for (const FaultVerb& verb : fault_verbs())
    if (verb.name.text() == name) return &verb;
  return nullptr;
}

const DomainEvent* find_event(NameId event) {
  static const FlatTable<const DomainEvent*> events = [] {
    FlatTable<const DomainEvent*> all;
    const auto add = [&](const DomainEvent& one) {
      if (const auto id = static_cast<std::uint64_t>(one.id()); !all.contains(id)) all.set(id, &one);
    };
    std::ranges::for_each(life_cycle::kEvents, add);
    std::ranges::for_each(deployment::kEvents, add);
    for (const NodeKind& kind : node_kinds()) std::ranges::for_each(kind.events, add);
    return all;
  }();
  const auto* found = events.find(static_cast<std::uint64_t>(event));
  return found == nullptr ? nullptr : *found;
}

const FieldList& fields_of(const Record& record) {
  const DomainEvent* event = record.kind == RecordKind::event ? find_event(record.name) : nullptr;
  return event != nullptr && event->fields != nullptr ? *event->fields : fields_of(record.kind);
}

const MessageType* find_message(NameId message) {
  static const std::unordered_map<NameId, const MessageType*> messages = [] {
    std::unordered_map<NameId, const MessageType*> all;
    for (const NodeKind& kind : node_kinds())
      for (const MessageType* one : kind.messages) all.emplace(one->name.id(), one);
    return all;
  }();
  const auto found = messages.find(message);
  return found == messages.end() ? nullptr : found->second;
}

std::span<const MetricFamily* const> metric_families() {
  static const std::vector<const MetricFamily*> families = [] {
    std::vector<const MetricFamily*> all;
    for (const Pattern* pattern : patterns()) all.insert(all.end(), pattern->metrics.begin(), pattern->metrics.end());
    all.push_back(&traffic_metrics);
    return all;
  }();
  return families;
}

std::vector<const Metric*> metrics() {
  std::vector<const Metric*> all;
  for (const MetricFamily* family : metric_families())
    for (const Metric& metric : family->metrics) all.push_back(&metric);
  return all;
}

const std::map<std::string_view, Metric>& delay_metrics() {
  static const std::map<std::string_view, Metric> all = [] {
    std::map<std::string_view, Metric> made;
    const auto add = [&](const DomainEvent& event) {
      Metric metric = event_delay_metrics.metrics.front();
      metric.name = kept_text(std::string(kDelayPrefix).append(event.text()));
      made.emplace(metric.name, metric);
    };
    std::ranges::for_each(life_cycle::kEvents, add);
    std::ranges::for_each(deployment::kEvents, add);
    for (const NodeKind& kind : node_kinds()) std::ranges::for_each(kind.events, add);
    return made;
  }();
  return all;
}

const Metric* find_metric(std::string_view name) {
  for (const Metric* metric : metrics())
    if (metric->name == name) return metric;
  const auto delay = delay_metrics().find(name);
  return delay == delay_metrics().end() ? nullptr : &delay->second;
}

const MetricFamily& family_of(const Metric& metric) {
  for (const MetricFamily* family : metric_families())
    for (const Metric& one : family->metrics)
      if (&one == &metric) return *family;
  ORRERY_CHECK(delay_metrics().contains(metric.name), "a metric that a pattern declares");
  return event_delay_metrics;
}

}  // namespace orrery
