// The partitions of one topic, and how far each subscription has processed them, at any event. Kafka consumers have an
// offset. For Cloud Pub/Sub it is the oldest unacknowledged message, and for MQTT the one after the last received.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "kit/system_graph.h"
#include "patterns/publish_subscribe/topic_logs.h"
#include "presentation/patterns/diagrams/timeline.h"

namespace orrery::picture::diagrams {

class TopicProgress {
 public:
  enum class Fate : std::uint8_t { pending, processed, filtered, skipped, dead_lettered };
  struct Extent {
    std::int64_t begin = 0, end = 0;  // offsets; retention advances `begin`
  };
  struct Position {
    std::int64_t next = 0;
    std::int64_t settled_ahead = 0;  // messages from `next` on that need no processing any more
    std::int64_t committed = -1;     // -1: none
    bool has_started = false;
  };
  struct Reader {
    std::string name;
    const GroupSpec* group = nullptr;
    std::vector<NodeId> nodes;
    std::map<std::int32_t, Timeline<Position>> positions = {};    // by partition
    std::unordered_map<std::int64_t, Timeline<Fate>> fates = {};  // by place
    Timeline<std::int64_t> queued = {};                           // in an MQTT session
    Timeline<bool> is_rebalancing = {};
    Tally processed = {}, repeated = {}, skipped = {};
  };
  struct DeadLetter {
    std::int64_t place = 0;
    std::size_t reader = 0;
  };

  // `topic` is empty for a broker's first or only topic.
  TopicProgress(const SystemGraph& system, const GroupSpec& broker, std::string_view topic);

  static std::vector<Name> events();
  // `key` is that of the record's operation. True if the record concerns the topic.
  bool follow(const Record& record, std::int64_t key);

  // Partitions and places are numbered within the topic.
  const std::map<std::int32_t, Timeline<Extent>>& partitions() const { return partitions_; }
  const std::vector<Reader>& readers() const { return readers_; }
  const Timeline<DeadLetter>& dead_letters() const { return dead_letters_; }
  const Tally& published() const { return published_; }
  // The messages that wait for the reader.
  std::int64_t lag(const Reader& reader, RecordId now) const;

 private:
  enum class Protocol : std::uint8_t { offsets, acknowledgements, sessions };

  bool follow_log(const Record& record, std::int64_t key);
  bool follow_broker(const Record& record, Reader& reader);
  bool follow_reader(const Record& record, Reader& reader);
  bool follow_by_key(const Record& record, Reader& reader);
  void settle(Reader& reader, std::int64_t place, Fate fate, RecordId event);
  void seek(Reader& reader, const Record& sought);
  void move_to(Reader& reader, std::int64_t place, RecordId event);
  Reader* reader_of(NodeId node);
  // From the broker's numbering of partitions, which covers all its topics; nothing for another topic.
  std::optional<std::int64_t> own_place(std::int64_t partition, std::int64_t offset) const;

  const GroupSpec& broker_;
  const Protocol protocol_;
  const TopicSlot slot_;
  pubsub::PartitionLeaders leaders_;
  std::map<std::int32_t, Timeline<Extent>> partitions_;
  std::vector<Reader> readers_;
  std::map<NodeId, std::size_t> reader_by_node_;
  Timeline<DeadLetter> dead_letters_;
  Tally published_;

  std::set<std::int64_t> stored_;             // places of messages; transaction markers have offsets too
  std::optional<std::int64_t> received_key_;  // of the message that is stored next
  std::unordered_map<std::int64_t, std::int64_t> place_by_operation_;  // of MQTT
  std::unordered_map<std::int64_t, std::vector<std::int64_t>> places_by_key_;
  std::map<std::pair<const Reader*, std::int64_t>, std::size_t> read_of_key_;
  std::map<NodeId, std::int64_t> in_progress_;         // the place that a Kafka consumer works on
  std::map<NodeId, std::set<std::int64_t>> sessions_;  // the places queued for an MQTT client
};

}  // namespace orrery::picture::diagrams
