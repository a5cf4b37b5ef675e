// The cards of brokers: Kafka's partitions on their leaders, a topic's backlog, and MQTT's sessions.
#include <algorithm>

#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/mqtt/mqtt_events.h"
#include "view/patterns/publish_subscribe/partition_replicas.h"

namespace orrery::scene::events {

namespace {

struct BrokerCards {
  static constexpr std::size_t kLogsMax = 4, kRowsMax = 8;

  const CardWriter& out;
  const TopicModel& model;
  const GroupSpec& group = model.broker();
  const RecordId now = out.now;
  const TopicSlot slot = slot_of(group, model.topic());
  const PartitionReplicas topic{out, model};
  const replicas::GroupScene& scene = topic.scene;

  bool is_replicated() const { return group.values.integer("replication_factor") > 1; }
  TopicModel::Extent extent_of(std::int32_t partition) const { return topic.extent_of(partition); }
  const Record* latest(Name event) const { return model.recorded().find_latest(event, group.nodes, now); }

  std::int64_t unread(std::int32_t partition) const {
    std::int64_t most = 0;
    for (const TopicModel::Reader& reader : model.readers()) most = std::max(most, model.lag(reader, partition, now));
    return most;
  }

  bool is_unassigned(std::int32_t partition) const {
    return std::ranges::any_of(model.subscriptions(), [&](const auto& one) {
      return one.is_counted() && one.owner_of(partition, now) == kNoNode;
    });
  }

  // A row for each partition, or a cell if there are many. Those that a group has not assigned are dashed.
  Part partition_rows(std::span<const std::int32_t> partitions) const {
    constexpr std::int64_t kScaleMin = 50;
    const bool has_rows = partitions.size() <= kRowsMax;
    Part part{has_rows ? Part::Type::rows : Part::Type::owned};
    std::int64_t scale = kScaleMin, total = 0, unassigned = 0;
    for (const std::int32_t partition : partitions) scale = std::max(scale, unread(partition));
    for (const std::int32_t partition : partitions) {
      const std::int64_t waiting = unread(partition);
      total += waiting;
      if (is_unassigned(partition)) ++unassigned;
      part.items.push_back({.text = partition_name(partition),
                            .colour = {waiting >= kScaleMin ? Ink::slow : Ink::serving},
                            .style = is_unassigned(partition) ? Item::Style::pending : Item::Style::solid,
                            .share = has_rows ? static_cast<double>(waiting) / static_cast<double>(scale) : 1,
                            .note = model.readers().empty() ? counted(extent_of(partition).end, "message")
                                                            : fmt::format("{} unread", waiting)});
    }
    part.label = {counted(std::ssize(partitions), "partition")};
    if (unassigned > 0) part.label = {counted(unassigned, "partition") + " unassigned", Ink::undecided};
    if (!has_rows && !model.readers().empty()) part.label.text += fmt::format(", {} unread", total);
    return part;
  }

  // The controller lists a replica as in sync for some time after its broker has failed or been cut off.
  // Each partition is seen from the best connected of `brokers` that has a replica of it.
  Part replication_part(std::span<const std::int32_t> partitions, Nodes brokers) const {
    const std::int64_t replicas = group.values.integer("replication_factor");
    std::int64_t in_sync = replicas, shown = replicas;
    for (const std::int32_t partition : partitions) {
      const std::vector<NodeId> holders = topic.replicas_of(partition);
      std::int64_t reached = 0;
      for (const NodeId node : holders)
        if (std::ranges::binary_search(brokers, node) && scene.is_running(node))
          reached = std::max(reached, scene.reachable(node, holders));
      if (extent_of(partition).in_sync > 0) in_sync = std::min(in_sync, extent_of(partition).in_sync);
      shown = std::min({shown, in_sync, reached});
    }
    if (replicas == 1 || partitions.empty() || shown == 0) return {};
    return {.label = {fmt::format("{} of {} replicas {}", shown, replicas, shown < in_sync ? "reachable" : "in sync"),
                      shown < replicas ? Ink::undecided : Ink::quiet}};
  }

  // Otherwise what a new leader lacks was never acknowledged, and its producers send it again.
  bool can_lose_in_election() const {
    SystemGraph::Groups involved = out.run.system.publishers_to(group, model.topic());
    involved.push_back(&group);
    for (const GroupSpec* one : involved)
      for (const Risk& risk : one->kind->risks)
        if ((risk.event == pubsub::kPartitionLed.text() || risk.when == Risk::When::on_the_way) &&
            one->values.has(risk.setting) && one->values.text(risk.setting) == risk.value)
          return true;
    return !is_replicated();
  }

