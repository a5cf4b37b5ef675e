#include "run/findings/incident.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery::findings {

void Incident::attribute_to(const Strike* strike) {
  if (strike == nullptr || std::find(strikes.rbegin(), strikes.rend(), strike) != strikes.rend()) return;
  strikes.insert(std::ranges::upper_bound(strikes, strike->begin, {}, &Strike::begin), strike);
  if (std::ranges::count(finding.faults, strike->id) == 0) {
    // The order is that of the strikes, whichever of them did harm first.
    const auto is_later = [&](const std::string& id) {
      return (*std::ranges::find(strikes, id, &Strike::id))->begin > strike->begin;
    };
    finding.faults.insert(std::ranges::find_if(finding.faults, is_later), strike->id);
  }
  finding.basis = std::max(finding.basis, RunFinding::Basis::timing);
}

bool Incident::is_attributed_to(const Strike* strike) const {
  return strike == nullptr ? strikes.empty() : std::ranges::count(finding.faults, strike->id) > 0;
}

void number_parts(std::vector<Incident>& parts, const RunFacts& run) {
  if (parts.size() < 2) return;
  std::ranges::stable_sort(parts, std::greater(), [](const Incident& one) { return one.finding.amount; });
  int number = 0;
  for (Incident& part : parts) {
    RunFinding& finding = part.finding;
    ORRERY_CHECK(!finding.episodes.empty(), "a part of a harm to have a date");
    finding.part = ++number;
    if (!part.strikes.empty()) finding.from = run.step_of(std::min(part.strikes[0]->begin, finding.episodes[0].begin));
  }
  // A period lasts until the next incident, so that a remedy gains nothing by postponing the harm.
  for (Incident& part : parts)
    for (const Incident& other : parts)
      if (other.finding.from > part.finding.episodes.back().last)
        part.finding.until = std::min(part.finding.until, other.finding.from);
}

}  // namespace orrery::findings
