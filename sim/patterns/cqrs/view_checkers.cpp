#include "patterns/cqrs/view_checkers.h"

#include <algorithm>

#include <fmt/format.h>

#include "faults/fault.h"
#include "kit/client_records.h"
#include "patterns/cqrs/cqrs_events.h"
#include "services/protocol/service_events.h"

namespace orrery {

using namespace cqrs;

void EntityOrder::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    const auto view = views_.position(record.node);
    if (!view) continue;
    if (record.kind == RecordKind::restarted) versions_[*view].clear();
    if (record.kind != RecordKind::event || record.name != kProjected.id()) continue;
    exercise();
    const std::int64_t entity = record.b, version = record.c;
    std::int64_t& latest = versions_[*view][entity];
    if (version < latest)
      violate(record, fmt::format("{} applies version {} of entity {} after version {}", views_.name(*view), version,
                                  entity, latest));
    latest = version;
  }
}

void RebuiltIsLive::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    const auto view = views_.position(record.node);
    if (!view || record.kind != RecordKind::event || record.name != kRebuildEnded.id()) continue;
    exercise();
    if (record.a < record.b)
      violate(record, fmt::format("{} switches to a rebuilt view at position {}, but the old view was at {}",
                                  views_.name(*view), record.a, record.b));
  }
}

void QueriesChangeNothing::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind == RecordKind::invoked && record.name == client_history::kGet.id())
      queries_.insert({record.node, record.a});
    if (record.kind == RecordKind::ok && queries_.contains({record.node, record.a})) exercise();
    if (record.kind != RecordKind::event || !stores_.position(record.node)) continue;
    Operation cause;
    if (record.name == store::kStored.id())
      cause = {record.peer, record.b};
    else if (record.name == service::kEffectApplied.id())
      cause = {NodeId{static_cast<std::uint32_t>(record.c)}, record.a};
    else
      continue;
    if (queries_.contains(cause))
      violate(record, fmt::format("{} stores a change for operation {}, which is a query", stores_.name(record.node),
                                  cause.second));
  }
}

ChangesArrive::ChangesArrive(Name arrival, std::vector<NodeId> carriers, std::vector<NodeId> stores, bool share)
    : arrival_(arrival),
      is_of_relays_(arrival == kRelayed),
      share_(share),
      carriers_(std::move(carriers)),
      stores_(std::move(stores)),
      logs_(stores_.size()),
      arrived_(carriers_.size()),
      has_to_(carriers_.size()),
      latest_(carriers_.size()) {}

void ChangesArrive::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind == RecordKind::fault_began || record.kind == RecordKind::fault_ended) follow_fault(record);
    const auto carrier = carriers_.position(record.node);
    if (carrier) latest_[*carrier] = record;
    if (record.kind != RecordKind::event) continue;
    if (const auto store = stores_.position(record.node)) logs_[*store].follow(record);
    if (carrier && record.name == arrival_.id()) arrive(*carrier, record);
    if (carrier && (record.name == kResumed.id() || record.name == kRebuildEnded.id()))
      has_to_[*carrier] = std::max(has_to_[*carrier], record.a);
  }
}

// An operator's order strikes and is over.
void ChangesArrive::follow_fault(const Record& record) {
  quiet_since_ = record.time;
  const FaultVerb* verb = find_general_verb(NameId{static_cast<std::uint32_t>(record.a)});
  if (verb != nullptr && verb->lasting) faults_ += record.kind == RecordKind::fault_began ? 1 : -1;
}

void ChangesArrive::arrive(std::size_t carrier, const Record& record) {
  const auto store = stores_.position(record.peer);
  if (!store) return;
  arrived_[share_ ? 0 : carrier].insert({*store, record.b, record.c});
  if (const StoredLog::Change* change = logs_[*store].find(record.b, record.c))
    longest_ = std::max(longest_, record.time - change->time);
}

void ChangesArrive::on_finish(Instant end) {
  const Duration patience = Duration::seconds(1) + longest_ + longest_;
  if (faults_ > 0 || end - quiet_since_ < patience) return;
  std::set<std::pair<std::size_t, std::size_t>> looked_at;  // who and which store
  for (std::size_t carrier = 0; carrier < carriers_.size() && !logs_.empty(); ++carrier) {
    const std::size_t store = carrier % logs_.size(), whose = share_ ? 0 : carrier;
    if (!looked_at.insert({whose, store}).second) continue;
    const std::int64_t has_to = share_ ? *std::max_element(has_to_.begin(), has_to_.end()) : has_to_[carrier];
    std::int64_t missing = 0;
    for (const auto& [entity, changes] : logs_[store].entities())
      for (std::size_t i = 0; i < changes.size(); ++i) {
        if (end - changes[i].time < patience) break;
        exercise();
        const bool has_arrived =
            changes[i].position < has_to || arrived_[whose].contains({store, entity, static_cast<std::int64_t>(i) + 1});
        if (!has_arrived) ++missing;
      }
    if (missing > 0)
      violate(latest_[carrier], fmt::format("{} change{} of {} never reached {}", missing, missing == 1 ? "" : "s",
                                            stores_.name(store), carriers_.name(carrier)));
  }
}

void ConfirmedIsKept::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event || record.name != kReadConfirmed.id() || !relays_.position(record.node))
      continue;
    exercise();
    const std::int64_t confirmed = record.a, kept = record.b;
    if (confirmed > kept)
      violate(record,
              fmt::format("{} allows the log before position {} to be deleted, but would resume from {} after a crash",
                          relays_.name(record.node), confirmed, kept));
  }
}

}  // namespace orrery