  // One row, so that a broker's card has room for all its topics.
  Part topic_row(std::span<const std::int32_t> led) const {
    std::string note = led.empty() ? "leads none" : "";
    for (const std::int32_t partition : led) note.append(note.empty() ? "" : " ").append(partition_name(partition));
    if (led.size() > kLogsMax) note = counted(std::ssize(led), "partition");
    return {.type = Part::Type::rows,
            .items = {{.text = std::string(model.topic()),
                       .note = note,
                       .tip = "A topic, and the partitions of it that this broker leads"}}};
  }

  std::vector<std::int32_t> led_by(NodeId broker) const {
    std::vector<std::int32_t> led = partitions_at(model, now);
    std::erase_if(led, [&](std::int32_t one) { return extent_of(one).leader != broker; });
    return led;
  }

  // The role of one broker, in place of the state that its kind declares.
  Text role_of(NodeId broker, const Text& declared, bool leads_any) const {
    if (declared.ink == Ink::in_charge)
      return slot.count > 1 ? declared : leads_any ? Text{"leader"} : Text{"replaced leader", Ink::undecided};
    if (!out.is_up({&broker, 1})) return declared;
    if (!is_replicated()) return {"leads no partition"};
    return declared.text == pubsub::kCopying.text() ? Text{"follower"} : declared;
  }

  Parts kafka_parts(Nodes nodes, Card& card) const {
    const bool is_whole = nodes.size() == group.nodes.size();
    const std::vector<std::int32_t> led = is_whole ? partitions_at(model, now) : led_by(nodes[0]);
    const Text total{slot.count == 1 ? counted(model.published(now), "message") : counted(slot.count, "topic")};
    card.state = is_whole ? total : role_of(nodes[0], card.state, !led.empty());

    std::int64_t lacked = 0, truncated = 0, deleted = 0;
    for (const NodeId node : nodes) {
      lacked += model.lacked(node, now);
      for (const Record& record : model.recorded().until(pubsub::kLogCut, node, now))
        if (const auto cut = pubsub::kLogCut.of(record); slot.has(cut.partition)) truncated += cut.records;
    }
    for (const std::int32_t partition : led) deleted += extent_of(partition).begin;
    Parts parts;
    const bool is_one_row = slot.count > 1 && !is_whole;
    if (slot.count > 1 && (!led.empty() || lacked + truncated > 0))
      parts.push_back(
          is_one_row ? topic_row(led)
                     : Part{.label = {fmt::format("topic {} ({} of {})", model.topic(), slot.index + 1, slot.count),
                                      Ink::text},
                            .is_heading = true});
    if (lacked > 0 && can_lose_in_election())
      parts.push_back(
          {.label = {(is_replicated() ? "elected without " : "restarted without ") + counted(lacked, "message"),
                     Ink::refusing}});
    if (const std::int64_t stranded = model.stranded(nodes[0], now) - truncated; !is_whole && stranded > 0)
      parts.push_back(
          log_part({fmt::format("has {} the new leader lacks", stranded), Ink::refusing}, stranded,
                   [](std::int64_t) { return Item{.colour = {Ink::refusing}, .style = Item::Style::pending}; }));
    if (!is_whole && truncated > 0)
      parts.push_back(can_lose_in_election() ? lost_part(counted(truncated, "message") + " truncated", truncated)
                                             : count_part(truncated, "", "uncommitted truncated"));
    if (!is_one_row) add_partitions(led, is_whole, parts);
    topic.mark_lost_leaders(led, parts);
    // The later topics are already on the card. What holds for several is said once, below them.
    const Part replication = replication_part(led, nodes);
    if (!is_one_row ||
        std::ranges::none_of(card.parts, [&](const Part& part) { return part.label.text == replication.label.text; }))
      parts.push_back(replication);
    parts.push_back(count_part(deleted, "", "deleted by retention"));
    return parts;
  }

  void add_partitions(std::span<const std::int32_t> led, bool is_whole, Parts& parts) const {
    if (!is_whole && partitions_at(model, now).size() > kLogsMax) {
      Part& owned = parts.emplace_back(Part{Part::Type::owned});
      for (const std::int32_t partition : led) owned.items.push_back({partition_name(partition)});
    } else if (led.size() > kLogsMax) {
      parts.push_back(partition_rows(led));
    } else {
      for (const std::int32_t partition : led) parts.push_back(partition_cells(model, partition, model.readers(), now));
    }
  }

