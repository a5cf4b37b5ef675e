#include "patterns/publish_subscribe/delivery_checkers.h"

#include <algorithm>

#include <fmt/format.h>

#include "engine/faults/fault.h"
#include "parts/events/consumer_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/mqtt/mqtt_events.h"

namespace orrery {

using namespace pubsub;

namespace {

bool has_new_disk(const Record& record) {
  return record.kind == RecordKind::restarted && !record.as<records::Restarted>().has_disk;
}

}  // namespace

ExactlyOnceDelivery::ExactlyOnceDelivery(std::vector<NodeId> consumers)
    : consumers_(std::move(consumers)),
      account_([this](NodeId node) { return consumers_.position(node).has_value(); },
               DeliveryAccount::Scope::promises) {}

void ExactlyOnceDelivery::on_start(const RunInfo& info) {
  consumers_.on_start(info);
  account_.on_start(info);
}

void ExactlyOnceDelivery::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    account_.on_record(record);
    if (kPartitionTaken.is(record) && consumers_.position(record.node)) on_taken(record);
    for (const DeliveryAccount::Done& done : account_.done()) {
      exercise();
      if (done.is_reread)
        violate(record, fmt::format("{} processes message {}, which its group has already processed",
                                    consumers_.name(done.member), done.message->operation));
    }
  }
}

void ExactlyOnceDelivery::on_taken(const Record& taken) {
  const std::int32_t partition = kPartitionTaken.of(taken).partition;
  const DeliveryAccount::Passed passed = account_.passed(taken, checked_[partition]);
  checked_[partition] = passed.up_to;
  for (const DeliveryAccount::Message* message : passed.left_out)
    violate(taken, fmt::format("{} skips message {} of partition {}, which no consumer has processed",
                               consumers_.name(taken.node), message->operation, partition));
}

void PartitionOrder::on_start(const RunInfo& info) {
  consumers_.on_start(info);
  logs_.on_start(info);
}

void PartitionOrder::on_batch(const RecordBatch& batch) {
  if (logs_.is_archiving_due()) logs_.archive_deleted();
  for (const Record& record : batch.records) {
    if (const TopicLogs::Log* truncated = logs_.on_record(record))
      for (auto& [number, partition] : partitions_)
        if (partition.log == truncated) {
          partition.reused_from = std::min(partition.reused_from, static_cast<std::size_t>(logs_.truncated_to()));
          forget_reused(partition);
        }
    is_disk_lost_ = is_disk_lost_ || (has_new_disk(record) && !consumers_.position(record.node));
    if (record.kind != RecordKind::event || !consumers_.position(record.node)) continue;
    if (consuming::kMessageBegun.is(record)) on_begun(record);
    if (const auto reset = kOffsetReset.in(record)) partitions_[reset->partition].begun.clear();
    const auto taken = kPartitionTaken.in(record);
    if (!taken) continue;
    Partition& partition = partitions_[taken->partition];
    partition.log = &logs_.log(taken->coordinator, taken->partition);
    partition.owner = record.node;
    // Until now the owner may have read on from its position in the old log.
    forget_reused(partition);
    partition.reused_from = kNoReuse;
    if (is_disk_lost_) partition.begun.clear();
  }
}

void PartitionOrder::forget_reused(Partition& partition) {
  if (partition.reused_from < partition.begun.size()) partition.begun.resize(partition.reused_from);
  while (!partition.begun.empty() && !partition.begun.back()) partition.begun.pop_back();
}

void PartitionOrder::on_begun(const Record& record) {
  const auto message = consuming::kMessageBegun.of(record);
  const LogPlace place = LogPlace::of(message.number);
  Partition& partition = partitions_[place.partition];
  if (is_disk_lost_ && partition.owner != record.node) return;
  // It was fetched before the log was truncated.
  if (partition.log != nullptr && logs_.message_at(*partition.log, place.offset, message.operation) == nullptr) return;
  const auto offset = static_cast<std::size_t>(place.offset);
  const bool is_late = offset < partition.begun.size();
  if (is_late && partition.begun[offset]) return;
  if (!is_late) partition.begun.resize(offset + 1);
  partition.begun[offset] = true;
  exercise();
  if (is_late && (partition.owner == kNoNode || partition.owner == record.node))
    violate(record, fmt::format("{} starts message {} of partition {} after its group started a later one",
                                consumers_.name(record.node), message.operation, place.partition));
}

