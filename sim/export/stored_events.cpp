#include "export/stored_events.h"

#include "patterns/registry.h"

namespace orrery::run_file {

std::vector<NodeId> event_stores(const RunFile& run) {
  std::vector<NodeId> stores;
  for (std::uint32_t i = 0; i < run.info().nodes.size(); ++i)
    if (const NodeKind* kind = find_node_kind(run.info().nodes[i].kind); kind != nullptr && has_event_log(*kind))
      stores.push_back(NodeId{i});
  return stores;
}

RecordedLog stored_events(const RunFile& run, NodeId store, RecordId last) {
  RecordedLog log;
  run.for_each_of(RecordKind::event, [&](const Event& event) {
    if (event.record.node == store && event.record.id <= last) log.take(event.record);
  });
  return log;
}

}  // namespace orrery::run_file
