#include "parts/metrics/session_guarantees.h"

#include <fmt/format.h>

namespace orrery {

SessionGuarantee::SessionGuarantee(Kind kind, const CheckedGroup& clients) : kind_(kind), clients_(clients.nodes) {
  const SystemGraph& system = system_of(*clients.values);
  const std::vector<std::uint32_t> histories = histories_of_nodes(system);
  for (const GroupSpec& group : system.groups())
    for (const NodeId node : group.nodes)
      if (group.kind->caller && histories[index(node)] == histories[index(clients.nodes.front())])
        sharers_.push_back(node);
}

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
  const bool is_of_writes = kind_ == Kind::read_your_writes;
  for (const Record& record : batch.records) {
    if (record.kind == RecordKind::crashed) ages_.end_session(record.node);
    const std::optional<ReadAge> read = ages_.follow(record);
    const auto client = read ? clients_.position(record.node) : std::nullopt;
    if (!client || !(is_of_writes ? read->is_of_own : read->is_repeated)) continue;
    exercise();
    const std::int64_t version = record.as<records::Completed>().version;
    if (const std::int64_t missed = is_of_writes ? read->own_version : read->read_version; missed > 0)
      violate(record, fmt::format("{} reads version {} of key {} after having {} version {}{}", clients_.name(*client),
                                  version, read->key, is_of_writes ? "written" : "read", missed,
                                  version < missed ? "" : ", which is a later write despite its number"));
  }
}

}  // namespace orrery
