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
  logs_.on_start(info);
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

const pubsub::TopicLogs::Log& TopicModel::log_of(std::int32_t partition) {
  return logs_.log(broker_.nodes.front(), partition * slot_.count + slot_.index);
}

std::optional<LogPlace> TopicModel::place_of(std::int64_t operation) {
  const auto& copies = logs_.message_of(broker_.nodes.front(), operation).copies;
  return copies.empty() ? std::nullopt : std::optional(LogPlace{0, copies.back().offset});
}

std::optional<LogPlace> TopicModel::own_place(LogPlace place) const {
  const auto [partition, offset] = place;
  if (partition < 0 || partition > LogPlace::kPartitionsMax || offset < 0 || !slot_.has(partition)) return std::nullopt;
  return LogPlace{partition / slot_.count, offset};
}

bool TopicModel::follow(const Record& record) {
  if (record.node == kNoNode) return false;
  if (record.kind == RecordKind::invoked || contains(broker_, record.node))
    if (logs_.on_record(record) != nullptr && record.kind == RecordKind::restarted) update_extent(0, record.id);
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
  if (follow_log(record)) return true;
  Reader* reader = reader_of(record.peer);
  return reader != nullptr && follow_broker(record, *reader);
}

bool TopicModel::follow_log(const Record& record) {
  using namespace pubsub;
  const auto stored = kMessageStored.in(record);
  const auto led = kPartitionLed.in(record);
  const auto changed = kInSyncChanged.in(record);
  if (!stored && !led && !changed && !kMessagesDeleted.is(record) && !kCommittedTo.is(record)) return false;
  const auto place = own_place(stored ? stored->place : LogPlace{record.as<OfPartition>().partition, 0});
  if (!place) return false;
  if ((stored || led) && log_of(place->partition).leader.has_replaced(record.node)) {
    if (stored) ++stranded_[record.node].change(record.id);
    return false;
  }
  const Extent before = partitions_[place->partition].latest();
  Extent& extent = update_extent(place->partition, record.id);
  if (stored) add_message(*place, record.id);
  if (led) extent.elected = record.time;
  if (const std::int64_t lacked = before.end - extent.end; led && lacked > 0) {
    lacked_[record.node].change(record.id) += lacked;
    if (before.leader != record.node) stranded_[before.leader].change(record.id) += lacked;
  }
  if (changed) {
    extent.in_sync = changed->replicas;
    extent.in_sync_since = record.time;
  }
  // The watermark follows each message closely, and is not worth a picture of its own.
  return !kCommittedTo.is(record);
}

TopicModel::Extent& TopicModel::update_extent(std::int32_t partition, RecordId event) {
  const pubsub::TopicLogs::Log& log = log_of(partition);
  Extent& extent = partitions_[partition].change(event);
  extent.begin = log.deleted_to;
  // An unclean election can bring back entries that the previous leader lacked.
  extent.end = std::max(log.end(), log.leader.log_end);
  extent.leader = log.leader.node;
  if (protocol_ == Protocol::offsets) extent.watermark = log.committed_to;
  return extent;
}

void TopicModel::add_message(LogPlace place, RecordId event) {
  const pubsub::TopicLogs::Message* message = log_of(place.partition).at(place.offset).message;
  published_.set(event, message->operation);
  std::vector<StoredCopy>& copies = copies_by_key_[message->key];
  copies.push_back(
      {place, message, message->copies.size() > 1 && std::ranges::count(copies, message, &StoredCopy::message) > 0});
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
    const auto message = record.as<pubsub::TopicMessage>();
    lease(reader, message.offset, is(pubsub::kMessageDelivered) ? message.subscriber : kNoNode, record.id);
  } else if (const auto commit = pubsub::kOffsetCommitted.in(record)) {
    if (const auto place = own_place(commit->place)) {
      reader.positions[place->partition].change(record.id).committed = place->offset;
      std::set<std::int64_t>& begun = unfinished_[{&reader, place->partition}];
      begun.erase(begun.begin(), begun.lower_bound(place->number()));
      count_unfinished(reader, place->partition, record.id);
    }
  } else if (const auto created = pubsub::kSubscriptionCreated.in(record)) {
    reader.positions[0].set(record.id, {.next = created->offset, .has_started = true});
  } else if (is(pubsub::kAcknowledged) || is(consuming::kDeadLettered) || is(pubsub::kExpired) ||
             is(pubsub::kMessageFiltered)) {
    const std::int64_t offset = record.as<pubsub::TopicMessage>().offset;
    lease(reader, offset, kNoNode, record.id);
    settle(reader, {0, offset},
           is(pubsub::kAcknowledged)      ? Fate::processed
           : is(consuming::kDeadLettered) ? Fate::dead_lettered
           : is(pubsub::kExpired)         ? Fate::skipped
                                          : Fate::filtered,
           record.id);
  } else if (is(pubsub::kSought)) {
    seek(reader, record);
  } else if (const auto connected = pubsub::kClientConnected.in(record); connected && !connected->has_session) {
    for (const auto& [place, client] : std::map(reader.session))
      if (client == connected->client) settle(reader, LogPlace::of(place), Fate::skipped, record.id);
  } else if (is(pubsub::kQueued) || is(pubsub::kNotQueued)) {
    const auto queued = record.as<pubsub::SessionMessage>();
    const std::optional<LogPlace> place = place_of(queued.operation);
    if (!place) return true;
    if (is(pubsub::kNotQueued)) settle(reader, *place, Fate::skipped, record.id);
    if (is(pubsub::kQueued) && reader.session.emplace(place->number(), queued.subscriber).second)
      ++reader.queued.change(record.id);
  }
  return true;
}

