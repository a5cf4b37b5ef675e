#include "run/findings/rejections.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "base/core/check.h"
#include "run/findings/pressure.h"

namespace orrery::findings {

namespace {

// The calls from one group to another. The target is nullptr if the rejections name none.
using Route = std::pair<const GroupSpec*, const GroupSpec*>;

Route route_of(const Evidence& evidence, const SystemGraph& system) {
  return {system.group_of(evidence.node), system.group_of(evidence.peer)};
}

// An open breaker keeps a surge away, so only the queue that the surge has left can speak for it.
bool acts_behind_breakers(const Blame& blame) {
  return blame.strike != nullptr && blame.strike->verb->impact != FaultImpact::loads;
}

// For each fault that failed calls on the route or behind it, its first blame. They are in the order of the faults.
std::vector<Blame> culprits_of(Route route, std::span<const Case> burst, std::span<const Blame> blames,
                               const SystemGraph& system) {
  const GroupSet behind = dependencies_of(route.second != nullptr ? *route.second : *route.first);
  std::vector<Blame> culprits;
  for (std::size_t i = 0; i < burst.size(); ++i) {
    const Route own = route_of(burst[i].evidence, system);
    if (own != route && !behind.contains(own.first)) continue;
    if (acts_behind_breakers(blames[i]) && std::ranges::count(culprits, blames[i].strike, &Blame::strike) == 0)
      culprits.push_back(blames[i]);
  }
  std::ranges::stable_sort(culprits, {}, [](const Blame& one) { return one.strike->begin; });
  return culprits;
}

// nullptr if none of the culprits explains the rejection.
const Blame* main_culprit(std::span<const Blame> culprits, const Evidence& rejection) {
  std::vector<Pressure> pressures;
  for (const Blame& one : culprits)
    if (one.strike->begin <= rejection.from) pressures.push_back(pressure_on_calls(*one.strike));
  const Strike* heaviest = heaviest_of(pressures, rejection.rejecting, rejection.from);
  return heaviest != nullptr ? &*std::ranges::find(culprits, heaviest, &Blame::strike) : nullptr;
}

}  // namespace

void assign_rejections(std::span<const Case> burst, std::span<Blame> blames, const SystemGraph& system) {
  ORRERY_CHECK(burst.size() == blames.size(), "a blame for each case");
  std::map<Route, std::vector<Blame>> culprits;
  for (const Case& one : burst)
    if (const Route route = route_of(one.evidence, system); one.evidence.is_rejection() && !culprits.contains(route))
      culprits[route] = culprits_of(route, burst, blames, system);
  for (std::size_t i = 0; i < burst.size(); ++i) {
    const Evidence& evidence = burst[i].evidence;
    if (!evidence.is_rejection() || !acts_behind_breakers(blames[i])) continue;
    const Blame* main = main_culprit(culprits.at(route_of(evidence, system)), evidence);
    if (main == nullptr || main->strike == blames[i].strike) continue;
    blames[i] = *main;
    blames[i].reason.count = burst[i].count;
  }
}

}  // namespace orrery::findings
