#include "patterns/leader_election/measured_raft.h"

#include "parts/raft/raft_events.h"

namespace orrery {

const Parameters& MeasuredRaft::all_parameters() {
  static const Parameters all = [] {
    std::vector<Parameter> list(Raft::parameters.begin(), Raft::parameters.end());
    list.push_back({"short_logs", ParameterType::integer, "2", "0..1000000",
                    "Number of servers that lack log entries, so that up-to-date servers refuse to vote for them; 2 "
                    "means the first two servers"});
    list.push_back({"campaign_sync", ParameterType::distribution, "2ms", "0ms..1min",
                    "Time a candidate takes to write its vote for itself to disk. The time to write any other vote is "
                    "set by `disk.sync`"});
    list.push_back(kDeduplicateParameter);
    return Parameters(std::move(list));
  }();
  return all;
}

MeasuredRaft::MeasuredRaft(const ParameterValues& values)
    : Raft(values),
      short_logs_(static_cast<std::uint32_t>(values.integer("short_logs"))),
      campaign_sync_(values.distribution("campaign_sync")) {}

void MeasuredRaft::on_start(Context& ctx) {
  self_ = ctx.self();
  first_ = ctx.peers().front();
  Raft::on_start(ctx);
}

// Those whose logs are as short as the candidate's own would elect it.
bool MeasuredRaft::may_grant(NodeId candidate, const raft::RequestVote& request) const {
  return (has_short_log(self_) || !has_short_log(candidate)) && Raft::may_grant(candidate, request);
}

void MeasuredRaft::on_election_timeout(Context& ctx) {
  has_own_vote_ = false;
  Raft::on_election_timeout(ctx);
  ctx.reset_timer(campaign_timer_, raft::kCampaignSync,
                  campaign_sync_.sample_duration(ctx.random(raft::kCampaignSync)));
}

void MeasuredRaft::on_timer(Context& ctx, TimerId timer) {
  if (timer != campaign_timer_) return Raft::on_timer(ctx, timer);
  has_own_vote_ = true;
  keep_promises(ctx);
}

bool MeasuredRaft::is_durable(SyncedDisk::Write write) const {
  return role() == Role::candidate ? has_own_vote_ : Raft::is_durable(write);
}

}  // namespace orrery
