// The settings that a scenario's variants compare, in words. They explain a run in which nothing has gone wrong yet.
#include <algorithm>

#include <fmt/format.h>

#include "presentation/patterns/event_cards.h"

namespace orrery::scene::events {

namespace {

struct ChoiceWords {
  std::string_view kind, setting;
  std::string_view value;  // "none": not set; empty: any that is set
  std::string_view text;   // after the group's name; {} is the value
};

// The first row that applies describes a group.
constexpr ChoiceWords kChoiceWords[] = {
    {"service", "feed.outbox", "false", "commits first, then publishes"},
    {"service", "feed.outbox", "true", "publishes through an outbox"},
    {"read-model", "projection.checkpoint", "before-view", "saves its position before its view"},
    {"read-model", "projection.checkpoint", "after-view", "saves its view before its position"},
    {"read-model", "projection.checkpoint", "with-view", "saves view and position atomically"},
    {"read-model", "projection.gaps", "skip", "skips gaps in the log"},
    {"read-model", "projection.gaps", "wait", "waits at gaps in the log"},
    {"read-model", "projection.gap_clock", "writer", "times gaps from event timestamps"},
    {"read-model", "projection.gap_clock", "reader", "times gaps by its own clock"},
    {"read-model", "projection.gap_timeout", "none", "never gives up on a gap"},
    {"read-model", "projection.gap_timeout", "", "gives up on a gap after {}"},
    {"read-model", "projection.on_poison", "skip", "skips poison events"},
    {"read-model", "projection.repeated", "taken", "applies duplicates too"},
    {"read-model", "projection.repeated", "ignored", "ignores duplicates by version"},
    {"query-router", "on_stale", "any", "accepts stale answers"},
    {"query-router", "on_stale", "wait", "waits for the client's version"},
    {"query-router", "on_stale", "another", "retries stale reads on another view"},
    {"query-router", "on_stale", "primary", "sends stale reads to the primary"},
    {"relay", "confirms", "published", "releases the log before its checkpoint"},
    {"relay", "confirms", "saved", "releases only checkpointed log"},
    {"relay", "shares", "nothing", "polls without coordination"},
    {"relay", "shares", "messages", "shares the outbox by row locks"},
    {"relay", "shares", "entities", "shares the outbox by key"},
    {"command-handler", "expects", "nothing", "appends without a version check"},
    {"command-handler", "expects", "", "checks the version on each append"},
    {"command-handler", "event_ids", "fresh", "gives each retry new event ids"},
    {"command-handler", "event_ids", "", "derives event ids from the command"},
    {"command-handler", "snapshot_every", "none", "takes no snapshots"},
    {"command-handler", "snapshot_every", "", "takes a snapshot every {} events"},
    {"command-handler", "upcast", "false", "does not upcast old events"},
    {"command-handler", "upcast", "true", "upcasts old events"},
    {"command-handler", "answers", "handled", "waits for all event handlers"},
    {"command-handler", "answers", "stored", "answers once the event is stored"},
    {"event-store", "delivery.late_answers", "obeyed", "accepts late responses"},
    {"event-store", "delivery.late_answers", "", "ignores late responses"},
    {"event-store", "delivery.ordering", "true", "delivers each stream in order"},
    {"event-store", "delivery.max_attempts", "", "parks an event after {} attempts"},
    {"event-store", "delivery.checkpoint_after", "", "checkpoints by count or after {}"},
    {"event-handler", "start_from", "", "starts from the {} event"},
    {"event-handler", "answers", "before", "acknowledges before processing"},
    {"event-handler", "compensates", "false", "does not undo rejected transfers"},
    {"publisher", "acks", "leader", "waits only for the leader's ack"},
    {"publisher", "acks", "all", "waits for all in-sync replicas"},
    {"broker", "unclean_election", "true", "may elect an outdated replica"},
    {"broker", "unclean_election", "false", "elects only in-sync replicas"},
    {"broker", "retention", "", "deletes messages after {}"},
    {"consumer", "commit", "before", "commits offsets before processing"},
    {"consumer", "commit", "after", "commits offsets after processing"},
    {"consumer", "commit", "with-results", "commits in a transaction"},
    {"consumer", "static_members", "true", "rejoins without a rebalance"},
    {"consumer", "assignor", "cooperative-sticky", "rebalances only what moves"},
    {"consumer", "static_members", "false", "rebalances on every restart"},
    {"subscriber", "retention", "", "lets unread messages expire after {}"},
    {"subscriber", "ack_after", "0ms", "acknowledges at once"},
    {"subscriber", "ack_after", "", "batches acknowledgements for {}"},
    {"subscriber", "extension", "deadline", "renews leases in fixed steps"},
    {"subscriber", "extension", "learned", "renews leases for its p99 work time"},
    {"subscriber", "max_lease", "0ms", "never extends a deadline"},
    {"subscriber", "max_lease", "", "extends deadlines while it works"},
    {"subscriber", "delivery", "push", "is pushed to at the topic's pace"},
    {"subscriber", "delivery", "pull", "pulls at its own pace"},
    {"subscriber", "max_outstanding", "", "accepts up to {} messages at once"},
    {"subscriber", "filter", "none", "has no filter, so it gets every message"},
    {"mqtt-client", "qos", "0", "uses QoS 0, at most once"},
    {"mqtt-client", "qos", "1", "uses QoS 1, at least once"},
    {"mqtt-client", "qos", "2", "uses QoS 2, exactly once"},
    {"mqtt-client", "retain", "true", "publishes retained messages"},
    {"mqtt-client", "client_id", "shared", "reuses one client ID"},
    {"mqtt-client", "client_id", "new", "takes a new client ID on restart"},
};

bool is_varied(const Scenario& scenario, const std::string& path) {
  return std::ranges::any_of(scenario.variants, [&](const Variant& variant) {
    return std::ranges::any_of(variant.set, [&](const auto& change) { return change.first == path; });
  });
}

}  // namespace

std::string compared_choice(const Scenario& scenario, const GroupSpec& group) {
  for (const ChoiceWords& row : kChoiceWords) {
    if (row.kind != group.kind->name || !is_varied(scenario, fmt::format("system.{}.{}", group.name, row.setting)))
      continue;
    const std::string value = group.values.has(row.setting) ? std::string(group.values.text(row.setting)) : "none";
    if (row.value.empty() ? value != "none" : value == row.value) return fmt::format(fmt::runtime(row.text), value);
  }
  return {};
}

}  // namespace orrery::scene::events
