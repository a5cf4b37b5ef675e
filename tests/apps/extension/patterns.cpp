// Stands in for sim/patterns/patterns.cpp: the new kind, and some built-in ones to combine it with.
#include "apps/extension/load_shedder.h"
#include "patterns/registry.h"

namespace orrery {

const Pattern& leader_election_pattern();
const Pattern& services_pattern();
const Pattern& ambassador_pattern();

std::span<const Pattern* const> patterns() {
  static const NodeKind kinds[] = {load_shedder_kind()};
  static const Pattern example{.name = "services", .kinds = kinds};
  static const Pattern* const kPatterns[] = {&leader_election_pattern(), &services_pattern(), &ambassador_pattern(),
                                             &example};
  return kPatterns;
}

}  // namespace orrery
