// The timing of ZooKeeper's FastLeaderElection, in the messages of PreVote. A server without a leader notifies the
// others, each supports the best candidate that it knows, and the winner waits briefly for a better one. A Raft
// election follows, so safety does not depend on anything here.
#include <algorithm>

#include "parts/raft/raft.h"
#include "parts/raft/raft_events.h"

namespace orrery {

using namespace raft;

namespace {

Duration finalize_wait(const Settings& settings) { return settings.finalize_wait.value_or(Duration()); }

}  // namespace

// Follower.followLeader ends with the connection; only silence takes the whole timeout.
void Raft::on_leader_disconnected(Context& ctx) {
  heard_leader_.reset();
  on_election_timeout(ctx);
}

// totalOrderPredicate: the latest log, then the highest number.
bool Raft::outranks(Context& ctx, NodeId asker, LogPosition last) const {
  return settings_.finalize_wait && may_campaign(ctx) && log_.last() == last && ctx.self() > asker;
}

// The better candidate gets the time for its wait and its election.
void Raft::defer(Context& ctx) {
  become_follower(ctx, term(), kNoNode);
  ctx.reset_timer(election_timer_, kElectionTimeout, finalize_wait(settings_) * 2 + notification_timeout());
}

void Raft::finalize(Context& ctx) {
  if (finalize_timer_ != TimerId{}) return;
  finalize_timer_ = ctx.set_timer(kFinalizeWait, finalize_wait(settings_));
  ctx.reset_timer(election_timer_, kElectionTimeout, finalize_wait(settings_) * 2);
}

// The interval between notifications doubles from finalizeWait on; here, up to the election timeout.
Duration Raft::notification_timeout() {
  constexpr int kDoublingsMax = 16;
  notifications_ = std::min(notifications_ + 1, kDoublingsMax);
  return std::min(finalize_wait(settings_) * (std::int64_t{1} << (notifications_ - 1)), settings_.election_timeout.low);
}

}  // namespace orrery
