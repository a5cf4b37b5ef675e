#include "parts/raft/checks/server_logs.h"

#include <algorithm>
#include <limits>

namespace orrery {

std::optional<ServerLogs::Clash> ServerLogs::take(const Record& record, std::size_t server) {
  Log& log = logs_[server];
  if (record.kind == RecordKind::restarted && !record.as<records::Restarted>().has_disk) log = {};
  if (record.kind != RecordKind::event) return std::nullopt;
  if (const auto appended = replicated_log::kEntryAppended.in(record)) return append(log, *appended);
  if (const auto truncated = replicated_log::kLogTruncated.in(record)) {
    if (truncated->index < log.last.index) log.last = tree_.at(log.last, std::max<std::int64_t>(truncated->index, 0));
  } else if (const auto recalled = replicated_log::kLogRecalled.in(record)) {
    recall(log, *recalled);
  } else if (const auto last = replicated_log::kEntryRecalled.in(record)) {
    return recall_entry(log, *last);
  } else if (const auto taken = replicated_log::kSnapshotTaken.in(record)) {
    log.snapshot = taken->index;
    forget();
  } else if (const auto installed = replicated_log::kSnapshotInstalled.in(record)) {
    return install(log, *installed);
  }
  return std::nullopt;
}

std::optional<ServerLogs::Clash> ServerLogs::append(Log& log, const replicated_log::LoggedEntry& entry) {
  const bool is_next = entry.index == log.last.index + 1;
  LogEntry predecessor = log.last;
  if (entry.index <= log.last.index) predecessor = tree_.at(log.last, std::max<std::int64_t>(entry.index - 1, 0));
  if (entry.index > log.last.index + 1) predecessor = {entry.index - 1, LogEntry::kUnknown};
  const LogTree::Appended appended = tree_.append(predecessor, entry.term, entry.digest);
  log.last = appended.entry;
  if (!is_next) return Clash::not_next;
  switch (appended.match) {
    case LogTree::Match::agrees: return std::nullopt;
    case LogTree::Match::other_content: return Clash::other_content;
    case LogTree::Match::other_predecessor: return Clash::other_predecessor;
  }
  return std::nullopt;
}

void ServerLogs::recall(Log& log, const replicated_log::LogRecalled& recalled) {
  log.snapshot = recalled.snapshot_index;
  const std::int64_t last = std::max<std::int64_t>(recalled.last_index, 0);
  log.last = last <= log.last.index ? tree_.at(log.last, last) : LogEntry{last, LogEntry::kUnknown};
  forget();
}

std::optional<ServerLogs::Clash> ServerLogs::recall_entry(Log& log, const replicated_log::LoggedEntry& entry) {
  if (log.last.index == entry.index && tree_.term(log.last) == entry.term) return std::nullopt;
  if (entry.index < tree_.first()) return std::nullopt;
  const auto found = tree_.find(entry.index, entry.term);
  log.last = found.value_or(LogEntry{entry.index, LogEntry::kUnknown});
  if (!found) return Clash::never_appended;
  return std::nullopt;
}

std::optional<ServerLogs::Clash> ServerLogs::install(Log& log, const replicated_log::LoggedEntry& entry) {
  log.snapshot = entry.index;
  std::optional<Clash> clash;
  const bool is_in_log = entry.index >= 0 && entry.index <= log.last.index;
  const LogEntry own = is_in_log ? tree_.at(log.last, entry.index) : LogEntry{entry.index, LogEntry::kUnknown};
  // What follows upon the snapshot's last entry stays in the log, what follows upon another does not (Raft, figure 13).
  if (tree_.term(own) != entry.term) {
    const auto found = tree_.find(entry.index, entry.term);
    log.last = found.value_or(LogEntry{entry.index, LogEntry::kUnknown});
    if (!found && entry.index >= tree_.first()) clash = Clash::never_appended;
  }
  forget();
  return clash;
}

void ServerLogs::forget() {
  if (keep_ == Keep::all) return;
  std::int64_t needed = std::numeric_limits<std::int64_t>::max();
  for (const Log& log : logs_)
    if (log.last.index > 0) needed = std::min(needed, log.snapshot);
  if (needed < std::numeric_limits<std::int64_t>::max()) tree_.discard_before(needed);
}

}  // namespace orrery
