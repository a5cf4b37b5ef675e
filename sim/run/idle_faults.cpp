#include "run/idle_faults.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/input/input_report.h"
#include "engine/faults/fault.h"
#include "patterns/registry.h"

namespace orrery {

std::string contacts_text(const FaultFinding& fault) {
  const FaultVerb* verb = find_fault_verb(fault.verb);
  ORRERY_CHECK(verb != nullptr, "a fault with a known verb");
  const auto [action, noun] = verb->meets;
  return fault.met == 0 ? fmt::format("{} no {}", action, noun)
                        : fmt::format("{} {}", action, counted_noun(static_cast<std::size_t>(fault.met), noun));
}

std::vector<FaultFinding> idle_faults(const RunResult& result) {
  std::vector<FaultFinding> idle;
  for (const FaultFinding& fault : result.faults)
    if (fault.met == 0 && !fault.is_drawn) idle.push_back(fault);
  return idle;
}

std::vector<UntestedFault> untested_faults(const Scenario& scenario, const RunResult& result, bool has_nemesis_struck) {
  std::vector<UntestedFault> untested;
  for (const Fault& fault : scenario.faults) {
    if (!fault.is_enabled) continue;
    const auto due = std::ranges::find(result.faults, fault.id, &FaultFinding::id);
    if (due == result.faults.end())
      untested.push_back({fault.id, "it did not strike before the run ended", fault.optional});
    else if (due->met == 0)
      untested.push_back({fault.id, "it met nothing, because it " + contacts_text(*due), fault.optional});
  }
  if (scenario.nemesis && scenario.nemesis->values.boolean("enabled") && !has_nemesis_struck)
    untested.push_back({std::string(kNemesisId), "it injected no fault", scenario.nemesis->optional});
  // A good design can make a fault meet nothing. But unlike `optional`, this does not let a fault lack its target.
  for (UntestedFault& fault : untested) fault.is_optional = fault.is_optional || scenario.is_stage;
  return untested;
}

std::string idle_faults_clause(std::span<const RunResult> results) {
  std::set<std::string> ids, variants;
  for (const RunResult& result : results)
    for (const UntestedFault& fault : result.untested) {
      ids.insert(fault.id);
      variants.insert(result.variant);
    }
  if (ids.empty()) return {};
  std::string text = ids.size() > 1               ? fmt::format("; {} faults were not tested", ids.size())
                     : *ids.begin() == kNemesisId ? "; the nemesis injected no fault"
                                                  : fmt::format("; the fault '{}' was not tested", *ids.begin());
  if (variants.size() == results.size()) return text;
  return text + " in " + (variants.size() == 1 ? *variants.begin() : counted_noun(variants.size(), "variant"));
}

}  // namespace orrery