void OneOwner::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    is_disk_lost_ = is_disk_lost_ || (has_new_disk(record) && !consumers_.position(record.node));
    if (record.kind != RecordKind::event) continue;
    if (kPartitionTaken.is(record) && consumers_.position(record.node)) take(record);
    if (kCoordinates.is(record)) generations_.erase(record.node);
    if (!consumers_.position(record.peer)) continue;
    if (const auto ended = kRebalanceEnded.in(record)) {
      generations_[record.node] = ended->generation;
      if (is_disk_lost_) owners_.erase(owners_.lower_bound({ended->generation, 0}), owners_.end());
    }
    if (kOffsetCommitted.is(record)) commit(record);
  }
}

void OneOwner::take(const Record& taken) {
  exercise();
  const PartitionTaken assigned = kPartitionTaken.of(taken);
  const NodeId owner = owners_.try_emplace({assigned.generation, assigned.partition}, taken.node).first->second;
  if (owner != taken.node)
    violate(taken, fmt::format("{} takes partition {} in generation {}, but {} already owns it",
                               consumers_.name(taken.node), assigned.partition, assigned.generation,
                               consumers_.name(owner)));
}

void OneOwner::commit(const Record& committed) {
  const OffsetCommitted offset = kOffsetCommitted.of(committed);
  // A new coordinator continues the generation in its log, which its first commit reveals.
  const std::int64_t generation = generations_.try_emplace(committed.node, offset.generation).first->second;
  if (offset.generation != generation)
    violate(committed, fmt::format("{} commits an offset from generation {} in generation {}",
                                   consumers_.name(offset.member), offset.generation, generation));
}

void CommittedReads::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event) continue;
    if (consuming::kMessageBegun.is(record) && consumers_.position(record.node)) on_begun(record);
    if (!brokers_.position(record.node) || leaders_.is_outdated(record)) continue;
    if (const auto stored = kMessageStored.in(record))
      stored_[stored->place.number()] = {stored->producer, stored->operation};
    if (const auto reached = kTransactionReached.in(record))
      partitions_[reached->partition].push_back({reached->producer, reached->place.offset});
    if (const auto marked = kTransactionMarked.in(record))
      for (Transaction& one : partitions_[marked->partition])
        if (one.producer == marked->producer && one.marker == kOpen) {
          one.marker = marked->place.offset;
          one.is_committed = marked->is_committed;
        }
    // A new leader may lack the end of the log.
    if (const auto led = kPartitionLed.in(record)) {
      std::erase_if(stored_, [&](const auto& one) {
        const LogPlace place = LogPlace::of(one.first);
        return place.partition == led->partition && place.offset >= led->log_end;
      });
      std::vector<Transaction>& known = partitions_[led->partition];
      std::erase_if(known, [&](const Transaction& one) { return one.first >= led->log_end; });
      for (Transaction& one : known)
        if (one.marker >= led->log_end) one.marker = kOpen;
    }
  }
}

void CommittedReads::on_begun(const Record& begun) {
  const auto message = consuming::kMessageBegun.of(begun);
  const auto [partition, offset] = LogPlace::of(message.number);
  const auto [publisher, operation] = stored_[message.number];
  // It was fetched before the log was truncated.
  if (operation != message.operation) return;
  for (const Transaction& one : partitions_[partition]) {
    if (one.producer != publisher || offset < one.first || one.marker < offset) continue;
    exercise();
    if (one.marker == kOpen || !one.is_committed)
      violate(begun, fmt::format("{} processes message {}, whose transaction {}", consumers_.name(begun.node),
                                 operation, one.marker == kOpen ? "is open" : "was aborted"));
  }
}

DeliveryLimits::DeliveryLimits(std::vector<NodeId> subscribers, NodeId topic, std::int64_t outstanding_max,
                               bool has_own)
    : subscribers_(std::move(subscribers)),
      topic_(topic),
      outstanding_max_(outstanding_max),
      has_own_(has_own),
      outstanding_(subscribers_.size()) {}

