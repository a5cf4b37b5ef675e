#include "view/claim/closing_figure.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/kit/captions.h"
#include "run/expectation_text.h"
#include "run/findings/text.h"
#include "run/goals.h"
#include "run/outline.h"
#include "run/run_file/closing.h"
#include "scenario/expectations/read_sentence.h"
#include "view/claim/measure_choice.h"

namespace orrery::scene {

namespace {

std::string overall_period(Instant from) {
  return from == Instant::start() ? "(whole run)" : fmt::format("(from {} on)", moment_text(from));
}

// "; 7 failed, 743 were late"; empty if the measured clients had no such requests.
std::string harmed_requests_clause(const Expectation& figure, const RunOutcome& outcome) {
  // The outcome has no counts for single instances or operations.
  if (figure.subject != "success_rate" || (figure.of && figure.of->text() != figure.of->group)) return {};
  double failed = 0, hung = 0, late = 0;
  for (const CostPart& part : outcome.parts) {
    if (figure.of && part.group != figure.of->group) continue;
    if (part.cost == Cost::failed) (part.key == "(unanswered)" ? hung : failed) += part.amount;
    if (part.cost == Cost::late) late += part.amount;
  }
  std::string clause;
  for (const auto& [count, verb] :
       {std::pair(failed, "failed"), {hung, "hung"}, {late, late == 1 ? "was late" : "were late"}})
    if (count > 0)
      clause += fmt::format("{} {} {}", clause.empty() ? ";" : ",", short_figure(MetricUnit::count, count), verb);
  return clause;
}

}  // namespace

picture::Ink ink_of_value(const Claim& claim, double value, Instant time) {
  using picture::Ink;
  const Caption caption = caption_of(*claim.metric);
  const bool is_success = caption.better == Better::higher && claim.metric->unit == MetricUnit::percent;
  if ((is_success && value < 0.95) || (caption.better == Better::zero && value > 0) ||
      (caption.better == Better::higher && claim.trailing && value == 0 && time > Instant::start() + *claim.trailing))
    return Ink::refusing;
  if (const auto& expected = claim.bound; expected && expected->isGoal) {
    const double limit = expected->bound.value_or(0);
    const bool is_met = caption.better == Better::higher ? is_at_least(value, limit) : is_at_most(value, limit);
    const Instant begin = std::max(Instant::start(), time - claim.trailing.value_or(Duration()));
    // Only a total or a maximum that is too high cannot be made up for in the rest of the bound's window.
    const bool is_decided = caption.better != Better::higher &&
                            (caption.aggregation == Aggregation::total || claim.figure.statistic == "max");
    if (begin >= expected->from && time <= expected->to)
      return is_met ? Ink::good : is_decided ? Ink::refusing : Ink::serving;
  }
  return is_success && value >= 0.99 ? Ink::good : Ink::serving;
}

std::string moment_text(Instant time) {
  return short_figure(MetricUnit::duration, static_cast<double>(time.nanoseconds()));
}

std::optional<ClosingFigure> told_figure(const Claim& claim, const run_file::RunFile& file, const Scenario& scenario,
                                         const RunResult& result) {
  std::vector<Expectation> figures = scenario.result.figures;
  const auto is_foreign = [&](const Expectation& one) {
    return !one.variant.empty() && one.variant != scenario.variant;
  };
  if (result.told.size() != figures.size()) std::erase_if(figures, is_foreign);
  if (result.told.size() != figures.size() || claim.is_damage || result.end < result.planned_end) return std::nullopt;
  for (std::size_t i = 0; i < figures.size(); ++i) {
    const Expectation& figure = figures[i];
    const std::optional<double> value = result.told[i].figure;
    if (is_foreign(figure) || !value || !is_same_metric(figure, claim.figure) ||
        !is_same_scope(scenario, figure, claim.figure))
      continue;
    const auto bound = [&](const InstantExpression& one) {
      return std::min(claim.end, view::instantOf(file, one).value_or(claim.end));
    };
    const Instant from = figure.during ? bound(figure.during->begin) : Instant::at(claim.figure.warm_up),
                  to = figure.during ? bound(figure.during->end) : claim.end;
    const std::string period =
        figure.during ? fmt::format("(from {} to {})", moment_text(from), moment_text(to)) : overall_period(from);
    const MetricUnit unit = claim.metric->unit;
    const bool is_accepted = figure.subject == "success_rate" && *value > 1 - accepted_failures(scenario);
    return ClosingFigure{
        *value,
        from,
        to,
        {unit == MetricUnit::percent ? spoken_figure(unit, *value) : short_figure(unit, *value),
         caption_text(*claim.metric, figure.statistic, claim.scope, value == 1.0) + " " + period,
         is_accepted ? picture::Ink::good : ink_of_value(claim, *value, claim.end), claim.metric->help, period}};
  }
  return std::nullopt;
}

ClosingFigure overall_figure(const Claim& claim, double value, Instant from, const RunOutcome& outcome) {
  const std::string period = overall_period(from);
  const std::string caption = caption_text(*claim.metric, claim.figure.statistic, claim.scope, value == 1.0);
  const picture::Ink ink =
      claim.has_failed ? picture::Ink::refusing : claim.verdict_ink.value_or(ink_of_value(claim, value, claim.end));
  return {value,
          from,
          claim.end,
          {short_figure(claim.metric->unit, value),
           fmt::format("{}{} {}", caption, harmed_requests_clause(claim.figure, outcome), period), ink,
           claim.metric->help, period}};
}

}  // namespace orrery::scene
