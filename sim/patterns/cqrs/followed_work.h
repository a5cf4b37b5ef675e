// The oldest change or message that each read model, relay or event handler has not finished.
//
// These readers work in the order of their source. Some skip items without a Record, so an item counts as finished
// once the reader has finished a later one of the same origin. If it is finished after that, it still gives its age.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "base/core/flat_table.h"
#include "parts/kit/system_graph.h"
#include "parts/pubsub/event_path.h"
#include "patterns/cqrs/followed_commits.h"

namespace orrery::cqrs {

class FollowedWork {
 public:
  // The groups are those that it follows.
  FollowedWork(const RunInfo& info, const SystemGraph::Groups& groups);

  // If the Record's node has finished an item for the first time, returns since when that has waited.
  std::optional<Instant> on_record(const Record& record);
  // Since when the oldest item has waited that the node, or the group that shares its work, has not finished.
  std::optional<Instant> oldest_unfinished(NodeId node);

 private:
  // A store's commit, or a message in a broker.
  struct Item {
    Instant time;
    NodeId origin = kNoNode;  // the store or the producer
    NodeId broker = kNoNode;  // the first node of its group; kNoNode for a commit
    std::uint32_t commit = kNoCommit;
  };
  struct Reader {
    Instant begins;  // nothing waits for it earlier
    bool is_shared = false, skips_earlier = false;
    bool is_view = false;    // a change is finished when the served view shows it
    NodeId store = kNoNode;  // if it has a subscription at an event store
    NodeId broker = kNoNode;
    std::set<NodeId> commits_from = {}, messages_from = {};  // the origins that it reads
    ReaderProgress commits = {}, messages = {};              // an item's rank is its number
    std::size_t next = 0;                                    // no earlier item is unfinished
  };

  void add_readers(const GroupSpec& group);
  static void add_producers(Reader& reader, const EventPath& path);
  void add_items(const Record& record);
  ReaderProgress::Item ranked(std::size_t item) const {
    return {item, items_[item].origin, static_cast<std::int64_t>(item)};
  }
  std::optional<Instant> finish(std::size_t item, Reader& reader) const;
  bool is_waiting(std::size_t number, const Reader& reader) const;

  FollowedCommits commits_;
  std::vector<Item> items_;
  std::vector<std::size_t> items_by_commit_;
  // By a key of the store and the position, or of the broker and the operation.
  FlatTable<std::size_t> items_by_number_;
  std::map<NodeId, Reader> readers_;  // by the node, or by the first of a group that shares its work
  std::map<NodeId, Reader*> readers_by_node_;
  std::map<NodeId, std::int64_t> begun_;  // the number of the latest message of each node
  bool reads_messages_ = false;
};

}  // namespace orrery::cqrs
