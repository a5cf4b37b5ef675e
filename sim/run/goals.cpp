#include "run/goals.h"

#include <algorithm>

#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/outline.h"
#include "scenario/expectations/read_expectations.h"
#include "scenario/loader.h"

namespace orrery {

namespace {

// nullptr unless the expectation bounds a metric that has a good direction, by fixed values.
const Metric* directed_metric(const Expectation& expectation) {
  if (expectation.kind != ExpectationKind::metric || !expectation.than.empty()) return nullptr;
  const Metric* metric = find_metric(expectation.subject);
  return metric != nullptr && caption_of(*metric).better != Better::neither ? metric : nullptr;
}

bool excludes_best_value(const Expectation& expectation, const Metric& metric) {
  const bool is_higher_better = caption_of(metric).better == Better::higher;
  const std::optional<std::string> limit = expectation.is     ? expectation.is
                                           : is_higher_better ? expectation.at_most
                                                              : expectation.at_least;
  if (!limit) return false;
  const double value = read_metric_bound(metric.unit, *limit).value_or(0);
  return is_higher_better ? metric.unit != MetricUnit::percent || value < 1 : value > 0;
}

// Nothing unless it is a goal for the success rate of the whole run.
std::optional<double> least_success(const Expectation& one) {
  if (one.subject != "success_rate" || one.during || one.after || !one.than.empty() || !is_goal(one) ||
      (one.of && !one.of->role.empty()))
    return std::nullopt;
  return read_metric_bound(MetricUnit::percent, one.at_least.value_or("100%")).value_or(1);
}

// The highest success rate that a goal for the whole run asks of the client; 100% if there is no such goal.
double required_success(const std::vector<Expectation>& expectations, const Group& client) {
  std::optional<double> highest;
  for (const Expectation& one : expectations)
    if (!one.of || one.of->group == client.name) highest = std::max(highest, least_success(one));
  return highest.value_or(1);
}

std::vector<Expectation> expectations_of_all_variants(const Scenario& scenario) {
  std::vector<Expectation> all = scenario.expectations;
  for (const Variant& variant : scenario.variants) {
    if (variant.id == scenario.variant) continue;
    if (const auto other = load_scenario_text(scenario_text_as(scenario.source, scenario.path), {variant.id, {}}))
      all.insert(all.end(), other->expectations.begin(), other->expectations.end());
  }
  return all;
}

}  // namespace

bool demonstrates_harm(const Expectation& expectation) {
  if (expectation.goal.value_or(false)) return false;
  if (expectation.kind == ExpectationKind::invariants) return expectation.is == kViolated;
  const Metric* metric = directed_metric(expectation);
  return metric != nullptr && excludes_best_value(expectation, *metric);
}

bool is_goal(const Expectation& expectation) {
  const bool has_direction = expectation.kind == ExpectationKind::invariants || directed_metric(expectation) != nullptr;
  return expectation.goal.value_or(has_direction && !demonstrates_harm(expectation));
}

double accepted_failures(const Scenario& scenario) {
  const std::vector<Expectation> expectations = expectations_of_all_variants(scenario);
  std::optional<double> strictest;
  for (const Group& group : scenario.groups)
    if (group.kind->has_operations) strictest = std::max(strictest.value_or(0), required_success(expectations, group));
  return 1 - strictest.value_or(1);
}

bool describes_only_original(const Expectation& expectation) {
  return !is_goal(expectation) || (!expectation.variant.empty() && !expectation.goal);
}

std::vector<int> common_success_goals(const std::vector<Expectation>& expectations) {
  std::vector<int> lines;
  for (auto one = expectations.begin(); one != expectations.end(); ++one) {
    const std::optional<double> least = least_success(*one);
    const auto prevails = [&](const Expectation& other) {
      return other.of == one->of &&
             (least_success(other) > least || (least_success(other) == least && other.line < one->line));
    };
    if (least && *least < 1 && describes_only_original(*one) && std::ranges::none_of(expectations, prevails))
      lines.push_back(one->line);
  }
  return lines;
}

bool is_changed(const Scenario& scenario) {
  if (!scenario.overrides.empty() || (!scenario.result.texts.empty() && !has_words(scenario.result))) return true;
  if (scenario.name == scenario.path) return false;
  const auto stored = read_scenario_text(scenario.name);
  return stored && stored->text != scenario.source;
}

}  // namespace orrery
