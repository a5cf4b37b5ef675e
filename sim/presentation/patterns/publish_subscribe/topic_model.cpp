#include "presentation/patterns/publish_subscribe/topic_model.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "patterns/cqrs/cqrs_events.h"
#include "patterns/event_sourcing/event_sourcing_events.h"
#include "patterns/publish_subscribe/broker_events.h"
#include "patterns/publish_subscribe/handout_events.h"
#include "patterns/publish_subscribe/mqtt/mqtt_events.h"
#include "presentation/patterns/diagrams/recorded_diagram.h"
#include "services/protocol/service_events.h"

namespace orrery::picture::diagrams {

using pubsub::offset_in;
using pubsub::partition_in;
using pubsub::place_of;

TopicProgress::TopicProgress(const SystemGraph& system, const GroupSpec& broker, std::string_view topic)
    : broker_(broker),
      protocol_(is_kind(broker, "broker")  ? Protocol::offsets
                : is_kind(broker, "topic") ? Protocol::acknowledgements
                                           : Protocol::sessions),
      slot_(protocol_ == Protocol::offsets ? slot_of(broker, topic) : TopicSlot{}) {
  const std::int64_t partitions = protocol_ == Protocol::offsets ? broker.values.integer("partitions") : 1;
  for (std::int32_t partition = 0; partition < partitions; ++partition) partitions_[partition].set({}, {});
  for (const GroupSpec& group : system.groups()) {
    const Link& link = group.link(LinkType::reads);
    if (link.to != &broker || link.key == "follows") continue;
    if (protocol_ == Protocol::offsets && slot_of(broker, link.topic).index != slot_.index) continue;
    const bool is_each_alone =
        effect_of(*group.kind) != ConsumerRole::Effect::calls || !shares_work(*group.kind, group.values);
    for (std::size_t n = 0; n < group.nodes.size(); ++n) {
      if (n == 0 || is_each_alone)
        readers_.push_back(
            {is_each_alone && group.nodes.size() > 1 ? fmt::format("{}-{}", group.name, n + 1) : group.name,
             &group,
             {}});
      readers_.back().nodes.push_back(group.nodes[n]);
      reader_by_node_[group.nodes[n]] = readers_.size() - 1;
    }
  }
}

std::vector<Name> TopicProgress::events() {
  using namespace pubsub;
  return {kMessageStored,   kMessageReceived,
          kPartitionLed,    kMessagesDeleted,
          kOffsetCommitted, kRebalanceBegan,
          kRebalanceEnded,  kPartitionTaken,
          kPositionDeleted, kMessageBegun,
          kMessageDone,     kResultPublished,
          kDeadLettered,    kAcknowledged,
          kExpired,         kMessageFiltered,
          kSought,          kSubscriptionCreated,
          pubsub::kQueued,  kNotQueued,
          kClientConnected, service::kEffectApplied,
          cqrs::kProjected, cqrs::kSuperseded,
          cqrs::kRelayed,   event_sourcing::kEventFinished};
}

TopicProgress::Reader* TopicProgress::reader_of(NodeId node) {
  const auto found = reader_by_node_.find(node);
  return found == reader_by_node_.end() ? nullptr : &readers_[found->second];
}

std::optional<std::int64_t> TopicProgress::own_place(std::int64_t partition, std::int64_t offset) const {
  if (partition < 0 || partition > pubsub::kPartitionsMax || offset < 0 ||
      !slot_.has(static_cast<std::int32_t>(partition)))
    return std::nullopt;
  return place_of(static_cast<std::int32_t>(partition) / slot_.count, offset);
}

bool TopicProgress::follow(const Record& record, std::int64_t key) {
  if (record.kind == RecordKind::crashed) in_progress_.erase(record.node);
  if (record.kind != RecordKind::event) return false;
  if (Reader* reader = reader_of(record.node)) return follow_reader(record, *reader);
  if (!contains(broker_, record.node) || leaders_.is_outdated(record)) return false;
  if (follow_log(record, key)) return true;
  Reader* reader = reader_of(record.peer);
  return reader != nullptr && follow_broker(record, *reader);
}

bool TopicProgress::follow_log(const Record& record, std::int64_t key) {
  if (record.name == pubsub::kMessageReceived.id()) received_key_ = record.c;
  if (record.name == pubsub::kMessageStored.id()) {
    const std::int64_t message_key = std::exchange(received_key_, std::nullopt).value_or(key);
    const std::optional<std::int64_t> place = own_place(partition_in(record.b), offset_in(record.b));
    if (!place) return false;
    partitions_[partition_in(*place)].change(record.id).end = offset_in(*place) + 1;
    published_.add(record.id);
    stored_.insert(*place);
    places_by_key_[message_key].push_back(*place);
    if (protocol_ == Protocol::sessions) place_by_operation_[record.a] = *place;
    return true;
  }
  const bool is_led = record.name == pubsub::kPartitionLed.id();
  if (!is_led && record.name != pubsub::kMessagesDeleted.id()) return false;
  const std::optional<std::int64_t> place = own_place(record.a, record.c);
  if (!place) return false;
  Extent& extent = partitions_[partition_in(*place)].change(record.id);
  (is_led ? extent.end : extent.begin) = record.c;
  return true;
}

bool TopicProgress::follow_broker(const Record& record, Reader& reader) {
  const auto is = [&](const DomainEvent& event) { return record.name == event.id(); };
  if (is(pubsub::kRebalanceBegan) || is(pubsub::kRebalanceEnded)) {
    reader.is_rebalancing.set(record.id, is(pubsub::kRebalanceBegan));
  } else if (is(pubsub::kOffsetCommitted)) {
    if (const auto place = own_place(partition_in(record.b), offset_in(record.b)))
      reader.positions[partition_in(*place)].change(record.id).committed = offset_in(*place);
  } else if (is(pubsub::kSubscriptionCreated)) {
    reader.positions[0].set(record.id, {.next = record.a, .has_started = true});
  } else if (is(pubsub::kAcknowledged) || is(pubsub::kDeadLettered) || is(pubsub::kExpired) ||
             is(pubsub::kMessageFiltered)) {
    settle(reader, place_of(0, record.c),
           is(pubsub::kAcknowledged)   ? Fate::processed
           : is(pubsub::kDeadLettered) ? Fate::dead_lettered
           : is(pubsub::kExpired)      ? Fate::skipped
                                       : Fate::filtered,
           record.id);
  } else if (is(pubsub::kSought)) {
    seek(reader, record);
  } else if (is(pubsub::kClientConnected) && record.a == 0) {
    for (const std::int64_t place : std::exchange(sessions_[record.peer], {}))
      settle(reader, place, Fate::skipped, record.id);
    reader.queued.set(record.id, 0);
  } else if (const auto message = place_by_operation_.find(record.a); message != place_by_operation_.end()) {
    if (is(pubsub::kNotQueued)) settle(reader, message->second, Fate::skipped, record.id);
    if (is(pubsub::kQueued) && sessions_[record.peer].insert(message->second).second) ++reader.queued.change(record.id);
  }
  return true;
}

bool TopicProgress::follow_reader(const Record& record, Reader& reader) {
  const auto is = [&](const DomainEvent& event) { return record.name == event.id(); };
  if (protocol_ == Protocol::acknowledgements) return false;
  if (protocol_ == Protocol::sessions) {
    const auto message = is(pubsub::kMessageBegun) ? place_by_operation_.find(record.a) : place_by_operation_.end();
    if (message == place_by_operation_.end()) return follow_by_key(record, reader);
    if (sessions_[record.node].erase(message->second) > 0) --reader.queued.change(record.id);
    settle(reader, message->second, Fate::processed, record.id);
    return true;
  }
  if (is(pubsub::kPartitionTaken) || is(pubsub::kPositionDeleted)) {
    const std::optional<std::int64_t> place = own_place(record.a, record.c);
    if (place && is_kind(*reader.group, "consumer")) move_to(reader, *place, record.id);
    return place.has_value();
  }
  if (is(pubsub::kMessageBegun)) {
    const std::optional<std::int64_t> place = own_place(partition_in(record.b), offset_in(record.b));
    if (place) move_to(reader, in_progress_[record.node] = *place, record.id);
    return place.has_value();
  }
  const bool ends_work = is(pubsub::kMessageDone) || is(pubsub::kResultPublished) || is(service::kEffectApplied) ||
                         is(pubsub::kDeadLettered);
  if (!ends_work) return follow_by_key(record, reader);
  const auto work = in_progress_.extract(record.node);
  if (!work.empty())
    settle(reader, work.mapped(), is(pubsub::kDeadLettered) ? Fate::dead_lettered : Fate::processed, record.id);
  return !work.empty();
}

// A subscription that has deleted its acknowledged messages (c > 0) does not get them again.
void TopicProgress::seek(Reader& reader, const Record& sought) {
  const std::int64_t end = partitions_[0].latest().end;
  Position position{.next = std::clamp<std::int64_t>(end - sought.a - sought.c, 0, end), .has_started = true};
  if (sought.c > 0) position.next = std::max(position.next, reader.positions[0].latest().next);
  for (auto& [place, fate] : reader.fates) {
    if (offset_in(place) < position.next || fate.latest() == Fate::pending) continue;
    if (sought.c > 0)
      ++position.settled_ahead;
    else
      fate.set(sought.id, Fate::pending);
  }
  reader.positions[0].set(sought.id, position);
}

// Read models, relays and event handlers record a message's key but not its offset. Messages of one key are in order.
bool TopicProgress::follow_by_key(const Record& record, Reader& reader) {
  constexpr Name kReads[] = {cqrs::kProjected, cqrs::kSuperseded, cqrs::kRelayed, event_sourcing::kEventFinished};
  const auto places = places_by_key_.find(record.b);
  if (std::ranges::count(kReads, record.name, &Name::id) == 0 || places == places_by_key_.end()) return false;
  std::size_t& read = read_of_key_[{&reader, record.b}];
  if (read == places->second.size()) return false;
  settle(reader, places->second[read++], Fate::processed, record.id);
  return true;
}

// A consumer continues at the place. Messages that it passes over without having processed them are skipped.
void TopicProgress::move_to(Reader& reader, std::int64_t place, RecordId event) {
  const std::int32_t partition = partition_in(place);
  const Position before = reader.positions[partition].latest();
  if (before.has_started && before.next == offset_in(place)) return;
  const std::int64_t end = std::min(offset_in(place), partitions_[partition].latest().end);
  for (std::int64_t offset = before.next; before.has_started && offset < end; ++offset) {
    const std::int64_t passed = place_of(partition, offset);
    if (!stored_.contains(passed) || reader.fates[passed].latest() != Fate::pending) continue;
    reader.fates[passed].set(event, Fate::skipped);
    reader.skipped.add(event);
  }
  reader.positions[partition].set(event,
                                  {.next = offset_in(place), .committed = before.committed, .has_started = true});
}

void TopicProgress::settle(Reader& reader, std::int64_t place, Fate fate, RecordId event) {
  const Fate before = reader.fates[place].latest();
  reader.fates[place].set(event, fate);
  if (fate == Fate::processed) (before == Fate::processed ? reader.repeated : reader.processed).add(event);
  if (fate == Fate::skipped) reader.skipped.add(event);
  if (fate == Fate::dead_lettered)
    dead_letters_.set(event, {place, static_cast<std::size_t>(&reader - readers_.data())});

  Position& position = reader.positions[partition_in(place)].change(event);
  position.has_started = true;
  if (protocol_ != Protocol::acknowledgements) {
    if (fate != Fate::skipped) position.next = std::max(position.next, offset_in(place) + 1);
    return;
  }
  if (before == Fate::pending && offset_in(place) >= position.next) ++position.settled_ahead;
  for (; position.settled_ahead > 0 && reader.fates[place_of(0, position.next)].latest() != Fate::pending;
       ++position.next)
    --position.settled_ahead;
}

std::int64_t TopicProgress::lag(const Reader& reader, RecordId now) const {
  if (protocol_ == Protocol::sessions) return reader.queued.at(now);
  std::int64_t lag = 0;
  for (const auto& [partition, extents] : partitions_) {
    const Extent extent = extents.at(now);
    const Position position = value_at(reader.positions, partition, now);
    lag += std::max<std::int64_t>(0, extent.end - std::max(extent.begin, position.next) - position.settled_ahead);
  }
  return lag;
}

}  // namespace orrery::picture::diagrams