void DeliveryLimits::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind == RecordKind::crashed && record.node == topic_) forget(State::acknowledged);
    if (has_new_disk(record) && record.node == topic_) forget(State::confirmed);
    if (record.kind != RecordKind::event || record.node != topic_) continue;
    if (const auto subscriber = subscribers_.position(record.peer)) on_event(record, *subscriber);
  }
}

// What is out, and what was acknowledged up to this state, can be handed out again.
void DeliveryLimits::forget(State up_to) {
  std::fill(outstanding_.begin(), outstanding_.end(), 0);
  leases_.clear();
  for (auto& [subscription, states] : states_)
    std::ranges::replace_if(states, [&](State state) { return state <= up_to; }, State::free);
}

void DeliveryLimits::detach(std::size_t subscriber) {
  outstanding_[subscriber] = 0;
  for (auto& [of, lease] : leases_)
    if (lease.holder == subscriber) lease.is_detached = true;
}

void DeliveryLimits::on_event(const Record& event, std::size_t subscriber) {
  if (kSought.is(event)) return forget(State::confirmed);
  if (kLeasesDetached.is(event)) return detach(subscriber);
  const bool ends_lease = kAcknowledged.is(event) || kMessageRequeued.is(event);
  if (!ends_lease && !kMessageDelivered.is(event) && !kAcknowledgementKept.is(event)) return;
  const std::size_t subscription = has_own_ ? subscriber : 0;
  const auto offset = static_cast<std::size_t>(event.as<TopicMessage>().offset);
  std::vector<State>& states = states_[subscription];
  if (offset >= states.size()) states.resize(offset + 1);
  if (kMessageDelivered.is(event)) {
    hand_out(event, subscriber, std::exchange(states[offset], State::out));
    leases_[{subscription, offset}] = {subscriber};
  } else if (!ends_lease) {
    states[offset] = State::confirmed;
  } else if (states[offset] == State::out) {
    const Lease lease = leases_.extract({subscription, offset}).mapped();
    if (!lease.is_detached) --outstanding_[lease.holder];
    states[offset] = kAcknowledged.is(event) ? State::acknowledged : State::free;
  }
}

void DeliveryLimits::hand_out(const Record& handed_out, std::size_t subscriber, State state) {
  exercise();
  if (state != State::free)
    violate(handed_out, fmt::format("{} is sent message {}, which {}", subscribers_.name(subscriber),
                                    kMessageDelivered.of(handed_out).operation,
                                    state == State::out ? "is still outstanding" : "was acknowledged"));
  if (outstanding_max_ > 0 && ++outstanding_[subscriber] > outstanding_max_)
    violate(handed_out, fmt::format("{} has {} unacknowledged messages, but its flow control limit is {}",
                                    subscribers_.name(subscriber), outstanding_[subscriber], outstanding_max_));
}

KeyOrder::KeyOrder(std::vector<NodeId> subscribers, NodeId topic, bool has_own)
    : subscribers_(std::move(subscribers)), topic_(topic), has_own_(has_own) {}

void KeyOrder::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    // A topic that is back lines up anew what it has forgotten to be acknowledged.
    if (record.kind == RecordKind::crashed && record.node == topic_) subscriptions_.clear();
    if (record.kind != RecordKind::event || record.node != topic_) continue;
    if (const auto subscriber = subscribers_.position(record.peer))
      on_event(record, subscriptions_[has_own_ ? *subscriber : 0]);
  }
}

void KeyOrder::on_event(const Record& event, Subscription& subscription) {
  const bool is_put_aside = consuming::kDeadLettered.is(event);
  if (const auto failed = std::exchange(subscription.failed, std::nullopt); failed && !is_put_aside)
    call_back(*failed, subscription);
  if (kSought.is(event)) subscription = {};
  const std::int64_t offset = event.as<TopicMessage>().offset;
  if (const auto queued = kMessageQueued.in(event)) keys_.set({offset}, {queued->key});
  const auto key = keys_.find({offset});
  if (!key || kSought.is(event)) return;
  Line& line = subscription.lines[key->front()];
  if (kMessageQueued.is(event)) {
    line[offset] = State::waiting;
  } else if (kMessageDelivered.is(event)) {
    hand_out(event, offset, line);
  } else if (kMessageRequeued.is(event)) {
    subscription.failed = offset;
  } else if (kAcknowledged.is(event) || kExpired.is(event) || is_put_aside) {
    line[offset] = is_put_aside ? State::put_aside : State::settled;
    while (!line.empty() && line.begin()->second >= State::settled) line.erase(line.begin());
  }
}

