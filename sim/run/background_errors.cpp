#include "run/background_errors.h"

#include <algorithm>

#include "core/recent_records.h"
#include "patterns/registry.h"
#include "services/protocol/service_call.h"
#include "services/protocol/service_events.h"

namespace orrery {

namespace {

// The Records of a handler directly follow the one that started it.
bool draws_error(RecordId handler, std::int64_t operation, const RunInfo& info) {
  for (auto id = static_cast<std::uint64_t>(handler) + 1;; ++id) {
    const Record* effect = info.recent->find(RecordId{id});
    if (effect == nullptr || effect->cause != handler) return false;
    if (effect->name != service::kErrorAnswered.id() || effect->a != operation || effect->b != 0) continue;
    const NodeKind* kind = find_node_kind(info.nodes[index(effect->node)].kind);
    return kind != nullptr &&
           std::ranges::any_of(*kind->parameters, [](const Parameter& one) { return one.path == "error_rate"; });
  }
}

}  // namespace

Record with_background_error(Record record, const RunInfo& info) {
  if (record.kind != RecordKind::failed && record.kind != RecordKind::info) return record;
  for (const Record* answer = info.recent->origin(record);
       answer != nullptr && answer->name == ServiceAnswer::name.id(); answer = info.recent->origin(*answer))
    if (draws_error(answer->cause, record.a, info)) record.name = service::kErrorAnswered.id();
  return record;
}

}  // namespace orrery
