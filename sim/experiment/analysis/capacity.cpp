#include "experiment/analysis/capacity.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "experiment/planning/levels.h"
#include "experiment/planning/values.h"
#include "run/bottleneck.h"
#include "run/metrics.h"

namespace orrery::experiment {

namespace {

// A run without a finite value, such as a latency without any success, misses the target.
Attainment attainment_of_condition(const Condition& condition, const LevelFigures& figures) {
  if (figures.finite < figures.total() || figures.finite == 0) return Attainment::surely_missed;
  const auto is_within = [&](double value) {
    return value >= condition.at_least.value_or(value) && value <= condition.at_most.value_or(value);
  };
  const auto& [mean, interval] = figures.finite_mean;
  if (is_within(figures.is_constant ? figures.least : mean))
    return figures.is_constant || (interval && is_within(interval->low) && is_within(interval->high))
               ? Attainment::surely_met
               : Attainment::met;
  const bool is_sure =
      figures.is_constant || (interval && (interval->high < condition.at_least.value_or(interval->high) ||
                                           interval->low > condition.at_most.value_or(interval->low)));
  return is_sure ? Attainment::surely_missed : Attainment::missed;
}

std::string condition_text(const Experiment& experiment, const Condition& condition) {
  const Measure& measure = experiment.measures[condition.measure];
  std::vector<std::string> bounds;
  if (condition.at_least) bounds.push_back("at least " + mean_text(measure.unit, *condition.at_least));
  if (condition.at_most) bounds.push_back("at most " + mean_text(measure.unit, *condition.at_most));
  return fmt::format("{} {}", measure.name, fmt::join(bounds, " and "));
}

std::string bottleneck_text(const NamedGroup& busiest) {
  return busiest.group.empty() ? "-" : fmt::format("{}, {:.0f}% utilised", busiest.group, 100 * busiest.mean);
}

// The levels that differ only in one numeric factor, by rising value.
class Line {
 public:
  Line(const Experiment& experiment, const Summary& summary, std::size_t factor, std::vector<std::size_t> levels)
      : experiment_(experiment), summary_(summary), factor_(factor), levels_(std::move(levels)) {}

  std::string text() {
    const std::string& name = experiment_.factors[factor_].name;
    const auto meets = [&](std::size_t level) {
      return attainment_of(experiment_, summary_, level) >= Attainment::met;
    };
    const std::string all = fmt::format("from {} to {}", value_at(0), value_at(levels_.size() - 1));
    if (std::ranges::none_of(levels_, meets)) return fmt::format("No {} that was run {} meets it.", name, all);
    if (std::ranges::all_of(levels_, meets)) return fmt::format("Every {} that was run {} meets it.", name, all);
    const bool is_largest = experiment_.find.empty() ? meets(levels_.front()) : experiment_.find == "largest";
    if (!is_largest) std::ranges::reverse(levels_);
    const std::size_t missed = first_below(Attainment::met);
    if (missed == 0)
      return fmt::format("The {} {} misses it, but some other values meet it; see the table.", name, value_at(0));

    const std::size_t unsure = first_below(Attainment::surely_met), sure = first_below(Attainment::missed);
    std::string near =
        unsure > 0 ? value_at(unsure - 1) : fmt::format("{} {}", is_largest ? "below" : "above", value_at(0));
    std::string far = sure < levels_.size() ? value_at(sure)
                                            : fmt::format("{} {}", is_largest ? "above" : "below", value_at(sure - 1));
    if (!is_largest) std::swap(near, far);
    std::string text = fmt::format("The {} {} that meets it is {}; the limit lies between {} and {} (95% interval).",
                                   is_largest ? "largest" : "smallest", name, value_at(missed - 1), near, far);
    if (const NamedGroup& busiest = summary_.bottlenecks[levels_[missed]]; !busiest.group.empty())
      text += fmt::format(" {} {}: at {} it is {:.0f}% utilised.", busiest.group,
                          busiest.mean >= kNearlySaturated ? "saturates first" : "is the busiest resource",
                          value_at(missed), 100 * busiest.mean);
    return text;
  }

 private:
  std::string value_at(std::size_t place) const {
    return experiment_.factors[factor_].values[coordinate_of(experiment_, levels_[place], factor_)];
  }
  std::size_t first_below(Attainment least) const {
    const auto is_below = [&](std::size_t level) { return attainment_of(experiment_, summary_, level) < least; };
    return static_cast<std::size_t>(std::ranges::find_if(levels_, is_below) - levels_.begin());
  }

