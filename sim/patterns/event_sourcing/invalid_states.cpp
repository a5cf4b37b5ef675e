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
  const CommitHistory::Update update = history_.follow(record);
  if (update.kind == CommitHistory::Update::recovered) store.aggregates = FoldedLog(history_.log(record.node));
  if (update.kind != CommitHistory::Update::appended) return;
  const Commit& commit = history_.commits().back();
  const std::string fault = store.aggregates.fault_after(commit);
  if (fault.empty() || !store.narrated.insert(commit.entity).second) return;
  pending_ = {record.time, record.node,
              fmt::format("stores an event that makes {} {} invalid: after version {} ({} {}) it {}",
                          find_event_domain(commit.name)->entity, commit.entity, commit.version,
                          commit.event().what.text(), commit.value, fault)};
}

}  // namespace orrery
