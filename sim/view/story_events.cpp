#include "view/story_events.h"

#include <algorithm>
#include <set>

#include "patterns/registry.h"

namespace orrery::view {

void StoryEvents::update() {
  constexpr std::size_t kMost = 50'000;  // of each name
  const auto& nodes = file_.info().nodes;
  events_.resize(nodes.size());
  const RecordId last = file_.last();
  if (last <= read_) return;
  std::set<NameId> told;
  for (const RunInfo::NodeInfo& node : nodes)
    if (const NodeKind* kind = find_node_kind(node.kind))
      for (const DomainEvent& event : kind->events)
        if (event.weight == Weight::story) told.insert(event.id());
  for (const NameId name : told)
    for (const run_file::Event& event : file_.events_of(RecordKind::event, name, next(read_), kMost))
      if (event.record.id <= last && index(event.record.node) < events_.size())
        events_[index(event.record.node)].push_back({event.record.id, event.record.time, find_event(name)});
  for (std::vector<StoryEvent>& events : events_)
    std::sort(events.begin(), events.end(), [](const StoryEvent& a, const StoryEvent& b) { return a.event < b.event; });
  read_ = last;
}

}  // namespace orrery::view
