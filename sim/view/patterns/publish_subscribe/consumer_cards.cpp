// The cards of the groups that process a topic's messages. Read models and relays have their own.
#include <algorithm>

#include <fmt/ranges.h>

#include "base/text/percent.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/events/failure_policy.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/mqtt/mqtt_events.h"
#include "run/run_file/instances.h"
#include "view/patterns/call_cards.h"
#include "view/patterns/publish_subscribe/partition_replicas.h"

namespace orrery::scene::events {

namespace {

using picture::diagrams::SubscriptionModel;

struct ConsumerCards {
  static constexpr std::size_t kLogsMax = 2;

  const CardWriter& out;
  const TopicModel& model;
  const SubscriptionModel& subscription;
  const GroupSpec& group = subscription.group();
  const RecordId now = out.now;
  const std::vector<std::int32_t> partitions = partitions_at(model, now);
  const bool has_offsets = model.protocol() == TopicModel::Protocol::offsets;
  const bool keeps_letters = group.linked(LinkType::dead_letters) != nullptr;
  const std::string failing = (group.kind->name == "consumer" || group.kind->name == "subscriber") &&
                                      FailurePolicy::of(group.values).has_poison()
                                  ? "poison message"
                                  : "failing message";

  std::string lost_text() const {
    return subscription.lost_qualifier(now) + counted(subscription.lost(now), "message");
  }

  std::int64_t count(Name event, Nodes nodes) const { return model.recorded().count(event, nodes, now); }
  const Record* latest(Name event, Nodes nodes) const { return model.recorded().find_latest(event, nodes, now); }

  bool is_working() const {
    const picture::diagrams::Tally& processed = model.reader_at(group.nodes[0]).processed;
    return call_cards::any_runs(out.frame, group.nodes) && processed.at(now) > processed.at(out.earlier);
  }

  bool promises_order() const {
    return model.protocol() == TopicModel::Protocol::acknowledgements ? group.values.boolean("ordering") : has_offsets;
  }

  // A recent failure of a message that has failed before, and that is not set aside.
  const Record* poison(Nodes nodes) const {
    const Record *failure = latest(consuming::kWorkFailed, nodes),
                 *letter = latest(consuming::kDeadLettered, group.nodes);
    if (!out.is_recent(failure) || consuming::kWorkFailed.of(*failure).attempts < 3) return nullptr;
    if (letter != nullptr && letter->id > failure->id) return nullptr;
    const bool has_gone_on = subscription.counts({&failure->node, 1}, now).processed >
                             subscription.counts({&failure->node, 1}, failure->id).processed;
    return has_offsets && has_gone_on ? nullptr : failure;
  }

  Parts partition_parts(Nodes nodes, Card& card) const {
    const TopicModel::Reader& reader = model.reader_at(nodes[0]);
    const bool is_whole = nodes.size() >= run_file::used_count(out.run.file, group.nodes);
    Part owned{Part::Type::owned};
    Parts logs;
    std::vector<std::int32_t> assigned;
    std::int64_t lag = 0;
    for (const std::int32_t partition : partitions) {
      const NodeId owner = subscription.owner_of(partition, now);
      if (!is_whole && owner != nodes[0]) continue;
      const std::int64_t unread = model.lag(reader, partition, now);
      lag += unread;
      assigned.push_back(partition);
      owned.items.push_back({partition_name(partition),
                             {is_notable_lag(out, model, unread) ? Ink::slow : Ink::serving},
                             owner == kNoNode ? Item::Style::pending : Item::Style::solid});
      if (partitions.size() <= kLogsMax) logs.push_back(partition_cells(model, partition, {&reader, 1}, now));
    }
    const Text lag_text{fmt::format("lag {}", lag), is_notable_lag(out, model, lag) ? Ink::slow : Ink::quiet};
    Parts parts = logs.empty() ? Parts{owned} : logs;
    PartitionReplicas{out, model}.mark_lost_leaders(assigned, parts);
    const bool is_consuming = card.state.ink == Ink::serving && out.is_up(nodes);
    if (is_consuming) card.state = owned.items.empty() ? Text{"no partition"} : lag_text;
    // Messages that wait at their publisher or for their replicas are not yet in any consumer's lag.
    if (is_consuming && !owned.items.empty() && lag == 0 && !is_working() && !out.run.marks.inForce(now).empty())
      card.state = {"nothing to read"};
    if (card.state.ink == Ink::undecided && subscription.is_rebalancing(now)) card.state.text = "rebalancing";
    if (card.state.ink == Ink::undecided && owned.items.empty()) parts.push_back({.label = {"waits for partitions"}});
    if (!is_consuming && lag > 0) parts.push_back({.label = lag_text});
    return parts;
  }

