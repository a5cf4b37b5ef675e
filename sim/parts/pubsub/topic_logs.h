// The messages and partition logs of all brokers, reconstructed from the Records of a run.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <limits>
#include <map>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include <boost/container/small_vector.hpp>

#include "base/core/packed_rows.h"
#include "base/core/sink.h"
#include "parts/kit/system_graph.h"

namespace orrery::pubsub {

// The latest leader of a partition. A former leader may go on writing, and nobody will read that.
struct PartitionLeader {
  NodeId node = kNoNode;     // kNoNode exactly until the first election
  std::int64_t epoch = 0;    // never decreases
  std::int64_t log_end = 0;  // at its election, including transaction markers

  // Takes the events that change the partition's log. True if a former leader recorded the event.
  bool is_outdated(const Record& event);
  bool has_replaced(NodeId broker) const { return epoch > 0 && node != broker; }
};

class PartitionLeaders {
 public:
  // Takes every event of the topic's brokers. True where the event is a former leader's change of its log.
  bool is_outdated(const Record& event);

 private:
  std::map<std::int32_t, PartitionLeader> latest_;  // by partition
};

// Metrics and checkers read it through DeliveryAccount, and pictures through TopicModel.
class TopicLogs {
 public:
  struct Log;
  struct Copy {
    const Log* log = nullptr;
    std::int64_t offset = 0;
    bool is_removed = false;  // truncated, or written by a former leader
  };
  // All copies with one message_id in one broker group are one message.
  struct Message {
    std::size_t number = 0;  // from 0, among all messages
    std::int64_t operation = 0, key = 0;
    NodeId producer = kNoNode;
    std::int64_t sequence = 0;  // rises with the producer's messages
    Instant published = {};     // when its operation began
    bool is_acknowledged = false;
    bool is_stored = false;
    NodeId broker = kNoNode;        // the group that has it; kNoNode for a publisher's own message
    NodeId first_broker = kNoNode;  // the group that stored it first
    Instant arrived = {};           // there; until then, as `published`
    boost::container::small_vector<Copy, 1> copies = {};  // without those of aborted transactions

    std::int64_t copies_in_logs() const { return std::ranges::count(copies, false, &Copy::is_removed); }
    // When its log got its oldest copy. For a message without one, as `arrived`.
    Instant stored_at() const;
  };
  struct Entry {
    Message* message = nullptr;  // nullptr: a marker, or a message of an aborted transaction
    NodeId producer = kNoNode;
    Instant stored = {};
  };
  struct Log {
    std::int64_t end() const { return first + std::ssize(entries); }
    const Entry& at(std::int64_t offset) const { return entries[static_cast<std::size_t>(offset - first)]; }
    // nullptr unless the log has a message of that operation at the offset.
    const Entry* find(std::int64_t offset, std::int64_t operation) const;

    std::int32_t partition = 0;
    std::int64_t first = 0;
    std::vector<Entry> entries;     // from offset `first` on, as the latest leader has them
    PackedMap<1, 3> archive;        // by earlier offset: the operation, number and copies of its message
    std::int64_t committed_to = 0;  // Kafka's high watermark; only a truncation or a new leader lowers it
    std::int64_t deleted_to = 0;    // by retention; at most end()
    PartitionLeader leader;
    std::map<NodeId, std::int64_t> open;                             // where the transaction of a producer begins
    std::map<std::int64_t, std::pair<NodeId, std::int64_t>> marked;  // what was open, by the offset of its marker
  };

  // It holds pointers into itself, which a move keeps valid.
  TopicLogs() = default;
  TopicLogs(TopicLogs&&) noexcept = default;
  TopicLogs& operator=(TopicLogs&&) noexcept = default;

  void on_start(const RunInfo& info);
  // Returns the log that the Record truncated, if any; it now ends at `truncated_to()`.
  const Log* on_record(const Record& record);
  std::int64_t truncated_to() const { return truncated_to_; }
  // The messages that the latest Record acknowledged, stored or removed.
  const std::vector<const Message*>& changed() const { return changed_; }

  // A group is named by its first node.
  NodeId group_of(NodeId node) const { return index(node) < groups_.size() ? groups_[index(node)] : kNoNode; }
  // `broker` is any node of the broker group. The reference stays valid.
  const Log& log(NodeId broker, std::int32_t partition) { return brokers_[group_of(broker)].logs[partition]; }
  // When the oldest message that the broker group retains of a topic was stored.
  std::optional<Instant> first_stored(NodeId broker, TopicSlot topic);
  // The latest message of the operation in the broker group; a new one if there is none. `broker` can be kNoNode.
  const Message& message_of(NodeId broker, std::int64_t operation);
  const std::deque<Message>& messages() const { return messages_; }
  // When the operation of a message was acknowledged; Instant::max() if it has not been.
  Instant succeeded(std::int64_t operation) const;

  // For a reader that needs only the operation, number and count of copies of a message. Reduces what retention has
  // deleted to these, except messages from the number `used_from` on. If one is published again, it is a new message.
  void archive_deleted(std::size_t used_from = std::numeric_limits<std::size_t>::max());
  bool is_archiving_due() const { return messages_.size() >= 2 * messages_kept_ + kNeverArchived; }
  // As Log::find, but it also restores an archived message.
  const Message* message_at(const Log& log, std::int64_t offset, std::int64_t operation);

 private:
  static constexpr int kNeverArchived = 1024;  // the latest messages, and the latest deleted entries of each log
  struct Invocation {
    Instant time;
    std::int64_t key = 0;
    NodeId client = kNoNode;
    Message* message = nullptr;  // of a publisher's operation
    Instant succeeded = Instant::max();
  };
  struct Brokers {
    std::map<std::int32_t, Log> logs;                   // by partition
    std::unordered_map<std::int64_t, Message*> by_id;   // message_id, for those not from publishers
    std::unordered_map<std::int64_t, Message*> latest;  // of these, by operation
  };

  Invocation& invocation(std::int64_t operation);
  Message& add(std::int64_t operation, NodeId producer, std::int64_t sequence);
  Message& published_by(std::int64_t operation, NodeId client);
  Message& identified(NodeId broker, NodeId producer, std::int64_t operation, std::int64_t id, Instant now);
  Message& change(Message& message);
  static void archive(Log& log);
  void on_event(const Record& event);
  void store(Log& log, const Record& stored, bool is_outdated);
  void end_transaction(Log& log, const Record& marked);
  void truncate(Log& log, std::int64_t end);

  // A producer's operation is a message even if it reaches no broker. A caller's `publish` is only a request.
  enum class Role : std::uint8_t { other, producer, handout_topic, mqtt_broker };

  std::vector<NodeId> groups_;  // by node
  std::vector<Role> roles_;     // by node
  // By operation. The numbers are sparse: a reconciler and a change capture take theirs from the clock.
  std::unordered_map<std::int64_t, Invocation> invocations_;
  std::deque<Message> messages_;
  std::size_t first_message_ = 0;            // the number of messages_[0]
  std::size_t messages_kept_ = 0;            // by the latest archive_deleted()
  std::map<std::size_t, Message> restored_;  // by number
  std::map<NodeId, Brokers> brokers_;
  Message* received_ = nullptr;  // the next message_stored is about it
  std::vector<const Message*> changed_;
  const Log* truncated_ = nullptr;
  std::int64_t truncated_to_ = 0;
};

}  // namespace orrery::pubsub
