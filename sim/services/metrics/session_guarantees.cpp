#include "services/metrics/session_guarantees.h"

#include <algorithm>

#include <fmt/format.h>

#include "kit/client_records.h"

namespace orrery {

SessionGuarantee::SessionGuarantee(Kind kind, std::vector<NodeId> clients)
    : kind_(kind), clients_(std::move(clients)), histories_(clients_.size()) {}

std::string SessionGuarantee::name() const {
  return kind_ == Kind::read_your_writes ? "read-your-writes" : "monotonic-reads";
}

std::string SessionGuarantee::claim() const {
  return kind_ == Kind::read_your_writes ? "After a client writes a key, its reads of that key return the written "
                                           "version or a newer one (Terry et al. 1994)"
                                         : "After a client reads a version of a key, its later reads never return an "
                                           "older version (Terry et al. 1994)";
}

std::string SessionGuarantee::counts() const {
  return kind_ == Kind::read_your_writes ? "every read of a key that the same client wrote earlier"
                                         : "every read of a key that the same client read earlier";
}

void SessionGuarantee::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    const auto position = clients_.position(record.node);
    if (!position) continue;
    Client& client = histories_[*position];
    if (record.kind == RecordKind::crashed) {
      client = {};
    } else if (record.kind == RecordKind::invoked) {
      const bool is_read = record.name == client_history::kGet.id();
      const auto seen = client.seen.find(record.b);
      client.open[record.a] = {record.b, is_read, seen == client.seen.end() ? 0 : seen->second};
    } else if (record.kind == RecordKind::ok || record.kind == RecordKind::failed || record.kind == RecordKind::info) {
      const auto ended = client.open.extract(record.a);
      if (ended.empty() || record.kind != RecordKind::ok) continue;
      const Open& operation = ended.mapped();
      const std::int64_t version = record.b;
      if (operation.is_read && operation.expected > 0) {
        exercise();
        if (version < operation.expected)
          violate(record, fmt::format("{} reads version {} of key {} after having {} version {}",
                                      clients_.name(*position), version, operation.key,
                                      kind_ == Kind::read_your_writes ? "written" : "read", operation.expected));
      }
      if (operation.is_read != (kind_ == Kind::monotonic_reads)) continue;
      std::int64_t& seen = client.seen[operation.key];
      seen = std::max(seen, version);
    }
  }
}

}  // namespace orrery