  std::int64_t leased_to(Nodes nodes) const {
    std::int64_t sum = 0;
    for (const NodeId node : nodes) sum += model.leased(node, now);
    return sum;
  }

  Part lease_part(Nodes nodes) const {
    const std::int64_t leased = leased_to(nodes);
    if (!out.is_up(nodes) && leased == 0) return {};
    const bool is_notable = !out.is_up(nodes) || is_notable_lag(out, model, leased);
    return {Part::Type::queue,
            {fmt::format("{} {}", leased, out.is_up(nodes) ? "unacknowledged" : "still leased to it"),
             is_notable ? Ink::slow : Ink::quiet},
            static_cast<double>(leased)};
  }

  // Messages before the offsets at which the group began are neither processed nor part of its lag.
  std::int64_t before_start(const TopicModel::Reader& reader) const {
    std::int64_t sum = 0;
    for (const auto& [partition, positions] : reader.positions) {
      const auto known = positions.until(now);
      const auto first = std::ranges::find_if(known, [](const auto& one) { return one.value.has_started; });
      if (first != known.end()) sum += first->value.next;
    }
    return sum;
  }

  Parts parts_of(Nodes nodes, Card& card) const {
    for (const Field& load : {pubsub::kLag, pubsub::kHeld, cqrs::kBehind}) out.hide(load, card);
    const TopicModel::Reader& reader = model.reader_at(nodes[0]);
    if (!subscription.is_counted())
      return {count_part(model.lag(reader, now), "", "behind"),
              count_part(count(consuming::kDeadLettered, nodes), "", "parked", Ink::undecided)};
    Parts parts;
    if (has_offsets) parts = partition_parts(nodes, card);
    if (model.protocol() == TopicModel::Protocol::acknowledgements) parts.push_back(lease_part(nodes));
    if (const Record* failure = poison(nodes))
      parts.push_back(
          {.label = {fmt::format("a message failed at attempt {}", consuming::kWorkFailed.of(*failure).attempts),
                     Ink::refusing}});
    // A loss belongs to the group, so an open group shows it once.
    if (const std::int64_t lost = subscription.lost(now); nodes[0] == group.nodes[0])
      parts.push_back(lost_part(
          lost_text() +
              (nodes.size() >= run_file::used_count(out.run.file, group.nodes) ? " lost" : " lost by the group"),
          lost));
    const SubscriptionModel::Counts counts = subscription.counts(nodes, now);
    parts.push_back(count_part(counts.repeated, "", "processed again", Ink::refusing));
    if (promises_order()) parts.push_back(count_part(counts.late, "", "out of order", Ink::refusing));
    parts.push_back(count_part(count(consuming::kDeadLettered, nodes), "",
                               keeps_letters ? "dead-lettered" : "discarded", Ink::undecided));
    parts.push_back(count_part(counts.processed, "", "processed"));
    if (has_offsets && nodes[0] == group.nodes[0])
      parts.push_back(count_part(before_start(reader), "",
                                 nodes.size() < run_file::used_count(out.run.file, group.nodes)
                                     ? "skipped at start by the group"
                                     : "skipped at start"));
    if (nodes[0] == reader.nodes[0])
      parts.push_back(count_part(reader.filtered.at(now), "",
                                 nodes.size() < reader.nodes.size() ? "filtered out for the group" : "filtered out"));
    parts.push_back(count_part(count(pubsub::kTransactionAborted, nodes), "transaction", "aborted"));
    return parts;
  }