  bool has_alarm() const {
    const Record *began = latest(pubsub::kAlarmBegan), *ended = latest(pubsub::kAlarmEnded);
    return began != nullptr && (ended == nullptr || ended->id < began->id) &&
           began->time >= out.frame.state.nodes[index(began->node)].since;
  }

  // A row for each subscription or session.
  Parts queue_parts(Nodes nodes, Card& card) const {
    constexpr std::int64_t kScaleMin = 100;
    const bool has_sessions = model.protocol() == TopicModel::Protocol::sessions;
    out.hide(pubsub::kBacklog, card);
    card.state = has_alarm() ? Text{"memory alarm", Ink::refusing} : Text{counted(model.published(now), "message")};
    Part rows{Part::Type::rows,
              {model.readers().empty() ? "no subscriptions"
               : has_sessions          ? "subscribers"
                                       : "subscriptions"}};
    const auto scale = static_cast<double>(std::max(kScaleMin, unread(0)));
    for (const TopicModel::Reader& reader :
         std::span(model.readers()).first(std::min(kRowsMax, model.readers().size()))) {
      const std::int64_t backlog = model.lag(reader, now);
      rows.items.push_back({.text = reader.name,
                            .colour = {is_notable_lag(out, model, backlog) ? Ink::slow : Ink::serving},
                            .share = static_cast<double>(backlog) / scale,
                            .note = !has_sessions ? fmt::format("backlog {}", backlog)
                                    : backlog == 0 && scene.reachable(nodes[0], reader.nodes) == 0
                                        ? "unreachable"
                                        : fmt::format("{} undelivered", backlog),
                            .subject = {"consumer-group", reader.group->name, reader.nodes.front()}});
    }
    if (model.readers().size() > kRowsMax)
      rows.label.text = fmt::format("{} of {} {}", kRowsMax, model.readers().size(), rows.label.text);
    const std::int64_t expired = model.recorded().count(pubsub::kExpired, nodes, now);
    return {rows, lost_part(fmt::format("{} expired unread", expired), expired),
            count_part(model.recorded().count(pubsub::kMessageRequeued, nodes, now), "", "requeued"),
            count_part(model.recorded().count(pubsub::kTakenOver, nodes, now), "session takeover", "so far",
                       Ink::undecided)};
  }

  void say_replication() const {
    for (const NodeId node : group.nodes) {
      const std::int64_t led = std::ssize(led_by(node));
      if (!is_replicated() && group.nodes.size() > 1 && led > 0 && !scene.is_running(node))
        out.say(Rank::transition, group,
                fmt::format("{} has the only replica of {}{}", out.name(node), counted(led, "partition"),
                            slot.count > 1 ? " of " + model.topic() : ""));
      if (const std::int64_t lacked = model.lacked(node, now); lacked > 0 && can_lose_in_election())
        out.say(Rank::transition, group,
                fmt::format(fmt::runtime(is_replicated() ? "{} took over without the last {} of the old leader"
                                                         : "{} restarted without {}, which had no other replica"),
                            out.name(node), counted(lacked, "message")));
    }
    if (const auto lost = topic.lost_leaders(partitions_at(model, now)); !lost.empty() && is_replicated())
      out.say(Rank::transition, group, lost.front());
    std::vector<NodeId> leaders = group.nodes;
    std::erase_if(leaders, [&](NodeId node) { return !topic.weakest_quorum(led_by(node)); });
    scene.show_quorums(leaders,
                       [&](NodeId node) { return topic.weakest_quorum(led_by(node)).value_or(replicas::Quorum{}); });
    constexpr std::int64_t kInFlight = 10;
    std::int64_t uncommitted = 0;
    for (const std::int32_t one : partitions_at(model, now))
      uncommitted += std::max<std::int64_t>(0, extent_of(one).end - extent_of(one).watermark);
    if (const Part part = replication_part(partitions_at(model, now), group.nodes);
        part.label.ink != Ink::quiet && !model.readers().empty())
      out.say(Rank::transition, group,
              uncommitted > kInFlight
                  ? fmt::format("{} messages at {} wait for every in-sync replica, with only {}", uncommitted,
                                slot.count > 1 ? group.name + "/" + model.topic() : group.name, part.label.text)
                  : fmt::format("{} has partitions with only {}", group.name, part.label.text));
  }