void KeyOrder::call_back(std::int64_t offset, Subscription& subscription) {
  Line& line = subscription.lines[keys_.find({offset}).value().front()];
  for (auto later = line.lower_bound(offset); later != line.end(); ++later)
    if (later->second != State::put_aside) later->second = State::waiting;
}

void KeyOrder::hand_out(const Record& handed_out, std::int64_t offset, Line& line) {
  const auto first =
      std::find_if(line.begin(), line.end(), [](const auto& message) { return message.second == State::waiting; });
  if (!line.empty() && line.begin()->first < offset) exercise();
  const DeliveryAttempt delivery = kMessageDelivered.of(handed_out);
  if (first != line.end() && first->first < offset)
    violate(handed_out, fmt::format("{} is sent message {} before an earlier message with the same key",
                                    subscribers_.name(delivery.subscriber), delivery.operation));
  line[offset] = State::out;
}

void SessionDelivery::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind == RecordKind::fault_began || record.kind == RecordKind::fault_ended) follow_fault(record);
    // What the network loses comes with the next connection.
    if (record.kind == RecordKind::dropped && clients_.position(record.node))
      sessions_[names_[record.node]].owes.reset();
    // A client keeps in its memory which messages of QoS 2 it has.
    if (record.kind == RecordKind::crashed && clients_.position(record.node)) {
      sessions_[names_[record.node]].received = {};
      sessions_[names_[record.node]].owes.reset();
    }
    if (record.kind != RecordKind::event) continue;
    if (record.node == broker_ && kSessionsSaved.is(record)) is_saved_ = kSessionsSaved.of(record).is_final;
    if (record.node == broker_ && kSessionsRestored.is(record)) on_restored();
    if (consuming::kMessageBegun.is(record) && clients_.position(record.node)) on_received(record);
    if (!clients_.position(record.peer)) continue;
    if (kClientConnected.is(record)) on_connected(record);
    if (kTakenOver.is(record) || kConnectionLost.is(record))
      sessions_[names_[record.peer]].owes.reset();
    if (const auto queued = kQueued.in(record); queued && !sessions_[queued->client_id].is_rolled_back)
      sessions_[queued->client_id].expected.push_back({queued->operation, queued->qos});
  }
}

// An outdated save loses messages, repeats others and reuses packet ids that the client may still hold.
void SessionDelivery::on_restored() {
  if (std::exchange(is_saved_, false)) return;
  for (auto& [name, session] : sessions_)
    session = {.expected = {}, .received = {}, .owes = {}, .is_rolled_back = true};
}

void SessionDelivery::on_connected(const Record& connected) {
  const ClientConnected connection = kClientConnected.of(connected);
  broker_ = connected.node;
  names_[connection.client] = connection.client_id;
  if (!connection.has_session) sessions_.erase(connection.client_id);
  Session& session = sessions_[connection.client_id];
  session.owes.reset();
  if (!session.expected.empty()) session.owes = connected;
}

// An operator's order strikes and is over.
void SessionDelivery::follow_fault(const Record& record) {
  judge(record.time);
  quiet_since_ = record.time;
  const FaultVerb* verb = find_general_verb(record.as<records::Fault>().verb);
  if (verb != nullptr && verb->lasting) faults_ += record.kind == RecordKind::fault_began ? 1 : -1;
}

void SessionDelivery::judge(Instant now) {
  constexpr Duration kPatience = Duration::seconds(5);  // more than any way to a client and back takes
  if (faults_ > 0) return;
  for (auto& [name, session] : sessions_) {
    if (!session.owes || now - std::max(quiet_since_, session.owes->time) < kPatience) continue;
    violate(*session.owes,
            fmt::format("{} has reconnected but does not receive message {}, which is queued in its session",
                        clients_.name(kClientConnected.of(*session.owes).client), session.expected.front().operation));
    session.owes.reset();
  }
}

