#include "study/experiment/analysis/capacity.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/percent.h"
#include "run/bottleneck.h"
#include "run/bounds.h"
#include "run/metrics.h"
#include "scenario/checks/group_checks.h"
#include "study/experiment/analysis/wording/phrases.h"
#include "study/experiment/planning/factor_label.h"
#include "study/experiment/planning/levels.h"
#include "study/experiment/planning/measures.h"
#include "study/experiment/planning/values.h"

namespace orrery::experiment {

namespace {

constexpr std::string_view kFailedRequests = "failed requests";

std::string bottleneck_text(const NamedGroup& busiest) {
  return busiest.group.empty() ? "-" : fmt::format("{}, {} utilised", busiest.group, rounded_percent(busiest.mean));
}

std::string violated_names(const InvariantTally& tally) {
  std::vector<std::string_view> names;
  for (const auto& [name, runs] : tally)
    if (runs.violated > 0 && name != kNoDamage) names.push_back(name);
  return names.empty() ? "-" : fmt::to_string(fmt::join(names, ", "));
}

void locate_limit(TargetLimit& limit, const Experiment& experiment, const Summary& summary) {
  const auto attainment = [&](std::size_t level) { return attainment_of(experiment, summary, level); };
  const auto meets = [&](std::size_t level) { return attainment(level) >= Attainment::met; };
  std::vector<std::size_t> levels = limit.levels;
  limit.is_largest = experiment.find.empty() ? meets(levels.front()) : experiment.find == "largest";
  if (!limit.is_largest) std::ranges::reverse(levels);
  const auto first_below = [&](Attainment least) {
    return std::ranges::find_if(levels, [&](std::size_t level) { return attainment(level) < least; });
  };
  const auto missed = first_below(Attainment::met);
  if (missed == levels.end()) {
    limit.result = TargetLimit::Result::all_met;
  } else if (missed == levels.begin()) {
    limit.result =
        std::ranges::any_of(levels, meets) ? TargetLimit::Result::start_missed : TargetLimit::Result::none_met;
  } else {
    limit.last_met = *(missed - 1);
    limit.first_missed = *missed;
    if (const auto unsure = first_below(Attainment::surely_met); unsure != levels.begin()) limit.low = *(unsure - 1);
    if (const auto sure = first_below(Attainment::missed); sure != levels.end()) limit.high = *sure;
    if (!limit.is_largest) std::swap(limit.low, limit.high);
  }
}

std::string limit_text(const Experiment& experiment, const Summary& summary, const TargetLimit& limit) {
  const Dimension& factor = experiment.factors[limit.factor];
  const auto value = [&](std::size_t level) {
    return value_with_unit(factor, coordinate_of(experiment, level, limit.factor));
  };
  const std::string least = value(limit.levels.front()), most = value(limit.levels.back());
  if (limit.result == TargetLimit::Result::start_missed)
    return fmt::format("The {} {} misses it, but some other values meet it; see the table.", factor.name,
                       limit.is_largest ? least : most);
  if (!limit.last_met || !limit.first_missed)
    return fmt::format("{} {} that was run from {} to {} meets it.",
                       limit.result == TargetLimit::Result::all_met ? "Every" : "No", factor.name, least, most);
  std::string text =
      fmt::format("The {} {} that meets it is {}; the limit lies between {} and {} (95% interval).",
                  limit.is_largest ? "largest" : "smallest", factor.name, value(*limit.last_met),
                  limit.low ? value(*limit.low) : "below " + least, limit.high ? value(*limit.high) : "above " + most);
  if (const NamedGroup& busiest = summary.bottlenecks[*limit.first_missed]; !busiest.group.empty())
    text += fmt::format(" {} {}: at {} it is {} utilised.", busiest.group,
                        busiest.mean >= kNearlySaturated ? "saturates first" : "is the busiest resource",
                        value(*limit.first_missed), rounded_percent(busiest.mean));
  return text;
}

std::string limits_text(const Experiment& experiment, const Summary& summary) {
  constexpr std::size_t kLimitsMax = 8;
  const std::vector<TargetLimit> limits = limits_of(experiment, summary);
  if (limits.size() > kLimitsMax)
    return experiment.find.empty() ? "" : fmt::format(" limits.csv has the limits of the {} designs.", limits.size());
  std::string text;
  for (const TargetLimit& limit : limits)
    text += (limit.others.empty() ? " " : " With " + limit.others + ": ") + limit_text(experiment, summary, limit);
  return text;
}

// "a, b, c and 4 more"
std::string levels_text(const Experiment& experiment, const std::vector<std::size_t>& levels) {
  const std::size_t named = experiment.factors.size() > 2 ? 1 : 3;  // many factors make long names
  if (experiment.levels.size() == 1) return {};
  std::vector<std::string> names;
  for (std::size_t at = 0; at < std::min(named, levels.size()); ++at)
    names.push_back(experiment.levels[levels[at]].label());
  return fmt::format(" at {}{}", fmt::join(names, "; "),
                     levels.size() > named ? fmt::format(" and {} more", levels.size() - named) : "");
}

// Compares the limits of a few designs. Empty unless all were found, on the same side.
std::string compared_limits_text(const Experiment& experiment, const std::vector<TargetLimit>& limits) {
  constexpr std::size_t kCompared = 4;
  if (limits.size() < 2 || limits.size() > kCompared) return {};
  const Dimension& factor = experiment.factors[limits.front().factor];
  std::vector<std::string> parts;
  for (const TargetLimit& limit : limits) {
    if (!limit.last_met || limit.is_largest != limits.front().is_largest) return {};
    parts.push_back(value_with_unit(factor, coordinate_of(experiment, *limit.last_met, limit.factor)) + " with " +
                    limit.others);
  }
  return fmt::format("The {} {} that meets the target is {}. ", limits.front().is_largest ? "largest" : "smallest",
                     factor.name, wording::listed(parts));
}

// `met` has the best level first.
std::string met_levels_text(const Experiment& experiment, const Summary& summary, const std::vector<std::size_t>& met) {
  constexpr std::size_t kMaxLength = 200;
  const std::size_t total = experiment.levels.size();
  if (met.empty()) return fmt::format("None of the {} levels meets the target. ", total);
  const std::string count =
      fmt::format("{} of {} levels meet{} the target", met.size(), total, met.size() > 1 ? "" : "s");
  std::string names;
  for (const std::size_t level : met) names += (names.empty() ? "" : "; ") + experiment.levels[level].label();
  if (names.size() <= kMaxLength) return fmt::format("{}: {}. ", count, names);
  const Measure& measure = experiment.measures.front();
  if (factorial::better_sign(measure) == 0) return count + "; target.csv lists them. ";
  return fmt::format("{}; among them, the {} is {} with {} ({}). target.csv lists them all. ", count,
                     wording::singular_name(measure), wording::Phrases::superlative(factorial::better_sign(measure)),
                     experiment.levels[met.front()].label(),
                     wording::qualified_value_text(measure.unit, summary.figures.front()[met.front()]));
}

// Judges the mean after adding any amount from `least` to `most`.
// A run without a finite value, such as a latency without any success, misses the target.
Attainment attainment_with(const Condition& condition, const LevelFigures& figures, double least, double most) {
  if (figures.finite < figures.total() || figures.finite == 0) return Attainment::surely_missed;
  const auto judge = [&](double low, double high) {
    const auto bound = [](std::optional<double> value) {
      return value ? std::optional(exactly(*value)) : std::nullopt;
    };
    return judge_bounds({low + least, high + most}, bound(condition.at_least), bound(condition.at_most));
  };
  const auto& [mean, interval] = figures.finite_mean;
  const Verdict verdict = figures.is_constant ? judge(figures.least, figures.least) : judge(mean, mean);
  if (verdict == Verdict::undecided) return Attainment::undecided;
  const bool is_sure = figures.is_constant || (interval && judge(interval->low, interval->high) == verdict);
  if (verdict == Verdict::held) return is_sure ? Attainment::surely_met : Attainment::met;
  return is_sure ? Attainment::surely_missed : Attainment::missed;
}

// Names the levels at which the measured mean does not explain the result.
std::string unanswered_levels_text(const Experiment& experiment, const Summary& summary, const Condition& condition) {
  std::vector<std::size_t> undecided, missed, failing;
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    const LevelFigures& figures = summary.figures[condition.measure][level];
    const Attainment attainment = attainment_of_condition(condition, summary, level);
    if (attainment == Attainment::undecided) undecided.push_back(level);
    if (attainment <= Attainment::missed && attainment_with(condition, figures, 0, 0) >= Attainment::met)
      (omitted_requests(condition, figures) == kFailedRequests ? failing : missed).push_back(level);
  }
  const std::string& name = experiment.measures[condition.measure].name;
  std::string text;
  if (!failing.empty())
    text += fmt::format(" Failed requests count as too slow, and break the bound on {}{}.", name,
                        levels_text(experiment, failing));
  if (!missed.empty())
    text += fmt::format(" Unanswered requests break the bound on {}{}.", name, levels_text(experiment, missed));
  if (!undecided.empty())
    text += fmt::format(" Unanswered requests leave the bound on {} undecided{}.", name,
                        levels_text(experiment, undecided));
  return text;
}

// Names the levels that do not meet a condition on invariants, grouped by the reason.
std::string invariant_levels_text(const Experiment& experiment, const Summary& summary, const Condition& condition) {
  constexpr std::size_t kReasonsMax = 3;
  std::vector<std::pair<std::string, std::vector<std::size_t>>> reasons;
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    if (attainment_of_condition(condition, summary, level) >= Attainment::met) continue;
    const std::string reason = invariants_result_text(condition, summary, level);
    auto same = std::ranges::find_if(reasons, [&](const auto& one) { return one.first == reason; });
    if (same == reasons.end()) same = reasons.insert(same, {reason, {}});
    same->second.push_back(level);
  }
  std::vector<std::string> parts;
  for (const auto& [reason, levels] : std::span(reasons).first(std::min(reasons.size(), kReasonsMax)))
    parts.push_back(reason + levels_text(experiment, levels));
  if (reasons.size() > kReasonsMax) parts.emplace_back("conditions.csv has the other levels");
  return parts.empty() ? "" : fmt::format(" Invariants: {}.", fmt::join(parts, "; "));
}

