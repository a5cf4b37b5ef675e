#include "parts/pubsub/delivery_account.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "parts/events/consumer_events.h"
#include "parts/protocol/service_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/mqtt/mqtt_events.h"

namespace orrery::pubsub {

void DeliveryAccount::Group::mark_stale(std::size_t message) {
  if (message >= fates.size()) fates.resize(message + 1);
  if (!std::exchange(fates[message].is_stale, true)) losses.stale.push_back(message);
}

DeliveryAccount::Fate& DeliveryAccount::Group::fate(const Message& message) {
  mark_stale(message.number);
  return fates[message.number];
}

bool DeliveryAccount::Group::subscribe(Instant now) {
  return std::exchange(subscribed, std::min(subscribed, now)) == Instant::max();
}

void DeliveryAccount::on_start(const RunInfo& info) {
  logs_.on_start(info);
  order_.on_start(info);
  const auto count = static_cast<std::uint32_t>(info.nodes.size());
  for (std::uint32_t n = 0; n < count; ++n)
    if (is_member_(NodeId{n})) groups_.try_emplace(logs_.group_of(NodeId{n}));
  for (std::uint32_t n = 0; n < count; ++n)
    if (const auto group = groups_.find(logs_.group_of(NodeId{n})); group != groups_.end()) {
      members_.resize(n + 1);
      members_[n].group = &group->second;
    }
}

void DeliveryAccount::on_record(const Record& record) {
  done_.clear();
  reassignments_.clear();
  if (scope_ == Scope::promises && logs_.is_archiving_due()) archive_deleted();
  if (const TopicLogs::Log* truncated = logs_.on_record(record))
    for (auto& [id, group] : groups_)
      for (auto& [partition, at] : group.partitions)
        if (at.log == truncated) {
          for (std::int64_t* offset : {&at.first, &at.owed_from, &at.start, &at.begun_to, &at.committed_to})
            *offset = std::min(*offset, logs_.truncated_to());
          at.filtered.erase(std::ranges::lower_bound(at.filtered, logs_.truncated_to()), at.filtered.end());
          if (!group.has_offsets) at.first = kUnknown;  // the topic has lost its subscriptions with its disk
          for (Member& one : members_)
            if (one.group == &group)
              one.finished_to[partition] = std::min(one.finished_to[partition], logs_.truncated_to());
        }
  for (const Message* message : logs_.changed())
    for (auto& [id, group] : groups_) group.mark_stale(message->number);
  if (scope_ == Scope::everything) order_.on_record(record, logs_);
  if (record.kind == RecordKind::event)
    if (Member* subject = member(record.peer)) on_event_about(*subject, record);
  Member* actor = member(record.node);
  if (actor == nullptr) return;
  if (record.kind == RecordKind::event) on_event_by(*actor, record);
  if (record.kind == RecordKind::crashed) on_crash(*actor, record);
  if (record.kind == RecordKind::paused || record.kind == RecordKind::resumed)
    actor->is_paused = record.kind == RecordKind::paused;
}

void DeliveryAccount::archive_deleted() {
  std::size_t used_from = std::numeric_limits<std::size_t>::max();
  for (auto& [id, group] : groups_) {
    update_work(group);
    if (!group.losses.at_work.empty()) used_from = std::min(used_from, *group.losses.at_work.begin());
    group.losses.stale.clear();
  }
  logs_.archive_deleted(used_from);
}

void DeliveryAccount::on_crash(Member& member, const Record& crashed) {
  if (member.group->mqtt_broker != kNoNode) member.group->subscribe(crashed.time);
  member.at_work.clear();
  member.is_paused = member.is_failing = false;
  if (!member.published.empty()) member.left = std::exchange(member.published, {});
  for (auto& [partition, at] : member.group->partitions)
    if (at.owner == crashed.node) assign(partition, at, kNoNode);
}

void DeliveryAccount::assign(std::int32_t partition, Progress& progress, NodeId owner) {
  const NodeId former = std::exchange(progress.owner, owner);
  if (former != owner)
    reassignments_.push_back({logs_.group_of(owner != kNoNode ? owner : former), partition, former, owner});
}

DeliveryAccount::Progress& DeliveryAccount::progress(Group& group, NodeId broker, std::int32_t partition) {
  group.broker = broker;
  Progress& at = group.partitions[partition];
  if (at.log == nullptr) at.log = &logs_.log(broker, partition);
  return at;
}

void DeliveryAccount::on_event_by(Member& member, const Record& event) {
  Group& group = *member.group;
  const std::int64_t subscription = index(member.has_subscription ? event.node : logs_.group_of(event.node));
  const std::size_t at_work = member.at_work.size();
  if (consuming::kMessageBegun.is(event)) {
    on_begun(member, event);
  } else if (const auto effect = service::kEffectApplied.in(event)) {
    // Without a known broker, only the key of the effect tells the subscriptions of a group apart.
    if (!member.is_done_before_effect && member.at_work.contains(effect->operation))
      complete(event.node, end_work(member, effect->operation, {}),
               group.broker == kNoNode ? effect->idempotency_key : subscription);
  } else if (const auto done = consuming::kMessageDone.in(event); done && member.at_work.contains(done->operation)) {
    member.is_done_before_effect = true;
    complete(event.node, end_work(member, done->operation, done->number), subscription);
  } else if (const auto result = kResultPublished.in(event)) {
    member.published.insert(&end_work(member, result->operation, result->number));
  } else if (kTransactionAbandoned.is(event)) {
    member.left = std::exchange(member.published, {});
  } else if (const auto failure = consuming::kWorkFailed.in(event)) {
    member.is_failing = true;
    if (!group.has_offsets) end_work(member, failure->operation, {});
  } else if (const auto letter = consuming::kDeadLettered.in(event); letter && group.has_offsets) {
    Fate& fate = group.fate(end_work(member, letter->operation, {}));
    fate.is_given_up = true;
    fate.is_dropped = fate.is_dropped || member.forwarded != letter->operation;
  } else if (const auto subscribed = consuming::kSubscribed.in(event)) {
    progress(group, subscribed->source, 0);
  } else if (kPartitionTaken.is(event)) {
    on_taken(group, event);
  } else if (kPartitionGivenUp.is(event) || kOffsetOutOfRange.is(event)) {
    const auto at = group.partitions.find(event.as<OfPartition>().partition);
    if (at == group.partitions.end()) return;
    if (const auto jump = kOffsetOutOfRange.in(event))
      drop(group, at->second, jump->offset - jump->skipped, jump->offset);
    else if (at->second.owner == event.node)
      assign(at->first, at->second, kNoNode);
  }
  if (member.at_work.size() < at_work) {
    member.is_failing = false;
    member.finished = event.time;
  }
}

// Of a broker, about a member.
void DeliveryAccount::on_event_about(Member& member, const Record& event) {
  Group& group = *member.group;
  if (const auto stored = kMessageStored.in(event)) {
    member.forwarded = stored->operation;
  } else if (const auto received = kMessageReceived.in(event)) {
    member.forwarded = received->operation;
  } else if (const auto created = kSubscriptionCreated.in(event)) {
    member.has_subscription = true;
    member.finished_to[0] = created->offset;
    // The group starts with its first subscription.
    Progress& at = progress(group, event.node, 0);
    if (at.first == kUnknown) at.first = at.start = created->offset;
    if (group.subscribe(event.time)) at.owed_from = created->offset;
  } else if (kMessageFiltered.is(event)) {
    on_filtered(group, event);
  } else if (const auto sought = kSought.in(event)) {
    Progress& at = progress(group, event.node, 0);
    at.start = at.log->end() - sought->messages - sought->deleted;
  } else if (kExpired.is(event) || kMessageDiscarded.is(event)) {
    const std::int64_t offset = event.as<TopicMessage>().offset;
    drop(group, progress(group, event.node, 0), offset, offset + 1);
  } else if (consuming::kDeadLettered.is(event) && !group.has_offsets && group.broker == event.node) {
    const auto letter = consuming::kDeadLettered.of(event);
    if (const auto* entry = progress(group, event.node, 0).log->find(letter.subject, letter.operation))
      group.fate(*entry->message).is_given_up = true;
  } else if (kClientConnected.is(event)) {
    // MQTT has no Record of a subscription. The first message for the group, or the end of a connection, proves it.
    group.mqtt_broker = event.node;
    if (std::exchange(member.has_connected, true)) group.subscribe(event.time);
  } else if (kQueued.is(event) || kMessageForwarded.is(event) || kConnectionLost.is(event)) {
    group.subscribe(event.time);
  } else if (const auto dropped = kNotQueued.in(event)) {
    group.subscribe(event.time);
    group.fate(logs_.message_of(event.node, dropped->operation)).is_dropped = true;
  } else if (const auto commit = kOffsetCommitted.in(event)) {
    Progress& at = progress(group, event.node, commit->place.partition);
    if (commit->place.offset > at.begun_to) at.committed_to = commit->place.offset;
  } else if (const auto transaction = kTransactionCommitted.in(event)) {
    if (transaction->number <= std::exchange(member.transaction, transaction->number)) return;
    std::vector<const Message*> messages;
    for (const Message* message : std::exchange(member.left.empty() ? member.published : member.left, {}))
      messages.push_back(message);
    std::ranges::sort(messages, {}, &Message::number);
    for (const Message* message : messages)
      complete(transaction->producer, *message, index(logs_.group_of(transaction->producer)));
  } else if (kTransactionAborted.is(event) || kProducerBegan.is(event)) {
    member.left.clear();  // a running member processes the batch again
  } else if (kCommitRefused.is(event)) {
    member.published.clear();
  }
}

// A restart, a seek or another subscription of the group can filter the same message again.
void DeliveryAccount::on_filtered(Group& group, const Record& filtered) {
  const TopicMessage message = kMessageFiltered.of(filtered);
  Progress& at = progress(group, filtered.node, 0);
  if (at.filtered.empty() || at.filtered.back() < message.offset) at.filtered.push_back(message.offset);
  const auto* entry = at.log->find(message.offset, message.operation);
  if (entry != nullptr && !std::exchange(group.fate(*entry->message).is_filtered, true)) ++filtered_;
}

void DeliveryAccount::on_taken(Group& group, const Record& taken) {
  group.has_offsets = true;
  const PartitionTaken assigned = kPartitionTaken.of(taken);
  Progress& at = progress(group, assigned.coordinator, assigned.partition);
  assign(assigned.partition, at, taken.node);
  at.is_start_open = assigned.offset < 0;
  at.is_first_open = at.is_start_open && (at.first == kUnknown || at.is_first_open);
  at.start = at.is_start_open ? at.log->committed_to : assigned.offset;
  at.committed_to = 0;
  if (group.subscribe(taken.time)) group.first_generation = assigned.generation;
  // A partition that the group gets only later, such as an added one, owes it all that has arrived since it subscribed.
  const bool is_initial = at.first == kUnknown && assigned.generation == group.first_generation;
  at.is_owed_open = is_initial && at.is_start_open;
  if (at.first == kUnknown) {
    const auto& entries = at.log->entries;
    const auto is_new = [&](const TopicLogs::Entry& entry) { return entry.stored > group.subscribed; };
    at.owed_from = std::min<std::int64_t>(std::max(at.start, at.log->deleted_to),
                                          std::ranges::find_if(entries, is_new) - entries.begin());
  }
  if (at.first == kUnknown || at.is_first_open) at.first = at.start;
}

void DeliveryAccount::on_begun(Member& member, const Record& begun) {
  Group& group = *member.group;
  const auto work = consuming::kMessageBegun.of(begun);
  const auto [partition, offset] = LogPlace::of(work.number);
  const auto found = group.partitions.find(partition);
  const Message* stored =
      found == group.partitions.end() ? nullptr : logs_.message_at(*found->second.log, offset, work.operation);
  const Message& message = stored != nullptr ? *stored : logs_.message_of(group.source(), work.operation);
  group.fate(message).is_begun = true;
  auto& [received, awaited] = group.producers[message.producer];
  received = std::max(received, message.sequence);
  for (; !awaited.empty() && awaited.begin()->first < received; awaited.erase(awaited.begin()))
    group.mark_stale(awaited.begin()->second);
  member.forwarded = kUnknown;
  // A Kafka consumer that retries begins the same message again.
  const auto [first, last] = member.at_work.equal_range(work.operation);
  if (!group.has_offsets || std::none_of(first, last, [&](const auto& one) { return one.second.place == work.number; }))
    member.at_work.emplace(work.operation, Work{&message, work.number});
  if (stored == nullptr) return;
  Progress& at = found->second;
  at.begun_to = std::max(at.begun_to, offset + 1);
  if (at.owner != begun.node) return;
  if (std::exchange(at.is_start_open, false)) at.start = offset;
  if (std::exchange(at.is_first_open, false)) at.first = offset;
  if (std::exchange(at.is_owed_open, false)) at.owed_from = offset;
}

const DeliveryAccount::Message& DeliveryAccount::end_work(Member& member, std::int64_t operation,
                                                          std::optional<std::int64_t> place) {
  const auto [first, last] = member.at_work.equal_range(operation);
  if (first == last) return logs_.message_of(member.group->source(), operation);
  const auto work = std::find_if(first, last, [&](const auto& one) { return one.second.place == place; });
  return *member.at_work.extract(work == last ? first : work).mapped().message;
}

void DeliveryAccount::complete(NodeId node, const Message& message, std::int64_t subscription) {
  Group& group = *members_[index(node)].group;
  group.fate(message).is_done = true;
  const PackedMap<2>::Key completion{static_cast<std::int64_t>(message.number), subscription};
  const std::int64_t times = group.completions.find(completion).value_or(PackedMap<2>::Value{}).front() + 1;
  group.completions.set(completion, {times});
  const bool is_in_order = scope_ == Scope::promises || order_.advance(group.order, message, logs_);
  const bool is_repeated = times > 1;
  if (is_member_(node))
    done_.push_back(
        {&message, node, is_repeated, !is_repeated && !is_in_order, is_repeated && times > message.copies_in_logs()});
}

void DeliveryAccount::drop(Group& group, const Progress& progress, std::int64_t from, std::int64_t to) {
  for (std::int64_t offset = std::max(from, progress.log->first); offset < std::min(to, progress.log->end()); ++offset)
    if (const Message* message = progress.log->at(offset).message) group.fate(*message).is_dropped = true;
}

DeliveryAccount::Lag DeliveryAccount::lag_at(const Record& begun) const {
  const auto& partitions = members_[index(begun.node)].group->partitions;
  const auto work = consuming::kMessageBegun.of(begun);
  const auto [partition, offset] = LogPlace::of(work.number);
  const auto at = partitions.find(partition);
  if (at == partitions.end()) return {};
  const TopicLogs::Log& log = *at->second.log;
  const auto* entry = log.find(offset, work.operation);
  const std::vector<std::int64_t>& filtered = at->second.filtered;
  const std::int64_t filtered_behind = filtered.end() - std::ranges::upper_bound(filtered, offset);
  return {std::max<std::int64_t>(0, log.end() - offset - 1 - filtered_behind),
          entry == nullptr ? std::nullopt : std::optional(entry->stored)};
}

DeliveryAccount::Passed DeliveryAccount::passed(const Record& taken, std::int64_t since) const {
  const Group& group = *members_[index(taken.node)].group;
  const Progress& at = group.partitions.at(kPartitionTaken.of(taken).partition);
  Passed passed{std::max(since, std::min(at.start, at.log->end())), {}};
  for (std::int64_t offset = std::max({since, at.first, at.log->deleted_to, at.log->first}); offset < passed.up_to;
       ++offset)
    if (const Message* message = at.log->at(offset).message)
      if (const Fate fate = group.fate(*message); !fate.is_done && !fate.is_given_up && !fate.is_dropped)
        passed.left_out.push_back(message);
  return passed;
}

// A running owner may still hold messages that it has committed, or that the broker has deleted. It will not get to the
// deleted ones if it is blocked: its attempts fail, or it has finished nothing for the whole retention time.
std::int64_t DeliveryAccount::skipped_to(const Group& group, const Progress& progress) const {
  if (!group.has_offsets) return progress.first == kUnknown ? 0 : progress.start;
  const std::int64_t deleted_to = progress.log->deleted_to;
  if (progress.owner == kNoNode || members_[index(progress.owner)].is_paused)
    return std::max({progress.start, progress.committed_to, deleted_to});
  if (deleted_to <= progress.start) return progress.start;
  const Member& owner = members_[index(progress.owner)];
  const Instant stored = progress.log->at(deleted_to - 1).stored;
  return owner.is_failing || owner.finished < stored ? deleted_to : progress.start;
}

std::vector<const DeliveryAccount::Message*> DeliveryAccount::lost() const {
  std::vector<const Message*> lost;
  for (const auto& [id, group] : groups_)
    for (const std::size_t number : group.losses.lost) lost.push_back(&logs_.messages()[number]);
  return lost;
}

std::size_t DeliveryAccount::lost_count() const {
  std::size_t count = 0;
  for (const auto& [id, group] : groups_) count += group.losses.lost.size();
  return count;
}

void DeliveryAccount::update_losses() {
  for (auto& [id, group] : groups_) {
    const std::tuple subscription(group.broker == kNoNode, group.mqtt_broker, group.has_offsets, group.subscribed,
                                  group.partitions.size());
    if (std::exchange(group.losses.subscription, subscription) != subscription)
      for (const Message& message : logs_.messages()) group.mark_stale(message.number);
    for (auto& [partition, at] : group.partitions) update_bounds(group, at);
    update_work(group);
    for (const std::size_t number : std::exchange(group.losses.stale, {})) {
      group.fates[number].is_stale = false;
      if (is_lost(group, logs_.messages()[number]))
        group.losses.lost.insert(number);
      else
        group.losses.lost.erase(number);
    }
  }
}

// Marks the messages that a bound has passed, in either direction.
void DeliveryAccount::update_bounds(Group& group, Progress& progress) const {
  const Bounds now{progress.owed_from, skipped_to(group, progress), progress.begun_to};
  const Bounds before = std::exchange(progress.bounds, now);
  for (const auto bound : {&Bounds::owed_from, &Bounds::skipped_to, &Bounds::begun_to}) {
    const auto [from, to] = std::minmax(before.*bound, now.*bound);
    for (std::int64_t offset = std::max(from, progress.log->first); offset < std::min(to, progress.log->end());
         ++offset)
      if (const Message* message = progress.log->at(offset).message) group.mark_stale(message->number);
  }
}

void DeliveryAccount::update_work(Group& group) const {
  std::set<std::size_t>& at_work = group.losses.at_work;
  for (const std::size_t number : std::exchange(at_work, {})) group.mark_stale(number);
  for (const Member& member : members_) {
    if (member.group != &group) continue;
    for (const auto& [operation, work] : member.at_work) at_work.insert(work.message->number);
    for (const auto* results : {&member.published, &member.left})
      for (const Message* message : *results) at_work.insert(message->number);
  }
  for (const std::size_t number : at_work) group.mark_stale(number);
}

// A message is lost if a copy of it was missed, and no copy is still to come.
bool DeliveryAccount::is_lost(Group& group, const Message& message) {
  const Fate fate = group.fates[message.number];
  if (fate.is_done || fate.is_filtered || (fate.is_given_up && !fate.is_dropped)) return false;
  if (group.losses.at_work.contains(message.number)) return false;
  if (group.broker == kNoNode && fate.is_dropped) return true;
  bool is_missed = false;
  for (const TopicLogs::Copy& copy : message.copies) {
    const auto at = group.partitions.find(copy.log->partition);
    if (at == group.partitions.end() || at->second.log != copy.log) continue;
    if (const Bounds& bounds = at->second.bounds; !copy.is_removed) {
      if (copy.offset < bounds.owed_from && !fate.is_begun) continue;
      const bool is_jumped = group.has_offsets && copy.offset < bounds.begun_to && !fate.is_begun;
      if (copy.offset >= bounds.skipped_to && !is_jumped && !fate.is_dropped) return false;
    }
    is_missed = true;
  }
  return message.is_acknowledged && (is_missed || is_overtaken(group, message));
}

// Remembers a message that may be overtaken later.
bool DeliveryAccount::is_overtaken(Group& group, const Message& message) {
  const NodeId broker = message.broker != kNoNode ? message.broker : message.first_broker;
  const bool is_on_route =
      group.broker == kNoNode ? broker == kNoNode || broker == group.mqtt_broker : !message.is_stored;
  if (!is_on_route || message.arrived < group.subscribed) return false;
  Producer& producer = group.producers[message.producer];
  if (message.sequence < producer.received) return true;
  producer.awaited.emplace(message.sequence, message.number);
  return false;
}

std::optional<Instant> DeliveryAccount::oldest_waiting() const {
  std::optional<Instant> oldest;
  for (const auto& [id, group] : groups_)
    for (const auto& [partition, at] : group.partitions) {
      const auto& entries = at.log->entries;
      const std::int64_t next = std::min(at.log->end(), std::max({at.log->deleted_to, at.begun_to, at.first}));
      const auto entry = std::find_if(entries.begin() + next, entries.end(), [&reader = group](const auto& one) {
        return one.message != nullptr && !reader.fate(*one.message).is_filtered;
      });
      if (entry != entries.end()) oldest = std::min(oldest.value_or(Instant::max()), entry->stored);
    }
  return oldest;
}

DeliveryAccount::Unprocessed DeliveryAccount::unprocessed() const {
  Unprocessed unprocessed;
  for (const auto& [id, group] : groups_) {
    const auto is_waiting = [&reader = group](const TopicLogs::Copy& copy) {
      const auto at = reader.partitions.find(copy.log->partition);
      return !copy.is_removed && at != reader.partitions.end() && at->second.log == copy.log &&
             copy.offset >= std::max({copy.log->deleted_to, at->second.begun_to, at->second.first});
    };
    for (const Message& message : logs_.messages()) {
      const Fate fate = group.fate(message);
      if (fate.is_done || fate.is_filtered) continue;
      if (fate.is_given_up || group.losses.lost.contains(message.number))
        unprocessed.failed.push_back(&message);
      else if (fate.is_begun || std::ranges::any_of(message.copies, is_waiting))
        unprocessed.pending.push_back(&message);
    }
  }
  return unprocessed;
}

}  // namespace orrery::pubsub