  // Empty if the Records do not tell.
  std::string cause_of_repeats(const SubscriptionModel::Counts& counts) const {
    const std::string& broker = model.broker().name;
    const auto follow_crash = [&](const GroupSpec& crashed) {
      return subscription.counts(group.nodes, call_cards::first_crash(out.run, crashed, now)).repeated == 0;
    };
    if (count(pubsub::kSought, group.nodes) > 0) return ", after a seek to an earlier time";
    if (const Record* reset = latest(pubsub::kOffsetReset, group.nodes);
        reset != nullptr && !pubsub::kOffsetReset.of(*reset).is_latest)
      return ", after its committed offsets expired";
    if (const SystemGraph::Groups senders = out.run.system.publishers_to(model.broker(), model.topic());
        2 * counts.reread < counts.repeated)
      return senders.size() != 1 ? fmt::format(", because {} received them twice", broker)
             : senders[0]->kind->consumer && follow_crash(*senders[0])
                 ? fmt::format(", which {} published again from its last committed offset", senders[0]->name)
                 : fmt::format(", which {} sent twice", senders[0]->name);
    const bool has_crashed = follow_crash(group);
    if (const std::int64_t refused = count(pubsub::kCommitRefused, group.nodes); refused > 0)
      return fmt::format(", and {} has rejected {} after a rebalance", broker, counted(refused, "offset commit"));
    // Only an author knows that nothing else has repeated messages since.
    if (!has_own_claim(out.run.scenario) && has_crashed) return ", after a crash";
    if (has_offsets)
      return has_crashed ? ", because a crash came before the offset commit"
                         : ", because their offsets were not committed";
    if (model.protocol() == TopicModel::Protocol::sessions) {
      const auto retains = [](const GroupSpec* client) { return client->values.boolean("retain"); };
      const bool is_retained =
          std::ranges::any_of(out.run.system.linked_to(model.broker(), LinkType::connects), retains);
      return fmt::format(", because {} resends {} after a reconnect", broker,
                         is_retained ? "the retained message" : "messages");
    }
    if (has_crashed) return ", because a crash came before the acknowledgement";
    const Record* requeued = latest(pubsub::kMessageRequeued, group.nodes);
    if (requeued == nullptr || group.kind->name != "subscriber") return "";
    if (pubsub::kMessageRequeued.of(*requeued).reason != pubsub::TakeBack::lease_ended) return "";
    const Duration deadline = group.values.duration("ack_deadline");
    const bool has_queued = group.values.word("delivery") == "push" &&
                            4 * group.values.distribution("service_time").mean() < deadline.seconds();
    return fmt::format(", because {} the {} acknowledgement deadline",
                       has_queued ? "pushed messages queued at it beyond" : "it missed", phrase::duration(deadline));
  }

  void say_problems() const {
    const SubscriptionModel::Counts counts = subscription.counts(group.nodes, now);
    if (const std::int64_t lost = subscription.lost(now); lost > 0 && count(pubsub::kExpired, group.nodes) >= lost)
      out.say(Rank::loss, group,
              fmt::format("{} has lost {}, because the backlog expires after {}", group.name, lost_text(),
                          phrase::duration(group.values.duration("retention"))));
    else if (const Record* reset = latest(pubsub::kOffsetReset, group.nodes);
             lost > 0 && reset && pubsub::kOffsetReset.of(*reset).is_latest)
      out.say(Rank::loss, group,
              fmt::format("{} has lost {}, after its committed offsets expired", group.name, lost_text()));
    else if (lost > 0)
      out.say(Rank::loss, group, fmt::format("{} has lost {}", group.name, lost_text()));
    const auto is_stuck = [&](const NodeId& node) { return poison({&node, 1}) != nullptr; };
    if (const Record* failure = poison(group.nodes);
        failure != nullptr && count(consuming::kDeadLettered, group.nodes) == 0)
      out.say(Rank::failing, group,
              has_offsets && std::ranges::count_if(group.nodes, is_stuck) == 1
                  ? fmt::format("{} keeps retrying a {}, and all behind it wait", out.name(failure->node), failing)
                  : fmt::format("{} keeps retrying {}s", group.name, failing));
    // A stray duplicate is normal with at-least-once delivery.
    if (counts.repeated > 0)
      out.say(counts.repeated > 3 || 100 * counts.repeated > counts.processed ? Rank::failing : Rank::steady, group,
              fmt::format("{} has processed {}{}", group.name, counted(counts.repeated, "duplicate"),
                          cause_of_repeats(counts)));
    if (counts.late > 0 && promises_order())
      out.say(Rank::failing, group,
              fmt::format("{} has processed {} out of order{}", group.name, counted(counts.late, "message"),
                          partitions.size() > partitions_at(model, {}).size() &&
                                  subscription
                                          .counts(group.nodes,
                                                  model.partitions().at(partitions.back()).until(now).front().since)
                                          .late == 0
                              ? ", because keys moved to the added partitions"
                              : ""));
    std::vector<NodeId> crashed = group.nodes;
    std::erase_if(crashed, [&](const NodeId& node) {
      // A topic goes on leasing to a node that is down, which would hide that the first leases have ended.
      const Record* requeued = latest(pubsub::kMessageRequeued, {&node, 1});
      return out.is_up({&node, 1}) || model.leased(node, now) == 0 ||
             (requeued != nullptr && requeued->time > out.frame.state.nodes[index(node)].since);
    });
    if (!crashed.empty() && out.is_up(group.nodes))
      out.say(Rank::transition, group,
              fmt::format("{} cannot redeliver {} until their leases expire", model.broker().name,
                          counted(leased_to(crashed), "message")));
  }