std::string damaged_levels_text(const Experiment& experiment, const Summary& summary) {
  std::vector<std::size_t> levels;
  LevelDamage all;
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    if (summary.damage[level].runs > 0) levels.push_back(level);
    all.names.insert(summary.damage[level].names.begin(), summary.damage[level].names.end());
  }
  if (levels.empty()) return {};
  return fmt::format(" Unaccepted damage misses any target{}: {}.", levels_text(experiment, levels), all.text());
}

}  // namespace

FigureRange omitted_range(const Condition& condition, const LevelFigures& figures) {
  const double low = condition.counts_failures ? figures.failures_low : figures.unanswered_low;
  return {low, std::max(low, condition.counts_failures ? figures.failures_high : figures.unanswered_high)};
}

std::string_view omitted_requests(const Condition& condition, const LevelFigures& figures) {
  const FigureRange range = omitted_range(condition, figures);
  if (condition.is_of_invariants() || (range.low == 0 && range.high == 0)) return {};
  return range.low > figures.unanswered_low ? kFailedRequests : "unanswered requests";
}

Attainment attainment_of_condition(const Condition& condition, const Summary& summary, std::size_t level) {
  const LevelFigures& figures = summary.figures[condition.measure][level];
  const FigureRange omitted = omitted_range(condition, figures);
  if (!condition.is_of_invariants()) return attainment_with(condition, figures, omitted.low, omitted.high);
  // One violation proves the miss, so this result is never within noise.
  const Verdict verdict = invariants_verdict(summary.invariants[level], condition.invariants);
  if (verdict == Verdict::failed || figures.aborted > 0 || figures.total() == 0) return Attainment::surely_missed;
  return verdict == Verdict::held ? Attainment::surely_met : Attainment::undecided;
}

