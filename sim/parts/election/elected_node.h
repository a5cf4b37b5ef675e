// Leader election as an option of any node kind: the node runs a Candidate beside the kind's own LeaderTask.
#pragma once

#include <memory>

#include "parts/election/candidate.h"
#include "parts/election/leader_task.h"
#include "parts/kit/node_kind.h"

namespace orrery {

class ElectedNode : public Node {
 public:
  // `task` must be a LeaderTask too.
  ElectedNode(std::unique_ptr<Node> task, std::unique_ptr<election::Candidate> candidate);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override;
  void on_work_done(Context& ctx, WorkId work, bool is_done) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_stop(Context& ctx) override;
  bool has_drained() const override { return candidate_->has_left(); }
  bool audit(Context& ctx, Audit& audit) override { return task_->audit(ctx, audit); }

 private:
  void end_handler(Context& ctx);

  const std::unique_ptr<election::Candidate> candidate_;
  const std::unique_ptr<Node> task_;
  LeaderTask& leader_;  // the same object
  std::int64_t token_told_ = 0;
};

// The kind with the section `election`. It must make a LeaderTask, which must be a FencedTask if the kind
// originates requests.
NodeKind with_election(NodeKind kind);

// Its nodes choose a leader by a protocol of their own, and not through the section `election`.
bool has_own_election(const NodeKind& kind);

}  // namespace orrery
