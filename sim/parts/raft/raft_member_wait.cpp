#include "parts/raft/raft_member_wait.h"

#include <algorithm>
#include <utility>

#include "parts/raft/raft_events.h"

namespace orrery::raft {

Duration next_heartbeat_failure(Duration elapsed, Duration interval, Duration timeout) {
  const Duration phase = std::max(elapsed, Duration()) % (timeout + interval);
  return phase < timeout ? timeout - phase : timeout;
}

void MemberWait::on_leader_heard(const Context& ctx, NodeId leader) {
  last_leader_ = leader;
  heard_ = ctx.clock();
}

// Followers send no heartbeats in Raft, so the phase of MongoDB's heartbeats is drawn at random.
void MemberWait::on_elected(Context& ctx, std::span<const NodeId> members) {
  const Duration interval = settings_.heartbeat, timeout = settings_.member_timeout;
  const auto up_to = [&](Duration limit) {
    return Duration::nanoseconds(ctx.random(kMemberWait).between(0, limit.nanoseconds()));
  };
  // The leader notices the end of an election timeout at its next heartbeat.
  const Duration longest = interval * ((settings_.election_timeout.low - Duration::nanoseconds(1)) / interval + 1);
  deadlines_.clear();
  ctx.cancel_timer(std::exchange(timer_, TimerId{}));
  for (const NodeId member : members) {
    if (member == ctx.self() || ctx.try_connect(member).is_refused) continue;
    const Duration elapsed =
        member == last_leader_ ? ctx.clock() - heard_ - up_to(interval) : up_to(timeout + interval);
    const Instant down = ctx.clock() + std::min(longest, next_heartbeat_failure(elapsed, interval, timeout));
    // MongoDB writes its first entry only then, and restarts its heartbeats. While the followers still report to the
    // old leader, only the next heartbeat can confirm that entry.
    const Instant reports_resume = member == last_leader_ ? heard_ + settings_.report_timeout : down;
    deadlines_[member] = std::clamp(reports_resume, down, down + interval);
  }
}

bool MemberWait::delays_commit(Context& ctx) {
  std::erase_if(deadlines_, [&](const auto& awaited) { return awaited.second <= ctx.clock(); });
  if (deadlines_.empty()) return false;
  if (timer_ == TimerId{}) {
    const auto [member, deadline] =
        *std::ranges::min_element(deadlines_, {}, [](const auto& one) { return one.second; });
    ctx.record(kMemberAwaited, {.server = member});
    timer_ = ctx.set_timer(kMemberWait, deadline - ctx.clock());
  }
  return true;
}

bool MemberWait::on_timer(TimerId timer) {
  if (timer != timer_) return false;
  timer_ = {};
  return true;
}

}  // namespace orrery::raft
