#include "services/metrics/read_ages.h"

#include <algorithm>
#include <iterator>

#include "kit/client_records.h"
#include "kit/store_operations.h"

namespace orrery {

std::optional<ReadAge> ReadAges::follow(const Record& record) {
  if (record.kind == RecordKind::invoked) {
    const auto told = told_.find(record.b);
    const auto own = own_.find({record.node, record.b}), seen = seen_.find({record.node, record.b});
    open_[{record.node, record.a}] = {record.time,
                                      record.b,
                                      record.name == client_history::kGet.id(),
                                      record.name == store_operations::kDelete.id(),
                                      told == told_.end() ? 0 : told->second.rbegin()->first,
                                      own == own_.end() ? 0 : own->second,
                                      seen == seen_.end() ? 0 : seen->second};
    return {};
  }
  if (record.kind != RecordKind::ok && record.kind != RecordKind::failed && record.kind != RecordKind::info) return {};
  const auto ended = open_.extract({record.node, record.a});
  if (ended.empty() || record.kind != RecordKind::ok) return {};
  const Open& operation = ended.mapped();
  const std::int64_t version = record.b;
  std::optional<ReadAge> read;
  if (operation.is_read && (version > 0 || operation.latest > 0)) {
    read.emplace();
    read->is_of_own = operation.own > 0;
    // Of what was deleted nothing may be left that has a version.
    const auto deleted = deleted_.find(operation.key);
    if (version == 0 && deleted != deleted_.end() && deleted->second == operation.latest) return read;
    if (version < operation.latest) {
      const auto& told = told_.at(operation.key);
      const auto later = told.upper_bound(version);
      read->versions = std::distance(later, told.upper_bound(operation.latest));
      read->age = operation.invoked - later->second;
    }
    read->misses_own = version < operation.own;
    read->goes_back = version < operation.seen;
    std::int64_t& seen = seen_[{record.node, operation.key}];
    seen = std::max(seen, version);
  }
  if (version == 0) return read;
  told_[operation.key].try_emplace(version, record.time);
  if (operation.is_read) return read;
  if (operation.is_deletion) deleted_[operation.key] = std::max(deleted_[operation.key], version);
  std::int64_t& own = own_[{record.node, operation.key}];
  own = std::max(own, version);
  return read;
}

}  // namespace orrery
