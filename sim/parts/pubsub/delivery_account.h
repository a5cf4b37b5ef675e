// What consumer groups did with each message, reconstructed from the Records of a run. Checkers and metrics read it.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "parts/kit/system_graph.h"
#include "parts/pubsub/message_order.h"
#include "parts/pubsub/topic_logs.h"

namespace orrery::pubsub {

class DeliveryAccount {
 public:
  using Message = TopicLogs::Message;
  // The account covers every group that has such a node, each by itself.
  using IsMember = std::function<bool(NodeId node)>;
  // `promises` gives no losses, lags or Done::is_late. It archives what retention has deleted.
  enum class Scope : std::uint8_t { everything, promises };
  explicit DeliveryAccount(IsMember is_member, Scope scope = Scope::everything)
      : is_member_(std::move(is_member)), scope_(scope) {}

  void on_start(const RunInfo& info);
  void on_record(const Record& record);

  // What the latest Record completed: of a transaction all that came of it.
  struct Done {
    const Message* message = nullptr;
    NodeId member = kNoNode;
    bool is_repeated = false;  // the subscription had done it before
    bool is_late = false;      // done for the first time, after a later message of its key (see MessageOrder)
    // Done more often than the topic has it. A producer that retries can store a message twice.
    bool is_reread = false;
  };
  const std::vector<Done>& done() const { return done_; }

  // The partitions whose consumer the latest Record changed. kNoNode stands for none.
  struct Reassignment {
    NodeId group = kNoNode;  // its first node
    std::int32_t partition = 0;
    NodeId former = kNoNode, owner = kNoNode;
  };
  const std::vector<Reassignment>& reassignments() const { return reassignments_; }

  // Of a message_begun Record: the messages behind it in its partition, and since when it has been in the log.
  struct Lag {
    std::int64_t messages = 0;
    std::optional<Instant> stored = {};
  };
  Lag lag_at(const Record& begun) const;

  // Of a partition_taken Record: the messages that the new owner skips although the group had reached them, the topic
  // still had them, and nobody processed them. `since` is an earlier `up_to` for that partition.
  struct Passed {
    std::int64_t up_to = 0;
    std::vector<const Message*> left_out;
  };
  Passed passed(const Record& taken, std::int64_t since) const;

  // Brings lost() and lost_count() up to date. It examines only the messages affected since the previous call.
  void update_losses();
  // Acknowledged messages that a group will never process, once for each such group. Those from before its first
  // subscription are not owed to it, unless it starts by reading them.
  std::vector<const Message*> lost() const;
  std::size_t lost_count() const;
  // Messages that do not match a group's filter, once for each such group.
  std::int64_t filtered() const { return filtered_; }
  // Of the messages that nobody has begun, when the oldest was stored.
  std::optional<Instant> oldest_waiting() const;
  // After update_losses(): the messages that a group has not processed, once for each such group.
  struct Unprocessed {
    std::vector<const Message*> pending;  // waiting or in progress
    std::vector<const Message*> failed;   // lost or given up
  };
  Unprocessed unprocessed() const;

  // When the oldest message was stored that the node's subscription has neither finished, given up nor lost.
  std::optional<Instant> oldest_unfinished(NodeId node);
  // For a group that starts at the earliest message: all is unfinished until it has a partition.
  void owe_from_start(const GroupSpec& consumers);
  // A member for which the Record ends messages that it has not finished; otherwise kNoNode.
  NodeId consumer_giving_up(const Record& record);

