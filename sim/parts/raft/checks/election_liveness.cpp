#include "parts/raft/checks/election_liveness.h"

#include <algorithm>

namespace orrery {

Duration election_liveness_bound(DurationRange election_timeout) {
  const Duration spread = election_timeout.high - election_timeout.low;
  if (spread <= Duration()) return Duration::max();
  constexpr std::int64_t kTimeouts = 5;
  const double collisions = 1 + election_timeout.low.seconds() / spread.seconds();
  const double bound = static_cast<double>(kTimeouts) * election_timeout.high.seconds() * collisions;
  constexpr double kLongest = 1e9;  // seconds: longer than any run, and far from overflow
  return bound < kLongest ? Duration::from_seconds(bound) : Duration::max();
}

// The ranks of a ranked election prevent collisions, as the widest spread would.
Duration election_liveness_bound(const ParameterValues& servers) {
  DurationRange timeout = servers.duration_range("election_timeout");
  if (servers.has("ranked_election")) timeout = {Duration(), timeout.high + servers.duration("ranked_election") * 2};
  const Duration bound = election_liveness_bound(timeout);
  constexpr double kLongActivation = 10;  // times its mean
  return bound == Duration::max()
             ? bound
             : bound + Duration::from_seconds(kLongActivation * servers.distribution("activation_time").mean()) +
                   std::max(servers.duration("member_timeout"), servers.duration("sync_source.fetch_timeout"));
}

ElectionLiveness::ElectionLiveness(std::vector<NodeId> nodes, Duration bound)
    : servers_(nodes), nodes_(std::move(nodes)), bound_(bound), health_(nodes_.size()) {}

std::string ElectionLiveness::claim() const {
  if (bound_ == Duration::max())
    return "Not checked: a fixed election timeout gives no bound on the time to elect a leader";
  return "If a majority of servers are healthy and connected, they elect a leader within " + to_text(bound_) +
         ". This limit is 5 x high x (1 + low / (high - low)), where low and high are the shortest and longest "
         "election timeouts, plus allowances for ranked_election, activation_time and the waits for a silent server. "
         "A partition suspends the check "
         "only if it leaves no connected majority; other network, "
         "disk and clock faults always do";
}

void ElectionLiveness::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.time > deadline_) expire();
    const GroupHealth::Effect effect = health_.take(record, nodes_, batch);
    if (effect == GroupHealth::Effect::none) continue;
    const bool leads = health_.has_leader();
    if (leads && since_) {
      exercise();
      since_.reset();
      deadline_ = Instant::max();
    }
    if (!leads && (effect == GroupHealth::Effect::disturbs || had_leader_)) begin_interval(record);
    had_leader_ = leads;
  }
}

void ElectionLiveness::on_finish(Instant end) {
  if (end > deadline_) expire();
}

void ElectionLiveness::begin_interval(const Record& record) {
  since_.reset();
  deadline_ = Instant::max();
  if (bound_ == Duration::max() || !health_.is_able()) return;
  since_ = record;
  judged_from_ = std::max(record.time, health_.calm_from());
  deadline_ = judged_from_ + bound_;
}

void ElectionLiveness::expire() {
  Record at = *since_;
  at.time = deadline_;
  exercise();
  violate(at, "no leader within " + to_text(bound_) + " of " + to_text(judged_from_) +
                  (health_.is_network_calm() ? ", although a majority was running without faults"
                                             : ", although a majority was running and connected"));
  since_.reset();
  deadline_ = Instant::max();
}

}  // namespace orrery
