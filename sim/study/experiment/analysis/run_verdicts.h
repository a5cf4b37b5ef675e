// How the stored runs of a batch were judged.
#pragma once

#include <cstddef>
#include <set>
#include <span>
#include <string>

#include "run/checks.h"
#include "study/experiment/experiment.h"

namespace orrery::experiment {

// Of runs that came to their end.
struct VerdictCounts {
  std::size_t held = 0, failed = 0, undecided = 0, unchecked = 0;

  void add(Trial::Outcome outcome);
  bool all_pass() const { return failed + undecided == 0; }
};

// The damage that the scenario does not accept. It makes a level miss any target.
struct LevelDamage {
  std::size_t runs = 0;
  std::set<std::string> names = {};  // "lost writes at db"

  std::string text() const;  // the names
};
LevelDamage unaccepted_damage(std::span<const Diagnosis> diagnoses);

// `diagnoses` are those of the level's runs.
void add_stored_harms(HarmNames& names, const Level& level, std::span<const Diagnosis> diagnoses);

}  // namespace orrery::experiment
