#include "study/experiment/analysis/factorial/breakdown.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>

namespace orrery::experiment::factorial {

namespace {

// Whether the values are nearer to a geometric series than to an arithmetic one.
bool is_geometric(const Axis& axis) {
  const double first = axis.numbers[axis.order.front()], last = axis.numbers[axis.order.back()];
  if (first <= 0 || axis.order.size() < 3) return false;
  const std::size_t step = axis.order.size() / 2;
  const double middle = axis.numbers[axis.order[step]];
  const double part = static_cast<double>(step) / static_cast<double>(axis.order.size() - 1);
  return middle < std::midpoint(first * std::pow(last / first, part), std::lerp(first, last, part));
}

// Noise can change the sign several times between the two steps. The estimate is the average of those places.
std::optional<double> crossing_of(const Gap& gap, const Axis& axis, std::size_t before, std::size_t after) {
  if (!axis.is_numeric()) return std::nullopt;
  Row places;
  for (std::size_t step = before; step < after; ++step) {
    const Contrast &a = gap.steps[step], &b = gap.steps[step + 1];
    if (!a.has_size() || !b.has_size() || a.scale != b.scale) return std::nullopt;
    if (a.sign == b.sign) continue;
    const double part = a.effect.value / (a.effect.value - b.effect.value);
    const double from = axis.numbers[axis.order[step]], to = axis.numbers[axis.order[step + 1]];
    places.push_back(is_geometric(axis) ? from * std::pow(to / from, part) : std::lerp(from, to, part));
  }
  return average(places);
}

std::vector<Reversal> reversals_of(const Breakdown& breakdown, const Axis& axis, int (Contrast::*direction)() const) {
  std::vector<Reversal> reversals;
  for (const auto& [values, gap] : breakdown.gaps) {
    std::size_t last = 0;
    for (std::size_t step = 1; step < gap.steps.size(); ++step) {
      const int sign = (gap.steps[step].*direction)();
      if (sign * (gap.steps[last].*direction)() < 0)
        reversals.push_back({values.first, values.second, last, step, crossing_of(gap, axis, last, step)});
      if (sign != 0) last = step;
    }
  }
  return reversals;
}

bool has_direction(const Breakdown& breakdown, int (Contrast::*direction)() const) {
  return std::ranges::any_of(breakdown.gaps, [&](const auto& one) {
    return std::ranges::any_of(one.second.steps, [&](const Contrast& step) { return (step.*direction)() != 0; });
  });
}

// Counts all pairs even if only some are compared, because the data choose those.
void adjust(Breakdown& breakdown, std::size_t values, double error_share) {
  std::vector<double> p_values;
  for (const auto& [pair, gap] : breakdown.gaps)
    for (const Contrast& contrast : gap.steps) p_values.push_back(contrast.p);
  p_values = holm_adjusted(p_values, values * (values - 1) / 2 * breakdown.rankings.size());
  auto next = p_values.begin();
  for (auto& [pair, gap] : breakdown.gaps)
    for (Contrast& contrast : gap.steps) contrast.p_adjusted = std::min(1.0, *next++ / error_share);
}

std::vector<std::size_t> anchors_of(const Breakdown& breakdown, const Axis& axis) {
  constexpr std::size_t kMaxValuesForAllPairs = 12;
  if (axis.order.size() <= kMaxValuesForAllPairs) return axis.order;
  std::set<std::size_t> anchors{axis.baseline};
  for (const auto& ranking : {breakdown.rankings.front(), breakdown.rankings.back()})
    if (!ranking.empty()) anchors.insert({ranking.front(), ranking.back()});
  return {anchors.begin(), anchors.end()};
}

// The levels of a grid, grouped by the value of a factor and by step.
class Slices {
 public:
  Slices(const Grid& grid, const Design& design, std::size_t factor, std::optional<std::size_t> by)
      : grid_(grid), design_(design), factor_(factor) {
    std::vector<std::vector<std::size_t>> by_value(by ? grid.sizes[*by] : 1);
    for (std::size_t level = 0; level < grid.rows.size(); ++level)
      if (grid.coordinate(level, factor) == 0) by_value[by ? grid.coordinate(level, *by) : 0].push_back(level);
    for (std::size_t step = 0; step < by_value.size(); ++step)
      origins_.push_back(by_value[by ? design.axes[*by].order[step] : 0]);
  }

  std::size_t steps() const { return origins_.size(); }