bool TopicModel::follow_reader(const Record& record, Reader& reader) {
  const auto is = [&](const DomainEvent& event) { return record.name == event.id(); };
  if (protocol_ == Protocol::acknowledgements) return false;
  if (!subscriptions_[reader.subscription].is_counted()) return follow_by_key(record, reader);
  if (protocol_ == Protocol::sessions) {
    const auto begun = consuming::kMessageBegun.in(record);
    const std::optional<LogPlace> place = begun ? place_of(begun->operation) : std::nullopt;
    if (place) settle(reader, *place, Fate::processed, record.id);
    return place.has_value();
  }
  if (is(pubsub::kPartitionTaken) || is(pubsub::kOffsetOutOfRange)) {
    const auto taken = pubsub::kPartitionTaken.in(record);
    const std::int64_t offset = taken ? taken->offset : pubsub::kOffsetOutOfRange.of(record).offset;
    // Without an offset, it starts at the end.
    auto place = own_place({record.as<pubsub::OfPartition>().partition, std::max<std::int64_t>(0, offset)});
    if (place && offset < 0) place->offset = partitions_[place->partition].latest().end;
    if (place && is_kind(*reader.group, "consumer")) {
      unfinished_[{&reader, place->partition}].clear();
      move_to(reader, *place, record.id);
      count_unfinished(reader, place->partition, record.id);
    }
    return place.has_value();
  }
  if (const auto message = consuming::kMessageBegun.in(record)) {
    const std::optional<LogPlace> place = own_place(LogPlace::of(message->number));
    if (!place) return false;
    move_to(reader, in_progress_[record.node] = *place, record.id);
    if (is_kind(*reader.group, "consumer") && reader.group->linked(LinkType::publishes) != nullptr) {
      std::set<std::int64_t>& begun = unfinished_[{&reader, place->partition}];
      begun.erase(begun.lower_bound(place->number()), begun.end());  // these will be read again
      begun.insert(place->number());
      count_unfinished(reader, place->partition, record.id);
    }
    return true;
  }
  const bool ends_work = is(consuming::kMessageDone) || is(pubsub::kResultPublished) || is(service::kEffectApplied) ||
                         is(consuming::kDeadLettered);
  if (!ends_work) return false;
  std::optional<LogPlace> ended;
  if (is(consuming::kMessageDone) || is(pubsub::kResultPublished))
    ended = own_place(LogPlace::of(record.as<consuming::MessageDone>().number));
  if (ended && !unfinished_[{&reader, ended->partition}].contains(ended->number())) ended.reset();
  if (const auto work = in_progress_.find(record.node);
      work != in_progress_.end() && (!ended || *ended == work->second)) {
    ended = work->second;
    in_progress_.erase(work);
  }
  if (!ended) return false;
  settle(reader, *ended, is(consuming::kDeadLettered) ? Fate::dead_lettered : Fate::processed, record.id);
  unfinished_[{&reader, ended->partition}].erase(ended->number());
  count_unfinished(reader, ended->partition, record.id);
  return true;
}

