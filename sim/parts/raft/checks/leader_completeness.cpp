#include "parts/raft/checks/leader_completeness.h"

#include "parts/election/election_events.h"
#include "parts/raft/log_events.h"

namespace orrery {

LeaderCompleteness::LeaderCompleteness(std::vector<NodeId> nodes) : nodes_(std::move(nodes)), logs_(nodes_.size()) {}

std::string LeaderCompleteness::claim() const {
  return "A committed entry is in the log of every leader of a later term (Raft paper, figure 3: leader completeness)";
}

void LeaderCompleteness::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event && record.kind != RecordKind::restarted) continue;
    const auto server = nodes_.position(record.node);
    if (!server) continue;
    logs_.take(record, *server);
    if (record.kind != RecordKind::event) continue;
    if (record.name == replicated_log::kEntriesCommitted.id()) commit(record, *server);
    if (record.name == election::kBecameLeader.id()) judge_leader(record, *server);
  }
}

void LeaderCompleteness::commit(const Record& record, std::size_t server) {
  const auto entries = replicated_log::kEntriesCommitted.of(record);
  const LogEntry log = logs_.last(server);
  if (entries.index > log.index) {
    violate(record, nodes_.name(server) + " marks entry " + std::to_string(entries.index) +
                        " as committed, although its log ends with entry " + std::to_string(log.index));
    return;
  }
  const LogEntry entry = logs_.tree().at(log, entries.index);
  if (!committed_.empty()) {
    exercise();
    const Committed& before = std::prev(committed_.end())->second;
    const bool agrees = before.last.index <= entry.index ? holds(entry, before.last) : holds(before.last, entry);
    if (!agrees)
      violate(record, nodes_.name(server) + " commits up to entry " + std::to_string(entries.index) +
                          ", but its log lacks entry " + std::to_string(before.last.index) + " of term " +
                          std::to_string(before.entry_term) + ", which was committed earlier");
  }
  // A leader that learns late of what a later one has committed too adds nothing.
  const auto after = committed_.upper_bound(entries.term);
  if (after != committed_.begin() && std::prev(after)->second.last.index >= entry.index) return;
  const std::int64_t entry_term = logs_.tree().term(entry).value_or(entries.term);
  auto place = committed_.insert_or_assign(entries.term, Committed{entry, entry_term}).first;
  for (++place; place != committed_.end() && place->second.last.index <= entry.index;) place = committed_.erase(place);
}

void LeaderCompleteness::judge_leader(const Record& record, std::size_t server) {
  const std::int64_t led_term = election::kBecameLeader.of(record).term;
  const auto not_earlier = committed_.lower_bound(led_term);
  if (not_earlier == committed_.begin()) return;
  exercise();
  const auto& [term, committed] = *std::prev(not_earlier);
  if (holds(logs_.last(server), committed.last)) return;
  violate(record, nodes_.name(server) + " leads term " + std::to_string(led_term) + " without entry " +
                      std::to_string(committed.last.index) + " of term " + std::to_string(committed.entry_term) +
                      ", committed in term " + std::to_string(term));
}

bool LeaderCompleteness::holds(LogEntry log, LogEntry committed) const {
  if (log.index < committed.index) return false;
  const LogEntry held = logs_.tree().at(log, committed.index);
  // What is forgotten is in the snapshots of all that hold a log.
  return !held.is_known() || !committed.is_known() || held == committed;
}

}  // namespace orrery
