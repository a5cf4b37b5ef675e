// The violated invariants, the damage and the failed requests of a batch's stored runs.
#pragma once

#include <cstddef>
#include <set>
#include <string>

#include "run/harm_tally.h"
#include "study/experiment/analysis/run_verdicts.h"
#include "study/experiment/experiment.h"
#include "study/experiment/storage/store.h"

namespace orrery::experiment {

// Runs of a release before 0.5.0 have stored only their violations.
class BatchHarms {
 public:
  // A batch can have thousands of levels, so a sentence names only the worst.
  static constexpr std::size_t kLevelsNamed = 2;

  // Adds every run of these levels and seeds that has come to its end.
  void add(const Experiment& experiment, const Store& store);

  const HarmTally& tally() const { return tally_; }
  // "Invariants were violated in 5 of 5 runs: no-lost-writes." Empty if all damage is accepted.
  // Other unaccepted damage gets a sentence of the same form.
  std::string damage_text() const;
  const HarmNames& names() const { return names_; }

 private:
  HarmTally tally_;
  std::set<std::string> violated_;
  HarmNames names_;
  LevelDamage damage_;  // of all levels
  std::size_t runs_ = 0, violating_runs_ = 0;
};

}  // namespace orrery::experiment
