#include "parts/raft/checks/log_matching.h"

#include "parts/raft/log_events.h"

namespace orrery {

LogMatching::LogMatching(std::vector<NodeId> nodes) : nodes_(std::move(nodes)), logs_(nodes_.size()) {}

std::string LogMatching::claim() const {
  return "If two logs contain an entry with the same index and term, they are identical up to that entry (Raft paper, "
         "figure 3: log matching)";
}

void LogMatching::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event && record.kind != RecordKind::restarted) continue;
    const auto server = nodes_.position(record.node);
    if (!server) continue;
    if (record.kind == RecordKind::event && record.name == replicated_log::kEntryAppended.id()) exercise();
    const LogEntry last = logs_.last(*server);
    if (const auto clash = logs_.take(record, *server)) report(record, *server, last, *clash);
  }
}

void LogMatching::report(const Record& record, std::size_t server, LogEntry last, ServerLogs::Clash clash) {
  const auto logged = record.as<replicated_log::LoggedEntry>();
  const std::string entry = "entry " + std::to_string(logged.index) + " of term " + std::to_string(logged.term);
  switch (clash) {
    case ServerLogs::Clash::other_content:
      violate(record, nodes_.name(server) + " holds " + entry + " with different content than another log");
      return;
    case ServerLogs::Clash::other_predecessor:
      violate(record,
              nodes_.name(server) + " holds " + entry + ", as another log does, but the preceding entries differ");
      return;
    case ServerLogs::Clash::not_next:
      violate(record, nodes_.name(server) + " appends " + entry + " to a log that ends with entry " +
                          std::to_string(last.index));
      return;
    case ServerLogs::Clash::never_appended:
      violate(record, nodes_.name(server) + " resumes from " + entry + ", which was never in any log");
      return;
  }
}

}  // namespace orrery
