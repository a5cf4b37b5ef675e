#include "view/patterns/publish_subscribe/topic_model.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "parts/data/commit_history.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/protocol/service_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/mqtt/mqtt_events.h"
#include "view/patterns/diagrams/recorded_diagram.h"

namespace orrery::picture::diagrams {

using pubsub::offset_in;
using pubsub::partition_in;
using pubsub::place_of;

namespace {

std::span<const Name> topic_incidents() {
  using namespace pubsub;
  static constexpr Name kNames[] = {kLogCut,
                                    kRebalanceBegan,
                                    kRebalanceEnded,
                                    kCommitRefused,
                                    kOffsetReset,
                                    kTransactionAborted,
                                    kMessageRequeued,
                                    consuming::kWorkFailed,
                                    consuming::kDeadLettered,
                                    kExpired,
                                    kSought,
                                    kAlarmBegan,
                                    kAlarmEnded,
                                    kTakenOver,
                                    kConnectionLost,
                                    kClientConnected};
  return kNames;
}

}  // namespace

std::vector<std::pair<const GroupSpec*, std::string>> modelled_topics(const SystemGraph& system) {
  std::vector<std::pair<const GroupSpec*, std::string>> all;
  for (const GroupSpec& group : system.groups()) {
    if (!is_broker(*group.kind)) continue;
    std::vector<std::string> topics = is_kind(group, "broker") ? topics_of(group) : std::vector<std::string>();
    if (topics.empty()) topics.emplace_back();
    for (const std::string& topic : topics) all.emplace_back(&group, topic);
  }
  return all;
}

TopicModel::TopicModel(const SystemGraph& system, const RunInfo& info, const GroupSpec& broker, std::string topic)
    : broker_(broker),
      topic_(std::move(topic)),
      protocol_(is_kind(broker, "broker")  ? Protocol::offsets
                : is_kind(broker, "topic") ? Protocol::acknowledgements
                                           : Protocol::sessions),
      slot_(protocol_ == Protocol::offsets ? slot_of(broker, topic_) : TopicSlot{}),
      search_interval_(info.end.since_start() / std::int64_t{100}) {
  const std::int64_t partitions = protocol_ == Protocol::offsets ? broker.values.integer("partitions") : 1;
  for (std::int32_t partition = 0; partition < partitions; ++partition) partitions_[partition].set({}, {});
  for (const GroupSpec& group : system.groups()) {
    const Link& link = group.link(LinkType::reads);
    if (link.to != &broker) continue;
    if (protocol_ == Protocol::offsets && slot_of(broker, link.topic).index != slot_.index) continue;
    subscriptions_.emplace_back(info, group, slot_);
    const bool is_each_alone = !shares_work(*group.kind, group.values);
    for (std::size_t n = 0; n < group.nodes.size(); ++n) {
      if (n == 0 || is_each_alone)
        readers_.push_back(
            {is_each_alone && group.nodes.size() > 1 ? fmt::format("{}-{}", group.name, n + 1) : group.name,
             &group,
             {}});
      readers_.back().nodes.push_back(group.nodes[n]);
      readers_.back().subscription = subscriptions_.size() - 1;
      reader_by_node_[group.nodes[n]] = readers_.size() - 1;
    }
  }
}

std::vector<Name> TopicModel::events() {
  using namespace pubsub;
  std::vector<Name> names = CommitHistory::write_and_recovery_events();
  const auto add = [&](std::initializer_list<Name> more) { names.insert(names.end(), more); };
  names.insert(names.end(), topic_incidents().begin(), topic_incidents().end());
  add({kMessageStored, kMessageReceived, kMessageConfirmed, kMessagesDeleted, kPartitionLed, kInSyncChanged,
       kCommittedTo});
  add({kOffsetCommitted, kPartitionTaken, kPartitionGivenUp, kOffsetOutOfRange});
  add({kProducerBegan, kTransactionReached, kTransactionMarked, kTransactionCommitted});
  add({consuming::kSubscribed, kSubscriptionCreated, kMessageDelivered, kAcknowledged, kMessageFiltered,
       kMessageDiscarded, kDeadLetterKept});
  add({pubsub::kQueued, kNotQueued, kMessageForwarded, consuming::kMessageBegun, consuming::kMessageDone,
       kResultPublished, service::kEffectApplied});
  add({cqrs::kProjected, cqrs::kSuperseded, cqrs::kRelayBegan});
  return names;
}

std::vector<RecordKind> TopicModel::kinds() {
  using enum RecordKind;
  return {invoked, ok, failed, info, crashed, restarted, paused, resumed};
}

TopicModel::Reader* TopicModel::reader_of(NodeId node) {
  const auto found = reader_by_node_.find(node);
  return found == reader_by_node_.end() ? nullptr : &readers_[found->second];
}

std::optional<std::int64_t> TopicModel::own_place(std::int64_t partition, std::int64_t offset) const {
  if (partition < 0 || partition > pubsub::kPartitionsMax || offset < 0 ||
      !slot_.has(static_cast<std::int32_t>(partition)))
    return std::nullopt;
  return place_of(static_cast<std::int32_t>(partition) / slot_.count, offset);
}

bool TopicModel::follow(const Record& record) {
  if (record.node == kNoNode) return false;
  if (record.kind == RecordKind::invoked) keys_[record.a] = record.b;
  // What survives a crash is unknown.
  if (record.kind == RecordKind::restarted) stranded_[record.node].set(record.id, 0);
  if (record.kind == RecordKind::crashed) in_progress_.erase(record.node);
  if (record.kind == RecordKind::crashed && contains(broker_, record.node))
    for (const auto& [message, holder] : std::exchange(leases_, {})) leased_[holder].set(record.id, 0);
  bool is_change = record.kind == RecordKind::event && follow_event(record);
  for (SubscriptionModel& subscription : subscriptions_) is_change = subscription.follow(record) || is_change;
  // Only Records that every reader of the model feeds it may start a search.
  const bool may_search = record.kind == RecordKind::invoked || record.name == consuming::kMessageBegun.id() ||
                          record.name == pubsub::kExpired.id();
  if (!may_search || record.time - searched_ <= search_interval_) return is_change;
  find_lost(record.id, record.time);
  return true;
}

void TopicModel::find_lost(RecordId event, Instant time) {
  searched_ = time;
  for (SubscriptionModel& subscription : subscriptions_) subscription.find_lost(event, time);
}

bool TopicModel::follow_event(const Record& record) {
  Reader* actor = reader_of(record.node);
  if (actor == nullptr && !contains(broker_, record.node)) return false;
  if (std::ranges::count(topic_incidents(), record.name, &Name::id) > 0) {
    recorded_.add(record, record.node);
    if (actor == nullptr && !contains(broker_, record.peer)) recorded_.add(record, record.peer);
  }
  if (actor != nullptr) return follow_reader(record, *actor);
  if (leaders_.is_outdated(record)) {
    if (record.name == pubsub::kMessageStored.id() && slot_.has(partition_in(record.b)))
      ++stranded_[record.node].change(record.id);
    return false;
  }
  if (follow_log(record) || follow_replicas(record)) return true;
  Reader* reader = reader_of(record.peer);
  return reader != nullptr && follow_broker(record, *reader);
}

bool TopicModel::follow_log(const Record& record) {
  if (record.name == pubsub::kMessageReceived.id()) received_ = record;
  if (record.name == pubsub::kMessageStored.id()) {
    const std::optional<Record> received = std::exchange(received_, std::nullopt);
    const std::optional<std::int64_t> place = own_place(partition_in(record.b), offset_in(record.b));
    if (!place) return false;
    partitions_[partition_in(*place)].change(record.id).end = offset_in(*place) + 1;
    published_.set(record.id, record.a);
    stored_.insert(*place);
    places_by_key_[received ? received->c : keys_[record.a]].push_back(*place);
    if (received && !message_ids_.insert(received->b).second) duplicates_.insert(*place);
    if (protocol_ == Protocol::sessions) place_by_operation_[record.a] = *place;
    return true;
  }
  const auto place = record.name == pubsub::kMessagesDeleted.id() ? own_place(record.a, record.c) : std::nullopt;
  if (place) partitions_[partition_in(*place)].change(record.id).begin = record.c;
  return place.has_value();
}

bool TopicModel::follow_replicas(const Record& record) {
  if (const auto place = record.name == pubsub::kCommittedTo.id() ? own_place(record.a, 0) : std::nullopt)
    partitions_[partition_in(*place)].change(record.id).watermark = record.b;
  const bool is_led = record.name == pubsub::kPartitionLed.id();
  const auto place = is_led || record.name == pubsub::kInSyncChanged.id() ? own_place(record.a, 0) : std::nullopt;
  if (!place) return false;
  Extent& extent = partitions_[partition_in(*place)].change(record.id);
  if (is_led) {
    if (record.c < extent.end) lacked_[record.node].change(record.id) += extent.end - record.c;
    if (record.c < extent.end && extent.leader != record.node)
      stranded_[extent.leader].change(record.id) += extent.end - record.c;
    extent.end = record.c;
    extent.leader = record.node;
    extent.elected = record.time;
  } else {
    extent.in_sync = record.b;
    extent.in_sync_since = record.time;
  }
  return true;
}

void TopicModel::lease(Reader& reader, std::int64_t offset, NodeId holder, RecordId event) {
  if (const auto former = leases_.extract({&reader, offset})) --leased_[former.mapped()].change(event);
  if (holder == kNoNode) return;
  leases_[{&reader, offset}] = holder;
  ++leased_[holder].change(event);
}

bool TopicModel::follow_broker(const Record& record, Reader& reader) {
  const auto is = [&](const DomainEvent& event) { return record.name == event.id(); };
  if (is(pubsub::kMessageDelivered) || is(pubsub::kMessageRequeued)) {
    lease(reader, record.c, is(pubsub::kMessageDelivered) ? record.peer : kNoNode, record.id);
  } else if (is(pubsub::kOffsetCommitted)) {
    if (const auto place = own_place(partition_in(record.b), offset_in(record.b))) {
      reader.positions[partition_in(*place)].change(record.id).committed = offset_in(*place);
      std::set<std::int64_t>& begun = unfinished_[{&reader, partition_in(*place)}];
      begun.erase(begun.begin(), begun.lower_bound(*place));
      count_unfinished(reader, partition_in(*place), record.id);
    }
  } else if (is(pubsub::kSubscriptionCreated)) {
    reader.positions[0].set(record.id, {.next = record.a, .has_started = true});
  } else if (is(pubsub::kAcknowledged) || is(consuming::kDeadLettered) || is(pubsub::kExpired) ||
             is(pubsub::kMessageFiltered)) {
    lease(reader, record.c, kNoNode, record.id);
    settle(reader, place_of(0, record.c),
           is(pubsub::kAcknowledged)      ? Fate::processed
           : is(consuming::kDeadLettered) ? Fate::dead_lettered
           : is(pubsub::kExpired)         ? Fate::skipped
                                          : Fate::filtered,
           record.id);
  } else if (is(pubsub::kSought)) {
    seek(reader, record);
  } else if (is(pubsub::kClientConnected) && record.a == 0) {
    for (const auto& [place, client] : std::map(reader.session))
      if (client == record.peer) settle(reader, place, Fate::skipped, record.id);
  } else if (const auto message = place_by_operation_.find(record.a); message != place_by_operation_.end()) {
    if (is(pubsub::kNotQueued)) settle(reader, message->second, Fate::skipped, record.id);
    if (is(pubsub::kQueued) && reader.session.emplace(message->second, record.peer).second)
      ++reader.queued.change(record.id);
  }
  return true;
}

bool TopicModel::follow_reader(const Record& record, Reader& reader) {
  const auto is = [&](const DomainEvent& event) { return record.name == event.id(); };
  if (protocol_ == Protocol::acknowledgements) return false;
  if (!subscriptions_[reader.subscription].is_counted()) return follow_by_key(record, reader);
  if (protocol_ == Protocol::sessions) {
    const auto message = is(consuming::kMessageBegun) ? place_by_operation_.find(record.a) : place_by_operation_.end();
    if (message == place_by_operation_.end()) return false;
    settle(reader, message->second, Fate::processed, record.id);
    return true;
  }
  if (is(pubsub::kPartitionTaken) || is(pubsub::kOffsetOutOfRange)) {
    // Without an offset, it starts at the end.
    std::optional<std::int64_t> place = own_place(record.a, std::max<std::int64_t>(0, record.c));
    if (place && record.c < 0) place = place_of(partition_in(*place), partitions_[partition_in(*place)].latest().end);
    if (place && is_kind(*reader.group, "consumer")) {
      unfinished_[{&reader, partition_in(*place)}].clear();
      move_to(reader, *place, record.id);
      count_unfinished(reader, partition_in(*place), record.id);
    }
    return place.has_value();
  }
  if (is(consuming::kMessageBegun)) {
    const std::optional<std::int64_t> place = own_place(partition_in(record.b), offset_in(record.b));
    if (!place) return false;
    move_to(reader, in_progress_[record.node] = *place, record.id);
    if (is_kind(*reader.group, "consumer") && reader.group->linked(LinkType::publishes) != nullptr) {
      std::set<std::int64_t>& begun = unfinished_[{&reader, partition_in(*place)}];
      begun.erase(begun.lower_bound(*place), begun.end());  // these will be read again
      begun.insert(*place);
      count_unfinished(reader, partition_in(*place), record.id);
    }
    return true;
  }
  const bool ends_work = is(consuming::kMessageDone) || is(pubsub::kResultPublished) || is(service::kEffectApplied) ||
                         is(consuming::kDeadLettered);
  if (!ends_work) return false;
  std::optional<std::int64_t> ended;
  if (is(consuming::kMessageDone) || is(pubsub::kResultPublished))
    ended = own_place(partition_in(record.b), offset_in(record.b));
  if (ended && !unfinished_[{&reader, partition_in(*ended)}].contains(*ended)) ended.reset();
  if (const auto work = in_progress_.find(record.node);
      work != in_progress_.end() && (!ended || *ended == work->second)) {
    ended = work->second;
    in_progress_.erase(work);
  }
  if (!ended) return false;
  settle(reader, *ended, is(consuming::kDeadLettered) ? Fate::dead_lettered : Fate::processed, record.id);
  unfinished_[{&reader, partition_in(*ended)}].erase(*ended);
  count_unfinished(reader, partition_in(*ended), record.id);
  return true;
}

void TopicModel::count_unfinished(Reader& reader, std::int32_t partition, RecordId event) {
  const std::set<std::int64_t>& begun = unfinished_[{&reader, partition}];
  const Position position = reader.positions[partition].latest();
  const std::int64_t passed = std::ssize(begun) - (begun.contains(place_of(partition, position.next)) ? 1 : 0);
  if (passed != position.unfinished) reader.positions[partition].change(event).unfinished = passed;
}

// A subscription that has deleted its acknowledged messages (c > 0) does not get them again.
void TopicModel::seek(Reader& reader, const Record& sought) {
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
bool TopicModel::follow_by_key(const Record& record, Reader& reader) {
  const auto is = [&](const DomainEvent& event) { return record.name == event.id(); };
  const bool is_shown = is(cqrs::kProjected) || is(cqrs::kSuperseded);
  const bool is_finished =
      is(consuming::kDeadLettered) || (is(consuming::kMessageDone) && !is_view(*reader.group->kind));
  const std::int64_t key = is_shown ? record.b : record.c;
  const auto places = places_by_key_.find(key);
  if ((!is_shown && !is_finished) || places == places_by_key_.end()) return false;
  auto& [read, version] = progress_by_key_[{&reader, key}];
  // A view that ignores duplicates records nothing for them.
  if (record.name == cqrs::kProjected.id() && record.c > version) {
    version = record.c;
    while (read + 1 < places->second.size() && duplicates_.contains(places->second[read])) ++read;
  }
  if (read == places->second.size()) return false;
  settle(reader, places->second[read++], Fate::processed, record.id);
  return true;
}

// A consumer continues at the place. Messages that it passes over without having processed them are skipped.
void TopicModel::move_to(Reader& reader, std::int64_t place, RecordId event) {
  const std::int32_t partition = partition_in(place);
  const Position before = reader.positions[partition].latest();
  if (before.has_started && before.next == offset_in(place)) return;
  const std::int64_t end = std::min(offset_in(place), partitions_[partition].latest().end);
  for (std::int64_t offset = before.next; before.has_started && offset < end; ++offset) {
    const std::int64_t passed = place_of(partition, offset);
    if (!stored_.contains(passed) || reader.fates[passed].latest() != Fate::pending) continue;
    if (unfinished_[{&reader, partition}].contains(passed)) continue;
    reader.fates[passed].set(event, Fate::skipped);
    reader.skipped.add(event);
  }
  reader.positions[partition].set(event,
                                  {.next = offset_in(place), .committed = before.committed, .has_started = true});
}

void TopicModel::settle(Reader& reader, std::int64_t place, Fate fate, RecordId event) {
  const Fate before = reader.fates[place].latest();
  reader.fates[place].set(event, fate);
  if (reader.session.erase(place) > 0) --reader.queued.change(event);
  if (fate == Fate::processed && before != fate) reader.processed.add(event);
  if (fate == Fate::filtered && before != fate) reader.filtered.add(event);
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

std::int64_t TopicModel::lag(const Reader& reader, std::int32_t partition, RecordId now) const {
  if (protocol_ == Protocol::sessions) return reader.queued.at(now);
  const Extent extent = value_at(partitions_, partition, now);
  const Position position = value_at(reader.positions, partition, now);
  return position.unfinished +
         std::max<std::int64_t>(0, std::min(extent.end, extent.watermark) - std::max(extent.begin, position.next) -
                                       position.settled_ahead);
}

std::int64_t TopicModel::lag(const Reader& reader, RecordId now) const {
  std::int64_t sum = 0;
  for (const auto& [partition, extents] : partitions_) sum += lag(reader, partition, now);
  return sum;
}

std::int64_t TopicModel::lag(const SubscriptionModel& subscription, RecordId now) const {
  std::int64_t most = 0;
  for (const Reader& reader : readers_)
    if (reader.group == &subscription.group()) most = std::max(most, lag(reader, now));
  return most;
}

}  // namespace orrery::picture::diagrams