void SessionDelivery::on_finish(Instant end) { judge(end); }

void SessionDelivery::on_received(const Record& received) {
  const OperationNumber operation = consuming::kMessageBegun.of(received).operation;
  Session& session = sessions_[names_[received.node]];
  session.owes.reset();
  const auto found = std::find_if(session.expected.begin(), session.expected.end(),
                                  [&](const Queued& one) { return one.operation == operation; });
  if (found == session.expected.end()) {
    if (const auto before = session.received.find({operation}); before && before->front() == 2)
      violate(received, fmt::format("{} receives QoS 2 message {} twice", clients_.name(received.node), operation));
    return;
  }
  // With QoS 1 a message may come again while a second copy of it, from its publisher, waits further back.
  if (found != session.expected.begin() && found->qos == 1 && session.received.find({operation})) return;
  exercise();
  for (auto passed = session.expected.begin(); passed != found; ++passed)
    violate(received, fmt::format("{} receives message {} but never received the earlier message {}",
                                  clients_.name(received.node), operation, passed->operation));
  session.received.set({operation}, {found->qos});
  session.expected.erase(session.expected.begin(), std::next(found));
}

CommittedIsDurable::CommittedIsDurable(std::vector<NodeId> brokers)
    : brokers_(std::move(brokers)), has_lost_writes_(brokers_.size()) {}

void CommittedIsDurable::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    const auto broker = brokers_.position(record.node);
    if (!broker) continue;
    if (record.kind == RecordKind::crashed && record.as<records::Crashed>().writes_lost > 0)
      has_lost_writes_[*broker] = true;
    if (has_new_disk(record)) has_lost_writes_[*broker] = true;
    if (record.kind != RecordKind::event) continue;
    if (kPartitionLed.is(record)) on_elected(record);
    if (kCommittedTo.is(record)) on_committed(record);
  }
}

void CommittedIsDurable::on_elected(const Record& event) {
  const PartitionLed led = kPartitionLed.of(event);
  auto& [epochs, latest_led] = partitions_[led.partition];
  if (led.epoch > 1) exercise();
  Epoch elected{event.node, led.log_end, has_lost_writes_[*brokers_.position(event.node)]};
  // A controller that has lost its disk uses the numbers again. All known epochs then precede this one.
  const bool is_reused = epochs.contains(led.epoch);
  for (auto earlier = epochs.rbegin(); earlier != epochs.rend(); ++earlier) {
    if (earlier->first > led.epoch && !is_reused) continue;
    check(event, earlier->second, elected);
    elected.committed = std::max(elected.committed, earlier->second.committed);
  }
  if (is_reused) epochs.erase(epochs.find(led.epoch), epochs.end());
  epochs[led.epoch] = elected;
  latest_led[event.node] = led.epoch;
}

void CommittedIsDurable::on_committed(const Record& event) {
  const WatermarkAdvanced advanced = kCommittedTo.of(event);
  auto& [epochs, latest_led] = partitions_[advanced.partition];
  const auto own = epochs.find(latest_led[event.node]);
  if (own == epochs.end()) return;
  own->second.committed = std::max(own->second.committed, advanced.high_watermark);
  for (auto later = std::next(own); later != epochs.end(); ++later) check(event, own->second, later->second);
}

void CommittedIsDurable::check(const Record& event, Epoch& earlier, Epoch& later) {
  if (earlier.committed <= later.start) return;
  const std::int64_t committed = std::exchange(earlier.committed, later.start);
  if (std::exchange(later.is_reported, true)) return;
  const std::int32_t partition = event.as<OfPartition>().partition;
  const std::string text =
      kPartitionLed.is(event)
          ? fmt::format("{} leads partition {} with a log that ends at offset {}, but {} messages were committed",
                        brokers_.name(later.leader), partition, later.start, committed)
          : fmt::format("{} commits partition {} up to offset {}, but {} has replaced it with a log that ended at {}",
                        brokers_.name(event.node), partition, committed, brokers_.name(later.leader), later.start);
  // Nobody else was left: the last copy in sync had lost the end of its log.
  if (later.has_lost_writes)
    doubt(event, text + "; the broker lost writes in a crash");
  else
    violate(event, text);
}

}  // namespace orrery