void TopicModel::count_unfinished(Reader& reader, std::int32_t partition, RecordId event) {
  const std::set<std::int64_t>& begun = unfinished_[{&reader, partition}];
  const Position position = reader.positions[partition].latest();
  const std::int64_t passed = std::ssize(begun) - (begun.contains(LogPlace{partition, position.next}.number()) ? 1 : 0);
  if (passed != position.unfinished) reader.positions[partition].change(event).unfinished = passed;
}

// A subscription that has deleted its acknowledged messages does not get them again.
void TopicModel::seek(Reader& reader, const Record& sought) {
  const pubsub::Sought replay = pubsub::kSought.of(sought);
  const std::int64_t end = partitions_[0].latest().end;
  Position position{.next = std::clamp<std::int64_t>(end - replay.messages - replay.deleted, 0, end),
                    .has_started = true};
  if (replay.deleted > 0) position.next = std::max(position.next, reader.positions[0].latest().next);
  for (auto& [place, fate] : reader.fates) {
    if (LogPlace::of(place).offset < position.next || fate.latest() == Fate::pending) continue;
    if (replay.deleted > 0)
      ++position.settled_ahead;
    else
      fate.set(sought.id, Fate::pending);
  }
  reader.positions[0].set(sought.id, position);
}

// Read models, relays and event handlers record a message's key but not its offset. Messages of one key are in order.
bool TopicModel::follow_by_key(const Record& record, Reader& reader) {
  const auto is = [&](const DomainEvent& event) { return record.name == event.id(); };
  const auto projected = cqrs::kProjected.in(record);
  const bool is_shown = projected || is(cqrs::kSuperseded);
  const bool is_finished =
      is(consuming::kDeadLettered) || (is(consuming::kMessageDone) && !is_view(*reader.group->kind));
  if (!is_shown && !is_finished) return false;
  const std::int64_t key = projected                      ? projected->key
                           : is_shown                     ? cqrs::kSuperseded.of(record).key
                           : is(consuming::kDeadLettered) ? consuming::kDeadLettered.of(record).subject
                                                          : consuming::kMessageDone.of(record).key;
  const std::vector<StoredCopy>& copies = copies_by_key_[key];
  if (copies.empty()) return false;
  auto& [read, version] = progress_by_key_[{&reader, key}];
  // A view that ignores duplicates records nothing for them.
  if (projected && projected->version > version) {
    version = projected->version;
    while (read + 1 < copies.size() && copies[read].is_duplicate) ++read;
  }
  if (read == copies.size()) return false;
  settle(reader, copies[read++].place, Fate::processed, record.id);
  return true;
}

// A consumer continues at the place. Messages that it passes over without having processed them are skipped.
void TopicModel::move_to(Reader& reader, LogPlace place, RecordId event) {
  const std::int32_t partition = place.partition;
  const Position before = reader.positions[partition].latest();
  if (before.has_started && before.next == place.offset) return;
  const pubsub::TopicLogs::Log& log = log_of(partition);
  const std::int64_t end = std::min(place.offset, log.end());
  for (std::int64_t offset = before.next; before.has_started && offset < end; ++offset) {
    const std::int64_t passed = LogPlace{partition, offset}.number();
    if (log.at(offset).message == nullptr || reader.fates[passed].latest() != Fate::pending) continue;
    if (unfinished_[{&reader, partition}].contains(passed)) continue;
    reader.fates[passed].set(event, Fate::skipped);
    reader.skipped.add(event);
  }
  reader.positions[partition].set(event, {.next = place.offset, .committed = before.committed, .has_started = true});
}

void TopicModel::settle(Reader& reader, LogPlace place, Fate fate, RecordId event) {
  const Fate before = reader.fates[place.number()].latest();
  reader.fates[place.number()].set(event, fate);
  if (reader.session.erase(place.number()) > 0) --reader.queued.change(event);
  if (fate == Fate::processed && before != fate) reader.processed.add(event);
  if (fate == Fate::filtered && before != fate) reader.filtered.add(event);
  if (fate == Fate::skipped) reader.skipped.add(event);
  if (fate == Fate::dead_lettered)
    dead_letters_.set(event, {place, static_cast<std::size_t>(&reader - readers_.data())});

  Position& position = reader.positions[place.partition].change(event);
  position.has_started = true;
  if (protocol_ != Protocol::acknowledgements) {
    if (fate != Fate::skipped) position.next = std::max(position.next, place.offset + 1);
    return;
  }
  if (before == Fate::pending && place.offset >= position.next) ++position.settled_ahead;
  for (; position.settled_ahead > 0 && reader.fates[LogPlace{0, position.next}.number()].latest() != Fate::pending;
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
