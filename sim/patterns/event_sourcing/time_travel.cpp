#include "patterns/event_sourcing/time_travel.h"

#include "parts/events/aggregate.h"

namespace orrery {

std::vector<TravelStep> travel(std::span<const Commit> log, std::int64_t key,
                               const std::optional<Alteration>& alteration) {
  std::vector<TravelStep> steps;
  std::optional<Aggregate> entity, altered;
  for (const Commit& commit : log) {
    if (commit.entity != key) continue;
    StoredEvent event = commit.event();
    const EventDomain& domain = *find_event_domain(commit.name);
    if (!entity) altered.emplace(domain, domain.schemas), entity.emplace(domain, domain.schemas);
    entity->evolve(event);
    const Result state = entity->read(key);
    TravelStep& step = steps.emplace_back();
    step.commit = commit;
    step.state = domain.state_text(state);
    if (domain.fault != nullptr) step.fault = domain.fault(state);
    if (!alteration) continue;
    const bool is_meant = event.version == alteration->version;
    if (is_meant) event.value = alteration->value.value_or(0);
    if (!is_meant || alteration->value) altered->evolve(event);
    step.altered_state = domain.state_text(altered->read(key));
  }
  return steps;
}

}  // namespace orrery