 private:
  static constexpr std::int64_t kUnknown = -1;
  // The offsets of a partition that decide whether a group has missed a copy.
  struct Bounds {
    std::int64_t owed_from = 0, skipped_to = 0, begun_to = 0;
  };
  // A group's progress in a partition.
  struct Progress {
    const TopicLogs::Log* log = nullptr;
    NodeId owner = kNoNode;
    std::int64_t first = kUnknown;  // where the group began
    std::int64_t owed_from = 0;     // the messages before it precede the group's first subscription
    std::int64_t start = 0;         // where the latest owner began, or where a seek led
    std::int64_t begun_to = 0;      // behind the last message that was begun
    std::int64_t committed_to = 0;  // the latest commit that was ahead of the processing
    bool is_start_open = false;     // it starts at the latest message; the first one that it begins says where
    bool is_first_open = false;
    bool is_owed_open = false;
    std::vector<std::int64_t> filtered;  // offsets that do not match the group's filter, rising
    Bounds bounds;                       // at the latest update_losses()
  };
  struct Fate {
    bool is_begun = false, is_done = false;
    bool is_dropped = false;   // expired, deleted unread, or discarded after its last attempt
    bool is_filtered = false;
    bool is_given_up = false;  // after its last attempt, with or without a dead-letter topic
    bool is_stale = false;     // it is in Losses::stale
  };
  // The result of update_losses() for a group, and what it depends on. Messages are given by their numbers.
  struct Losses {
    std::set<std::size_t> lost;
    std::vector<std::size_t> stale;  // to be examined again
    std::set<std::size_t> at_work;
    std::tuple<bool, NodeId, bool, Instant, std::size_t> subscription;  // a change affects every message
  };
  // Without a log to go by: a producer publishes to one topic, so a group that has a later message of it missed this.
  struct Producer {
    std::int64_t received = 0;                               // the highest sequence that the group has begun
    std::set<std::pair<std::int64_t, std::size_t>> awaited;  // sequence and number of those that can be overtaken
  };
  struct Group {
    NodeId broker = kNoNode;   // kNoNode: unknown, as with MQTT
    NodeId mqtt_broker = kNoNode;
    const GroupSpec* owed_all = nullptr;  // see owe_from_start()
    bool has_offsets = false;  // Kafka: it reads each partition in order
    Instant subscribed = Instant::max();  // first
    std::int64_t first_generation = 0;
    std::map<std::int32_t, Progress> partitions;
    std::deque<Fate> fates;    // by Message::number
    PackedMap<2> completions;  // times, by message and subscription
    MessageOrder::Progress order;
    std::map<NodeId, Producer> producers;
    Losses losses;

    NodeId source() const { return broker != kNoNode ? broker : mqtt_broker; }
    // Returns whether this is its first subscription.
    bool subscribe(Instant now);
    void mark_stale(std::size_t message);
    Fate& fate(const Message& message);  // marks it as stale
    Fate fate(const Message& message) const { return message.number < fates.size() ? fates[message.number] : Fate(); }
  };
  struct Work {
    const Message* message = nullptr;
    std::int64_t place = 0;
  };
  struct Member {
    Group* group = nullptr;
    bool has_subscription = false;  // one of its own
    bool has_connected = false;     // to an MQTT broker
    bool is_done_before_effect = false;  // its `effect_applied` follows the `message_done` that ends the work
    bool is_paused = false;
    bool is_failing = false;  // it has not finished a message since its latest failed attempt
    Instant finished;         // its latest message
    std::multimap<std::int64_t, Work> at_work;  // by operation
    // The operation of the latest message that it republished, which precedes dead_lettered if it is a dead letter.
    std::int64_t forwarded = kUnknown;
    // Messages whose results are in a transaction that is not committed yet. `left`: the same of a process that has
    // crashed or lost its leadership since, and may have requested the commit.
    std::set<const Message*> published, left;
    std::int64_t transaction = 0;  // the number of the latest that was committed
    std::map<std::int32_t, std::int64_t> finished_to;  // by partition, for its subscription: see oldest_unfinished()
  };

  Member* member(NodeId node) {
    return index(node) < members_.size() && members_[index(node)].group != nullptr ? &members_[index(node)] : nullptr;
  }
  Progress& progress(Group& group, NodeId broker, std::int32_t partition);
  void assign(std::int32_t partition, Progress& progress, NodeId owner);
  void archive_deleted();
  void on_event_by(Member& member, const Record& event);
  void on_event_about(Member& member, const Record& event);
  void on_filtered(Group& group, const Record& filtered);
  void on_taken(Group& group, const Record& taken);
  void on_begun(Member& member, const Record& begun);
  void on_crash(Member& member, const Record& crashed);
  // The message of the event's operation that the member has begun; `place` chooses among several.
  const Message& end_work(Member& member, std::int64_t operation, std::optional<std::int64_t> place);
  void complete(NodeId node, const Message& message, std::int64_t subscription);
  static void drop(Group& group, const Progress& progress, std::int64_t from, std::int64_t to);
  void update_bounds(Group& group, Progress& progress) const;
  void update_work(Group& group) const;
  static bool is_lost(Group& group, const Message& message);
  static bool is_overtaken(Group& group, const Message& message);
  std::int64_t skipped_to(const Group& group, const Progress& progress) const;

  IsMember is_member_;
  Scope scope_;
  TopicLogs logs_;
  MessageOrder order_;
  std::map<NodeId, Group> groups_;  // by first node
  std::vector<Member> members_;     // by node
  std::vector<Done> done_;
  std::vector<Reassignment> reassignments_;
  std::int64_t filtered_ = 0;
};

}  // namespace orrery::pubsub
