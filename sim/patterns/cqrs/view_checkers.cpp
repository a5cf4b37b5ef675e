#include "patterns/cqrs/view_checkers.h"

#include <fmt/format.h>

#include "parts/events/cqrs_events.h"
#include "parts/kit/client_records.h"
#include "parts/protocol/service_events.h"

namespace orrery {

using namespace cqrs;

namespace {
std::vector<NodeId> merged_stores(const EventPath& path) {
  return path.merges_histories ? path.store_nodes() : std::vector<NodeId>();
}
}  // namespace

EntityOrder::EntityOrder(const CheckedGroup& group)
    : views_(group.nodes),
      merged_(merged_stores(EventPath(*group.values, group.nodes.size()))),
      stores_(merged_),
      versions_(views_.size()) {}

void EntityOrder::on_start(const RunInfo& info) {
  views_.on_start(info);
  commits_.on_start(info.nodes);
}

void EntityOrder::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (stores_.position(record.node)) commits_.follow(record);
    const auto view = views_.position(record.node);
    if (!view) continue;
    if (record.kind == RecordKind::restarted) versions_[*view] = {};
    const auto projected = kProjected.in(record);
    if (!projected) continue;
    const std::int64_t entity = projected->key, version = projected->version;
    if (version == 0 || commits_.is_merged(entity)) continue;
    exercise();
    const std::int64_t* latest = versions_[*view].find(static_cast<std::uint64_t>(entity));
    if (latest != nullptr && version < *latest)
      violate(record, fmt::format("{} applies version {} of entity {} after version {}", views_.name(*view), version,
                                  entity, *latest));
    versions_[*view].set(static_cast<std::uint64_t>(entity), version);
  }
}

void RebuildCaughtUp::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    const auto view = views_.position(record.node);
    const auto rebuilt = kRebuildEnded.in(record);
    if (!view || !rebuilt) continue;
    exercise();
    if (rebuilt->position < rebuilt->replaced_position)
      violate(record, fmt::format("{} switches to a rebuilt view at position {}, but the old view was at {}",
                                  views_.name(*view), rebuilt->position, rebuilt->replaced_position));
  }
}

void QueriesChangeNothing::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind == RecordKind::invoked && record.name == client_history::kGet.id())
      queries_.set({record.as<records::Invoked>().operation, index(record.node)});
    if (record.kind == RecordKind::ok && queries_.find({record.as<records::Completed>().operation, index(record.node)}))
      exercise();
    if (record.kind != RecordKind::event || !stores_.position(record.node)) continue;
    Origin origin;
    if (const auto write = reported_write(record)) origin = write->origin;
    if (const auto effect = service::kEffectApplied.in(record)) origin = {effect->client, effect->operation};
    if (origin.client != kNoNode && queries_.find({origin.operation, index(origin.client)}))
      violate(record, fmt::format("{} stores a change for operation {}, which is a query", stores_.name(record.node),
                                  origin.operation));
  }
}

void ConfirmedIsCheckpointed::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    const auto read = kReadConfirmed.in(record);
    if (!read || !relays_.position(record.node)) continue;
    exercise();
    const std::int64_t confirmed = read->position, kept = read->saved_position;
    if (confirmed > kept)
      violate(record,
              fmt::format("{} allows the log before position {} to be deleted, but would resume from {} after a crash",
                          relays_.name(record.node), confirmed, kept));
  }
}

}  // namespace orrery
