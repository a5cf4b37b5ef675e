#include "study/experiment/tuning/tuning_text.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/percent.h"
#include "base/text/shell_word.h"
#include "parts/kit/captions.h"
#include "study/experiment/analysis/capacity.h"

namespace orrery::experiment {

namespace {

std::string objective_value(const Objective& objective, const std::optional<Estimate>& estimate) {
  if (!estimate) return "-";
  const double value = estimate->value;
  if (!objective.measure && objective.unit == MetricUnit::count) return fmt::format("{:.12g}", value);
  return estimate_text(objective.unit, objective.measure ? *estimate : Estimate{value, Interval{value, value}});
}

// Empty if the value does not vary.
std::string objective_interval(const Objective& objective, const std::optional<Estimate>& estimate) {
  if (!estimate || !NumberFormat(objective.unit, *estimate).has_interval()) return {};
  return interval_text(objective.unit, *estimate);
}

std::string condition_value(const Experiment& experiment, const Summary& summary, std::size_t measure,
                            std::size_t level) {
  const LevelFigures& figures = summary.figures[measure][level];
  if (figures.finite < figures.total()) return figures.never > 0 ? "never" : "no value";
  return estimate_text(experiment.measures[measure].unit, figures.finite_mean);
}

std::string so_many(std::size_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

// With one factor, a level's name is only its value.
std::string spoken_level(const Tuning& tuning, const std::string& name) {
  const std::string setting = tuning.names.at(0) + " ";
  return name.starts_with(setting) ? name : setting + name;
}

class TuningConclusion {
 public:
  TuningConclusion(const Experiment& experiment, const Summary& summary)
      : experiment_(experiment), summary_(summary), finalists_(summary.tuning.finalists), first_(finalists_.front()) {}

  std::string text() const {
    switch (first_.result) {
      case Finalist::Result::winner: return winner() + omissions() + met_target() + ties() + variant_warning();
      case Finalist::Result::front: return front() + omissions() + met_target() + variant_warning();
      case Finalist::Result::missed_target: return missed_target();
      case Finalist::Result::no_value:
        return "There is no winner: the best combinations have runs without a finite value. Either the awaited event "
               "never occurred, there was nothing to measure, or the run was aborted.";
      default:
        return count(Finalist::Result::damaged) > 0 ? "There is no winner: every finalist has unaccepted damage."
                                                    : "There is no winner: every finalist violates an invariant.";
    }
  }

 private:
  std::string name(const Finalist& finalist) const {
    return spoken_level(experiment_.tuning, experiment_.levels[finalist.level].name);
  }
  std::size_t count(Finalist::Result result) const { return std::ranges::count(finalists_, result, &Finalist::result); }

  // "the lowest latency, 12.1 ms (95% interval: 11.0 ms to 13.2 ms)"
  std::string record(const Finalist& finalist, std::size_t index) const {
    const Objective& objective = experiment_.tuning.objectives[index];
    const std::string interval = objective_interval(objective, finalist.objectives[index]);
    return fmt::format("the {} {}, {}{}", objective.is_maximised ? "highest" : "lowest", objective.name,
                       objective_value(objective, finalist.objectives[index]),
                       interval.empty() ? "" : " (95% interval: " + interval + ")");
  }

  std::string winner() const {
    return fmt::format("The winner is {}: it has {}{}.", name(first_), record(first_, 0),
                       first_.objectives.size() > 1 ? ", and " + record(first_, 1) : "");
  }

  std::string front() const {
    const std::size_t size = count(Finalist::Result::front);
    const Finalist& last = finalists_[size - 1];
    return fmt::format("The Pareto front has {} finalists, from {} to {}. The first has {}. The last has {}.", size,
                       name(first_), name(last), record(first_, 0), record(last, 1));
  }

  // Requests that fail or stay unanswered can make a latency look good.
  std::string omissions() const {
    double left_out = 0;
    bool has_unanswered = false;
    for (const Finalist& one : finalists_) {
      if (!one.is_best()) break;
      left_out = std::max(left_out, one.left_out);
      for (const Objective& objective : experiment_.tuning.objectives) {
        if (!objective.measure) continue;
        const LevelFigures& figures = summary_.figures[*objective.measure][one.level];
        const double worst = std::max(objective.loss(figures.unanswered_low), objective.loss(figures.unanswered_high));
        has_unanswered = has_unanswered || worst > kNoticeableShare * std::fabs(figures.finite_mean.value);
      }
    }
    std::string text;
    if (left_out >= kNoticeableShare)
      text = fmt::format(
          " But {}{} of the requests fail there, and the figures leave them out. A target for "
          "success_rate limits that.",
          first_.result == Finalist::Result::front ? "up to " : "", rounded_percent(left_out));
    return text + (has_unanswered ? " Requests that were never answered could make this result worse." : "");
  }

  // "p99 latency at most 50 ms (measured: 43.1 ms)"
  std::string conditions(bool has_values) const {
    std::vector<std::string> parts;
    for (const Condition& one : experiment_.target) {
      parts.push_back(condition_text(experiment_, one));
      if (has_values && one.is_of_invariants())
        parts.back() += " (" + invariants_result_text(one, summary_, first_.level) + ")";
      else if (has_values)
        parts.back() += " (measured: " + condition_value(experiment_, summary_, one.measure, first_.level) + ")";
    }
    return fmt::format("{}", fmt::join(parts, ", and "));
  }

  std::string met_target() const {
    if (experiment_.target.empty()) return {};
    if (first_.result == Finalist::Result::front) return " All of them meet the target: " + conditions(false) + ".";
    const bool is_sure = attainment_of(experiment_, summary_, first_.level) == Attainment::surely_met;
    return fmt::format(" It meets the target{}: {}.", is_sure ? "" : ", but only within noise", conditions(true));
  }

  std::string missed_target() const {
    std::string omitted;
    for (const Condition& one : experiment_.target)
      if (omitted.empty()) omitted = omitted_requests(one, summary_.figures[one.measure][first_.level]);
    return fmt::format(
        "There is no winner: the search confirmed no combination that meets the target. The closest is {}. The target "
        "is {}.{}",
        name(first_), conditions(true), omitted.empty() ? "" : " The " + omitted + " also count against it.");
  }

  std::string variant_warning() const {
    const Scenario& scenario = experiment_.levels[first_.level].scenario;
    if (scenario.variants.empty() || !variant_to_run(scenario).empty()) return {};
    return " This holds without the scenario's variants, which `orrery run` adds to the options; `orrery rerun` does "
           "not.";
  }

  std::string ties() const {
    const std::size_t tied = count(Finalist::Result::tied);
    return tied == 0 ? "" : fmt::format(" It cannot be told from {}.", so_many(tied, "other finalist"));
  }

  const Experiment& experiment_;
  const Summary& summary_;
  const std::vector<Finalist>& finalists_;
  const Finalist& first_;
};

// " It skipped 3 combinations as invalid, such as ...", or nothing.
template <class Test>
std::string rejected_text(const Tuning& tuning, std::string_view verb, std::string_view cause, const Test& test) {
  const auto example = std::ranges::find_if(tuning.tried, test);
  if (example == tuning.tried.end()) return {};
  return fmt::format(" It {} {} {}, such as {} ({}).", verb,
                     so_many(std::ranges::count_if(tuning.tried, test), "combination"), cause,
                     spoken_level(tuning, example->name), example->error);
}

}  // namespace

std::string tuning_conclusion(const Experiment& experiment, const Summary& summary) {
  if (summary.tuning.finalists.empty()) return "There is no winner yet, because the search has not finished.";
  return TuningConclusion(experiment, summary).text();
}

std::string tuning_effort_text(const Experiment& experiment, const Summary& summary) {
  if (summary.tuning.finalists.empty()) return {};
  const Tuning& tuning = experiment.tuning;
  return fmt::format(
             "The figures come from fresh seeds ({}). The batch tried {} of {:.12g} combinations, and used {} "
             "of {} runs.",
             seeds_text(experiment.seeds), summary.tuning.tried, tuning.combinations, summary.tuning.runs,
             tuning.budget) +
         rejected_text(tuning, "skipped", "as invalid", &TriedLevel::is_invalid) +
         rejected_text(tuning, "rejected", "for a violated invariant", &TriedLevel::violations) +
         rejected_text(tuning, "rejected", "for unaccepted damage", &TriedLevel::damaged) +
         rejected_text(tuning, "found", "with an aborted run", &TriedLevel::aborted);
}

TextTable finalist_table(const Experiment& experiment, const Summary& summary, FinalistColumns columns) {
  const std::vector<Finalist>& finalists = summary.tuning.finalists;
  if (finalists.empty()) return {};
  TextTable table(finalists.size() + 1);
  const auto add_column = [&](const std::string& title, const auto& cell_of) {
    table.front().push_back(title);
    for (std::size_t i = 0; i < finalists.size(); ++i) table[i + 1].push_back(cell_of(finalists[i]));
  };
  add_column("", [&](const Finalist& one) {
    return fmt::format("{} {}", &one - finalists.data() + 1, result_text(one.result));
  });
  for (std::size_t i = 0; i < experiment.paths.size() && columns >= FinalistColumns::settings; ++i) {
    const auto value = [&](const Finalist& one) { return experiment.levels[one.level].values[i]; };
    if (std::ranges::count(finalists, value(finalists.front()), value) < std::ssize(finalists))
      add_column(experiment.tuning.names[i], value);
  }
  std::vector<std::optional<std::size_t>> shown;
  for (const Objective& objective : experiment.tuning.objectives) {
    add_column(objective.name, [&](const Finalist& one) {
      const std::optional<Estimate>& estimate = one.objectives[shown.size()];
      const std::string interval = columns == FinalistColumns::all ? objective_interval(objective, estimate) : "";
      return objective_value(objective, estimate) + (interval.empty() ? "" : "\n(" + interval + ")");
    });
    shown.push_back(objective.measure);
  }
  for (std::size_t i = 0; i < experiment.scalar_measures() && columns >= FinalistColumns::measures; ++i)
    if (std::ranges::count(shown, std::optional(i)) == 0)
      add_column(experiment.measures[i].name,
                 [&](const Finalist& one) { return condition_value(experiment, summary, i, one.level); });
  return table;
}

std::string_view result_text(Finalist::Result result) {
  constexpr std::string_view kWords[] = {
      "winner", "front", "tied", "worse", "missed target", "no value", "violated invariant", "damaged"};
  return kWords[static_cast<std::size_t>(result)];
}

std::string variant_to_run(const Scenario& scenario) {
  const auto plain = std::ranges::find_if(scenario.variants, [](const Variant& one) { return one.set.empty(); });
  return scenario.variant.empty() && plain != scenario.variants.end() ? plain->id : scenario.variant;
}

std::vector<std::string> level_options(const Experiment& experiment, std::size_t level) {
  const Scenario& scenario = experiment.levels[level].scenario;
  std::vector<std::string> options;
  if (std::ranges::count(experiment.paths, "scenario") > 0) options.push_back(shell_word(scenario.name));
  if (const std::string variant = variant_to_run(scenario); !variant.empty())
    options.push_back("--variant " + shell_word(variant));
  for (const auto& [path, value] : scenario.overrides)
    options.push_back("--set " + shell_word(fmt::format("{}={}", path, value)));
  return options;
}

std::string options_line(const Experiment& experiment, std::size_t level) {
  return fmt::format("{}", fmt::join(level_options(experiment, level), " "));
}

}  // namespace orrery::experiment