  void say_alarm() const {
    const auto is_blocked = [](const TopicModel::Reader& reader) {
      return reader.group->kind->name == "subscriber" && reader.group->values.has("connection_of");
    };
    const bool is_deadlock = std::ranges::any_of(model.readers(), is_blocked);
    for (const GroupSpec* publisher : out.run.system.publishers_to(group)) {
      out.content.links.push_back({publisher->name, group.name, {"blocked", Ink::refusing}});
      for (const TopicModel::Reader& reader : model.readers())
        if (is_blocked(reader))
          out.content.links.push_back({reader.group->name, publisher->name, {"shared connection", Ink::refusing}});
    }
    out.content.conditions.insert(
        out.content.conditions.begin(),
        {Rank::failing,
         fmt::format("A memory alarm at {} blocks publishers{}", group.name,
                     is_deadlock ? " and the acknowledgements on their connection, so the backlog cannot shrink" : ""),
         group.name});
  }

  // The clients of an MQTT broker that only publish have no subscription, so they get their cards here.
  void show_connections() const {
    for (const GroupSpec* clients : out.run.system.linked_to(group, LinkType::connects)) {
      const bool retains = clients->values.boolean("retain") && model.published(now) > 0;
      if (retains)
        out.content.nodes[index(group.nodes[0])].parts.push_back(
            {.label = {"retains the last message, from " + clients->name, Ink::undecided}});
      out.show(*clients, [&](Nodes nodes, Card& card) {
        if (const auto* status = out.frame.state.nodes[index(nodes[0])].field(pubsub::kAnnounced.id()))
          return Parts{status_part(*clients, status->value == pubsub::kOnline.value(), card)};
        const std::int64_t takeovers = model.recorded().count(pubsub::kTakenOver, nodes, now);
        if (takeovers == 0) return Parts{};
        return Parts{{.label = {"session taken over " + counted(takeovers, "time"), Ink::refusing}}};
      });
    }
    const Record* takeover = latest(pubsub::kTakenOver);
    const auto recent = model.recorded().count(pubsub::kTakenOver, group.nodes, now) -
                        model.recorded().count(pubsub::kTakenOver, group.nodes, out.earlier);
    if (out.is_recent(takeover))
      out.say(recent > 1 ? Rank::failing : Rank::transition, group,
              fmt::format("{} disconnected {}, because another connection uses the same client ID", group.name,
                          out.name(pubsub::kTakenOver.of(*takeover).client)));
  }

  // What a watcher has last heard about the clients that announce their status.
  Part status_part(const GroupSpec& watcher, bool is_online, Card& card) const {
    SystemGraph::Groups watched = out.run.system.linked_to(group, LinkType::connects);
    std::erase_if(watched, [](const GroupSpec* one) { return !one->values.boolean("announces"); });
    const std::string shows = fmt::format("shows {} as {}", watched.size() == 1 ? watched[0]->name : "a client",
                                          is_online ? "online" : "offline");
    if (card.state.text == pubsub::kOffline.text()) card.state = {};
    std::string reason = is_online ? "" : " after a last will";
    if (watched.size() == 1)
      for (const NodeId& node : watched[0]->nodes)
        if (out.is_up({&node, 1}) && out.value(pubsub::kConnection, {&node, 1}) == pubsub::kConnected.value())
          reason =
              fmt::format("{} {} is connected", is_online ? ", as" : " after a last will, although", out.name(node));
    out.say(is_online ? Rank::transition : Rank::failing, watcher, fmt::format("{} {}{}", watcher.name, shows, reason));
    return {.label = {shows, is_online ? Ink::good : Ink::refusing}};
  }
};

}  // namespace

void add_broker_cards(const CardWriter& out, const TopicModel& model) {
  const BrokerCards cards{out, model};
  const bool has_offsets = model.protocol() == TopicModel::Protocol::offsets;
  out.show(model.broker(), [&](Nodes nodes, Card& card) {
    return has_offsets ? cards.kafka_parts(nodes, card) : cards.queue_parts(nodes, card);
  });
  if (has_offsets) cards.say_replication();
  if (cards.has_alarm()) cards.say_alarm();
  if (model.protocol() == TopicModel::Protocol::sessions) cards.show_connections();
}

}  // namespace orrery::scene::events
