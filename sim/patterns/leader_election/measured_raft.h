// Raft's servers as its paper measured them (Ongaro & Ousterhout 2014, section 9.3, and the dissertation's chapter 9):
// when the leader crashes, some of the others have logs that are too short to be elected, which makes for split votes.
// A candidate's own vote is a small write, and sooner on its disk than the vote that it asks another server for.
#pragma once

#include <memory>

#include "parts/raft/raft.h"

namespace orrery {

class MeasuredRaft final : public Raft {
 public:
  static const Parameters& all_parameters();  // Raft's and its own
  static std::unique_ptr<Node> make(const ParameterValues& values) { return std::make_unique<MeasuredRaft>(values); }

  explicit MeasuredRaft(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_timer(Context& ctx, TimerId timer) override;

 private:
  bool has_short_log(NodeId server) const { return index(server) - index(first_) < short_logs_; }
  bool may_grant(NodeId candidate, const raft::RequestVote& request) const override;
  void on_election_timeout(Context& ctx) override;
  bool is_durable(SyncedDisk::Write write) const override;

  const std::uint32_t short_logs_;
  const Distribution campaign_sync_;
  NodeId self_ = kNoNode, first_ = kNoNode;
  TimerId campaign_timer_{};
  bool has_own_vote_ = false;  // on its disk, of the campaign at hand
};

}  // namespace orrery
