// The order in which the messages of a key were made, which can differ from their order in a topic.
//
//   a message of                                      follows
//   a publisher                                       that publisher's earlier messages
//   a store, or a relay that follows it               the store's earlier commits, whichever instance publishes them
//   any other group, such as a service or a consumer  that instance's earlier messages, and the group's messages for
//                                                     operations that had succeeded before its operation began
#pragma once

#include <cstdint>
#include <map>
#include <unordered_map>
#include <utility>
#include <vector>

#include "parts/data/commit_history.h"
#include "parts/pubsub/topic_logs.h"

namespace orrery::pubsub {

class MessageOrder {
 public:
  // How far one consumer group has come, by source and key.
  struct Progress {
    std::map<std::pair<NodeId, std::int64_t>, std::int64_t> sequence;
    std::map<std::pair<NodeId, std::int64_t>, Instant> began;
  };

  void on_start(const RunInfo& info) { commits_.on_start(info.nodes); }
  // Takes every Record, after `logs` has.
  void on_record(const Record& record, const TopicLogs& logs);
  // Adds the message to `progress`. False if a later message of its key is already there.
  bool advance(Progress& progress, const TopicLogs::Message& message, const TopicLogs& logs) const;

 private:
  void add_commit(std::uint32_t number);
  std::uint32_t commit_of(const TopicLogs::Message& message, const TopicLogs& logs);

  CommitHistory commits_{CommitHistory::Index::none};
  std::map<NodeId, NodeId> followed_;  // by relay: the group of its store
  // By store group, operation and key. An operation can commit several times.
  std::unordered_map<std::uint64_t, std::vector<std::uint32_t>> caused_;
  FlatTable<std::size_t> published_;        // by the same and the broker group: the number of its messages
  std::vector<std::uint32_t> of_messages_;  // by Message::number: its commit, or kNoCommit
};

}  // namespace orrery::pubsub
