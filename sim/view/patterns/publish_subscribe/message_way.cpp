#include "view/patterns/publish_subscribe/message_way.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "parts/clients/client_events.h"
#include "parts/events/consumer_events.h"
#include "parts/protocol/service_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/mqtt/mqtt_events.h"

namespace orrery::view {

using namespace pubsub;

namespace {

// Events that are about one message. records::OfOperation reads their operation too.
constexpr Name kAboutMessages[] = {
    kMessageStored,   consuming::kMessageBegun, consuming::kMessageDone,      kResultPublished, kMessageDelivered,
    kMessageRequeued, kAcknowledged, consuming::kDeadLettered,     kExpired,         consuming::kWorkFailed,
    kQueued,          kNotQueued,    kMessageForwarded, client::kRetried, service::kEffectApplied};

bool isDone(const Record& event) {
  return event.name == consuming::kMessageDone.id() || event.name == service::kEffectApplied.id() ||
         event.name == kResultPublished.id();
}

class WayTracer {
 public:
  WayTracer(std::int64_t operation, const RunInfo& info) : operation_(operation), info_(info) {}

  void follow(const Record& record) {
    if (record.kind == RecordKind::crashed) return onCrash(record);
    if (record.kind == RecordKind::restarted) return void(down_.erase(record.node));
    if (const auto operation = messageOf(record); operation == operation_) {
      if (record.kind != RecordKind::event) return onPublishing(record);
      onBroker(record);
      onWork(record);
    } else if (operation) {
      onOtherMessage(record, *operation);
    } else if (record.kind == RecordKind::event) {
      for (Copy& copy : copies_) onLog(record, copy);
    }
  }
  std::vector<Leg> take() {
    for (const auto& [node, attempts] : attempts_)
      for (const Attempt& one : attempts)
        if (Leg& leg = legs_[one.leg]; one.stage == Attempt::Stage::sent && leg.from == leg.to)
          leg.text += doneAt_.contains(node) ? ", not reprocessed" : ", not received";
    std::ranges::stable_sort(legs_, {}, &Leg::event);
    return std::move(legs_);
  }

 private:
  // The message in a partition of a topic.
  struct Copy {
    std::string topic;
    NodeId producer;
    std::int32_t partition;
    std::int64_t offset;
    bool isGone = false, isMarked = false;
    std::set<std::string> committed = {}, passed = {};  // groups whose position, or owner, is behind it
  };
  struct Attempt {
    enum class Stage { sent, begun, over };
    std::size_t leg;
    Stage stage;
    bool isAwaited = false;  // the topic waits for its acknowledgement
  };

  const std::string& groupOf(NodeId node) const { return info_.nodes.at(index(node)).group; }
  const std::string& nameOf(NodeId node) const { return info_.nodes.at(index(node)).name; }

  void step(const Record& record, Standing standing, std::string text) {
    legs_.push_back({record.time, record.time, record.id, record.node, standing, std::move(text)});
  }
  void end(std::size_t leg, const Record& record, Standing standing, std::string_view how) {
    legs_[leg].to = record.time;
    legs_[leg].standing = standing;
    legs_[leg].text += fmt::format(", {}", how);
  }
  Attempt& attempt(const Record& record, NodeId node, Attempt::Stage stage, std::string_view how) {
    // Members of a group share the work, but each session of MQTT gets the message for itself.
    const int number = ++tried_[info_.nodes.at(index(node)).kind == "mqtt-client" ? nameOf(node) : groupOf(node)];
    legs_.push_back({record.time, Instant::max(), record.id, node, Standing::undecided,
                     fmt::format("attempt {}: {}", number, how)});
    Attempt& made = attempts_[node].emplace_back(Attempt{legs_.size() - 1, stage});
    if (down_.contains(node)) finish(made, record, Standing::refusing, "but the node is down");
    return made;
  }
  void finish(Attempt& attempt, const Record& record, Standing standing, std::string_view how) {
    attempt.stage = Attempt::Stage::over;
    end(attempt.leg, record, standing, how);
  }
  // A node works in the order in which messages reach it. nullptr where there is none.
  Attempt* oldest(NodeId node, Attempt::Stage stage) {
    const auto found = std::ranges::find(attempts_[node], stage, &Attempt::stage);
    return found == attempts_[node].end() ? nullptr : &*found;
  }

  // Later messages of the same publisher and key may overtake this one.
  void onOtherMessage(const Record& record, std::int64_t operation) {
    if (record.kind == RecordKind::invoked && std::pair(record.node, record.as<records::Invoked>().key) == source_)
      later_[operation] = 0;
    const auto later = later_.find(operation);
    if (later == later_.end() || record.kind != RecordKind::event) return;
    if (const auto begun = consuming::kMessageBegun.in(record)) later->second = LogPlace::of(begun->number).partition;
    if (!isDone(record)) return;
    const std::string where = copies_.empty() ? "" : fmt::format(", from partition {}", later->second);
    overtaken_.try_emplace(groupOf(record.node),
                           Leg{record.time, record.time, record.id, record.node, Standing::refusing,
                               fmt::format("processes later message {} with the same key first{}", operation, where)});
  }

