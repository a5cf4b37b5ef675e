// The partitions of one topic, and how far each subscription has processed them, at any event. Kafka consumers have an
// offset. For Cloud Pub/Sub it is the oldest unacknowledged message, and for MQTT the one after the last received.
// The messages, logs and leaders come from TopicLogs.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "parts/kit/system_graph.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/topic_logs.h"
#include "view/patterns/publish_subscribe/subscription_model.h"
#include "view/patterns/replicas/record_index.h"

namespace orrery::picture::diagrams {

// The topics that have a model: those that a Kafka broker declares, or else one without a name for each broker.
std::vector<std::pair<const GroupSpec*, std::string>> modelled_topics(const SystemGraph& system);

// Refers to the system, which must outlive it.
class TopicModel {
 public:
  enum class Protocol : std::uint8_t { offsets, acknowledgements, sessions };
  enum class Fate : std::uint8_t { pending, processed, filtered, skipped, dead_lettered };
  struct Extent {
    std::int64_t begin = 0, end = 0;  // offsets; retention advances `begin`
    NodeId leader = kNoNode;
    std::int64_t in_sync = 0;                  // replicas; 0: all, as at the start
    std::int64_t watermark = INT64_MAX;        // consumers can read up to here
    Instant elected = {}, in_sync_since = {};  // when `leader` and `in_sync` were recorded
  };
  struct Position {
    std::int64_t next = 0;
    std::int64_t settled_ahead = 0;  // messages from `next` on that need no processing any more
    std::int64_t committed = -1;     // -1: none
    bool has_started = false;
    std::int64_t unfinished = 0;  // before `next`, but their results are not yet acknowledged
  };
  struct Reader {
    std::string name;
    const GroupSpec* group = nullptr;
    std::vector<NodeId> nodes;
    std::map<std::int32_t, Timeline<Position>> positions = {};    // by partition
    std::unordered_map<std::int64_t, Timeline<Fate>> fates = {};  // by place
    Timeline<std::int64_t> queued = {};                           // in an MQTT session
    std::map<std::int64_t, NodeId> session = {};                  // the places queued there, and for whom
    Tally processed = {}, skipped = {}, filtered = {};
    std::size_t subscription = 0;
  };
  struct DeadLetter {
    LogPlace place = {};
    std::size_t reader = 0;
  };

  // `topic` is empty for a broker's first or only topic.
  TopicModel(const SystemGraph& system, const RunInfo& info, const GroupSpec& broker, std::string topic);

  static std::vector<Name> events();
  static std::vector<RecordKind> kinds();
  // True if the record concerns the topic.
  bool follow(const Record& record);
  // `follow` calls this after each hundredth of the run. Call it once more at the end.
  void find_lost(RecordId event, Instant time);

  const GroupSpec& broker() const { return broker_; }
  const std::string& topic() const { return topic_; }
  Protocol protocol() const { return protocol_; }
  const std::deque<SubscriptionModel>& subscriptions() const { return subscriptions_; }
  // Incidents of the brokers and readers. Those of a broker are also filed under their peer.
  const RecordIndex& recorded() const { return recorded_; }
  // Messages that the broker lacked when it became a leader.
  std::int64_t lacked(NodeId node, RecordId now) const { return value_at(lacked_, node, now); }
  // Messages that the broker stored as a leader and that its successors lack.
  std::int64_t stranded(NodeId node, RecordId now) const { return value_at(stranded_, node, now); }
  // Messages that the topic has delivered to the subscriber, and neither seen acknowledged nor taken back.
  std::int64_t leased(NodeId node, RecordId now) const { return value_at(leased_, node, now); }
  // The operation of the latest message; 0 if there is none.
  std::int64_t latest_message(RecordId now) const { return published_.at(now); }

  // Partitions and places are numbered within the topic. A place that is an integer is a LogPlace::number().
  const std::map<std::int32_t, Timeline<Extent>>& partitions() const { return partitions_; }
  const std::vector<Reader>& readers() const { return readers_; }
  const Reader& reader_at(NodeId member) const { return readers_[reader_by_node_.at(member)]; }
  const Timeline<DeadLetter>& dead_letters() const { return dead_letters_; }
  std::int64_t published(RecordId now) const { return std::ssize(published_.until(now)); }
  // The messages that wait for the reader.
  std::int64_t lag(const Reader& reader, RecordId now) const;
  std::int64_t lag(const Reader& reader, std::int32_t partition, RecordId now) const;
  // That of the group's slowest reader.
  std::int64_t lag(const SubscriptionModel& subscription, RecordId now) const;

 private:
  bool follow_event(const Record& record);
  bool follow_log(const Record& record);
  void add_message(LogPlace place, RecordId event);
  Extent& update_extent(std::int32_t partition, RecordId event);
  bool follow_broker(const Record& record, Reader& reader);
  bool follow_reader(const Record& record, Reader& reader);
  bool follow_by_key(const Record& record, Reader& reader);
  void settle(Reader& reader, LogPlace place, Fate fate, RecordId event);
  void lease(Reader& reader, std::int64_t offset, NodeId holder, RecordId event);
  void seek(Reader& reader, const Record& sought);
  void count_unfinished(Reader& reader, std::int32_t partition, RecordId event);
  void move_to(Reader& reader, LogPlace place, RecordId event);
  Reader* reader_of(NodeId node);
  const pubsub::TopicLogs::Log& log_of(std::int32_t partition);
  // Of an MQTT broker's latest message of the operation; nothing if it has stored none.
  std::optional<LogPlace> place_of(std::int64_t operation);
  // From the broker's numbering of partitions, which covers all its topics; nothing for another topic.
  std::optional<LogPlace> own_place(LogPlace place) const;

  const GroupSpec& broker_;
  const std::string topic_;
  const Protocol protocol_;
  const TopicSlot slot_;
  pubsub::TopicLogs logs_;
  std::map<std::int32_t, Timeline<Extent>> partitions_;
  std::vector<Reader> readers_;
  std::map<NodeId, std::size_t> reader_by_node_;
  Timeline<DeadLetter> dead_letters_;
  Timeline<std::int64_t> published_;
  std::deque<SubscriptionModel> subscriptions_;
  RecordIndex recorded_;
  std::map<NodeId, Timeline<std::int64_t>> lacked_, stranded_, leased_;
  const Duration search_interval_;
  Instant searched_;  // for lost messages

  struct StoredCopy {
    LogPlace place;
    const pubsub::TopicLogs::Message* message = nullptr;
    bool is_duplicate = false;  // an earlier copy of the key has the same message
  };
  std::unordered_map<std::int64_t, std::vector<StoredCopy>> copies_by_key_;
  struct KeyProgress {
    std::size_t read = 0;      // of the key's copies; at most their number
    std::int64_t version = 0;  // the highest that a view has applied
  };
  std::map<std::pair<const Reader*, std::int64_t>, KeyProgress> progress_by_key_;
  std::map<NodeId, LogPlace> in_progress_;  // the place that a Kafka consumer works on
  // By partition. A consumer that publishes begins further messages while it waits for acknowledgements.
  std::map<std::pair<const Reader*, std::int32_t>, std::set<std::int64_t>> unfinished_;
  std::map<std::pair<const Reader*, std::int64_t>, NodeId> leases_;  // by offset
};

}  // namespace orrery::picture::diagrams
