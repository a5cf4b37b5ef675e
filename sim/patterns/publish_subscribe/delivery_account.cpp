#include "patterns/publish_subscribe/delivery_account.h"

#include <algorithm>
#include <utility>

#include "patterns/publish_subscribe/broker_events.h"
#include "patterns/publish_subscribe/handout_events.h"
#include "services/protocol/service_events.h"

namespace orrery::pubsub {

namespace {

bool changes_log(const Record& event) {
  return event.name == kMessageStored.id() || event.name == kPartitionLed.id() ||
         event.name == kTransactionReached.id() || event.name == kTransactionMarked.id();
}

}  // namespace

bool PartitionLeaders::is_outdated(const Record& event) {
  if (!changes_log(event)) return false;
  auto& [epoch, leader] = latest_[event.name == kMessageStored.id() ? partition_in(event.b) : event.a];
  if (event.name == kPartitionLed.id() && event.b >= epoch) {
    epoch = event.b;
    leader = event.node;
  }
  return epoch > 0 && leader != event.node;
}

void DeliveryAccount::on_start(const RunInfo& info) {
  for (const RunInfo::NodeInfo& node : info.nodes) groups_.push_back(node.group);
}

void DeliveryAccount::on_record(const Record& record) {
  done_.clear();
  switch (record.kind) {
    case RecordKind::invoked:
      if (record.name == kPublish.id())
        messages_[record.a] = {.operation = record.a, .key = record.b, .client = record.node, .published = record.time};
      break;
    case RecordKind::ok:
      if (const auto message = messages_.find(record.a); message != messages_.end())
        message->second.is_acknowledged = true;
      break;
    case RecordKind::crashed:
      at_work_.erase(record.node);
      if (auto published = published_.extract(record.node); !published.empty())
        left_[record.node] = std::move(published.mapped());
      break;
    case RecordKind::event: on_event(record); break;
    default: break;
  }
}

void DeliveryAccount::on_event(const Record& record) {
  if (changes_log(record)) return on_log_changed(record);
  if (record.name == kMessagesDeleted.id())
    topics_[groups_[index(record.node)]].logs[static_cast<std::int32_t>(record.a)].deleted_to = record.c;
  if (record.peer != kNoNode && is_member_(record.peer)) on_event_about(record);
  if (!is_member_(record.node)) return;
  if (record.name == kSubscribed.id()) {
    topic_ = groups_[index(record.peer)];
    Log& log = topics_[topic_].logs[0];
    if (log.begin < 0) log.begin = static_cast<std::int64_t>(log.operations.size());
  } else if (record.name == kPartitionTaken.id()) {
    topic_ = groups_[index(record.peer)];
    Log& log = topics_[topic_].logs[static_cast<std::int32_t>(record.a)];
    const auto end = static_cast<std::int64_t>(log.operations.size());
    const std::int64_t from = record.c < 0 ? end : record.c;
    if (log.begin < 0) log.begin = from;
    log.owner_began = std::max(log.begin, from);
  } else if (record.name == kMessageBegun.id()) {
    at_work_[record.node] = record.a;
    auto& [first, latest] = received_.try_emplace(record.peer, record.a, record.a).first->second;
    latest = std::max(latest, record.a);
    if (topic_.empty()) return;
    Log& log = topics_[topic_].logs[partition_in(record.b)];
    log.begun_to = std::max(log.begun_to, offset_in(record.b) + 1);
  } else if (record.name == kResultPublished.id()) {
    published_[record.node].insert(record.a);
    at_work_.erase(record.node);
  } else if (record.name == service::kEffectApplied.id()) {
    complete(record.a, !effects_.insert(record.b).second);
    at_work_.erase(record.node);
  } else if (record.name == kDeadLettered.id()) {
    if (const auto message = messages_.find(record.a); message != messages_.end()) message->second.is_done = true;
    at_work_.erase(record.node);
  } else if (record.name == kMessageDone.id()) {
    complete(record.a, !done_by_[groups_[index(record.node)]].insert(record.a).second);
    at_work_.erase(record.node);
  }
}

// Of a coordinator or a topic, about a member.
void DeliveryAccount::on_event_about(const Record& record) {
  if (record.name == kExpired.id()) {
    expired_.insert(record.a);
  } else if (record.name == kTransactionCommitted.id()) {
    if (record.c <= std::exchange(committed_[record.peer], record.c)) return;
    auto left = left_.extract(record.peer);
    auto published = left.empty() ? published_.extract(record.peer) : std::move(left);
    if (published.empty()) return;
    for (const std::int64_t operation : published.mapped())
      complete(operation, !done_by_[groups_[index(record.peer)]].insert(operation).second);
  } else if (record.name == kTransactionAborted.id() || record.name == kProducerBegan.id()) {
    left_.erase(record.peer);  // a member that is well does it all again
  } else if (record.name == kCommitRefused.id()) {
    published_.erase(record.peer);
  }
}

void DeliveryAccount::complete(std::int64_t operation, bool is_repeated) {
  const auto message = messages_.find(operation);
  if (message == messages_.end()) return;
  message->second.is_done = true;
  std::int64_t& latest = latest_done_[{message->second.client, message->second.key}];
  done_.push_back({&message->second, is_repeated, !is_repeated && operation < latest});
  latest = std::max(latest, operation);
}

void DeliveryAccount::on_log_changed(const Record& record) {
  Topic& topic = topics_[groups_[index(record.node)]];
  const bool is_outdated = topic.leaders.is_outdated(record);
  if (record.name == kMessageStored.id()) {
    // A checker hears of the publishers nothing but this.
    messages_.try_emplace(record.a,
                          Message{.operation = record.a, .client = NodeId{static_cast<std::uint32_t>(record.c)}});
    if (!is_outdated) return store(topic, record);
    topic.places.try_emplace(record.a, Place{record.time, partition_in(record.b), offset_in(record.b), false});
  }
  if (is_outdated) return;
  Log& log = topic.logs[static_cast<std::int32_t>(record.a)];
  if (record.name == kPartitionLed.id()) cut(topic, log, record.c);
  if (record.name == kTransactionReached.id()) log.open[record.peer] = offset_in(record.b);
  if (record.name == kTransactionMarked.id()) end_transaction(log, record);
}

void DeliveryAccount::store(Topic& topic, const Record& record) {
  Log& log = topic.logs[partition_in(record.b)];
  const std::int64_t offset = offset_in(record.b);
  cut(topic, log, offset);
  log.operations.resize(static_cast<std::size_t>(offset), 0);
  log.operations.push_back(record.a);
  log.publishers.resize(static_cast<std::size_t>(offset), kNoNode);
  log.publishers.push_back(record.peer);
  topic.places[record.a] = {record.time, partition_in(record.b), offset, true};
}

// What was written in a transaction that is aborted is not in the topic.
void DeliveryAccount::end_transaction(Log& log, const Record& marked) {
  const auto began = log.open.extract(marked.peer);
  if (began.empty()) return;
  log.marked[offset_in(marked.b)] = {marked.peer, began.mapped()};
  if (marked.c == 1) return;
  const auto end = std::min(static_cast<std::size_t>(offset_in(marked.b)), log.operations.size());
  for (auto offset = static_cast<std::size_t>(began.mapped()); offset < end; ++offset)
    if (log.publishers[offset] == marked.peer) log.operations[offset] = 0;
}

// A leader has the log up to there alone. A transaction whose marker is cut off is open again.
void DeliveryAccount::cut(Topic& topic, Log& log, std::int64_t end) {
  while (!log.marked.empty() && log.marked.rbegin()->first >= end) {
    const auto [producer, began] = log.marked.extract(std::prev(log.marked.end())).mapped();
    log.open[producer] = began;
  }
  while (static_cast<std::int64_t>(log.operations.size()) > end) {
    if (const auto place = topic.places.find(log.operations.back()); place != topic.places.end())
      if (place->second.offset + 1 == static_cast<std::int64_t>(log.operations.size())) place->second.is_in_log = false;
    log.operations.pop_back();
  }
}

const DeliveryAccount::Topic* DeliveryAccount::topic() const {
  const auto found = topics_.find(topic_);
  return found == topics_.end() ? nullptr : &found->second;
}

std::optional<Instant> DeliveryAccount::stored_at_work(NodeId member) const {
  const auto operation = at_work_.find(member);
  if (operation == at_work_.end() || topic() == nullptr) return {};
  const auto place = topic()->places.find(operation->second);
  return place == topic()->places.end() ? std::nullopt : std::optional(place->second.stored);
}

DeliveryAccount::Passed DeliveryAccount::passed(std::int32_t partition, std::int64_t since) const {
  Passed passed{since, {}};
  if (topic() == nullptr || !topic()->logs.contains(partition)) return passed;
  const Log& log = topic()->logs.at(partition);
  const auto end = std::min(log.owner_began, static_cast<std::int64_t>(log.operations.size()));
  passed.left_out = undone(log, std::max({since, log.begin, log.deleted_to}), end);
  passed.up_to = std::max(since, end);
  return passed;
}

std::vector<const DeliveryAccount::Message*> DeliveryAccount::undone(const Log& log, std::int64_t from,
                                                                     std::int64_t to) const {
  std::vector<const Message*> undone;
  for (std::int64_t offset = from; offset < to; ++offset) {
    const auto message = messages_.find(log.operations[static_cast<std::size_t>(offset)]);
    if (message != messages_.end() && !message->second.is_done) undone.push_back(&message->second);
  }
  return undone;
}

bool DeliveryAccount::was_stored(std::int64_t operation) const {
  return std::any_of(topics_.begin(), topics_.end(),
                     [&](const auto& topic) { return topic.second.places.contains(operation); });
}

std::vector<const DeliveryAccount::Message*> DeliveryAccount::lost() const {
  std::vector<const Message*> lost;
  const auto add = [&](const Message& message) {
    if (message.is_acknowledged && !message.is_done) lost.push_back(&message);
  };
  // A publisher sends to one topic: a group that has its later messages should have had this one.
  for (const auto& [operation, message] : messages_)
    if (const auto got = received_.find(message.client); got != received_.end() && !message.is_done)
      if (got->second.first < operation && operation < got->second.second &&
          (topic() == nullptr || !was_stored(operation)))
        add(message);
  if (topic() != nullptr) {
    for (const std::int64_t operation : expired_)
      if (const auto message = messages_.find(operation); message != messages_.end()) add(message->second);
    for (const auto& [partition, log] : topic()->logs) {
      for (const Message* message : passed(partition, 0).left_out) add(*message);
      if (log.begin < 0) continue;
      for (const Message* message : undone(log, log.begin, log.deleted_to)) add(*message);
    }
    for (const auto& [operation, place] : topic()->places)
      if (!place.is_in_log) add(messages_.at(operation));
  }
  std::ranges::sort(lost, {}, &Message::operation);
  lost.erase(std::unique(lost.begin(), lost.end()), lost.end());
  return lost;
}

std::int64_t DeliveryAccount::behind(std::int32_t partition, std::int64_t offset) const {
  if (topic() == nullptr || !topic()->logs.contains(partition)) return 0;
  return std::max<std::int64_t>(0, static_cast<std::int64_t>(topic()->logs.at(partition).operations.size()) - offset);
}

std::optional<Instant> DeliveryAccount::oldest_waiting() const {
  std::optional<Instant> oldest;
  if (topic() == nullptr) return oldest;
  for (const auto& [partition, log] : topic()->logs) {
    const auto next = static_cast<std::size_t>(std::max({log.deleted_to, log.begun_to, log.begin}));
    for (std::size_t at = next; at < log.operations.size(); ++at)
      if (const auto place = topic()->places.find(log.operations[at]); place != topic()->places.end()) {
        oldest = std::min(oldest.value_or(Instant::max()), place->second.stored);
        break;
      }
  }
  return oldest;
}

}  // namespace orrery::pubsub