  void say_rebalance() const {
    const auto idle =
        std::ranges::count_if(partitions, [&](std::int32_t one) { return subscription.owner_of(one, now) == kNoNode; });
    if (idle == 0 || !out.is_up(group.nodes)) return;
    std::vector<NodeId> awaited = group.nodes;
    std::erase_if(
        awaited, [&](NodeId node) { return out.value(pubsub::kMembership, {&node, 1}) != pubsub::kConsuming.value(); });
    std::string reason;
    if (subscription.is_rebalancing(now))
      reason = awaited.size() == 1 ? ", while the rebalance waits for " + out.name(awaited[0])
                                   : ", while the group rebalances";
    const Record* formed = latest(pubsub::kRebalanceEnded, group.nodes);
    const Duration session = group.values.duration("session");
    std::vector<Record> crashes;  // since the group was formed
    for (const NodeId node : group.nodes)
      for (const auto& [crash, details] : out.run.file.latest_of(RecordKind::crashed, kNoName, node, now, 1))
        if (formed != nullptr && crash.id > formed->id && crash.as<records::Crashed>().end != life_cycle::End::stop)
          crashes.push_back(crash);
    for (const Record& crash : crashes)
      if (out.frame.time - crash.time < session - group.values.duration("heartbeat"))
        reason = fmt::format(", waiting out the {} session that {} left behind", phrase::duration(session),
                             crashes.size() == 1 ? out.name(crash.node) : "each crashed member");
    out.say(reason.empty() || formed == nullptr ? Rank::transition : Rank::failing, group,
            fmt::format("{} reads {} of {}{}", group.name,
                        idle == std::ssize(partitions) ? "none" : fmt::format("only {}", std::ssize(partitions) - idle),
                        counted(std::ssize(partitions), "partition"), reason));
  }

  void say_lag() const {
    const std::int64_t lag = model.lag(subscription, now);
    if (!out.is_up(group.nodes) && lag > 0)
      return out.say(Rank::transition, group,
                     fmt::format("{} keeps {} for {}", model.broker().name, counted(lag, "message"), group.name));
    if (!is_notable_lag(out, model, lag)) return;
    const TopicModel::Reader& reader = model.reader_at(group.nodes[0]);
    for (const std::int32_t partition : partitions) {
      const NodeId owner = subscription.owner_of(partition, now);
      if (const std::int64_t own = model.lag(reader, partition, now);
          group.nodes.size() > 1 && partitions.size() > 1 && owner != kNoNode && 5 * own > 4 * lag)
        return out.say(Rank::transition, group,
                       fmt::format("{} wait in partition {}, which gets {} of all and only {} may read",
                                   counted(own, "message"), partition,
                                   rounded_percent(static_cast<double>(model.partitions().at(partition).at(now).end) /
                                                   std::max(1.0, static_cast<double>(model.published(now)))),
                                   out.name(owner)));
    }
    for (const NodeId node : reader.nodes)
      if (const std::int64_t own = model.leased(node, now); reader.nodes.size() > 1 && 5 * own > 4 * lag)
        return out.say(
            Rank::transition, group,
            fmt::format("{} holds {}, which the others cannot take", out.name(node), counted(own, "message")));
    if (const std::int64_t held = leased_to(reader.nodes); 5 * held > 4 * lag)
      return out.say(Rank::transition, group,
                     fmt::format("{} has {} that it has not acknowledged yet", group.name, counted(held, "message")));
    const std::int64_t before = model.lag(subscription, out.earlier);
    std::string_view trend = lag < before && is_working() ? ", and catching up" : "";
    for (const GroupSpec* sender : out.run.system.publishers_to(model.broker(), model.topic()))
      if (call_cards::arrivals_of(*sender, "burst") != nullptr && out.run.marks.faults().empty())
        trend = " after a burst";
    if (lag > before && before > lag / 2 && model.readers().size() > 1 && reader.filtered.at(now) == 0 &&
        is_working() && out.run.marks.faults().empty())
      trend = ", since it gets every message and cannot keep pace";
    out.say(Rank::transition, group, fmt::format("{} is {} behind{}", group.name, counted(lag, "message"), trend));
  }