  const Experiment& experiment_;
  const Summary& summary_;
  std::size_t factor_;
  std::vector<std::size_t> levels_;
};

// Along the first numeric factor, for each combination of the others.
std::string limits_text(const Experiment& experiment, const Summary& summary) {
  constexpr std::size_t kLinesMax = 8;
  for (std::size_t factor = 0; factor < experiment.factors.size(); ++factor) {
    const auto numeric = numeric_values(experiment.factors[factor].values);
    if (!numeric || numeric->numbers.size() < 2) continue;
    std::vector<std::pair<std::string, std::vector<std::size_t>>> lines;
    for (std::size_t level = 0; level < experiment.levels.size() && lines.size() <= kLinesMax; ++level) {
      std::string others;
      for (std::size_t other = 0; other < experiment.factors.size(); ++other)
        if (const Dimension& one = experiment.factors[other]; other != factor)
          others += fmt::format("{}{} {}", others.empty() ? " With " : ", ", one.name,
                                one.values[coordinate_of(experiment, level, other)]);
      auto line = std::ranges::find(lines, others, [](const auto& known) { return known.first; });
      (line != lines.end() ? *line : lines.emplace_back(others, 0)).second.push_back(level);
    }
    if (lines.size() > kLinesMax) return {};
    std::string text;
    for (auto& [others, levels] : lines) {
      std::ranges::sort(levels, {},
                        [&](std::size_t level) { return numeric->numbers[coordinate_of(experiment, level, factor)]; });
      text +=
          fmt::format("{} {}", others.empty() ? "" : others + ":", Line(experiment, summary, factor, levels).text());
    }
    return text;
  }
  return {};
}

// "a, b, c and 4 more"
std::string levels_text(const Experiment& experiment, const std::vector<std::size_t>& levels) {
  constexpr std::size_t kNamed = 3;
  if (experiment.levels.size() == 1) return {};
  std::vector<std::string> names;
  for (std::size_t at = 0; at < std::min(kNamed, levels.size()); ++at)
    names.push_back(experiment.levels[levels[at]].label());
  return fmt::format(" at {}{}", fmt::join(names, "; "),
                     levels.size() > kNamed ? fmt::format(" and {} more", levels.size() - kNamed) : "");
}

}  // namespace

Attainment attainment_of(const Experiment& experiment, const Summary& summary, std::size_t level) {
  Attainment worst = Attainment::surely_met;
  for (const Condition& condition : experiment.target)
    worst = std::min(worst, attainment_of_condition(condition, summary.figures[condition.measure][level]));
  return worst;
}

std::string target_text(const Experiment& experiment, const Summary& summary) {
  if (experiment.target.empty()) return {};
  std::vector<std::string> conditions;
  conditions.reserve(experiment.target.size());
  for (const Condition& condition : experiment.target) conditions.push_back(condition_text(experiment, condition));
  std::vector<std::size_t> met;
  for (std::size_t level = 0; level < experiment.levels.size(); ++level)
    if (attainment_of(experiment, summary, level) >= Attainment::met) met.push_back(level);
  std::string answer = limits_text(experiment, summary);
  if (answer.empty())
    answer = met.empty() ? " It is not met." : fmt::format(" It is met{}.", levels_text(experiment, met));
  return fmt::format("Target: {}.{}", fmt::join(conditions, ", and "), answer);
}

TextTable target_table(const Experiment& experiment, const Summary& summary) {
  if (experiment.target.empty()) return {};
  constexpr std::string_view kResults[] = {"missed", "missed\n(within noise)", "met\n(within noise)", "met"};
  TextTable table{{"", "target", "busiest resource", "growing queue"}};
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    const NamedGroup& queue = summary.growing_queues[level];
    table.push_back({experiment.levels[level].label(),
                     std::string(kResults[static_cast<std::size_t>(attainment_of(experiment, summary, level))]),
                     bottleneck_text(summary.bottlenecks[level]),
                     queue.runs == 0
                         ? "-"
                         : fmt::format("{} in {} of {} runs", queue.group, queue.runs, experiment.seeds.count())});
  }
  return table;
}

// In a few runs, a queue can seem to grow by chance.
std::string caveats_text(const Experiment& experiment, const Summary& summary) {
  std::map<std::string, std::vector<std::size_t>> levels;
  for (std::size_t level = 0; level < summary.growing_queues.size(); ++level)
    if (const NamedGroup& queue = summary.growing_queues[level]; 4 * queue.runs >= experiment.seeds.count())
      levels[queue.group].push_back(level);
  std::string text;
  for (const auto& [group, where] : levels)
    text +=
        fmt::format("The queue of {} is still growing when the runs end{}. ", group, levels_text(experiment, where));
  if (!text.empty()) text += "The figures there depend on the length of the run.";
  for (const auto& [limit, runs] : summary.unmodelled)
    text += fmt::format("{}Caveat in {} of {} runs, for {}.", text.empty() ? "" : " ", runs, summary.runs, limit);
  return with_steadiness(std::move(text), experiment, summary.steadiness);
}

std::string left_out_text(const Experiment& experiment, const Summary& summary, std::size_t measure) {
  std::vector<std::size_t> levels;
  double most = 0;
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    const double share = summary.figures[measure][level].left_out;
    if (share >= kNoticeableShare) levels.push_back(level);
    most = std::max(most, share);
  }
  if (levels.empty()) return {};
  return fmt::format("It leaves out the requests that failed, {}{:.0f}% of all{}.", levels.size() > 1 ? "up to " : "",
                     std::min(99.0, 100 * most), levels_text(experiment, levels));
}

}  // namespace orrery::experiment
