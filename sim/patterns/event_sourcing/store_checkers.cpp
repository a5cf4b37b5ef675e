#include "patterns/event_sourcing/store_checkers.h"

#include <fmt/format.h>

#include "parts/events/event_sourcing_events.h"
#include "parts/protocol/digest.h"
#include "parts/protocol/store_events.h"
#include "patterns/event_sourcing/event_log.h"

namespace orrery {

using namespace event_sourcing;

void LogChecker::on_start(const RunInfo& info) {
  store_.on_start(info);
  history_.on_start(info.nodes);
}

// An event store reports its recovery after every restart, so its events say everything.
void LogChecker::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records)
    if (record.kind == RecordKind::event && store_.position(record.node)) on_store(record, history_.follow(record));
}

void DenseVersions::on_store(const Record& record, CommitHistory::Update update) {
  if (update.kind == CommitHistory::Update::recovered) {
    versions_.clear();
    for (const Commit& kept : history().log(record.node)) versions_[kept.entity] = kept.version;
  }
  if (update.kind != CommitHistory::Update::appended) return;
  exercise();
  const StoredEvent event = history().commits().back().event();
  std::int64_t& latest = versions_[event.key];
  if (event.version != latest + 1)
    violate(record, fmt::format("{} stores version {} of stream {} after version {}", store_name(record), event.version,
                                event.key, latest));
  latest = event.version;
}

void ImmutableLog::on_store(const Record& record, CommitHistory::Update update) {
  if (update.kind != CommitHistory::Update::recovered) return;
  exercise();
  Digest past;
  for (const Commit& kept : history().log(record.node)) past.add(digest_of(kept.event()));
  if (past.value() != record.as<store::StoreRecovered>().digest)
    violate(record, fmt::format("{} recovers events that differ from those it stored", store_name(record)));
}

void FaithfulSnapshots::on_store(const Record& record, CommitHistory::Update update) {
  if (update.kind == CommitHistory::Update::recovered) {
    streams_.clear();
    for (const Commit& kept : history().log(record.node)) fold(kept.event());
  }
  if (update.kind == CommitHistory::Update::appended) fold(history().commits().back().event());
  const auto snapshot = kSnapshotKept.in(record);
  if (!snapshot) return;
  exercise();
  // Which schema its maker had is not recorded: one of them must give the same.
  for (const Fold& fold : streams_[snapshot->stream])
    if (snapshot->stream_version <= static_cast<std::int64_t>(fold.digests.size()) &&
        fold.digests[static_cast<std::size_t>(snapshot->stream_version) - 1] == snapshot->digest)
      return;
  violate(record, fmt::format("the snapshot of stream {} at version {} differs from a replay of its events",
                              snapshot->stream, snapshot->stream_version));
}

void FaithfulSnapshots::fold(const StoredEvent& event) {
  std::vector<Fold>& folds = streams_[event.key];
  const EventDomain& domain = *find_event_domain(event.what.id());
  for (std::int64_t schema = 1; schema <= (domain.upcast == nullptr ? 1 : domain.schemas); ++schema) {
    if (static_cast<std::int64_t>(folds.size()) < schema) folds.push_back({Aggregate(domain, schema), {}});
    Fold& fold = folds[static_cast<std::size_t>(schema) - 1];
    fold.state.evolve(event);
    fold.digests.push_back(fold.state.digest());
  }
}

void ValidAggregates::on_store(const Record& record, CommitHistory::Update update) {
  const std::string fault = entities_.fault_after(history(), update, record.node);
  if (update.kind != CommitHistory::Update::appended) return;
  const Commit& commit = history().commits().back();
  if (find_event_domain(commit.name)->fault != nullptr) exercise();
  if (!fault.empty())
    violate(record, fmt::format("after version {} ({}, log position {}), stream {} {}", commit.version,
                                commit.event().what.text(), commit.position, commit.entity, fault));
}

}  // namespace orrery
