#include "parts/raft/raft_checkers.h"

#include "parts/data/machines.h"
#include "parts/kit/linearizability.h"
#include "parts/raft/checks/commit_liveness.h"
#include "parts/raft/checks/election_liveness.h"
#include "parts/raft/checks/election_safety.h"
#include "parts/raft/checks/exactly_once.h"
#include "parts/raft/checks/leader_completeness.h"
#include "parts/raft/checks/log_matching.h"
#include "parts/raft/checks/one_vote_per_term.h"
#include "parts/raft/checks/state_machine_safety.h"
#include "parts/server/server.h"

namespace orrery {

std::vector<std::unique_ptr<Checker>> raft_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<ElectionSafety>(group.nodes));
  checkers.push_back(std::make_unique<OneVotePerTerm>(group.nodes));
  checkers.push_back(std::make_unique<LogMatching>(group.nodes));
  checkers.push_back(std::make_unique<LeaderCompleteness>(group.nodes));
  checkers.push_back(std::make_unique<StateMachineSafety>(group.nodes));
  // Without idempotency keys, each attempt is a request of its own, and the ledger counts the repetitions.
  const SystemGraph* system = KeyRules(*group.values, true).deduplicates ? group.values->system() : nullptr;
  checkers.push_back(
      std::make_unique<ExactlyOnce>(group.nodes, group.has_plain_ways ? group.origins : std::vector<NodeId>(), system));
  if (group.has_plain_ways && data_of(*group.values) == "key-value")
    checkers.push_back(std::make_unique<Linearizability>(group.origins));
  checkers.push_back(std::make_unique<ElectionLiveness>(group.nodes, election_liveness_bound(*group.values)));
  checkers.push_back(std::make_unique<CommitLiveness>(group.nodes, commit_liveness_bound(*group.values)));
  return checkers;
}

}  // namespace orrery