std::string invariants_result_text(const Condition& condition, const Summary& summary, std::size_t level) {
  const LevelFigures& figures = summary.figures[condition.measure][level];
  if (figures.aborted > 0 && invariants_verdict(summary.invariants[level], condition.invariants) != Verdict::failed)
    return fmt::format("{} of {} runs were aborted", figures.aborted, figures.total());
  return invariants_reason(summary.invariants[level], condition.invariants, figures.total());
}

Attainment attainment_of(const Experiment& experiment, const Summary& summary, std::size_t level) {
  if (experiment.target.empty()) return Attainment::surely_met;
  if (summary.damage[level].runs > 0) return Attainment::surely_missed;
  Attainment worst = summary.is_partial ? Attainment::undecided : Attainment::surely_met;
  for (const Condition& condition : experiment.target)
    worst = std::min(worst, attainment_of_condition(condition, summary, level));
  return worst;
}

std::string_view attainment_text(Attainment attainment) {
  constexpr std::string_view kResults[] = {"missed", "missed\n(within noise)", "undecided", "met\n(within noise)",
                                           "met"};
  return kResults[static_cast<std::size_t>(attainment)];
}

std::vector<std::size_t> recommended_levels(const Experiment& experiment, const Summary& summary) {
  std::vector<std::size_t> levels = best_levels(experiment.measures.front(), summary.figures.front());
  if (experiment.target.empty())
    std::ranges::stable_partition(
        levels, [&](std::size_t level) { return summary.figures.front()[level].left_out < kNoticeableShare; });
  for (std::size_t level = 0; level < experiment.levels.size(); ++level)
    if (summary.figures.front()[level].runs == 0) levels.push_back(level);
  std::ranges::stable_partition(
      levels, [&](std::size_t level) { return attainment_of(experiment, summary, level) >= Attainment::met; });
  return levels;
}

