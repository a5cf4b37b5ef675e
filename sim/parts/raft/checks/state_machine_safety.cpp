#include "parts/raft/checks/state_machine_safety.h"

#include <algorithm>
#include <limits>

#include "parts/raft/log_events.h"

namespace orrery {

StateMachineSafety::StateMachineSafety(std::vector<NodeId> nodes) : nodes_(std::move(nodes)), servers_(nodes_.size()) {}

std::string StateMachineSafety::claim() const {
  return "All servers apply the same committed entries in the same order (Raft paper, figure 3: state machine safety)";
}

void StateMachineSafety::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event && record.kind != RecordKind::restarted) continue;
    const auto server = nodes_.position(record.node);
    if (!server) continue;
    if (record.kind == RecordKind::event)
      take(record, *server);
    else
      // Without its disk it comes back with nothing.
      servers_[*server] = record.as<records::Restarted>().has_disk
                              ? Server{0, servers_[*server].snapshot, servers_[*server].has_log}
                              : Server();
  }
}

void StateMachineSafety::take(const Record& record, std::size_t position) {
  Server& server = servers_[position];
  if (record.name == replicated_log::kEntryApplied.id()) {
    apply(record, position);
  } else if (record.name == replicated_log::kEntryAppended.id()) {
    server.has_log = true;
  } else if (const auto committed = replicated_log::kEntriesCommitted.in(record)) {
    committed_ = std::max(committed_, committed->index);
  } else if (const auto recalled = replicated_log::kLogRecalled.in(record)) {
    if (recalled->snapshot_index > 0) compare_snapshot(record, position, recalled->snapshot_index, recalled->digest);
    server = {recalled->snapshot_index, recalled->snapshot_index, recalled->last_index > 0};
  } else if (const auto taken = replicated_log::kSnapshotTaken.in(record)) {
    compare_snapshot(record, position, taken->index, taken->digest);
    server.snapshot = taken->index;
    forget();
  } else if (const auto installed = replicated_log::kSnapshotInstalled.in(record)) {
    compare_snapshot(record, position, installed->index, installed->digest);
    server = {installed->index, installed->index, true};
    forget();
  }
}

void StateMachineSafety::apply(const Record& record, std::size_t position) {
  const auto applied = replicated_log::kEntryApplied.of(record);
  Server& server = servers_[position];
  const std::string entry = "entry " + std::to_string(applied.index);
  if (applied.index != server.applied + 1)
    violate(record, nodes_.name(position) + " applies " + entry + " after entry " + std::to_string(server.applied));
  server.applied = applied.index;
  if (applied.index > committed_)
    violate(record, nodes_.name(position) + " applies " + entry + " before any leader has committed it");
  // After a gap there is nothing to compare with, nor to keep.
  if (applied.index == first_ + static_cast<std::int64_t>(applied_.size())) applied_.emplace_back();
  std::optional<Applied>* place = place_of(applied.index);
  if (place == nullptr) return;
  if (!place->has_value()) {
    *place = Applied{applied.client, applied.request, applied.digest, position};
    return;
  }
  const Applied& known = **place;
  exercise();
  if (known.client != applied.client || known.number != applied.request)
    violate(record,
            nodes_.name(position) + " and " + nodes_.name(known.server) + " apply different requests as " + entry);
  else if (known.digest != applied.digest)
    violate(record,
            nodes_.name(position) + " and " + nodes_.name(known.server) + " are in different states after " + entry);
}

void StateMachineSafety::compare_snapshot(const Record& record, std::size_t position, std::int64_t index,
                                          std::int64_t digest) {
  const std::optional<Applied>* known = place_of(index);
  if (known == nullptr || !known->has_value()) return;
  exercise();
  if ((*known)->digest == digest) return;
  violate(record, nodes_.name(position) + "'s snapshot up to entry " + std::to_string(index) +
                      " differs from the state of " + nodes_.name((*known)->server) + " after that entry");
}

std::optional<StateMachineSafety::Applied>* StateMachineSafety::place_of(std::int64_t index) {
  if (index < first_ || index >= first_ + static_cast<std::int64_t>(applied_.size())) return nullptr;
  return &applied_[static_cast<std::size_t>(index - first_)];
}

void StateMachineSafety::forget() {
  std::int64_t needed = std::numeric_limits<std::int64_t>::max();
  for (const Server& server : servers_)
    if (server.has_log) needed = std::min(needed, server.snapshot);
  // The state at a snapshot's end stays: it may yet be installed or recalled.
  for (; first_ < needed && !applied_.empty(); ++first_) applied_.pop_front();
}

}  // namespace orrery
