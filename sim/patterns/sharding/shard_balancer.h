// The balancer of a sharded store as a node of its own, after MongoDB's before 3.4, when every router had one. At each
// round it asks the directory how much lies where, plans by the policy (balance_policy.h), and asks for the moves. Two
// of them may want the same: the directory gives each range to the first who asks, and has no shard take part in two
// moves.
#pragma once

#include <memory>

#include "parts/election/leader_task.h"
#include "parts/sharding/sharding_messages.h"

namespace orrery {

class ShardBalancer final : public Node, public LeaderTask {
 public:
  static const Parameters parameters;
  static std::unique_ptr<Node> make(const ParameterValues& values) { return std::make_unique<ShardBalancer>(values); }

  explicit ShardBalancer(const ParameterValues& values)
      : directory_name_(values.word("directory")),
        every_(values.duration("every")),
        busy_every_(values.duration("busy_every")) {}

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;

 private:
  const std::string directory_name_;
  const Duration every_, busy_every_;
  TimerId timer_;
  NodeId directory_ = kNoNode;
};

}  // namespace orrery
