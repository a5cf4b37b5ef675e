#include "study/experiment/tuning/standings.h"

#include <algorithm>
#include <optional>
#include <tuple>

#include <fmt/format.h>

#include "base/input/input_report.h"
#include "study/experiment/analysis/number_text.h"
#include "study/experiment/tuning/tuning_text.h"

namespace orrery::experiment {

namespace {

// By how much the means miss the target, which is 0 if they meet it, and then the mean loss. Less is better.
std::pair<double, double> standing_of(const std::vector<tuning::Score>& scores, std::size_t objective) {
  const auto count = static_cast<double>(scores.size());
  std::vector<double> excesses(scores.front().excesses.size());
  double loss = 0;
  for (const tuning::Score& score : scores) {
    loss += score.losses.at(objective) / count;
    for (std::size_t i = 0; i < excesses.size(); ++i) excesses[i] += score.excesses.at(i) / count;
  }
  excesses.push_back(0);
  return {std::ranges::max(excesses), loss};
}

}  // namespace

void Standings::add(const Experiment& wave, const Store& store, const std::vector<std::vector<tuning::Score>>& scores) {
  objectives_ = wave.tuning.objectives;
  harms_.add(wave, store);
  for (std::size_t level = 0; level < scores.size(); ++level) {
    if (scores[level].empty()) continue;
    runs_ += scores[level].size();
    std::ranges::copy(scores[level], std::back_inserter(scores_[options_line(wave, level)]));
  }
}

std::string Standings::leaders_text() const {
  if (scores_.empty()) return {};
  std::string text = fmt::format("The search has tried {}.", counted_noun(scores_.size(), "combination"));
  for (std::size_t i = 0; i < objectives_.size(); ++i) {
    std::optional<std::tuple<std::pair<double, double>, std::string>> best;
    for (const auto& [options, scores] : scores_) {
      if (!std::ranges::all_of(scores, &tuning::Score::is_usable)) continue;
      const std::tuple own{standing_of(scores, i), options};
      if (!best || own < *best) best = own;
    }
    if (!best) return text + " Each has a run that lacks a value or has damage.";
    const auto& [standing, options] = *best;
    const Objective& objective = objectives_[i];
    text += fmt::format(" {} has a mean {} of {} in {}: {}.",
                        standing.first > 0 ? "None meets the target; the nearest" : "The best so far", objective.name,
                        mean_text(objective.unit, objective.loss(standing.second)),
                        counted_noun(scores_.at(options).size(), "run"), options);
  }
  return text + " This is not confirmed on fresh seeds.";
}

}  // namespace orrery::experiment