  void onPublishing(const Record& record) {
    if (record.kind == RecordKind::invoked) source_.emplace(record.node, record.as<records::Invoked>().key);
    if (record.kind == RecordKind::invoked)
      legs_.push_back(
          {record.time, Instant::max(), record.id, record.node, Standing::undecided,
           fmt::format("{} with key {}", record.name == kPublish.id() ? "publishes the message" : "sends the request",
                       record.as<records::Invoked>().key)});
    else if (legs_.empty())
      return;
    else if (record.kind == RecordKind::ok)
      end(0, record, Standing::serving, record.time == legs_[0].from ? "no acknowledgement requested" : "acknowledged");
    else
      end(0, record, Standing::refusing, record.kind == RecordKind::failed ? "fails" : "gives up without a response");
  }

  void onBroker(const Record& record) {
    if (kMessageStored.is(record)) return onStored(record);
    if (const auto retried = client::kRetried.in(record))
      return step(record, Standing::undecided, fmt::format("retries: attempt {}", retried->attempt));
    if (consuming::kDeadLettered.is(record)) {
      done_.insert(groupOf(record.node));
      return step(record, Standing::refusing, "dead-letters the message");
    }
    if (const auto expired = kExpired.in(record))
      return step(record, Standing::refusing,
                  fmt::format("drops the message: retention expired for {}", groupOf(expired->subscriber)));
    if (const auto dropped = kNotQueued.in(record))
      return step(record, Standing::refusing,
                  fmt::format("drops the message: the queue for {} is full", nameOf(dropped->subscriber)));
    if (const auto delivered = kMessageDelivered.in(record)) {
      attempt(record, delivered->subscriber, Attempt::Stage::sent, "delivered").isAwaited = true;
    } else if (const auto sent = kMessageForwarded.in(record)) {
      if (Attempt* former = oldest(sent->subscriber, Attempt::Stage::sent))
        finish(*former, record, Standing::refusing, "no response");
      Attempt& made = attempt(record, sent->subscriber, Attempt::Stage::sent,
                              fmt::format("sent{} with QoS {}", sent->is_duplicate ? " again" : "", sent->qos));
      // Nobody waits for an answer to QoS 0, and a client knows a repetition of QoS 2.
      if (sent->qos == 0 || (sent->qos == 2 && sent->is_duplicate)) legs_[made.leg].to = record.time;
    } else if (kAcknowledged.is(record) || kMessageRequeued.is(record)) {
      onHandling(record);
    }
  }

  void onStored(const Record& record) {
    if (info_.nodes.at(index(record.node)).kind != "broker")
      return step(record, Standing::serving, "stores the message");
    const MessageStored stored = kMessageStored.of(record);
    copies_.push_back({groupOf(record.node), stored.producer, stored.place.partition, stored.place.offset});
    step(record, Standing::serving,
         fmt::format("appends to partition {} at offset {}", stored.place.partition, stored.place.offset));
  }

  void onHandling(const Record& record) {
    static constexpr const char* kTakeBacks[] = {"nacked", "ack deadline expired", "connection failed",
                                                 "no instance is ready"};
    std::vector<Attempt>& all = attempts_[record.as<TopicMessage>().subscriber];
    if (all.empty()) return;
    // An acknowledgement is of work that was done, also where that attempt had run out.
    const auto done =
        std::find_if(all.rbegin(), all.rend(), [](const Attempt& one) { return one.stage == Attempt::Stage::over; });
    if (record.name == kAcknowledged.id())
      end((done == all.rend() ? all.back() : *done).leg, record, Standing::serving, "acknowledged");
    else
      end(all.back().leg, record, Standing::refusing,
          kTakeBacks[static_cast<std::size_t>(kMessageRequeued.of(record).reason)]);
    all.back().isAwaited = false;
  }

