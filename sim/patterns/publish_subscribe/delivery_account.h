// What became of every message, as the Records tell it: published, kept, worked on, and done how often. Checkers and
// metrics of consumer groups read it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "core/sink.h"

namespace orrery::pubsub {

// The latest leader of each partition of a topic. A former leader may go on writing, and nobody will read that.
class PartitionLeaders {
 public:
  // Takes every event of the topic's brokers. True where the event is a former leader's change of its log.
  bool is_outdated(const Record& event);

 private:
  std::map<std::int64_t, std::pair<std::int64_t, NodeId>> latest_;  // epoch and leader, by partition
};

class DeliveryAccount {
 public:
  struct Message {
    std::int64_t operation = 0, key = 0;
    NodeId client = kNoNode;
    Instant published = {};
    bool is_acknowledged = false;
    bool is_done = false;  // the group has done what it asks for, or one of several groups that are looked at
  };
  // Of the group: whether a node is a member of it.
  using IsMember = std::function<bool(NodeId node)>;
  explicit DeliveryAccount(IsMember is_member) : is_member_(std::move(is_member)) {}

  void on_start(const RunInfo& info);
  void on_record(const Record& record);

  // Since when the message that the member works on has been in the log; nothing where it works on none.
  std::optional<Instant> stored_at_work(NodeId member) const;
  // What the latest Record completed: of a transaction all that came of it.
  struct Done {
    const Message* message = nullptr;
    bool is_repeated = false;  // the group had done it before
    bool is_late = false;      // done for the first time, after a later message of the same publisher and key
  };
  const std::vector<Done>& done() const { return done_; }

  // Messages that the group has passed by: a partition's latest owner began behind them, the topic still had them, and
  // nobody did what they ask for. `since` is an earlier answer for that partition.
  struct Passed {
    std::int64_t up_to = 0;
    std::vector<const Message*> left_out;
  };
  Passed passed(std::int32_t partition, std::int64_t since) const;

  // Acknowledged messages that the group will never have: it has passed them by, or no log has them any more. In
  // the order of their operations.
  std::vector<const Message*> lost() const;
  // Messages that are in the log behind the given offset.
  std::int64_t behind(std::int32_t partition, std::int64_t offset) const;
  // Of those that nobody has begun the one that has waited longest; nothing where there is none.
  std::optional<Instant> oldest_waiting() const;

 private:
  struct Place {  // of a message in a topic, the latest
    Instant stored;
    std::int32_t partition = 0;
    std::int64_t offset = 0;
    bool is_in_log = false;  // of the partition's latest leader
  };
  struct Log {
    std::vector<std::int64_t> operations;  // by offset; 0: a marker, or of an aborted transaction
    std::vector<NodeId> publishers;        // the same way
    std::map<NodeId, std::int64_t> open;   // where the transaction of a producer begins
    std::map<std::int64_t, std::pair<NodeId, std::int64_t>> marked;  // what was open, by the offset of its marker
    std::int64_t begin = -1;                                         // where the group began; -1: not yet
    std::int64_t owner_began = 0;                                    // where the latest owner did
    std::int64_t begun_to = 0;                                       // behind the last message that was begun
    std::int64_t deleted_to = 0;                                     // the topic has what lies behind it alone
  };
  struct Topic {
    PartitionLeaders leaders;
    std::map<std::int32_t, Log> logs;                // by partition
    std::unordered_map<std::int64_t, Place> places;  // by operation
  };

  void on_event(const Record& record);
  void on_event_about(const Record& record);
  void complete(std::int64_t operation, bool is_repeated);
  void on_log_changed(const Record& record);
  static void store(Topic& topic, const Record& record);
  static void end_transaction(Log& log, const Record& marked);
  static void cut(Topic& topic, Log& log, std::int64_t end);
  // Of the messages at these offsets those that nobody has done.
  std::vector<const Message*> undone(const Log& log, std::int64_t from, std::int64_t to) const;
  bool was_stored(std::int64_t operation) const;  // in any topic
  const Topic* topic() const;                     // that the group subscribes to; nullptr: not known yet

  IsMember is_member_;
  std::vector<std::string> groups_;                     // by node
  std::unordered_map<std::int64_t, Message> messages_;  // by operation
  std::map<std::string, Topic> topics_;                 // by the group of the brokers
  std::string topic_;                                   // that the group subscribes to; empty: not known yet
  std::map<NodeId, std::int64_t> at_work_;              // the operation of a member's message
  std::vector<Done> done_;
  std::map<std::pair<NodeId, std::int64_t>, std::int64_t> latest_done_;  // operation, by publisher and key
  std::unordered_set<std::int64_t> effects_;                             // by the key of each
  std::map<std::string, std::unordered_set<std::int64_t>> done_by_;      // operations, by group
  // Operations of which a member has published the results in a transaction that nobody has committed yet. Those of a
  // member that has crashed since: it may have asked for that before.
  std::map<NodeId, std::set<std::int64_t>> published_, left_;
  std::map<NodeId, std::int64_t> committed_;  // the number of a member's latest transaction
  // The first and the latest message that the group has of each publisher.
  std::map<NodeId, std::pair<std::int64_t, std::int64_t>> received_;
  std::unordered_set<std::int64_t> expired_;  // operations that a topic has dropped
};

}  // namespace orrery::pubsub
