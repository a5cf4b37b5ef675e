#include "study/experiment/tuning/objectives.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "base/text/words.h"
#include "scenario/diagnostics.h"
#include "scenario/expectations/measure_words.h"
#include "study/experiment/storage/experiment_json.h"

namespace orrery::experiment {

namespace {

// A sum of products. Each operand is a number or a varied path.
using CostFormula = std::vector<std::vector<std::string>>;

CostFormula cost_formula(std::string_view text) {
  CostFormula sum;
  for (const std::string_view product : split_unquoted(text, "+")) {
    sum.emplace_back();
    for (const std::string_view operand : split_unquoted(product, "*"))
      sum.back().push_back(fmt::format("{}", fmt::join(words(operand), " ")));
  }
  return sum;
}

std::vector<std::string> varied_values(const std::vector<Factor>& factors, const std::string& path) {
  std::vector<std::string> values;
  for (const Factor& factor : factors)
    if (const auto found = std::ranges::find(factor.paths, path); found != factor.paths.end())
      for (const auto& row : factor.rows) values.push_back(row[found - factor.paths.begin()]);
  return values;
}

// The operand's value at each level. All values of a path are checked, so that a search cannot fail later.
tl::expected<std::vector<BaseValue>, std::string> operand_values(const std::string& operand,
                                                                 const Experiment& experiment,
                                                                 const std::vector<Factor>& factors) {
  if (const auto number = read_number(operand)) return std::vector(experiment.levels.size(), BaseValue{*number, {}});
  const std::vector<std::string>& paths = experiment.paths;
  const auto path = std::ranges::find(paths, operand);
  if (path == paths.end())
    return tl::unexpected(
        fmt::format("{} is not varied; expected {}", in_quotes(operand), one_of({paths.begin(), paths.end()})));
  for (const std::string& value : varied_values(factors, operand))
    if (!base_value(value, *path)) return tl::unexpected(fmt::format("the value {} is not a number", in_quotes(value)));
  std::vector<BaseValue> values;
  values.reserve(experiment.levels.size());
  for (const Level& level : experiment.levels)
    values.push_back(base_value(level.values[path - paths.begin()], *path).value_or(BaseValue()));
  return values;
}

tl::expected<void, std::string> resolve_cost(Objective& objective, const Experiment& experiment,
                                             const std::vector<Factor>& factors) {
  objective.costs.assign(experiment.levels.size(), 0);
  for (const std::vector<std::string>& operands : cost_formula(objective.text)) {
    std::vector<double> products(experiment.levels.size(), 1);
    for (const std::string& operand : operands) {
      const auto values = operand_values(operand, experiment, factors);
      if (!values) return tl::unexpected(values.error());
      if (operand == objective.text) objective.unit = unit_from(values->front().unit);
      for (std::size_t level = 0; level < products.size(); ++level) products[level] *= (*values)[level].number;
    }
    for (std::size_t level = 0; level < products.size(); ++level) objective.costs[level] += products[level];
  }
  if (std::ranges::all_of(objective.costs, [](double cost) { return std::isfinite(cost); })) return {};
  return tl::unexpected<std::string>("its value is too large");
}

// Makes bounds of different units comparable. A success rate of 98% misses 99% by as much as 2 s miss 1 s.
double excess_scale(MetricUnit unit, double bound) {
  const double scale = unit == MetricUnit::percent ? std::min(bound, 1 - bound) : std::fabs(bound);
  return scale > 0 ? scale : 1;
}

}  // namespace

tl::expected<void, std::string> check_objectives(const Question& question, const std::vector<Factor>& factors) {
  if (question.objectives.empty()) {
    if (question.budget) return tl::unexpected<std::string>("a budget needs an objective; add minimise or maximise");
    return {};
  }
  if (question.objectives.size() > kMaxObjectives)
    return tl::unexpected<std::string>("there can be at most two objectives; turn the others into a target");
  if (factors.empty())
    return tl::unexpected<std::string>(
        "an objective needs settings to choose from, such as --vary system.server.count=3,5,7");
  if (!question.find.empty()) return tl::unexpected<std::string>("find cannot be combined with minimise or maximise");
  if (!question.baseline.empty() || !question.published.empty())
    return tl::unexpected<std::string>(
        "an objective chooses the levels, so it takes no baseline and no published values");
  return {};
}

// A measure can contain a dot too, but then it has several words.
bool is_cost(const std::string& text, const std::vector<std::string>& paths) {
  const std::string first = cost_formula(text.substr(0, find_unquoted(text, " as "))).front().front();
  return std::ranges::count(paths, first) > 0 || read_number(first) ||
         (first.find('.') != std::string::npos && first.find(' ') == std::string::npos);
}

tuning::Space space_of(const std::vector<Factor>& factors) {
  tuning::Space space;
  for (const Factor& factor : factors) {
    // A word such as `none` at one end does not disturb the order of the numbers.
    std::vector<std::string> values = varied_values(factors, factor.paths.front());
    std::erase_if(values, [](const std::string& value) { return !numeric_values({value}); });
    const auto numeric = numeric_values(values, factor.paths.front());
    space.push_back({factor.rows.size(), numeric && values.size() + 1 >= factor.rows.size() &&
                                             (std::ranges::is_sorted(numeric->numbers) ||
                                              std::ranges::is_sorted(numeric->numbers, std::greater()))});
  }
  return space;
}

tl::expected<void, std::string> add_objectives(Experiment& experiment, const Question& question,
                                               std::vector<AskedMeasure>& asked) {
  for (const ObjectiveText& one : question.objectives) {
    const auto read = read_measure(one.text);
    if (!read) return tl::unexpected(read.error());
    if (read->text.empty() || read->every)
      return tl::unexpected(fmt::format("expected one value as an objective, such as 'p99 latency of client', found {}",
                                        in_quotes(one.text)));
    Objective& objective = experiment.tuning.objectives.emplace_back(
        Objective{read->text, read->name.empty() ? read->text : read->name, one.is_maximised});
    auto known = std::ranges::find_if(asked, [&](const AskedMeasure& measure) {
      return is_same_measure(measure.text, read->text) || measure.name == read->text;
    });
    if (known == asked.end() && is_cost(read->text, experiment.paths)) {
      // A formula is too long for a column or an axis.
      if (read->name.empty() && read->text.find_first_of("+*") != std::string::npos)
        objective.name = experiment.tuning.objectives.front().name == "cost" ? "second cost" : "cost";
      continue;
    }
    if (known == asked.end()) {
      known = asked.insert(known, *read);
      if (question.file.empty()) known->origin = one.is_maximised ? "--maximise" : "--minimise";
    }
    if (!read->name.empty()) known->name = read->name;
    objective.measure = known - asked.begin();
  }
  return {};
}

tl::expected<void, std::string> resolve_objectives(Experiment& experiment, const std::vector<Factor>& factors) {
  std::vector<Objective>& objectives = experiment.tuning.objectives;
  for (Objective& objective : objectives) {
    if (objective.measure) {
      const Measure& measure = experiment.measures[*objective.measure];
      objective.text = measure.text;
      objective.name = measure.name;
      objective.unit = measure.unit;
    } else if (const auto resolved = resolve_cost(objective, experiment, factors); !resolved) {
      return tl::unexpected(fmt::format("in the objective {}, {}", in_quotes(objective.text), resolved.error()));
    }
  }
  if (objectives.size() > 1 && objectives[0].text == objectives[1].text)
    return tl::unexpected(fmt::format("the objective {} is given twice", in_quotes(objectives[0].text)));
  return {};
}

std::vector<double> excesses_of(const Condition& condition, MetricUnit unit, double value, const FigureRange& omitted,
                                double left_out) {
  // Without an upper end, the miss is clear but finite, so that a search can still tell which level is closer.
  // If failed requests make the figure endless, a level with fewer of them is closer.
  constexpr double kExcessOfTotalFailure = 100;
  const bool is_endless = std::isinf(omitted.low);
  const double low = value + (is_endless ? 0 : omitted.low), high = value + std::max(omitted.low, omitted.high);
  std::vector<double> excesses;
  if (const auto bound = condition.at_least)
    excesses.push_back(is_endless ? -1 : (*bound - low) / excess_scale(unit, *bound));
  if (const auto bound = condition.at_most)
    excesses.push_back((std::isinf(high) ? low + *bound : high - *bound) / excess_scale(unit, *bound) +
                       (is_endless ? kExcessOfTotalFailure * left_out : 0));
  return excesses;
}

}  // namespace orrery::experiment
