#include "parts/kit/no_lost_writes.h"

#include <fmt/format.h>

#include "parts/kit/client_records.h"
#include "parts/kit/store_operations.h"

namespace orrery {

void NoLostWrites::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    const auto client = clients_.position(record.node);
    if (!client) continue;
    const bool is_fallback = record.kind == RecordKind::event && record.name == client_history::kFallbackUsed.id();
    if (record.kind == RecordKind::invoked)
      invoke(record, *client);
    else if (record.kind == RecordKind::ok)
      succeed(record, *client);
    else if (record.kind == RecordKind::failed || record.kind == RecordKind::info || is_fallback)
      open_[*client].erase(record.as<records::OfOperation>().operation);
    else if (record.kind == RecordKind::crashed)
      open_[*client].clear();
  }
}

void NoLostWrites::invoke(const Record& record, std::size_t client) {
  // The versions of these do not belong to the key of the request.
  for (const Name other : {client_history::kCreate, store_operations::kGetMany, store_operations::kCount})
    if (record.name == other.id()) return;
  const bool is_read = record.name == client_history::kGet.id();
  if (is_read && stale_readers_.position(record.node)) return;
  const auto invoked = record.as<records::Invoked>();
  const std::int64_t* version = acknowledged_.find(static_cast<std::uint64_t>(invoked.key));
  open_[client][invoked.operation] = {invoked.key, version == nullptr ? 0 : *version, is_read};
}

void NoLostWrites::succeed(const Record& record, std::size_t client) {
  const auto ok = record.as<records::Completed>();
  const auto ended = open_[client].extract(ok.operation);
  if (ended.empty()) return;
  const auto [key, acknowledged, is_read] = ended.mapped();
  const std::int64_t version = ok.version;
  // A service that deduplicates a write by itself responds without a version.
  if (!is_read && version == 0) return;
  if (acknowledged > 0) exercise();
  if (version < acknowledged || (!is_read && version == acknowledged))
    violate(record, fmt::format("{} {} version {} of key {}, but version {} was acknowledged before the request began",
                                clients_.name(client), is_read ? "reads" : "writes", version, key, acknowledged));
  const std::int64_t* latest = acknowledged_.find(static_cast<std::uint64_t>(key));
  if (latest == nullptr || *latest < version) acknowledged_.set(static_cast<std::uint64_t>(key), version);
}

}  // namespace orrery
