#include "patterns/strangler_fig/route_offers.h"

#include <fmt/format.h>

#include "parts/kit/system_graph.h"
#include "patterns/strangler_fig/guards.h"
#include "patterns/strangler_fig/route.h"
#include "patterns/strangler_fig/strangler_events.h"

namespace orrery::strangler {

std::vector<std::string> routes_of_migration(const ParameterValues& migration) {
  std::vector<std::string> routes = called_groups(system_of(migration).linked(migration, "facades")->values);
  if (!routes.empty()) routes.erase(routes.begin());  // the legacy system
  return routes;
}

std::optional<std::string> options_to_advance(const CommandMoment& moment) {
  const std::pair<Name, Stage> events[] = {{kRolledBack.name, Stage::legacy},
                                           {kShadowed.name, Stage::shadow},
                                           {kSplit.name, Stage::canary},
                                           {kSwitched.name, Stage::primary},
                                           {kRetired.name, Stage::retired}};
  Step now;
  RecordId since{};
  for (const auto& [event, stage] : events)
    if (const auto record = moment.latest(event); record && record->id > since) {
      since = record->id;
      now = Step::at(stage, stage == Stage::canary ? kSplit.of(*record).share : 0);
    }
  const auto next = next_step(read_plan(moment.values.word("plan")).value(), now);
  if (!next) return std::nullopt;
  if (next->stage != Stage::canary) return fmt::format("state: {}", text_of(next->stage));
  return "state: canary, share: " + to_text(*next);
}

}  // namespace orrery::strangler
