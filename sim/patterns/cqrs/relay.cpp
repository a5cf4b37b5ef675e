#include "patterns/cqrs/relay.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "parts/clients/client_events.h"
#include "parts/consumer/log_follower.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/kit/node_kind.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/event_path.h"
#include "parts/pubsub/kafka/producer.h"
#include "patterns/cqrs/relay_inbox.h"

namespace orrery {

using namespace cqrs;

namespace {

constexpr Parameter kRelayRows[] = {
    kSubscribesTo,
    as_link(LinkType::publishes, {"publishes_to", ParameterType::group_name, "", "",
                                  "Broker that the relay publishes to. GROUP/TOPIC selects one of several topics"}),
    {"reads", ParameterType::choice, "auto", "auto|outbox|capture",
     "How the relay finds changes to publish. outbox: poll the store's table of unsent messages; capture: read the "
     "store's log as it grows (change data capture); auto: outbox if the source has such a table, as services, "
     "databases and event stores do, otherwise capture"},
    {"shares", ParameterType::choice, "entities", "entities|messages|nothing",
     "How several relays divide the work. entities: each owns a subset of the keys; messages: each locks the next "
     "unsent batch; nothing: every relay publishes every change",
     against(harms::kRepeats, "entities",
             "nothing: polls without coordination|messages: shares the outbox by row locks|"
             "entities: shares the outbox by key")},
    {"service_time", ParameterType::distribution, "100us", "0ns..1h",
     "Time that the relay spends processing each change before publishing it"},
    {"batch", ParameterType::integer, "100", "1..100000",
     "Maximum number of changes that the relay fetches from the store in one request (Debezium: max.batch.size, 2048 "
     "by default)",
     against(harms::kBacklog, "<batch*4>")},
    {"batch_wait", ParameterType::duration, "0ms", "0ms..1h",
     "Interval at which the relay publishes the changes that it has read. A full `batch` does not wait (Debezium: "
     "poll.interval.ms, 500ms by default)",
     against(harms::kStale, "<batch_wait/4>")},
    {"poll", ParameterType::duration, "100ms", "1ms..24h",
     "Interval at which the relay asks the store for unsent messages. Applies only when `reads` is outbox",
     against(harms::kStale | harms::kBacklog, "<poll/4>")},
    {"lock", ParameterType::duration, "30s", "1ms..24h",
     "Time for which a relay locks a batch of unsent messages. After this time, another relay may take the batch. "
     "Applies only when `shares` is messages"},
    kCommitEvery,
    kCheckpointOnStop,
    {"confirm_every", ParameterType::duration, "none", "1ms..24h",
     "Interval at which the relay tells the store which log entries it no longer needs, so that the store can delete "
     "them. Applies only when `reads` is capture. If unset, the relay tells a database whenever it has saved its "
     "position, and never tells a service"},
    {"confirms", ParameterType::choice, "saved", "saved|published",
     "How much of the store's log the relay allows to be deleted. saved: up to the relay's last saved position; "
     "published: up to the last published change, although a restarted relay may need those entries again. Applies "
     "only when `reads` is capture",
     against(harms::kLoss, "saved",
             "published: releases log that it has not checkpointed|saved: releases only checkpointed log")},
    {"on_missing_offset", ParameterType::choice, "slot", "slot|latest|snapshot",
     "Where a capturing relay resumes if it has no saved position, for example after losing its disk. slot: at the "
     "last "
     "position that it confirmed to the store (Debezium: snapshot.mode no_data); latest: at the end of the log, which "
     "loses changes; snapshot: it publishes all the data again (snapshot.mode initial, Debezium's default)",
     against(harms::kLoss, "slot")},
    {"on_lost_position", ParameterType::choice, "fail", "fail|slot|snapshot",
     "What a capturing relay does if the store no longer has the log at its position, for example after a failover. "
     "fail: it publishes nothing more; slot: it continues at the oldest available position, which can lose changes "
     "(Debezium: offset.mismatch.strategy trust_slot); snapshot: it publishes all the data again (snapshot.mode "
     "when_needed)",
     against(harms::kLoss | harms::kBacklog, "snapshot")},
};

}  // namespace

const Parameters& Relay::parameters() {
  static const Parameters parameters = [] {
    std::vector<Parameter> all(std::begin(kRelayRows), std::end(kRelayRows));
    all.insert(all.end(), pubsub::Producer::parameters().begin(), pubsub::Producer::parameters().end());
    return Parameters(std::move(all));
  }();
  return parameters;
}

const std::vector<DomainEvent> Relay::events{
    consuming::kMessageBegun, consuming::kMessageDone, kRelayBegan, kReadConfirmed, kPositionGone, kFedBy,
    kLogPositionReset, client::kRetried, client::kGaveUp, pubsub::kMessageConfirmed};

std::string Relay::contradiction(const ParameterValues& values) {
  if (values.has("election") && values.has("confirm_every"))
    return "confirm_every cannot be combined with election: the store could delete entries that the next leader needs";
  if (values.word("reads") == "capture" && values.word("shares") == "messages")
    return "shares: messages requires reads: outbox; with reads: capture, use entities or nothing";
  return {};
}

std::string Relay::misfit(const GroupSpec& group) {
  const ParameterValues& values = group.values;
  const GroupSpec& source = *event_source(values);
  const auto is_set = [&](std::string_view path) {
    return values.has(path) && values.text(path) != values.declared().find(path)->default_text;
  };
  if (!as_source(source).is_atomic(source.values))
    return "subscribes_to: the source group has no outbox to relay; set its `feed.outbox` to true";
  if (std::ranges::count(EventPath(values, group.nodes.size()).carriers, &group) > 0)
    return "publishes_to: the relay would read its own messages again; publish to another topic";
  if (values.has("election") && is_set("shares"))
    return "shares: with an election, one relay does all the work; remove the setting";
  if (values.has("election") && !can_replay(source))
    return fmt::format("election: '{}' delivers each message to one relay and cannot replay it to a successor",
                       source.name);
  for (const std::string_view path : {"on_missing_offset", "on_lost_position"}) {
    if (!is_set(path)) continue;
    if (!has_outbox_table(source) || has_event_log(*source.kind))
      return fmt::format("{}: '{}' keeps no position for a relay; follow a database or a service", path, source.name);
    if (polls_outbox(values)) return fmt::format("{} requires reads: capture", path);
  }
  if (is_set(kCheckpointOnStop.path) && polls_outbox(values))
    return "checkpoint_on_stop requires reads: capture";
  if (has_outbox_table(source)) return {};
  if (values.word("reads") == "outbox") return fmt::format("reads: '{}' has no outbox table; use capture", source.name);
  if (values.word("shares") == "messages")
    return fmt::format("shares: '{}' has no outbox rows to lock; use entities or nothing", source.name);
  for (const std::string_view path : {"poll", "lock"})
    if (is_set(path)) return fmt::format("{}: '{}' has no outbox table to poll; remove the setting", path, source.name);
  for (const std::string_view path : {"confirm_every", "confirms"})
    if (is_set(path))
      return fmt::format("{}: '{}' does not delete its log at a relay's request; remove the setting", path,
                         source.name);
  for (const std::string_view path : {"commit_every", "checkpoint_on_stop"})
    if (is_set(path) && !can_replay(source))
      return fmt::format("{}: '{}' tracks acknowledgements itself; remove the setting", path, source.name);
  return {};
}

Relay::Relay(const ParameterValues& values)
    : Consumer(
          values, [this](const ParameterValues& own) { return make_relay_inbox(own, has_restarted_); }, "relay-time",
          "relaying") {}

void Relay::on_start(Context& ctx) {
  const auto source = source_of_instance(values(), ctx.peers().size(), ctx.position());
  const std::size_t logs = has_independent_instances(*source) ? source->nodes.size() : 1;
  for (const NodeId node : std::span(source->nodes).first(logs))
    ctx.record(kRelayBegan, {.store = node, .topic = ctx.group(values().word("publishes_to")).front()});
  EventPath(values(), ctx.peers().size()).record_origins(ctx);
  Consumer::on_start(ctx);
}

void Relay::on_restart(Context& ctx) {
  has_restarted_ = true;
  on_start(ctx);
}

}  // namespace orrery
