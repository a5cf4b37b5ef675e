#include "study/experiment/analysis/factorial/focus.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace orrery::experiment::factorial {

namespace {

bool is_unbeaten(const Breakdown& breakdown, std::size_t value, std::size_t step, int better) {
  const std::vector<std::size_t>& ranking = breakdown.rankings[step];
  return std::ranges::count(ranking, value) > 0 && std::ranges::none_of(ranking, [&](std::size_t other) {
           return other != value && breakdown.contrast(other, value, step).direction() == better;
         });
}

// The anchors that are significantly better than some other value, the best first.
std::vector<std::size_t> contenders(const Breakdown& breakdown, int better) {
  std::set<std::size_t> winners;
  for (const auto& [values, gap] : breakdown.gaps)
    for (const Contrast& step : gap.steps)
      if (step.direction() != 0) winners.insert(step.direction() == better ? values.first : values.second);
  std::vector<std::size_t> ranked = overall_ranking(breakdown);
  std::erase_if(ranked, [&](std::size_t value) {
    return !winners.contains(value) || std::ranges::count(breakdown.anchors, value) == 0;
  });
  return ranked;
}

}  // namespace

// Greedily takes the value that stays unbeaten for the most steps.
std::set<std::size_t> covering_values(const Breakdown& breakdown, int better) {
  const std::vector<std::size_t> candidates = contenders(breakdown, better);
  std::set<std::size_t> chosen;
  for (std::size_t begin = 0; begin < breakdown.rankings.size() && !candidates.empty();) {
    const auto reach = [&](std::size_t value) {
      std::size_t end = begin;
      while (end < breakdown.rankings.size() && is_unbeaten(breakdown, value, end, better)) ++end;
      return end;
    };
    const std::size_t value = std::ranges::max(candidates, {}, reach), end = reach(value);
    if (end > begin) chosen.insert(value);
    begin = std::max(end, begin + 1);
  }
  return chosen;
}

const Breakdown* focus_of(const Effects& effects) {
  if (effects.factors.size() == 1) return &effects.breakdown(effects.factors.front());
  const std::vector<Axis>& axes = effects.design.axes;
  const auto is_setting = [&](std::size_t factor) { return axes[factor].role < Role::environment; };
  // If the study has only one setting, it is a result that this setting makes no difference.
  const std::size_t subject = std::ranges::max(effects.factors, {}, [&](std::size_t factor) {
    return std::tuple(is_setting(factor), effects.matters(factor), -static_cast<int>(axes[factor].role),
                      effects.size(factor));
  });
  const bool is_tuning = std::ranges::count_if(effects.factors, is_setting) > 2 || effects.factors.size() > 3;
  if (is_tuning && axes[subject].role != Role::variant) return nullptr;
  std::vector<std::size_t> others = effects.factors;
  std::erase(others, subject);
  return &effects.breakdown(subject, std::ranges::max(others, {}, [&](std::size_t by) {
                              const Breakdown& one = effects.breakdown(subject, by);
                              return std::tuple(!one.reversals.empty(), one.has_difference(),
                                                effects.share({subject, by}), axes[by].role);
                            }));
}

std::vector<Leader> leaders_of(const Breakdown& breakdown, const std::set<std::size_t>& preferred) {
  std::vector<Leader> leaders;
  for (std::size_t step = 0; step < breakdown.rankings.size(); ++step) {
    if (breakdown.rankings[step].empty()) continue;
    std::size_t best = breakdown.rankings[step].front();
    for (const std::size_t value : preferred)
      if (value != best && breakdown.contrast(value, best, step).is_identical) best = value;
    auto leader = std::ranges::find(leaders, best, &Leader::value);
    if (leader == leaders.end()) leader = leaders.insert(leader, Leader{best});
    leader->steps.push_back(step);
  }
  return leaders;
}

std::vector<std::size_t> overall_ranking(const Breakdown& breakdown) {
  std::map<std::size_t, Row> ranks;
  for (const std::vector<std::size_t>& ranking : breakdown.rankings)
    for (std::size_t rank = 0; rank < ranking.size(); ++rank) ranks[ranking[rank]].push_back(static_cast<double>(rank));
  std::vector<std::size_t> values;
  values.reserve(ranks.size());
  for (const auto& [value, all] : ranks) values.push_back(value);
  std::ranges::stable_sort(values, {}, [&](std::size_t value) { return average(ranks[value]); });
  return values;
}

std::optional<std::size_t> clearest_step(const Gap& gap, int direction, std::size_t begin, std::size_t end) {
  std::optional<std::size_t> clearest;
  for (std::size_t step = begin; step < end; ++step)
    if (gap.steps[step].direction() == direction && (!clearest || gap.steps[step].size() > gap.steps[*clearest].size()))
      clearest = step;
  return clearest;
}

}  // namespace orrery::experiment::factorial