  // By the number of runs that give "never", then by the mean.
  std::vector<std::size_t> ranking(std::size_t step) const {
    std::vector<std::size_t> ranked;
    std::vector<Row> means(grid_.sizes[factor_]);
    std::vector<std::pair<double, double>> costs(means.size());
    bool has_ratios = design_.scale == Scale::ratio;
    for (const std::size_t value : design_.axes[factor_].order) {
      for (const std::size_t origin : origins_[step]) {
        Row row = grid_.rows[level(origin, value)];
        costs[value].first += static_cast<double>(std::erase(row, INFINITY));
        std::erase_if(row, [](double one) { return !std::isfinite(one); });
        if (row.empty()) continue;
        means[value].push_back(average(row));
        has_ratios = has_ratios && allows_ratios(row);
      }
      if (costs[value].first > 0 || !means[value].empty()) ranked.push_back(value);
    }
    for (const std::size_t value : ranked)
      for (const double mean : means[value])
        costs[value].second -=
            design_.better * (has_ratios ? std::log(mean) : mean) / static_cast<double>(means[value].size());
    std::ranges::stable_sort(ranked, {}, [&](std::size_t value) { return costs[value]; });
    return ranked;
  }

  Gap gap(std::size_t value, std::size_t other) const {
    Gap gap;
    std::vector<std::size_t> sized;
    for (std::size_t step = 0; step < steps(); ++step)
      if (gap.steps.emplace_back(contrast_of(grid_, pairs(value, other, step), design_.scale)).has_size())
        sized.push_back(step);
    if (sized.size() < 2) return gap;
    const std::size_t first = sized.front(), last = sized.back();
    const std::size_t peak = std::ranges::max(sized, {}, [&](std::size_t step) { return gap.steps[step].size(); });
    // Half of the error rate goes to the peak, which the data choose among the steps.
    const double alpha = (1 - kConfidence) / 2;
    if (std::max(change(value, other, first, peak), change(value, other, peak, last)) <
        alpha / static_cast<double>(sized.size()))
      gap.course = {first, peak, last};
    else if (change(value, other, first, last) < alpha)
      gap.course = {first, last};
    return gap;
  }

 private:
  std::size_t level(std::size_t origin, std::size_t value) const { return origin + value * grid_.stride(factor_); }

  LevelPairs pairs(std::size_t value, std::size_t other, std::size_t step) const {
    LevelPairs pairs;
    for (const std::size_t origin : origins_[step]) pairs.emplace_back(level(origin, value), level(origin, other));
    return pairs;
  }

  // The p-value for a difference between the gaps at two steps.
  double change(std::size_t a, std::size_t b, std::size_t from, std::size_t to) const {
    if (from == to) return 1;
    LevelPairs both = pairs(a, b, to);
    for (const auto& pair : pairs(b, a, from)) both.push_back(pair);
    return contrast_of(grid_, both, design_.scale).p;
  }

  const Grid& grid_;
  const Design& design_;
  std::size_t factor_;
  std::vector<std::vector<std::size_t>> origins_;  // by step: the levels with the factor's first value
};

}  // namespace

Gap Breakdown::gap(std::size_t value, std::size_t other) const {
  if (gaps.contains({value, other})) return gaps.at({value, other});
  Gap opposite = gaps.at({other, value});
  for (Contrast& step : opposite.steps) step = step.reversed();
  return opposite;
}

Contrast Breakdown::contrast(std::size_t value, std::size_t other, std::size_t step) const {
  const auto found = gaps.find({value, other});
  return found != gaps.end() ? found->second.steps[step] : gaps.at({other, value}).steps[step].reversed();
}

bool Breakdown::has_difference() const { return has_direction(*this, &Contrast::direction); }
bool Breakdown::has_tested_difference() const { return has_direction(*this, &Contrast::tested_direction); }

Breakdown breakdown_of(const Grid& grid, const Design& design, std::size_t factor, std::optional<std::size_t> by,
                       double error_share) {
  const Slices slices(grid, design, factor, by);
  const Axis& axis = design.axes[factor];
  Breakdown breakdown{factor, by};
  for (std::size_t step = 0; step < slices.steps(); ++step) breakdown.rankings.push_back(slices.ranking(step));
  breakdown.anchors = anchors_of(breakdown, axis);
  for (const std::size_t anchor : breakdown.anchors)
    for (const std::size_t rival : axis.order) {
      std::size_t value = std::max(anchor, rival), other = std::min(anchor, rival);
      if (value == axis.baseline) std::swap(value, other);
      if (value != other && !breakdown.gaps.contains({value, other}))
        breakdown.gaps[{value, other}] = slices.gap(value, other);
    }
  adjust(breakdown, axis.order.size(), error_share);
  if (!by) return breakdown;
  breakdown.reversals = reversals_of(breakdown, design.axes[*by], &Contrast::direction);
  breakdown.tested_reversals = reversals_of(breakdown, design.axes[*by], &Contrast::tested_direction);
  return breakdown;
}

}  // namespace orrery::experiment::factorial
