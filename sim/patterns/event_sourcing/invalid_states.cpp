#include "patterns/event_sourcing/invalid_states.h"

#include <fmt/format.h>

#include "patterns/event_sourcing/event_domain.h"

namespace orrery {

InvalidStates::InvalidStates(const RunInfo& info) {
  history_.on_start(info.nodes);
  for (std::uint32_t i = 0; i < info.nodes.size(); ++i)
    if (info.nodes[i].kind == "event-store") stores_.try_emplace(NodeId{i});
}

void InvalidStates::follow(const Record& record, const RecentRecords& /*recent*/) {
  constexpr std::size_t kMostNarrated = 10;
  if (record.kind != RecordKind::event) return;
  const auto found = stores_.find(record.node);
  if (found == stores_.end() || found->second.narrated.size() == kMostNarrated) return;
  Store& store = found->second;
  const auto apply = [&](const StoredEvent& event) -> Aggregate* {
    const EventDomain& domain = *find_event_domain(event.what.id());
    if (domain.fault == nullptr) return nullptr;
    Aggregate& aggregate = store.aggregates.try_emplace(event.key, domain, domain.schemas).first->second;
    aggregate.evolve(event);
    return &aggregate;
  };
  const CommitHistory::Update update = history_.follow(record);
  if (update.kind == CommitHistory::Update::recovered) {
    store.aggregates.clear();
    for (const Commit& kept : history_.log(record.node)) apply(kept.event());
  }
  if (update.kind != CommitHistory::Update::appended) return;
  const StoredEvent event = history_.commits().back().event();
  Aggregate* aggregate = apply(event);
  if (aggregate == nullptr) return;
  const EventDomain& domain = *find_event_domain(event.what.id());
  const std::string fault = domain.fault(aggregate->read(event.key));
  if (fault.empty() || !store.narrated.insert(event.key).second) return;
  pending_ = {record.time, record.node,
              fmt::format("stores an event that makes {} {} invalid: after version {} ({} {}) it {}", domain.entity,
                          event.key, event.version, event.what.text(), event.value, fault)};
}

}  // namespace orrery
