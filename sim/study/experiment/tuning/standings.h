// What a search has found so far, for the case that it is interrupted.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "study/experiment/analysis/batch_harms.h"
#include "study/experiment/tuning/ranking.h"

namespace orrery::experiment {

class Standings {
 public:
  // `scores` has those of the stored runs of each of the wave's levels.
  void add(const Experiment& wave, const Store& store, const std::vector<std::vector<tuning::Score>>& scores);

  bool has_begun() const { return !objectives_.empty(); }
  std::size_t runs() const { return runs_; }
  const BatchHarms& harms() const { return harms_; }
  // Sentences that name the best combination for each objective, by the means of its runs.
  std::string leaders_text() const;

 private:
  std::vector<Objective> objectives_;
  std::map<std::string, std::vector<tuning::Score>> scores_;  // by the options that select the combination
  std::size_t runs_ = 0;
  BatchHarms harms_;
};

}  // namespace orrery::experiment
