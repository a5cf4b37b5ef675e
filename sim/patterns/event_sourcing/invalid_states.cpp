#include "patterns/event_sourcing/invalid_states.h"

#include <fmt/format.h>

#include "parts/events/event_domain.h"

namespace orrery {

InvalidStates::InvalidStates(const RunInfo& info) : PatternNarrator(RecordKind::event) {
  history_.on_start(info.nodes);
  for (std::uint32_t i = 0; i < info.nodes.size(); ++i)
    if (info.nodes[i].kind == "event-store") stores_.try_emplace(NodeId{i});
}

bool InvalidStates::follow(const Record& record, const RecentRecords& /*recent*/) {
  constexpr std::size_t kMostNarrated = 10;
  const auto found = stores_.find(record.node);
  if (found == stores_.end() || found->second.narrated.size() == kMostNarrated) return false;
  Store& store = found->second;
  const std::string fault = store.aggregates.fault_after(history_, history_.follow(record), record.node);
  if (fault.empty()) return false;
  const Commit& commit = history_.commits().back();
  if (!store.narrated.insert(commit.entity).second) return false;
  pending_ = {record.time, record.node,
              fmt::format("stores an event that makes {} {} invalid: after version {} ({} {}) it {}",
                          find_event_domain(commit.name)->entity, commit.entity, commit.version,
                          commit.event().what.text(), commit.value, fault)};
  return true;
}

}  // namespace orrery
