// A Raft replica set at one frame, as the scene describes it.
#pragma once

#include <fmt/format.h>

#include "parts/raft/raft_events.h"
#include "view/patterns/leader_election/raft_model.h"
#include "view/patterns/replicas/succession.h"

namespace orrery::scene::replicas {

using picture::RaftModel;
using ElectionTimers = std::map<NodeId, run_file::PendingTimer>;

class RaftSet {
 public:
  RaftSet(const GroupScene& scene, RaftModel& model, NodeSpan nodes, const Succession& succession,
          const ElectionTimers& timers);

  // Without clients, a log has only one empty entry for each term, and the votes say more.
  void add_cards(bool has_clients) const;
  // `is_main`: the group is shown for its own sake, and not as a coordinator or a shard.
  // `stalled`: the nodes whose disks complete no write.
  void add_conditions(bool is_main, NodeSpan stalled) const;
  // Who sends heartbeats or entries to whom, or who has voted for whom.
  void add_arrows(bool has_clients) const;
  Card summary() const { return succession_.summary(scene_, leaders_); }

 private:
  static constexpr std::int64_t kLogCells = 9;
  static constexpr std::int64_t kGapCells = 3;         // a longer gap to the leader's log is only stated
  static constexpr std::size_t kCountedCampaigns = 5;  // counting votes reads the run file
  static constexpr double kBatchMin = 1.2;             // entries per flush that are worth a mention

  static std::string entries_text(std::int64_t count) {
    return fmt::format("{} {}", count, count == 1 ? "entry" : "entries");
  }

  RaftModel::Log log(NodeId node) const { return model_.log(node, scene_.now); }
  std::int64_t term(NodeId node) const { return scene_.field(node, raft::kTerm); }
  Record latest(std::initializer_list<Name> names, RecordIndex::Nodes nodes) const {
    return model_.records().latest(names, nodes, scene_.now);
  }
  std::int64_t majority() const { return std::ssize(members_) / 2 + 1; }
  bool is_member(NodeId node) const { return std::ranges::binary_search(members_, node); }
  bool leads(NodeId node) const { return scene_.field(node, raft::kRole) == raft::kLeader.value(); }
  bool asks_pre_votes(NodeId node) const { return scene_.field(node, raft::kRole) == raft::kPreCandidate.value(); }
  bool lacks_quorum(NodeId node) const {
    return scene_.is_running(node) && scene_.reachable(node, members_) < majority();
  }
  std::string reach_text(NodeId node) const {
    return fmt::format("hears only {} of {} servers", scene_.reachable(node, members_), members_.size());
  }
  std::int64_t overwritten(const Record& truncated) const {
    const RaftModel::Log before = model_.log(truncated.node, RecordId{number(truncated.id) - 1});
    return before.last - raft::kLogTruncated.of(truncated).index;
  }
  bool has_working_leader() const {
    return leads(foremost_) && scene_.is_running(foremost_) && !lacks_quorum(foremost_);
  }
  bool is_heard_only(NodeId from, NodeId to) const;  // across a one-way partition
  bool awaits_snapshot(NodeId node) const;
  std::int64_t failed_elections() const;
  bool reads_by_lease() const { return is_kind(scene_.group, "raft") && scene_.group.values.word("reads") == "lease"; }

  Part log_part(NodeId node) const;
  Part leader_part(NodeId node) const;
  Text vote_text(NodeId node) const;
  void add_election() const;
  void add_quorum(NodeSpan stalled) const;
  std::vector<NodeId> truncated_with(const Record& change) const;
  void add_aftermath(NodeId leader) const;
  // These are empty if there is nothing unusual to say.
  std::string tenure_text(NodeId leader) const;
  std::string routine_text(NodeId leader) const;

  const GroupScene& scene_;
  const RaftModel& model_;
  const NodeSpan nodes_;
  const Succession& succession_;
  const ElectionTimers& timers_;
  std::vector<NodeId> leaders_;  // the latest term first
  NodeId foremost_;              // that leader, or else the server with the longest log
  std::vector<NodeId> members_;
  double batch_ = 0;
  std::map<NodeId, std::int64_t> votes_;  // by candidate
};

}  // namespace orrery::scene::replicas
