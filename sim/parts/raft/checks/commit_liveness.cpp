#include "parts/raft/checks/commit_liveness.h"

#include <algorithm>

#include "parts/raft/checks/election_liveness.h"
#include "parts/raft/log_events.h"

namespace orrery {

Duration commit_liveness_bound(const ParameterValues& servers) {
  const Duration election = election_liveness_bound(servers);
  return election == Duration::max() ? election : election * 2;
}

CommitLiveness::CommitLiveness(std::vector<NodeId> nodes, Duration bound)
    : servers_(nodes), nodes_(std::move(nodes)), bound_(bound), health_(nodes_.size()), last_(nodes_.size()) {}

std::string CommitLiveness::claim() const {
  if (bound_ == Duration::max()) return "Not checked: a fixed election timeout gives no bound on the time to commit";
  return "If a majority of servers are healthy and connected, they commit each new log entry within " +
         to_text(bound_) + " (twice the time limit of election-liveness, and under the same conditions)";
}

void CommitLiveness::on_batch(const RecordBatch& batch) {
  if (bound_ == Duration::max()) return;
  for (const Record& record : batch.records) {
    if (record.time > deadline_) expire();
    if (health_.take(record, nodes_, batch) == GroupHealth::Effect::disturbs) begin_interval(record);
    if (record.kind != RecordKind::event) continue;
    if (const auto server = nodes_.position(record.node)) take_event(record, *server);
  }
}

void CommitLiveness::on_finish(Instant end) {
  if (end > deadline_) expire();
}

void CommitLiveness::take_event(const Record& record, std::size_t server) {
  if (const auto appended = replicated_log::kEntryAppended.in(record)) {
    // What a deposed leader appends after its successor has committed can never be committed.
    if (appended->term < committed_term_) return;
    last_[server] = appended->index;
    const bool is_judged = health_.is_network_calm() || deadline_ != Instant::max();
    if ((is_waiting_ && is_judged) || appended->index <= committed_) return;
    is_waiting_ = true;
    begin_interval(record);
  } else if (record.name == replicated_log::kEntriesCommitted.id()) {
    commit(record, server);
  } else if (const auto truncated = replicated_log::kLogTruncated.in(record)) {
    last_[server] = truncated->index;
  } else if (const auto recalled = replicated_log::kLogRecalled.in(record)) {
    last_[server] = recalled->last_index;
  } else if (const auto installed = replicated_log::kSnapshotInstalled.in(record)) {
    last_[server] = std::max(last_[server], installed->index);
    begin_interval(record);
  }
}

void CommitLiveness::commit(const Record& record, std::size_t server) {
  const auto entries = replicated_log::kEntriesCommitted.of(record);
  if (entries.index <= committed_) return;
  committed_ = entries.index;
  committed_term_ = entries.term;
  exercise();
  is_waiting_ = entries.index < last_[server];
  begin_interval(record);
}

// What only the far side of a cut has appended may never be committed.
bool CommitLiveness::does_majority_wait() const {
  if (health_.is_network_calm()) return true;
  for (std::size_t server = 0; server < last_.size(); ++server)
    if (health_.is_in_majority(server) && last_[server] > committed_) return true;
  return false;
}

void CommitLiveness::begin_interval(const Record& record) {
  deadline_ = Instant::max();
  if (!is_waiting_ || !health_.is_able() || !does_majority_wait()) return;
  since_ = record;
  judged_from_ = std::max(record.time, health_.calm_from());
  deadline_ = judged_from_ + bound_;
}

void CommitLiveness::expire() {
  Record at = since_;
  at.time = deadline_;
  exercise();
  violate(at, "nothing is committed beyond entry " + std::to_string(committed_) + " within " + to_text(bound_) +
                  " of " + to_text(judged_from_) +
                  (health_.is_network_calm() ? ", although a majority was running without faults"
                                             : ", although a majority was running and connected"));
  deadline_ = Instant::max();
}

}  // namespace orrery
