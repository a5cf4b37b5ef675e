#include "patterns/event_sourcing/time_travel.h"

#include "patterns/event_sourcing/folded_log.h"

namespace orrery {

std::vector<TravelStep> travel(std::span<const Commit> log, std::int64_t key,
                               const std::optional<Alteration>& alteration) {
  std::vector<TravelStep> steps;
  FoldedLog actual, altered;
  for (const Commit& commit : log) {
    if (commit.entity != key) continue;
    const FoldedLog::State state = actual.apply(commit);
    TravelStep& step = steps.emplace_back(TravelStep{commit, state.text(), state.fault(), {}});
    if (!alteration) continue;
    Commit other = commit;
    const bool is_meant = commit.version == alteration->version;
    if (is_meant) other.value = alteration->value.value_or(0);
    step.altered_state = altered.apply(other, is_meant && !alteration->value).text();
  }
  return steps;
}

}  // namespace orrery
