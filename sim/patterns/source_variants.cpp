#include "patterns/source_variants.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/text/words.h"
#include "parts/calls/call_events.h"
#include "parts/clients/client_events.h"
#include "parts/consumer/consumer.h"
#include "parts/consumer/reader_inbox.h"
#include "parts/election/elected_node.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/events/topic_links.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/stalled_changes.h"
#include "patterns/registry.h"

namespace orrery {

namespace {

// A consumer kind, and the kind of broker for which it has an inbox of its own.
constexpr std::pair<std::string_view, std::string_view> kOwnBrokers[] = {{"consumer", "broker"},
                                                                         {"subscriber", "topic"}};

constexpr std::string_view kSettingsOfAnySource =
    "subscribes_to start_from begins_at service_time publishes_to poison_key poison_rate on_poison max_attempts "
    "retry_backoff on_failure restart_after sequenced_dead_letters dead_letters_to election deployment handles";

bool applies_to_any_source(std::string_view path) {
  return std::ranges::count(words(kSettingsOfAnySource), path.substr(0, path.find('.'))) > 0;
}

std::string other_source_misfit(const GroupSpec& group, std::string_view own_broker) {
  const ParameterValues& values = group.values;
  const GroupSpec& source = *event_source(values);
  const ParameterValues defaults(*group.kind->parameters);
  for (const Parameter& setting : *group.kind->parameters)
    if (!applies_to_any_source(setting.path) && values.has(setting.path) &&
        (!defaults.has(setting.path) || values.text(setting.path) != defaults.text(setting.path)))
      return fmt::format("{} applies only to a source of kind {}, and '{}' is of kind {}; remove it", setting.path,
                         own_broker, source.name, source.kind->name);
  const std::string clash = topic_clash(group);
  return clash.empty() ? reader_inbox_misfit(group) : clash;
}

NodeKind for_other_sources(NodeKind kind, std::string_view own_broker) {
  using namespace event_sourcing;
  static const Parameters none{std::vector<Parameter>()};
  const Parameters* with_election_rows = std::exchange(kind.parameters, &none);
  kind.uses.disk = true;
  kind.fields = {
      kReading,     kPosition, calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone, calls::kProbesFailed,
      cqrs::kBehind};
  kind.events = consuming::events_with(
      calls::events_with({consuming::kSubscribed, kEventsMissed, calls::kPartAnswered, service::kEffectApplied,
                          service::kErrorAnswered, client::kRetried, client::kGaveUp, pubsub::kMessageConfirmed}));
  kind.orders = calls::orders_with({});
  kind.make = [](const ParameterValues& values) { return std::make_unique<Consumer>(values, make_reader_inbox); };
  kind.make_checkers = [](const CheckedGroup& group) {
    std::vector<std::unique_ptr<Checker>> checkers;
    checkers.push_back(std::make_unique<StalledChanges>(group));
    return checkers;
  };
  kind.contradiction = Consumer::contradiction;
  kind.misfit = [own_broker](const GroupSpec& group) { return other_source_misfit(group, own_broker); };
  std::erase_if(kind.risks, [](const Risk& risk) { return !applies_to_any_source(risk.setting); });
  kind = with_election(std::move(kind));
  kind.parameters = with_election_rows;
  return kind;
}

}  // namespace

const std::vector<NodeKind>& source_variants() {
  static const std::vector<NodeKind> variants = [] {
    std::vector<NodeKind> all;
    for (const auto& [consumer, broker] : kOwnBrokers)
      if (const NodeKind* kind = find_node_kind(consumer)) all.push_back(for_other_sources(*kind, broker));
    return all;
  }();
  return variants;
}

std::string_view own_broker_of(const NodeKind& consumer) {
  for (const auto& [kind, broker] : kOwnBrokers)
    if (kind == consumer.name) return broker;
  return {};
}

const NodeKind* kind_for_source(const NodeKind* consumer, const NodeKind& source) {
  if (!source.source || own_broker_of(*consumer) == source.name) return consumer;
  const auto variant = std::ranges::find(source_variants(), consumer->name, &NodeKind::name);
  return variant != source_variants().end() ? &*variant : consumer;
}

}  // namespace orrery