  void onWork(const Record& record) {
    if (record.name == consuming::kMessageBegun.id()) {
      if (Attempt* sent = oldest(record.node, Attempt::Stage::sent)) {
        sent->stage = Attempt::Stage::begun;
        legs_[sent->leg].text += ", started";
        return;
      }
      // A consumer of a log begins anew where a service that it calls has failed.
      if (Attempt* former = oldest(record.node, Attempt::Stage::begun))
        finish(*former, record, Standing::refusing, "failed");
      attempt(record, record.node, Attempt::Stage::begun, "started");
    }
    Attempt* atWork = oldest(record.node, Attempt::Stage::begun);
    if (atWork == nullptr) return;
    if (record.name == consuming::kWorkFailed.id()) {
      finish(*atWork, record, Standing::refusing, "failed");
    } else if (isDone(record)) {
      const bool wasGivenUp = legs_[atWork->leg].standing == Standing::refusing;
      finish(*atWork, record, Standing::serving,
             record.name == kResultPublished.id() ? "result published"
             : wasGivenUp                         ? "processed anyway"
                                                  : "processed");
      doneAt_.insert(record.node);
      if (const std::string& group = groupOf(record.node); done_.insert(group).second && overtaken_.contains(group))
        legs_.push_back(overtaken_.at(group));
    }
  }

  void onCrash(const Record& record) {
    const bool isCrash = record.as<records::Crashed>().end == life_cycle::End::crash;
    down_.insert(record.node);
    for (Attempt& one : attempts_[record.node])
      if (one.stage != Attempt::Stage::over || one.isAwaited)
        finish(one, record, Standing::refusing, isCrash ? "the node crashed" : "the process ended");
  }

  // Of Kafka: what happens to the partition around the message.
  void onLog(const Record& record, Copy& copy) {
    if (copy.isGone) return;
    if (const auto taken = kPartitionTaken.in(record);
        taken && groupOf(taken->coordinator) == copy.topic && taken->partition == copy.partition)
      return onTaken(record, copy);
    if (groupOf(record.node) != copy.topic) return;
    if (const auto commit = kOffsetCommitted.in(record)) {
      const std::string& group = groupOf(commit->member);
      if (commit->place.partition == copy.partition && commit->place.offset > copy.offset &&
          copy.committed.insert(group).second)
        step(record, done_.contains(group) ? Standing::serving : Standing::undecided,
             fmt::format("commits {}'s offset{}", nameOf(commit->member),
                         done_.contains(group) ? "" : " before the message is processed"));
    } else if (record.as<OfPartition>().partition != copy.partition) {
      return;
    } else if (const auto led = kPartitionLed.in(record); led && led->log_end <= copy.offset) {
      copy.isGone = true;
      step(record, Standing::refusing, "becomes partition leader without the message");
    } else if (const auto deleted = kMessagesDeleted.in(record); deleted && deleted->log_start > copy.offset) {
      copy.isGone = true;
      step(record, done_.empty() ? Standing::refusing : Standing::serving, "deletes the message: retention expired");
    } else if (const auto marked = kTransactionMarked.in(record);
               marked && marked->producer == copy.producer && !std::exchange(copy.isMarked, true)) {
      step(record, marked->is_committed ? Standing::serving : Standing::refusing,
           marked->is_committed ? "marks the transaction as committed" : "marks the transaction as aborted");
    }
  }

  void onTaken(const Record& record, Copy& copy) {
    const std::string& group = groupOf(record.node);
    const std::int64_t offset = kPartitionTaken.of(record).offset;
    const bool isBehind = offset < 0 || offset > copy.offset;
    if (isBehind && !done_.contains(group) && copy.passed.insert(group).second)
      step(record, Standing::refusing, "takes over the partition and skips the message");
    if (!isBehind && done_.contains(group))
      step(record, Standing::undecided, "takes over the partition; the message's offset is uncommitted");
  }

  const std::int64_t operation_;
  const RunInfo& info_;
  std::vector<Leg> legs_;
  std::vector<Copy> copies_;
  std::map<NodeId, std::vector<Attempt>> attempts_;
  std::map<std::string, int> tried_;  // by subscription
  std::set<std::string> done_;        // groups
  std::set<NodeId> doneAt_, down_;
  std::optional<std::pair<NodeId, std::int64_t>> source_;  // publisher and key
  std::map<std::int64_t, std::int32_t> later_;  // the partitions of later messages of that source, by operation
  std::map<std::string, Leg> overtaken_;        // by group: the first of them that it has done
};

}  // namespace

std::optional<std::int64_t> messageOf(const Record& record) {
  const bool isOperation = record.kind == RecordKind::invoked || record.kind == RecordKind::ok ||
                           record.kind == RecordKind::failed || record.kind == RecordKind::info;
  const bool isAboutOne = record.kind == RecordKind::event &&
                          std::ranges::any_of(kAboutMessages, [&](Name name) { return name.id() == record.name; });
  const std::int64_t operation = record.as<records::OfOperation>().operation;
  return (isOperation || isAboutOne) && operation != 0 ? std::optional(operation) : std::nullopt;
}

std::vector<Leg> wayOf(std::int64_t operation, std::span<const Record> records, const RunInfo& info) {
  WayTracer tracer(operation, info);
  for (const Record& record : records) tracer.follow(record);
  return tracer.take();
}

}  // namespace orrery::view
