// The part of DeliveryAccount that finds the oldest message that a group has yet to finish.
#include <algorithm>
#include <optional>
#include <utility>

#include "parts/events/consumer_events.h"
#include "parts/kit/system_graph.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/delivery_account.h"
#include "parts/pubsub/handout_events.h"

namespace orrery::pubsub {

void DeliveryAccount::owe_from_start(const GroupSpec& consumers) {
  member(consumers.nodes.front())->group->owed_all = &consumers;
}

NodeId DeliveryAccount::consumer_giving_up(const Record& record) {
  const auto is = [&](const DomainEvent& event) { return record.name == event.id(); };
  if (record.kind != RecordKind::event) return kNoNode;
  if (!is(consuming::kDeadLettered) && !is(kExpired) && !is(kOffsetOutOfRange) && !is(kSought)) return kNoNode;
  return member(record.node) != nullptr ? record.node : member(record.peer) != nullptr ? record.peer : kNoNode;
}

std::optional<Instant> DeliveryAccount::oldest_unfinished(NodeId node) {
  Group& group = *member(node)->group;
  if (group.partitions.empty() && group.owed_all != nullptr) {
    const GroupSpec& broker = *event_source(group.owed_all->values);
    return logs_.first_stored(broker.nodes.front(), slot_of(broker, source_topic(group.owed_all->values)));
  }
  const NodeId subscription = member(node)->has_subscription ? node : logs_.group_of(node);
  Member& owner = *member(subscription);
  update_work(group);
  std::optional<Instant> oldest;
  for (const auto& [partition, at] : group.partitions) {
    if (at.first == kUnknown) continue;
    const TopicLogs::Log& log = *at.log;
    std::int64_t& offset = owner.finished_to[partition];
    offset = std::max(offset, log.first);
    const std::int64_t skipped = std::max(at.owed_from, skipped_to(group, at));
    const auto is_unfinished = [&](const Message& message) {
      const Fate fate = std::as_const(group).fate(message);
      if (fate.is_filtered || fate.is_given_up) return false;
      if (group.completions.find({static_cast<std::int64_t>(message.number), index(subscription)})) return false;
      if (group.losses.at_work.contains(message.number)) return true;
      const bool is_jumped = group.has_offsets && offset < at.begun_to && !fate.is_begun;
      return offset >= skipped && !is_jumped && !fate.is_dropped;
    };
    while (offset < log.end() && (log.at(offset).message == nullptr || !is_unfinished(*log.at(offset).message)))
      ++offset;
    if (offset < log.end()) oldest = std::min(oldest.value_or(Instant::max()), log.at(offset).stored);
  }
  return oldest;
}

}  // namespace orrery::pubsub
