#include "study/experiment/analysis/run_verdicts.h"

#include <vector>

#include "study/experiment/analysis/wording/phrases.h"

namespace orrery::experiment {

void VerdictCounts::add(Trial::Outcome outcome) {
  held += outcome == Trial::Outcome::held ? 1 : 0;
  failed += outcome == Trial::Outcome::failed ? 1 : 0;
  undecided += outcome == Trial::Outcome::undecided ? 1 : 0;
  unchecked += outcome == Trial::Outcome::unchecked ? 1 : 0;
}

std::string LevelDamage::text() const { return wording::listed({names.begin(), names.end()}); }

LevelDamage unaccepted_damage(std::span<const Diagnosis> diagnoses) {
  std::set<std::uint64_t> seeds;
  std::set<std::string> names, violations;
  for (const Diagnosis& one : diagnoses) {
    const std::optional<HarmName> name =
        one.kind == Diagnosis::kUnaccepted ? read_harm_name(one.subject) : std::nullopt;
    if (name && is_damage(name->harm))
      names.insert(one.subject);
    else if (one.kind == Diagnosis::kViolations)
      violations.insert(HarmName{SevereHarm::violations, one.subject}.text());
    else
      continue;
    seeds.insert(one.seed);
  }
  // A violation usually restates a harm that has its own name.
  return {seeds.size(), names.empty() ? violations : names};
}

void add_stored_harms(HarmNames& names, const Level& level, std::span<const Diagnosis> diagnoses) {
  const auto named = [&](std::string_view kind) {
    std::vector<HarmName> harms;
    for (const Diagnosis& one : diagnoses)
      if (const auto name = one.kind == kind ? read_harm_name(one.subject) : std::nullopt) harms.push_back(*name);
    return harms;
  };
  names.add(named(Diagnosis::kUnaccepted), named(Diagnosis::kAccepted), level.scenario.accepted);
}

}  // namespace orrery::experiment
