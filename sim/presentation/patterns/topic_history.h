// How the topics of a run went: who had which partition, how far each group of readers was behind, and which messages
// went wrong.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "kit/system_graph.h"
#include "patterns/publish_subscribe/delivery_account.h"
#include "presentation/patterns/publish_subscribe/message_way.h"
#include "run_file/run_file.h"

namespace orrery::gui {

struct OwnedPiece {
  Instant from;
  Instant to;              // Instant::max(): still so
  NodeId owner = kNoNode;  // kNoNode: nobody has the partition
  RecordId event = {};     // which began it
};

struct Rebalance {  // or the time in which a group is made for the first time
  Instant from;
  Instant to;  // Instant::max(): still so
  RecordId event = {};
};

// A message that did not go as it should, for one group.
struct Mishap {
  enum class What { lost, doneAgain, outOfOrder, putAside, triedAgain };  // the worst first
  What what;
  std::int64_t operation;
  Instant time;          // when that happened; of a lost message, when it was published
  Instant since = time;  // from when on it is true; of a lost message up to a hundredth of the run later
};

struct Subscription {
  std::string group;
  pubsub::DeliveryAccount account;
  std::string topic = {};            // the group of its brokers, once that is known
  std::vector<Mishap> mishaps = {};  // by time
  std::vector<Rebalance> rebalances = {};
  std::map<std::int32_t, std::vector<OwnedPiece>> partitions = {};  // from the first owner of each on
  std::vector<std::int32_t> behind =
      {};  // messages that wait, by equal parts of the run: at their end, as far as it is read
  std::string topicName = {};  // "news/orders"
  TopicSlot slot = {};         // its partitions among those of the brokers
  // A read model, relay or event handler does not record when it starts a message. Its backlog is the largest
  // lag that a member reports, or else what it has not acknowledged. Its losses and duplicates are unknown.
  bool recordsStarts = true;
  bool hasBacklog = true;
};

// The groups whose nodes read a topic, in order.
std::vector<std::string> readersOf(const run_file::RunFile& file);

// Refers to the file, which must outlive it. Read in pieces, so that a long run freezes nothing.
class TopicHistory {
 public:
  explicit TopicHistory(const run_file::RunFile& file);

  // Reads on; false where all that the file holds is read.
  bool readOn(std::size_t events);

  const std::vector<Subscription>& subscriptions() const { return subscriptions_; }
  Duration bucket() const { return bucket_; }
  // What happened up to an event.
  std::vector<Leg> wayOf(std::int64_t operation, RecordId until) const;
  // Of a message that was read.
  RecordId firstEventOf(std::int64_t operation) const { return firstEvents_.at(operation); }
  // The latest message that the group's topic had got by then; nothing where there is none.
  std::optional<std::int64_t> messageAt(const Subscription& subscription, Instant time) const;

  static constexpr std::size_t kBuckets = 1000;

 private:
  void follow(const Record& record);
  void followHandOuts(const Record& record);
  void followMishaps(const Record& record);
  void findLost(Instant now);
  Subscription& add(const std::string& group);
  Subscription& subscriptionOf(NodeId member);
  void own(const Record& record, std::int32_t partition, NodeId owner);
  void fillTo(Instant time);
  std::int64_t waitingFor(const Subscription& subscription);

  const run_file::RunFile& file_;
  Duration bucket_;
  RecordId read_{};
  Instant searched_;  // when lost messages were looked for last
  std::vector<Subscription> subscriptions_;
  std::vector<Record> records_;                                       // that ways are made of
  std::map<std::int64_t, RecordId> firstEvents_;                      // by operation
  std::map<NodeId, std::set<std::int64_t>> sessions_;                 // of MQTT: the messages that wait for each client
  std::map<std::string, std::map<std::int32_t, std::int64_t>> ends_;  // of the logs, by group of brokers
  std::map<std::string, std::map<std::int32_t, std::int64_t>> begun_;  // up to where, by group
  std::map<std::string, std::int64_t> handedOut_;  // messages that wait, of groups whose messages are acknowledged
  std::map<std::string, std::map<NodeId, std::int64_t>> reported_;  // the lag that each member shows, by group
};

}  // namespace orrery::gui
