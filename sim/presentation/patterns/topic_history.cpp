#include "presentation/patterns/topic_history.h"

#include <algorithm>

#include "patterns/cqrs/cqrs_events.h"
#include "patterns/publish_subscribe/broker_events.h"
#include "patterns/publish_subscribe/handout_events.h"
#include "patterns/publish_subscribe/mqtt/mqtt_events.h"
#include "presentation/patterns/recording_groups.h"
#include "run_file/closing.h"

namespace orrery::gui {

using namespace pubsub;
using run_file::Event;

namespace {

// The brokers that a group reads; nullptr if it reads none.
const GroupSpec* brokersOf(const Group& group) {
  const GroupSpec* source = event_source(group.values);
  return source != nullptr && is_broker(*source->kind) ? source : nullptr;
}

std::string topicNameOf(const Group& group, const GroupSpec& brokers) {
  const std::string topic = topic_or_first(brokers, source_topic(group.values));
  return topic.empty() ? brokers.name : brokers.name + "/" + topic;
}

}  // namespace

std::vector<std::string> readersOf(const run_file::RunFile& file) {
  std::vector<std::string> readers;
  if (const auto scenario = run_file::scenario_of(file))
    for (const Group& group : scenario->groups)
      if (brokersOf(group) != nullptr) readers.push_back(group.name);
  return readers;
}

TopicHistory::TopicHistory(const run_file::RunFile& file)
    : file_(file), bucket_(std::max(Duration::nanoseconds(1), file.info().end.since_start() / std::int64_t{kBuckets})) {
  const auto scenario = run_file::scenario_of(file);
  if (!scenario) return;
  for (const Group& group : scenario->groups) {
    const GroupSpec* brokers = brokersOf(group);
    if (brokers == nullptr) continue;
    Subscription& one = add(group.name);
    one.topic = brokers->name;
    one.topicName = topicNameOf(group, *brokers);
    one.slot = slot_of(*brokers, source_topic(group.values));
    one.recordsStarts = kindRecords(*group.kind, kMessageBegun.id());
    const bool hasAcknowledgements = kindRecords(*brokers->kind, kAcknowledged.id());
    one.hasBacklog = one.recordsStarts || hasAcknowledgements || kindShows(*group.kind, cqrs::kBehind);
    if (!one.recordsStarts && hasAcknowledgements) handedOut_[group.name] = 0;
  }
}

Subscription& TopicHistory::add(const std::string& group) {
  DeliveryAccount account([&nodes = file_.info().nodes, group](NodeId node) {
    return index(node) < nodes.size() && nodes[index(node)].group == group;
  });
  account.on_start(file_.info());
  return subscriptions_.emplace_back(Subscription{group, std::move(account)});
}

bool TopicHistory::readOn(std::size_t count) {
  const std::vector<Event> events = file_.events(next(read_), count);
  for (const Event& event : events) {
    const Record& record = event.record;
    if (record.id > file_.last()) break;
    read_ = record.id;
    if (record.kind == RecordKind::state && record.name == cqrs::kBehind.id()) {
      fillTo(record.time);
      reported_[file_.info().nodes.at(index(record.node)).group][record.node] = record.a;
    }
    if (is_traffic(record.kind) || record.kind == RecordKind::state || record.node == kNoNode) continue;
    if (record.time - searched_ > bucket_ * std::int64_t{kBuckets / 100}) findLost(searched_ = record.time);
    records_.push_back(record);
    if (const auto message = messageOf(record)) firstEvents_.try_emplace(*message, record.id);
    if (record.kind == RecordKind::event || record.kind == RecordKind::crashed) follow(record);
    followMishaps(record);
  }
  if (!events.empty() && read_ < file_.last()) return true;
  fillTo(file_.reached());
  findLost(file_.reached());
  return false;
}

Subscription& TopicHistory::subscriptionOf(NodeId member) {
  const std::string& group = file_.info().nodes[index(member)].group;
  const auto known = std::ranges::find(subscriptions_, group, &Subscription::group);
  return known != subscriptions_.end() ? *known : add(group);
}

void TopicHistory::followMishaps(const Record& record) {
  using enum Mishap::What;
  const auto& nodes = file_.info().nodes;
  const bool isRetry = ((record.name == kHandedOut.id() || record.name == kWorkFailed.id()) && record.b > 1) ||
                       (record.name == kSentOn.id() && record.c == 1);
  for (Subscription& one : subscriptions_) {
    if (one.recordsStarts) one.account.on_record(record);
    for (const DeliveryAccount::Done& done : one.account.done())
      if ((done.is_repeated || done.is_late) && done.message->operation != 0)
        one.mishaps.push_back({done.is_repeated ? doneAgain : outOfOrder, done.message->operation, record.time});
    if (!messageOf(record) || (!isRetry && record.name != kDeadLettered.id())) continue;
    if (nodes[index(record.node)].group == one.group || nodes[index(record.peer)].group == one.group)
      one.mishaps.push_back({isRetry ? triedAgain : putAside, record.a, record.time});
  }
}

// A message that seems lost may yet be done while the run goes on.
void TopicHistory::findLost(Instant now) {
  for (Subscription& one : subscriptions_) {
    std::map<std::int64_t, Instant> since;
    for (const Mishap& mishap : one.mishaps)
      if (mishap.what == Mishap::What::lost) since[mishap.operation] = mishap.since;
    std::erase_if(one.mishaps, [](const Mishap& mishap) { return mishap.what == Mishap::What::lost; });
    for (const DeliveryAccount::Message* message : one.account.lost())
      one.mishaps.push_back({Mishap::What::lost, message->operation, message->published,
                             since.try_emplace(message->operation, now).first->second});
    std::ranges::stable_sort(one.mishaps, {}, &Mishap::time);
  }
}

void TopicHistory::follow(const Record& record) {
  const auto& nodes = file_.info().nodes;
  fillTo(record.time);
  const std::string& group = nodes[index(record.node)].group;
  if (record.kind == RecordKind::crashed) {
    for (Subscription& one : subscriptions_)
      for (auto& [partition, pieces] : one.partitions)
        if (pieces.back().owner == record.node) own(record, partition, kNoNode);
  } else if (record.name == kMessageStored.id()) {
    ends_[group][partition_in(record.b)] = offset_in(record.b) + 1;
    const NodeKind* kind = find_node_kind(nodes[index(record.node)].kind);
    const bool queuesBySession = kind != nullptr && topics_offered(*kind) == SourceRole::Topics::any;
    for (const Subscription& one : subscriptions_)
      if (one.topic == group && handedOut_.contains(one.group) && !queuesBySession) ++handedOut_[one.group];
  } else if (record.name == kMessageBegun.id() && handedOut_.contains(group)) {
    handedOut_[group] -= static_cast<std::int64_t>(sessions_[record.node].erase(record.a));
  } else if (record.name == kMessageBegun.id()) {
    std::int64_t& begun = begun_[group][partition_in(record.b)];
    begun = std::max(begun, offset_in(record.b) + 1);
  } else if (record.name == kRebalanceBegan.id()) {
    subscriptionOf(record.peer).rebalances.push_back({record.time, Instant::max(), record.id});
  } else if (record.name == kRebalanceEnded.id()) {
    if (auto& rebalances = subscriptionOf(record.peer).rebalances;
        !rebalances.empty() && rebalances.back().to == Instant::max())
      rebalances.back().to = record.time;
  } else if (record.name == kPartitionTaken.id()) {
    subscriptionOf(record.node).topic = nodes[index(record.peer)].group;
    if (record.c > 0) {
      std::int64_t& begun = begun_[group][static_cast<std::int32_t>(record.a)];
      begun = std::max(begun, record.c);
    }
    own(record, static_cast<std::int32_t>(record.a), record.node);
  } else if (record.name == kPartitionGivenUp.id()) {
    const auto& partitions = subscriptionOf(record.node).partitions;
    const auto pieces = partitions.find(static_cast<std::int32_t>(record.a));
    if (pieces != partitions.end() && pieces->second.back().owner == record.node)
      own(record, static_cast<std::int32_t>(record.a), kNoNode);
  } else {
    followHandOuts(record);
  }
}

// Of topics that wait for acknowledgements, and of sessions: what is neither done nor put aside waits.
void TopicHistory::followHandOuts(const Record& record) {
  const auto& nodes = file_.info().nodes;
  const auto add = [&](NodeId member, std::int64_t messages) { handedOut_[nodes[index(member)].group] += messages; };
  if (record.name == kSubscribed.id()) {
    subscriptionOf(record.node).topic = nodes[index(record.peer)].group;
    add(record.node, 0);
  } else if (record.name == kQueued.id()) {
    if (sessions_[record.peer].insert(record.a).second) add(record.peer, 1);
  } else if (record.name == kClientConnected.id() && record.a == 0) {
    add(record.peer, -std::ssize(std::exchange(sessions_[record.peer], {})));
  } else if (record.name == kAcknowledged.id() || record.name == kDeadLettered.id() || record.name == kExpired.id()) {
    // A consumer of a log puts messages aside itself, and names their publisher.
    if (handedOut_.contains(nodes[index(record.peer)].group)) add(record.peer, -1);
  } else if (record.name == kSought.id()) {
    handedOut_[nodes[index(record.peer)].group] = record.a;
  }
}

void TopicHistory::own(const Record& record, std::int32_t partition, NodeId owner) {
  std::vector<OwnedPiece>& pieces = subscriptionOf(record.node).partitions[partition];
  if (!pieces.empty() && pieces.back().owner == owner) return;
  if (!pieces.empty()) pieces.back().to = record.time;
  pieces.push_back({record.time, Instant::max(), owner, record.id});
}

// Of each part of the run that is over, what waited at its end.
void TopicHistory::fillTo(Instant time) {
  const auto full = static_cast<std::size_t>(time.since_start() / bucket_);
  for (Subscription& one : subscriptions_) {
    if (one.behind.size() >= full) continue;
    one.behind.resize(full, static_cast<std::int32_t>(waitingFor(one)));
  }
}

std::int64_t TopicHistory::waitingFor(const Subscription& subscription) {
  const std::string& group = subscription.group;
  std::int64_t behind = 0;
  if (const auto members = reported_.find(group); members != reported_.end()) {
    for (const auto& [member, lag] : members->second) behind = std::max(behind, lag);
    return behind;
  }
  if (const auto known = handedOut_.find(group); known != handedOut_.end())
    return std::max<std::int64_t>(0, known->second);
  if (!subscription.recordsStarts) return 0;
  for (const auto& [partition, end] : ends_[subscription.topic])
    if (subscription.slot.has(partition)) behind += std::max<std::int64_t>(0, end - begun_[group][partition]);
  return behind;
}

std::vector<Leg> TopicHistory::wayOf(std::int64_t operation, RecordId until) const {
  return gui::wayOf(operation, {records_.begin(), std::ranges::upper_bound(records_, until, {}, &Record::id)},
                    file_.info());
}

std::optional<std::int64_t> TopicHistory::messageAt(const Subscription& subscription, Instant time) const {
  const auto latest = std::make_reverse_iterator(std::ranges::upper_bound(records_, time, {}, &Record::time));
  const auto stored = std::find_if(latest, records_.rend(), [&](const Record& record) {
    return record.name == kMessageStored.id() && messageOf(record) && subscription.slot.has(partition_in(record.b)) &&
           (subscription.topic.empty() || file_.info().nodes[index(record.node)].group == subscription.topic);
  });
  return stored == records_.rend() ? std::nullopt : messageOf(*stored);
}

}  // namespace orrery::gui