std::vector<TargetLimit> limits_of(const Experiment& experiment, const Summary& summary) {
  std::vector<TargetLimit> limits;
  for (std::size_t factor = experiment.searched; factor < experiment.factors.size() && limits.empty(); ++factor) {
    const auto numeric = numeric_values(experiment.factors[factor].values, experiment.factors[factor].path);
    if (!numeric || numeric->numbers.size() < 2) continue;
    std::map<std::string, std::size_t> positions;
    for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
      std::string others;
      for (std::size_t other = 0; other < experiment.factors.size(); ++other)
        if (const Dimension& one = experiment.factors[other]; other != factor)
          others += fmt::format("{}{} {}", others.empty() ? "" : ", ", one.name,
                                one.values[coordinate_of(experiment, level, other)]);
      if (positions.try_emplace(others, limits.size()).second) limits.push_back({factor, others});
      limits[positions[others]].levels.push_back(level);
    }
    for (TargetLimit& limit : limits) {
      std::ranges::sort(limit.levels, {},
                        [&](std::size_t level) { return numeric->numbers[coordinate_of(experiment, level, factor)]; });
      locate_limit(limit, experiment, summary);
    }
  }
  return limits;
}

std::string condition_text(const Experiment& experiment, const Condition& condition) {
  if (condition.is_of_invariants())
    return condition.invariants == kAllInvariants ? "all invariants hold" : condition.invariants + " holds";
  const Measure& measure = experiment.measures[condition.measure];
  const std::string_view covered = omits_failures(measure) && !condition.counts_failures ? " for successes" : "";
  if (condition.at_least && condition.at_least == condition.at_most)
    return fmt::format("{} exactly {}{}", measure.name, mean_text(measure.unit, *condition.at_least), covered);
  std::vector<std::string> bounds;
  if (condition.at_least) bounds.push_back("at least " + mean_text(measure.unit, *condition.at_least));
  if (condition.at_most) bounds.push_back("at most " + mean_text(measure.unit, *condition.at_most));
  return fmt::format("{} {}{}", measure.name, fmt::join(bounds, " and "), covered);
}

std::string target_text(const Experiment& experiment, const Summary& summary) {
  if (experiment.target.empty()) return {};
  std::vector<std::string> conditions;
  conditions.reserve(experiment.target.size());
  for (const Condition& condition : experiment.target) conditions.push_back(condition_text(experiment, condition));
  if (summary.is_partial)
    return fmt::format("Target: {}. The batch has not finished, so no level is known to meet it.{}",
                       fmt::join(conditions, ", and "), damaged_levels_text(experiment, summary));
  std::vector<std::size_t> met;
  for (const std::size_t level : recommended_levels(experiment, summary))
    if (attainment_of(experiment, summary, level) >= Attainment::met) met.push_back(level);
  std::string answer = limits_text(experiment, summary);
  std::string lead = compared_limits_text(experiment, limits_of(experiment, summary));
  if (experiment.find.empty() && experiment.levels.size() > 1)
    lead += met_levels_text(experiment, summary, met);
  else if (answer.empty())
    answer = met.empty() ? " It is not met." : fmt::format(" It is met{}.", levels_text(experiment, met));
  answer += damaged_levels_text(experiment, summary);
  for (const Condition& one : experiment.target)
    answer += (one.is_of_invariants() ? invariant_levels_text : unanswered_levels_text)(experiment, summary, one);
  return fmt::format("{}Target: {}.{}", lead, fmt::join(conditions, ", and "), answer);
}

