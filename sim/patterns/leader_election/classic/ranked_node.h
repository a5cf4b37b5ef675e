// What Bully and Chang-Roberts share: unique ids, of which the highest wins, and a failure detector. Both algorithms
// leave failure detection open. Here the leader sends heartbeats to all nodes, as in Raft, so the three are comparable.
//
//   follower --no heartbeat--> candidate --wins--> leader --hears of a higher id--> follower
//
// Nothing is persistent, and there are no terms and no quorum: each side of a partition elects its own leader.
#pragma once

#include <string>
#include <vector>

#include "base/core/node.h"
#include "patterns/leader_election/classic/classic_events.h"
#include "patterns/leader_election/classic/classic_messages.h"

namespace orrery {

class RankedNode : public Node {
 public:
  // The shared settings, followed by `own`.
  static Parameters parameters_with(std::initializer_list<Parameter> own);
  static std::string contradiction(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;

 protected:
  explicit RankedNode(const ParameterValues& values);

  virtual std::int64_t choose_id(Context& ctx) { return static_cast<std::int64_t>(ctx.position()) + 1; }
  virtual void start_election(Context& ctx) = 0;
  virtual void follow(Context& ctx, election::Contender leader);

  // A leader stays leader while it takes part in an election.
  void become_candidate(Context& ctx);
  void become_leader(Context& ctx, election::Victory victory);
  // Leaves the election to `higher`, which has not won yet.
  void defer_to(Context& ctx, NodeId higher);
  // Starts an election unless a leader is heard within the election timeout plus `extra`.
  void await_leader(Context& ctx, Duration extra = {});

  election::Contender self() const { return self_; }
  bool is_leader() const { return leader_.node == self_.node; }
  Transport transport() const { return transport_; }
  Duration answer_timeout() const { return answer_timeout_; }

 private:
  void boot(Context& ctx, bool initiates);
  void set_leader(Context& ctx, election::Contender leader);
  void send_heartbeats(Context& ctx);

  const DurationRange election_timeout_;
  const Duration heartbeat_, answer_timeout_;
  const std::size_t initiators_;
  const Transport transport_;
  election::Contender self_, leader_;
  TimerId election_timer_, heartbeat_timer_;
};

}  // namespace orrery
