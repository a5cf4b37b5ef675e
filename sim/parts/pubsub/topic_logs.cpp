#include "parts/pubsub/topic_logs.h"

#include <algorithm>
#include <utility>

#include "parts/pubsub/broker_events.h"

namespace orrery::pubsub {

namespace {

bool changes_log(const Record& event) {
  return kMessageStored.is(event) || kPartitionLed.is(event) || kTransactionReached.is(event) ||
         kTransactionMarked.is(event);
}

std::int32_t partition_changed(const Record& event) {
  return kMessageStored.is(event) ? kMessageStored.of(event).place.partition : event.as<OfPartition>().partition;
}

// The log's entry at that offset must hold the message.
auto find_copy(TopicLogs::Message& message, const TopicLogs::Log& log, std::int64_t offset) {
  return std::ranges::find_if(message.copies, [&](const TopicLogs::Copy& copy) {
    return copy.log == &log && copy.offset == offset && !copy.is_removed;
  });
}

}  // namespace

bool PartitionLeader::is_outdated(const Record& event) {
  if (const auto led = kPartitionLed.in(event); led && led->epoch >= epoch)
    *this = {event.node, led->epoch, led->log_end};
  return has_replaced(event.node);
}

bool PartitionLeaders::is_outdated(const Record& event) {
  return changes_log(event) && latest_[partition_changed(event)].is_outdated(event);
}

const TopicLogs::Entry* TopicLogs::Log::find(std::int64_t offset, std::int64_t operation) const {
  if (offset < first || offset >= end()) return nullptr;
  const Entry& entry = at(offset);
  return entry.message != nullptr && entry.message->operation == operation ? &entry : nullptr;
}

Instant TopicLogs::Message::stored_at() const {
  const auto copy =
      std::ranges::find_if(copies, [](const Copy& one) { return !one.is_removed && one.offset >= one.log->first; });
  return copy != copies.end() ? copy->log->at(copy->offset).stored : arrived;
}

std::optional<Instant> TopicLogs::first_stored(NodeId broker, TopicSlot topic) {
  std::optional<Instant> first;
  for (const auto& [partition, log] : brokers_[group_of(broker)].logs)
    if (const std::int64_t offset = std::max(log.first, log.deleted_to); topic.has(partition) && offset < log.end())
      first = std::min(first.value_or(Instant::max()), log.at(offset).stored);
  return first;
}

void TopicLogs::on_start(const RunInfo& info) {
  for (std::uint32_t n = 0; n < info.nodes.size(); ++n) {
    groups_.push_back(n > 0 && info.nodes[n].group == info.nodes[n - 1].group ? groups_.back() : NodeId{n});
    const std::string_view kind = info.nodes[n].kind;
    roles_.push_back(kind == "publisher" || kind == "mqtt-client" ? Role::producer
                     : kind == "topic"                            ? Role::handout_topic
                     : kind == "mqtt-broker"                      ? Role::mqtt_broker
                                                                  : Role::other);
  }
}

const TopicLogs::Log* TopicLogs::on_record(const Record& record) {
  truncated_ = nullptr;
  changed_.clear();
  if (record.kind == RecordKind::event) {
    on_event(record);
  } else if (record.kind == RecordKind::invoked) {
    const auto invoked = record.as<records::Invoked>();
    invocation(invoked.operation) = {record.time, invoked.key, record.node};
    if (roles_[index(record.node)] == Role::producer) published_by(invoked.operation, record.node);
  } else if (record.kind == RecordKind::ok) {
    Invocation& invoked = invocation(record.as<records::Completed>().operation);
    invoked.succeeded = record.time;
    if (invoked.message != nullptr) change(*invoked.message).is_acknowledged = true;
  } else if (record.kind == RecordKind::restarted && !record.as<records::Restarted>().has_disk &&
             roles_[index(record.node)] == Role::handout_topic) {
    truncate(brokers_[record.node].logs[0], 0);
  }
  return truncated_;
}

TopicLogs::Invocation& TopicLogs::invocation(std::int64_t operation) {
  return invocations_[std::max<std::int64_t>(operation, 0)];
}

Instant TopicLogs::succeeded(std::int64_t operation) const {
  return invocations_.at(std::max<std::int64_t>(operation, 0)).succeeded;
}

TopicLogs::Message& TopicLogs::add(std::int64_t operation, NodeId producer, std::int64_t sequence) {
  const Invocation& invoked = invocation(operation);
  messages_.push_back({first_message_ + messages_.size(), operation, invoked.key, producer, sequence, invoked.time});
  messages_.back().arrived = invoked.time;
  return messages_.back();
}

TopicLogs::Message& TopicLogs::published_by(std::int64_t operation, NodeId client) {
  Message*& message = invocation(operation).message;
  if (message == nullptr) message = &add(operation, client, operation);
  return *message;
}

TopicLogs::Message& TopicLogs::identified(NodeId broker, NodeId producer, std::int64_t operation, std::int64_t id,
                                          Instant now) {
  if (id == operation) return published_by(operation, invocation(operation).client);
  // If the operation is a `publish`, it has reached a broker in this form.
  if (Message* original = invocation(operation).message) change(*original).is_stored = true;
  Brokers& brokers = brokers_[group_of(broker)];
  Message*& message = brokers.by_id[id];
  if (message == nullptr) {
    message = &add(operation, producer, static_cast<std::int64_t>(first_message_ + messages_.size()));
    message->broker = group_of(broker);
    if (invocation(operation).client == kNoNode) message->published = message->arrived = now;
  }
  brokers.latest[operation] = message;
  return *message;
}

const TopicLogs::Message& TopicLogs::message_of(NodeId broker, std::int64_t operation) {
  const auto& latest = brokers_[group_of(broker)].latest;
  const auto found = latest.find(operation);
  return found != latest.end() ? *found->second : published_by(operation, invocation(operation).client);
}

TopicLogs::Message& TopicLogs::change(Message& message) {
  changed_.push_back(&message);
  return message;
}

void TopicLogs::on_event(const Record& event) {
  if (const auto received = kMessageReceived.in(event)) {
    received_ = &identified(event.node, received->producer, received->operation, received->message_id, event.time);
    received_->key = received->key;
    // An MQTT broker acknowledges on receipt.
    if (roles_[index(event.node)] == Role::mqtt_broker) change(*received_).is_acknowledged = true;
  } else if (const auto confirmed = kMessageConfirmed.in(event)) {
    Message& message =
        identified(confirmed->broker, event.node, confirmed->operation, confirmed->message_id, event.time);
    change(message).is_acknowledged = true;
  } else if (changes_log(event) || kMessagesDeleted.is(event) || kCommittedTo.is(event)) {
    Log& log = brokers_[group_of(event.node)].logs[partition_changed(event)];
    const bool is_outdated = changes_log(event) && log.leader.is_outdated(event);
    if (kMessageStored.is(event)) return store(log, event, is_outdated);
    if (is_outdated) return;
    if (const auto deleted = kMessagesDeleted.in(event)) log.deleted_to = std::min(deleted->log_start, log.end());
    if (const auto committed = kCommittedTo.in(event)) log.committed_to = committed->high_watermark;
    if (const auto led = kPartitionLed.in(event)) truncate(log, led->log_end);
    if (const auto reached = kTransactionReached.in(event)) log.open[reached->producer] = reached->place.offset;
    if (kTransactionMarked.is(event)) end_transaction(log, event);
  }
}

void TopicLogs::store(Log& log, const Record& stored, bool is_outdated) {
  const MessageStored copy = kMessageStored.of(stored);
  Message& message =
      received_ != nullptr ? *std::exchange(received_, nullptr) : published_by(copy.operation, copy.client);
  change(message).is_stored = true;
  if (message.first_broker == kNoNode) {
    message.first_broker = group_of(stored.node);
    message.arrived = stored.time;
  }
  log.partition = copy.place.partition;
  const std::int64_t offset = copy.place.offset;
  if (is_outdated) return message.copies.push_back({&log, offset, true});
  truncate(log, offset);
  log.entries.resize(static_cast<std::size_t>(offset - log.first));
  log.entries.push_back({&message, copy.producer, stored.time});
  message.copies.push_back({&log, offset});
}

// A commit acknowledges the transaction's messages. Those of an aborted one are not in the topic.
void TopicLogs::end_transaction(Log& log, const Record& marked) {
  const TransactionMarked marker = kTransactionMarked.of(marked);
  const auto began = log.open.extract(marker.producer);
  if (began.empty()) return;
  log.marked[marker.place.offset] = {marker.producer, began.mapped()};
  for (std::int64_t offset = std::max(began.mapped(), log.first); offset < std::min(marker.place.offset, log.end());
       ++offset) {
    Entry& entry = log.entries[static_cast<std::size_t>(offset - log.first)];
    if (entry.producer != marker.producer || entry.message == nullptr) continue;
    Message& message = change(*entry.message);
    if (marker.is_committed) {
      message.is_acknowledged = true;
    } else {
      message.copies.erase(find_copy(message, log, offset));
      entry.message = nullptr;
    }
  }
}

// A transaction whose marker is cut off is open again.
void TopicLogs::truncate(Log& log, std::int64_t end) {
  while (!log.marked.empty() && log.marked.rbegin()->first >= end) {
    const auto [producer, began] = log.marked.extract(std::prev(log.marked.end())).mapped();
    log.open[producer] = began;
  }
  if (end >= log.end()) return;
  truncated_ = &log;
  truncated_to_ = end;
  for (; log.end() > std::max(end, log.first); log.entries.pop_back())
    if (Message* message = log.entries.back().message)
      find_copy(change(*message), log, log.end() - 1)->is_removed = true;
  log.first = std::min(log.first, end);
  log.committed_to = std::min(log.committed_to, end);
  log.deleted_to = std::min(log.deleted_to, end);
}

void TopicLogs::archive(Log& log) {
  const std::int64_t first = std::max(log.first, log.deleted_to - kNeverArchived);
  for (std::int64_t offset = log.first; offset < first; ++offset) {
    if (const Message* message = log.at(offset).message)
      log.archive.set({offset},
                      {message->operation, static_cast<std::int64_t>(message->number), message->copies_in_logs()});
    else
      log.archive.set({offset});
  }
  log.entries.erase(log.entries.begin(), log.entries.begin() + static_cast<std::ptrdiff_t>(first - log.first));
  log.marked.erase(log.marked.begin(), log.marked.lower_bound(first));
  log.first = first;
}

void TopicLogs::archive_deleted(std::size_t used_from) {
  for (auto& [group, brokers] : brokers_)
    for (auto& [partition, log] : brokers.logs) archive(log);
  const auto has_entry = [](const Copy& copy) { return !copy.is_removed && copy.offset >= copy.log->first; };
  const auto kept = std::find_if(messages_.begin(), messages_.end() - kNeverArchived, [&](const Message& message) {
    return message.number >= used_from || &message == received_ || std::ranges::any_of(message.copies, has_entry);
  });
  first_message_ = kept->number;
  const auto is_gone = [&](const Message* message) { return message == nullptr || message->number < first_message_; };
  std::erase_if(invocations_, [&](const auto& one) { return is_gone(one.second.message); });
  for (auto& [group, brokers] : brokers_)
    for (auto* table : {&brokers.by_id, &brokers.latest})
      std::erase_if(*table, [&](const auto& one) { return is_gone(one.second); });
  while (is_gone(&messages_.front())) messages_.pop_front();
  messages_kept_ = messages_.size();
}

const TopicLogs::Message* TopicLogs::message_at(const Log& log, std::int64_t offset, std::int64_t operation) {
  if (const Entry* entry = log.find(offset, operation)) return entry->message;
  const auto archived = log.archive.find({offset});
  if (!archived || offset >= log.first) return nullptr;
  const auto [archived_operation, archived_number, copies] = *archived;
  if (archived_operation != operation || copies == 0) return nullptr;
  const auto number = static_cast<std::size_t>(archived_number);
  if (number >= first_message_) return &messages_[number - first_message_];
  Message& message = restored_[number] = {.number = number, .operation = operation};
  message.copies.resize(static_cast<std::size_t>(copies), {&log, offset});
  return &message;
}

}  // namespace orrery::pubsub
