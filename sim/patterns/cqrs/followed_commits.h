// The commits of all stores, and which of them a reader's event refers to. Metrics and pictures read this decoder.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <vector>

#include "parts/data/commit_history.h"
#include "parts/events/cqrs_events.h"

namespace orrery {

class FollowedCommits {
 public:
  // What a view has done with a commit. It has missed one if it has applied a later one instead.
  enum class Fate : std::uint8_t { pending, missed, applied };
  using FateOf = std::function<Fate(const Commit&)>;

  void on_start(const RunInfo& info);
  // Takes any Record, in order.
  CommitHistory::Update take(const Record& record);
  // As take(), but it returns the commit that the Record adds, or nullptr. That is valid until the next call.
  const Commit* follow(const Record& record) {
    return take(record).kind == CommitHistory::Update::appended ? &all().back() : nullptr;
  }

  // The commit that a view has applied, or nullptr. A message of a topic does not name its store, and several stores
  // can have the same version of a key. Of those it takes the oldest pending one, or else the oldest missed one, or
  // else the latest. Without `fate_of`, it takes the latest.
  const Commit* find(NodeId view, const cqrs::Projected& change, const FateOf& fate_of = {}) const;
  // The same for a reader that names a change by its operation, key and version.
  const Commit* find(NodeId reader, OperationNumber operation, std::int64_t key, std::int64_t version) const;
  // For a reader that records no `fed_by`.
  void add_origin(NodeId reader, NodeId store) { origins_[index(reader)].insert(store); }

  const CommitHistory& history() const { return history_; }
  std::span<const Commit> all() const { return history_.commits(); }
  NodeId first_of_group(NodeId node) const { return history_.first_of_group(node); }
  const std::set<NodeId>& origins_of(NodeId reader) const { return origins_[index(reader)]; }

 private:
  CommitHistory history_;
  // Both have an entry for every node of the run, and name a group by its first node.
  std::vector<std::set<NodeId>> origins_;  // the groups whose changes reach the node
  std::vector<NodeId> relayed_;            // the group that it reads as a relay, or kNoNode
};

// What one reader has finished. An item has a number, from 0, and a rank in the order of its origin.
class ReaderProgress {
 public:
  struct Item {
    std::size_t number = 0;
    NodeId origin = kNoNode;
    std::int64_t rank = 0;  // not negative
  };

  // Returns false if the item was finished before.
  bool finish(const Item& item);
  FollowedCommits::Fate fate_of(const Item& item) const;
  // The reader has restarted, and may finish each item again. Its items are missed until then.
  void forget_items() { is_finished_.clear(); }
  // By origin: the highest rank that it has ever finished.
  const std::map<NodeId, std::int64_t>& ranks() const { return ranks_; }

 private:
  std::vector<bool> is_finished_;  // by number; the rank of each such item is at most that of its origin
  std::map<NodeId, std::int64_t> ranks_;
};

}  // namespace orrery
