// The changes of a write side, and what one group of read models or relays has done with each, at any event.
//
// A change is missed once a view has applied a later version of its key, or a later change of the same log. A view is
// behind by the changes that are neither applied nor missed. A query is stale as defined by the metric stale_reads.
#pragma once

#include <map>
#include <optional>
#include <unordered_map>
#include <vector>

#include "parts/kit/system_graph.h"
#include "parts/metrics/read_ages.h"
#include "patterns/cqrs/followed_commits.h"
#include "view/patterns/diagrams/timeline.h"
#include "view/patterns/replicas/record_index.h"

namespace orrery::picture::diagrams {

// Refers to the system, which must outlive it.
class ProjectionModel {
 public:
  enum class Fate : std::uint8_t { pending, applied, missed, erased };
  struct Progress {
    std::int64_t settled = 0;  // changes that are not pending
    std::int64_t missed = 0;   // only those that a later change has revealed
    std::int64_t held = 0;     // distinct changes that the view contains
    std::int64_t applied = 0;  // including the repeated ones
    std::int64_t repeated = 0, late = 0;
    std::int64_t next = 0, last_missed = 0;  // numbers of changes: after the one applied last, and the one missed last
    Duration delay = {};                     // of the one applied last
  };
  // One view, or all nodes of a group that divides the changes among them.
  struct Follower {
    std::span<const NodeId> nodes;
    Timeline<Progress> progress = {};
    std::vector<Timeline<Fate>> fates = {};                        // by change
    std::map<std::int64_t, Timeline<std::int64_t>> versions = {};  // by key
    std::map<std::int64_t, NodeId> holders = {};                   // by key
    // Pending changes by store and position, if it reads the stores' logs in order.
    std::map<std::pair<NodeId, std::int64_t>, std::size_t> unread = {};
  };
  // A command or query that succeeded.
  struct Completed {
    RecordId event{};  // 0: none
    Instant time = {};
    NameId name = kNoName;
    NodeId client = kNoNode, server = kNoNode;
    std::int64_t key = 0, version = 0;
    std::int64_t newest = 0;  // on the write side, when it ended
    bool is_query = false, is_stale = false, misses_own = false;
  };
  struct NodeCounts {
    Tally applied, repeated;
    Tally stale;  // answers that it gave or got
  };
  struct Reads {
    Tally all, from_views, stale, own_missed;
    Tally of_written;  // those whose key had been written, so that they could be stale
  };

  ProjectionModel(const SystemGraph& system, const RunInfo& info, const GroupSpec& group);

  static std::vector<Name> events();
  // Also takes restarts and the clients' operations. True if the Record concerns the model.
  bool follow(const Record& record);

  const GroupSpec& group() const { return group_; }
  const SystemGraph::Groups& sources() const { return sources_; }  // stores, or publishers
  const std::vector<Follower>& followers() const { return followers_; }
  const Follower& follower_of(NodeId node) const { return followers_[follower_index(node)]; }

  // Changes are numbered from 0 in the order of their writes, including those that a crash erases.
  std::int64_t changes(RecordId now) const { return changed_.at(now); }
  std::int64_t written(RecordId now) const { return changes(now) - erased_.at(now); }
  std::int64_t keys(RecordId now) const { return keys_.at(now); }
  std::int64_t version_of(std::int64_t change) const { return changes_[static_cast<std::size_t>(change)].version; }
  std::int64_t newest(std::int64_t key, RecordId now) const { return value_at(versions_, key, now); }
  std::int64_t behind(const Follower& follower, RecordId now) const;
  const Follower& slowest(RecordId now) const;
  Fate fate_of(const Follower& follower, std::int64_t key, std::int64_t version, RecordId now) const;
  // The changes in the second view of a node that is rebuilding.
  std::optional<std::int64_t> rebuilt(NodeId node, RecordId now) const { return value_at(rebuilt_, node, now); }

  const Timeline<Completed>& operations() const { return operations_; }
  const Reads& reads() const { return reads_; }
  std::int64_t count(Tally NodeCounts::* what, std::span<const NodeId> nodes, RecordId now) const;
  // The group's events other than applied changes.
  const RecordIndex& recorded() const { return recorded_; }

 private:
  struct Change {
    std::int64_t key = 0, version = 0;
    Instant time = {};
    RecordId made{};
    NodeId store = kNoNode;
    std::int64_t position = kNoPosition;
  };

  std::size_t follower_index(NodeId node) const;
  bool is_source(NodeId node) const;
  void follow_attempt(const Record& record);
  bool follow_write(const Record& record);
  bool follow_member(const Record& record);
  bool follow_operation(const Record& record);
  void write(const Change& change);
  void erase(const Commit& commit, RecordId event);
  std::size_t number_of(const Commit& commit) const;
  // The change that a view's or relay's event refers to, if it has not been erased.
  std::optional<std::size_t> find(const Follower& follower, const Record& record, const cqrs::Projected& named) const;
  void apply(Follower& follower, const Record& record, RecordId event);
  void pass_over(Follower& follower, std::size_t applied, std::int64_t version_before, RecordId event);
  void clear_view(NodeId node, RecordId event);
  void set_fate(Follower& follower, std::size_t change, Fate fate, RecordId event);

  const SystemGraph& system_;
  const GroupSpec& group_;
  const SystemGraph::Groups sources_;
  bool reads_in_order_ = false;
  FollowedCommits commits_;
  std::vector<Change> changes_;
  std::multimap<std::pair<std::int64_t, std::int64_t>, std::size_t> numbers_;  // by key and version
  std::map<std::int64_t, Timeline<std::int64_t>> versions_;
  Tally changed_, erased_, keys_;
  std::vector<Follower> followers_;
  std::map<NodeId, std::vector<Record>> second_views_;
  std::map<NodeId, Timeline<std::optional<std::int64_t>>> rebuilt_;
  ReadAges ages_;
  std::unordered_map<std::int64_t, Completed> open_;  // by operation
  Timeline<Completed> operations_;
  Reads reads_;
  std::map<NodeId, NodeCounts> by_node_;
  RecordIndex recorded_;
};

}  // namespace orrery::picture::diagrams
