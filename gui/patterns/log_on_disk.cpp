// What the disk of a server holds of its replicated log, for the inspector.
#include "models/state.h"

#include <algorithm>
#include <functional>

#include "models/qt_text.h"
#include "parts/election/election_events.h"
#include "parts/raft/log_events.h"
#include "run/state_text.h"

namespace orrery::gui {

namespace {

using run_file::Event;

constexpr std::size_t kWritesBack = 64;  // writes among which the last synced one is looked for

QString sinceText(Instant since) { return StateModel::tr("since %1").arg(QString::fromStdString(to_text(since))); }

// The latest of what tells how far the log goes, from the latest on, at most `count`.
std::vector<Event> logEnds(const Moment& moment, NodeId node, std::size_t count) {
  std::vector<Event> ends;
  constexpr Name kEnds[] = {replicated_log::kEntryAppended, replicated_log::kLogTruncated, replicated_log::kLogRecalled,
                            replicated_log::kSnapshotInstalled};
  for (const Name name : kEnds)
    for (const Event& event : moment.file.latest_of(RecordKind::event, name.id(), node, moment.frame.event, count))
      ends.push_back(event);
  std::sort(ends.begin(), ends.end(), [](const Event& a, const Event& b) { return a.record.id > b.record.id; });
  return ends;
}

// Rows of one thing that is written again and again: what of it is on the disk, and what is only written.
void addWritten(std::vector<StateRow>& rows, const Moment& moment, const QString& what,
                const std::vector<Event>& writes, RecordId covered, const std::function<QString(const Record&)>& text) {
  if (writes.empty()) return;
  const auto isOnDisk = [&](const Event& event) { return event.record.cause <= covered; };
  const auto kept = std::find_if(writes.begin(), writes.end(), isOnDisk);
  const auto row = [&](const QString& title, const Event& event) {
    rows.push_back({title, text(event.record), sinceText(event.record.time), event.record.id,
                    event.record.time == moment.frame.time});
  };
  if (kept != writes.end()) row(StateModel::tr("%1, synced").arg(what), *kept);
  if (kept != writes.begin()) row(StateModel::tr("%1, unsynced").arg(what), writes.front());
}

}  // namespace

std::vector<StateRow> diskRows(const Moment& moment, NodeId node, RecordId covered) {
  std::vector<StateRow> rows;
  const std::vector<Event> log = logEnds(moment, node, kWritesBack);
  if (log.empty()) return rows;
  for (const Field& field : {election::kTerm, election::kVotedFor}) {
    const auto writes = moment.file.latest_of(RecordKind::state, field.id(), node, moment.frame.event, kWritesBack);
    addWritten(rows, moment, qt(field.text()).replace('_', ' '), writes, covered, [&](const Record& record) {
      const auto state = record.as<records::State>();
      return QString::fromStdString(state_text(moment.file.info(), state.value, state.type));
    });
  }
  addWritten(rows, moment, StateModel::tr("log"), log, covered, [](const Record& record) {
    // Each event of logEnds begins with the index of the log's last entry.
    return StateModel::tr("entry %1").arg(record.as<replicated_log::AtEntry>().index);
  });
  return rows;
}

}  // namespace orrery::gui