TextTable limit_table(const Experiment& experiment, const Summary& summary) {
  if (experiment.target.empty() || summary.is_partial) return {};
  const std::vector<TargetLimit> limits = limits_of(experiment, summary);
  if (limits.size() < 2) return {};
  const std::size_t factor = limits.front().factor;
  const auto value = [&](std::size_t level) {
    return value_with_unit(experiment.factors[factor], coordinate_of(experiment, level, factor));
  };
  TextTable table{
      {"",
       fmt::format("{} {}", experiment.find.empty() ? "limit of" : experiment.find, experiment.factors[factor].name),
       "95% interval", "busiest resource"}};
  for (const TargetLimit& limit : limits) {
    if (!limit.last_met || !limit.first_missed) {
      table.push_back({limit.others, std::string(limit_result_text(limit.result)), "-", "-"});
      continue;
    }
    table.push_back({limit.others, value(*limit.last_met),
                     fmt::format("{} to {}", limit.low ? value(*limit.low) : "below " + value(limit.levels.front()),
                                 limit.high ? value(*limit.high) : "above " + value(limit.levels.back())),
                     bottleneck_text(summary.bottlenecks[*limit.first_missed])});
  }
  return table;
}

std::string_view limit_result_text(TargetLimit::Result result) {
  constexpr std::string_view kResults[] = {"found", "all met", "none met", "start missed"};
  return kResults[static_cast<std::size_t>(result)];
}

TextTable target_table(const Experiment& experiment, const Summary& summary) {
  if (experiment.target.empty()) return {};
  TextTable table{{"", "target", "busiest resource", "growing queue"}};
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    const NamedGroup& queue = summary.growing_queues[level];
    table.push_back(
        {experiment.levels[level].label(), std::string(attainment_text(attainment_of(experiment, summary, level))),
         bottleneck_text(summary.bottlenecks[level]),
         queue.runs == 0 ? "-"
                         : fmt::format("{} in {} of {} runs", queue.group, queue.runs, experiment.seeds.count())});
  }
  if (std::ranges::none_of(experiment.target, &Condition::is_of_invariants)) {
    if (std::ranges::none_of(summary.damage, &LevelDamage::runs)) return table;
    table.front().emplace_back("unaccepted damage");
    for (std::size_t level = 0; level < experiment.levels.size(); ++level)
      table[level + 1].push_back(summary.damage[level].runs > 0 ? summary.damage[level].text() : "-");
    return table;
  }
  table.front().emplace_back("violated invariants");
  for (std::size_t level = 0; level < experiment.levels.size(); ++level)
    table[level + 1].push_back(violated_names(summary.invariants[level]));
  return table;
}

// In a few runs, a queue can seem to grow by chance.
std::string caveats_text(const Experiment& experiment, const Summary& summary) {
  std::map<std::string, std::vector<std::size_t>> levels;
  for (std::size_t level = 0; level < summary.growing_queues.size(); ++level)
    if (const NamedGroup& queue = summary.growing_queues[level]; 4 * queue.runs >= experiment.seeds.count())
      levels[queue.group].push_back(level);
  for (auto& [group, where] : levels)
    std::ranges::stable_sort(where, std::greater(),
                             [&](std::size_t level) { return summary.growing_queues[level].mean; });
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
  const std::vector<LevelFigures>& levels = summary.figures[measure];
  const auto worst = std::ranges::max_element(levels, {}, &LevelFigures::left_out);
  const auto others =
      std::ranges::count_if(levels, [](const LevelFigures& level) { return level.left_out >= kNoticeableShare; }) - 1;
  if (others < 0) return {};
  return fmt::format("It leaves out the requests that failed, {} of all{}{}.", rounded_percent(worst->left_out),
                     levels_text(experiment, {static_cast<std::size_t>(worst - levels.begin())}),
                     others > 0 ? fmt::format(" (the worst of {} such levels)", others + 1) : "");
}

}  // namespace orrery::experiment
