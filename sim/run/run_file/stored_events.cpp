#include "run/run_file/stored_events.h"

#include "patterns/registry.h"

namespace orrery::run_file {

std::vector<NodeId> event_stores(const RunFile& run) {
  std::vector<NodeId> stores;
  for (std::uint32_t i = 0; i < run.info().nodes.size(); ++i)
    if (const NodeKind* kind = find_node_kind(run.info().nodes[i].kind); kind != nullptr && has_event_log(*kind))
      stores.push_back(NodeId{i});
  return stores;
}

std::vector<Commit> stored_events(const RunFile& run, NodeId store, RecordId last) {
  CommitHistory history(CommitHistory::Index::none);
  history.on_start(run.info().nodes);
  run.for_each_of(RecordKind::event, [&](const Event& event) {
    if (event.record.node == store && event.record.id <= last) history.follow(event.record);
  });
  return history.log(store);
}

}  // namespace orrery::run_file