  // The line belongs to the consumer that declares it, although some brokers forward the dead letters themselves.
  void show_dead_letters() const {
    const GroupSpec* target = group.linked(LinkType::dead_letters);
    if (target == nullptr || target == &model.broker() || count(consuming::kDeadLettered, group.nodes) == 0) return;
    for (Traffic& one : out.content.traffic)
      if (std::ranges::binary_search(model.broker().nodes, one.from) &&
          std::ranges::binary_search(target->nodes, one.to)) {
        one.from = group.nodes.front();
        out.name_link(group, *target, "dead letters, sent by " + model.broker().name);
      }
  }

  void say_history() const {
    if (const std::int64_t letters = count(consuming::kDeadLettered, group.nodes); letters > 0)
      out.say(Rank::steady, group,
              fmt::format("{} has {} {}{}", group.name, keeps_letters ? "set aside" : "discarded",
                          counted(letters, failing), is_working() ? " and goes on" : ""));
    if (const std::int64_t filtered = model.reader_at(group.nodes[0]).filtered.at(now); filtered > 0)
      out.say(Rank::steady, group,
              fmt::format("A filter has spared {} {} of {}", group.name, filtered,
                          counted(model.published(now), "message")));
    // The first one only forms the group.
    const Record* rebalance = latest(pubsub::kRebalanceEnded, group.nodes);
    if (const std::int64_t again = count(pubsub::kRebalanceEnded, group.nodes) - 1;
        rebalance != nullptr && again > 0 && group.nodes.size() > 1)
      out.say(Rank::steady, group,
              fmt::format("{} has been through {}, and the last took {}", group.name, counted(again, "rebalance"),
                          phrase::duration(pubsub::kRebalanceEnded.of(*rebalance).duration)));
  }
};

void say_fan_out(const CardWriter& out, const TopicModel& model) {
  constexpr std::size_t kNamesMax = 3;
  const std::string topic = model.topic().empty() ? model.broker().name : "The topic " + model.topic();
  if (model.published(out.now) == 0)
    return out.say(Rank::steady, model.broker(), topic + " has not received a message yet");
  std::vector<std::string_view> names;
  const TopicModel::Reader* last = nullptr;
  for (const TopicModel::Reader& reader : model.readers()) {
    if (!call_cards::any_runs(out.frame, reader.nodes) ||
        reader.processed.at(out.now) ==
            (out.run.marks.inForce(out.now).empty() ? 0 : reader.processed.at(out.earlier)) ||
        is_notable_lag(out, model, model.lag(reader, out.now)))
      continue;
    names.emplace_back(reader.name);
    last = &reader;
  }
  if (last == nullptr || !out.is_up(model.broker().nodes)) return;
  const SubscriptionModel& group = model.subscriptions()[last->subscription];
  const std::string processed = counted(
      group.is_counted() ? group.counts(last->nodes, out.now).processed : last->processed.at(out.now), "message");
  std::string text = fmt::format("{} has processed {} from {}", last->name, processed, model.broker().name);
  if (names.size() > kNamesMax)
    text = fmt::format("{} subscribers each get their own copy of the messages", names.size());
  else if (names.size() > 1)
    text = fmt::format("{} and {} each get their own copy of the messages",
                       fmt::join(names.begin(), names.end() - 1, ", "), last->name);
  else if (std::ranges::count_if(last->nodes,
                                 [&](NodeId one) { return group.counts({&one, 1}, out.now).processed > 0; }) > 1)
    text = fmt::format("The instances of {} have shared {}", last->name, processed);
  out.say(names.size() > 1 || model.protocol() == TopicModel::Protocol::sessions ? Rank::steady : Rank::routine,
          *last->group, text);
}

}  // namespace

void add_consumer_cards(const CardWriter& out, const TopicModel& model) {
  for (const SubscriptionModel& subscription : model.subscriptions()) {
    const ConsumerRole::Effect effect = effect_of(*subscription.group().kind);
    if (effect == ConsumerRole::Effect::view || effect == ConsumerRole::Effect::relay) continue;
    const ConsumerCards cards{out, model, subscription};
    out.show(cards.group, [&](Nodes nodes, Card& card) { return cards.parts_of(nodes, card); });

    if (cards.has_offsets && subscription.is_counted()) cards.say_rebalance();
    cards.show_dead_letters();
    cards.say_history();
    cards.say_problems();
    cards.say_lag();
  }
  if (std::ranges::any_of(model.subscriptions(), &SubscriptionModel::is_counted)) say_fan_out(out, model);
}

}  // namespace orrery::scene::events
