// The sentences that state the result of a batch.
#include <algorithm>
#include <cmath>
#include <numeric>
#include <span>
#include <tuple>

#include <fmt/format.h>

#include "study/experiment/analysis/capacity.h"
#include "study/experiment/analysis/summary.h"
#include "study/experiment/analysis/wording/sentences.h"

namespace orrery::experiment {

namespace {

using ComparisonResult = LevelComparison::Result;
using wording::singular_name;

std::string relative_change(double difference, double reference) {
  if (reference <= 0) return {};
  const double share = std::fabs(difference) / reference;
  if (share >= 9) return fmt::format("{:.0f} times as much", 1 + share);
  const double percent = 100 * share;
  const bool needs_decimals = percent < 9.5 || (percent > 99 && percent < 100);
  return fmt::format("a relative change of {}{}", difference < 0 ? "-" : "+",
                     needs_decimals ? mean_text(MetricUnit::percent, share) : fmt::format("{:.0f}%", percent));
}

std::string followed_by(const std::string& first, const std::string& second) {
  return first + (first.empty() || second.empty() ? "" : " ") + second;
}

class Conclusion {
 public:
  Conclusion(const Experiment& experiment, const Summary& summary, std::size_t measure)
      : experiment_(experiment), levels_(summary.figures[measure]), measure_(experiment.measures[measure]) {
    if (measure < summary.effects.size()) study_ = wording::study_sentences({experiment, summary, measure});
    for (std::size_t level = 0; level < levels_.size(); ++level)
      for (const LevelComparison& comparison : levels_[level].comparisons) pairs_.push_back({level, &comparison});
  }

  MeasureConclusion parts() {
    if (count_levels([](const LevelFigures& level) { return level.runs > 0; }) == 0) {
      say(fmt::format("No run gave a value for the {}.", singular_name(measure_)));
      add_counts("Aborted", &LevelFigures::aborted);
      return {text_};
    }
    if (!study_.empty())
      for (const std::string& sentence : study_) say(sentence);
    else if (levels_.size() == 1)
      describe_only_level();
    else if (std::ranges::none_of(pairs_, [](const Pair& pair) { return pair.comparison->matters(); }))
      describe_no_difference();
    else if (levels_.size() == 2)
      describe_difference(pairs_.front());
    else
      describe_many_levels();
    describe_constant_levels();
    const std::string details = text_.substr(std::min(text_.size(), headline_.size() + 1));
    text_.clear();
    add_counts("Never (the awaited event did not occur)", &LevelFigures::never);
    add_counts("No value", &LevelFigures::missing);
    add_counts("Aborted", &LevelFigures::aborted);
    if (count_levels([](const LevelFigures& level) { return level.finite > 0 && level.finite < level.total(); }) > 0)
      say("Means leave those runs out.");
    name_left_out_seeds();
    return {headline_, details, text_};
  }

 private:
  struct Pair {
    std::size_t level;
    const LevelComparison* comparison;
  };
  static constexpr std::size_t kListed = 4;  // levels that one sentence names

  void say(const std::string& sentence) {
    if (headline_.empty()) headline_ = sentence;
    text_ = followed_by(text_, sentence);
  }
  std::string name(std::size_t level) const { return experiment_.levels[level].label(); }
  std::string phrase(std::size_t level) const { return wording::level_phrase(experiment_, level); }
  template <class Test>
  std::size_t count_levels(const Test& test) const {
    return static_cast<std::size_t>(std::ranges::count_if(levels_, test));
  }
  std::size_t count_pairs(ComparisonResult result) const {
    return static_cast<std::size_t>(std::ranges::count_if(
        pairs_, [&](Pair pair) { return pair.comparison->result == result && !is_negligible(pair); }));
  }
  static bool is_negligible(Pair pair) { return pair.comparison->differs() && pair.comparison->is_small; }
  std::string_view direction(bool is_greater) const {
    if (measure_.unit == MetricUnit::duration) return is_greater ? "longer" : "shorter";
    return is_greater ? "higher" : "lower";
  }
  std::string value_of(std::size_t level) const { return wording::level_value_text(measure_.unit, levels_[level]); }
  // Whether the difference covers fewer seeds than one of the means.
  bool omits_seeds(std::size_t level, const LevelComparison& comparison) const {
    return comparison.finite_seeds < std::max(levels_[level].finite, levels_[comparison.other].finite);
  }
  std::string interval_of(std::size_t level, const LevelComparison& comparison, const Estimate& difference) const {
    return fmt::format("{}95% interval: {}{}", comparison.confidence > kConfidence + 1e-9 ? "corrected " : "",
                       interval_text(measure_.unit, difference, true),
                       comparison.finite_seeds < comparison.seeds || omits_seeds(level, comparison)
                           ? fmt::format(", from the {} seeds with a finite value at both", comparison.finite_seeds)
                           : "");
  }

  void describe_only_level() {
    const LevelFigures& level = levels_.front();
    const std::string mean = estimate_text(measure_.unit, level.finite_mean);
    if (level.finite == 0)
      say(fmt::format("The {} has no finite value in any run.", singular_name(measure_)));
    else if (level.finite == 1)
      say(fmt::format("The {} is {} in one run, which is too few for an interval.", singular_name(measure_), mean));
    else if (level.is_constant)
      say(fmt::format("The {} is {}.", singular_name(measure_), mean));
    else
      say(fmt::format("The {} is {} on average (95% interval: {}).", singular_name(measure_), mean,
                      interval_text(measure_.unit, level.finite_mean)));
  }

  std::string all_levels() const {
    if (levels_.size() == 2) return fmt::format("{} and {}", phrase(0), name(1));
    if (experiment_.factors.size() != 1 || phrase(0) == name(0)) return fmt::format("the {} levels", levels_.size());
    return fmt::format("the {} values of {}", levels_.size(), wording::factor_name(experiment_.factors.front()));
  }

  void describe_negligible_difference() {
    double largest = 0;
    for (const Pair& pair : pairs_)
      largest = std::max(largest, std::fabs(pair.comparison->difference.value_or(Estimate()).value));
    say(fmt::format("The {} is practically the same for {}: about {}.", singular_name(measure_), all_levels(),
                    mean_text(measure_.unit, levels_[experiment_.baseline].finite_mean.value)));
    say(fmt::format("The {}difference, {}, is negligible.", levels_.size() > 2 ? "largest " : "",
                    NumberFormat(measure_.unit, {largest, std::nullopt}).distance(largest)));
  }

  void describe_no_difference() {
    const std::string levels = all_levels();
    std::size_t seeds = 0;
    for (const Pair& pair : pairs_) seeds = std::max(seeds, pair.comparison->seeds);
    const std::string basis = fmt::format("{} seed{}", seeds, seeds == 1 ? "" : "s");
    if (count_pairs(ComparisonResult::identical) == pairs_.size())
      return say(fmt::format("The {} is identical for {} at each of {}.", singular_name(measure_), levels, basis));
    const bool has_negligible = std::ranges::any_of(pairs_, is_negligible);
    if (has_negligible && std::ranges::all_of(pairs_, [](Pair pair) { return pair.comparison->is_small; }))
      return describe_negligible_difference();
    if (count_pairs(ComparisonResult::too_few_runs) > 0)
      say(fmt::format("Too few runs to tell whether the {} differs between {} ({}); add seeds.",
                      singular_name(measure_), levels, basis));
    else
      say(fmt::format("No {}difference in the {} was detected between {} ({}).", has_negligible ? "practical " : "",
                      singular_name(measure_), levels, basis));
    if (levels_.size() > 2) describe_range();
    describe_remaining_doubt();
    describe_coverage();
  }

  // How large a difference the data still allow.
  void describe_remaining_doubt() {
    double bound = 0;
    for (const Pair& pair : pairs_) {
      const std::optional<Estimate>& difference = pair.comparison->difference;
      if (!difference || !difference->interval || is_same_value(difference->interval->low, difference->interval->high))
        continue;
      bound = std::max({bound, -difference->interval->low, difference->interval->high});
      if (levels_.size() == 2)
        return say(fmt::format("The estimated difference is {} ({}).",
                               NumberFormat(measure_.unit, *difference).difference(difference->value),
                               interval_of(pair.level, *pair.comparison, *difference)));
    }
    if (bound > 0)
      say(fmt::format("The intervals allow differences of up to {}.",
                      NumberFormat(measure_.unit, {bound, std::nullopt}).distance(bound)));
    else if (levels_.size() == 2)
      say(fmt::format("Observed: {} with {}, {} with {}.", value_of(0), name(0), value_of(1), name(1)));
  }

  // The better level comes first.
  void describe_difference(const Pair& pair) {
    if (pair.comparison->difference.value_or(Estimate()).value * factorial::better_sign(measure_) >= 0)
      return describe_against(pair.level, *pair.comparison);
    describe_against(pair.comparison->other, pair.comparison->reversed(pair.level));
  }

  void describe_against(std::size_t level, const LevelComparison& comparison) {
    const std::size_t other = comparison.other;
    const auto frequency = [&](std::string_view what, std::size_t LevelFigures::* count) {
      const bool is_more = share(levels_[level], count) > share(levels_[other], count);
      say(fmt::format("Runs in which the {} {} are significantly more frequent with {} than with {}.",
                      singular_name(measure_), what, phrase(is_more ? level : other), name(is_more ? other : level)));
    };
    if (comparison.never_differs) frequency("is \"never\"", &LevelFigures::never);
    if (comparison.missing_differs) frequency("has no value", &LevelFigures::missing);
    if (!comparison.difference || !(comparison.mean_differs || comparison.result == ComparisonResult::constant)) {
      for (const std::size_t one : {std::min(level, other), std::max(level, other)})
        if (levels_[one].finite > 0)
          say(fmt::format("With {} it is {} on average.", name(one),
                          estimate_text(measure_.unit, levels_[one].finite_mean)));
      return;
    }
    const Estimate& difference = *comparison.difference;
    const NumberFormat format(measure_.unit, difference);
    std::string details;
    if (format.has_interval()) details += fmt::format(" ({})", interval_of(level, comparison, difference));
    if (!format.has_interval() && comparison.result != ComparisonResult::constant)
      details += fmt::format(" (the same difference at all {} seeds)", comparison.finite_seeds);
    if (const std::string change = relative_change(difference.value, comparison.other_mean); !change.empty())
      details += ", " + change;
    if (omits_seeds(level, comparison))
      details += fmt::format("; at those seeds it is {} against {}",
                             mean_text(measure_.unit, comparison.other_mean + difference.value),
                             mean_text(measure_.unit, comparison.other_mean));
    say(fmt::format("The {} is {} {} with {} than with {}{}.", singular_name(measure_),
                    format.distance(difference.value), direction(difference.value > 0), phrase(level), name(other),
                    details));
  }

  void describe_many_levels() {
    const std::vector<std::size_t> ranked = ranked_levels(levels_);
    const auto is_extreme = [&](const Pair& pair) {
      return pair.comparison->matters() &&
             std::minmax(pair.level, pair.comparison->other) == std::minmax(ranked.front(), ranked.back());
    };
    // Without a difference between the extremes, their order could be chance.
    const bool extremes_differ = std::ranges::any_of(pairs_, is_extreme);
    const auto extreme = [&](int sign) {
      const std::size_t level = sign > 0 ? ranked.back() : ranked.front();
      return fmt::format("{} with {} ({})", wording::Phrases::superlative(sign), phrase(level), value_of(level));
    };
    const int first = factorial::better_sign(measure_) > 0 ? 1 : -1;
    if (extremes_differ)
      say(fmt::format("The {} is {} and {}.", singular_name(measure_), extreme(first), extreme(-first)));
    else
      describe_difference(*std::ranges::max_element(pairs_, {}, [](const Pair& pair) {
        const LevelComparison& one = *pair.comparison;
        return std::tuple(one.matters(), one.never_differs, std::fabs(one.difference.value_or(Estimate()).value));
      }));
    if (!extremes_differ) describe_range();
    std::vector<std::string> counts;
    for (const auto& [result, words] : {std::pair{ComparisonResult::significant, "significant difference"},
                                        {ComparisonResult::constant, "constant difference"},
                                        {ComparisonResult::identical, "identical values"},
                                        {ComparisonResult::not_detected, "no difference detected"},
                                        {ComparisonResult::too_few_runs, "too few runs"}})
      if (count_pairs(result) > 0) counts.push_back(fmt::format("{} in {}", words, count_pairs(result)));
    if (const auto negligible = std::ranges::count_if(pairs_, is_negligible); negligible > 0)
      counts.push_back(fmt::format("negligible difference in {}", negligible));
    say(fmt::format("Of {} pairs of levels: {}.", pairs_.size(), fmt::join(counts, ", ")));
    describe_coverage();
  }

  void describe_range() {
    const std::vector<std::size_t> ranked = ranked_levels(levels_);
    if (ranked.size() > 1)
      say(fmt::format("The observed means range from {} ({}) to {} ({}).", value_of(ranked.front()),
                      name(ranked.front()), value_of(ranked.back()), name(ranked.back())));
  }

  void describe_coverage() {
    if (levels_.size() > kMaxLevelsForAllPairs)
      say(
          fmt::format("With more than {} levels, each is compared only with the baseline, the lowest, the highest and "
                      "its neighbours in rank.",
                      kMaxLevelsForAllPairs));
  }

  static double share(const LevelFigures& level, std::size_t LevelFigures::* count) {
    return static_cast<double>(level.*count) / static_cast<double>(std::max<std::size_t>(level.total(), 1));
  }

  void add_counts(std::string_view what, std::size_t LevelFigures::* count) {
    const std::size_t affected = count_levels([&](const LevelFigures& level) { return level.*count > 0; });
    if (affected == 0) return;
    std::vector<std::string> parts;
    std::size_t sum = 0, total = 0;
    for (std::size_t i = 0; i < levels_.size(); ++i) {
      sum += levels_[i].*count;
      total += levels_[i].total();
      if (affected <= kListed && (levels_[i].*count > 0 || levels_.size() == 2))
        parts.push_back(fmt::format("{} of {} runs{}", levels_[i].*count, levels_[i].total(),
                                    levels_.size() == 1 ? "" : " with " + name(i)));
    }
    const auto worst =
        std::ranges::max_element(levels_, {}, [&](const LevelFigures& one) { return share(one, count); });
    if (parts.empty())
      parts.push_back(fmt::format("{} of {} runs, at {} levels; the most are {} of {} with {}", sum, total, affected,
                                  (*worst).*count, worst->total(),
                                  name(static_cast<std::size_t>(worst - levels_.begin()))));
    say(fmt::format("{}: {}.", what, fmt::join(parts, "; ")));
  }

  // Of each level, the shorter list.
  void name_left_out_seeds() {
    constexpr std::size_t kSeedsListed = 8;
    const auto is_incomplete = [](const LevelFigures& level) { return level.finite > 0 && !level.other_seeds.empty(); };
    if (count_levels(is_incomplete) == 0) return;
    std::vector<std::string> parts;
    bool is_abridged = count_levels(is_incomplete) > 2;
    for (std::size_t i = 0; i < levels_.size() && parts.size() < 2; ++i) {
      if (!is_incomplete(levels_[i])) continue;
      const bool keeps_fewer = levels_[i].finite_seeds.size() < levels_[i].other_seeds.size();
      std::vector<std::string> seeds;
      for (const std::uint64_t seed : keeps_fewer ? levels_[i].finite_seeds : levels_[i].other_seeds)
        seeds.push_back(std::to_string(seed));
      is_abridged = is_abridged || seeds.size() > kSeedsListed;
      parts.push_back(fmt::format("{}{}{}{}", keeps_fewer ? "all but " : "", seeds.size() > 1 ? "seeds " : "seed ",
                                  wording::listed(seeds, kSeedsListed), levels_.size() > 1 ? " with " + name(i) : ""));
    }
    say(fmt::format("Left out: {}{}.", fmt::join(parts, "; "), is_abridged ? "; runs.csv has the rest" : ""));
  }

  void describe_constant_levels() {
    std::vector<std::string> names;
    for (std::size_t i = 0; i < levels_.size(); ++i)
      if (levels_[i].is_constant) names.push_back(name(i));
    if (names.empty()) return;
    const bool is_all = names.size() == levels_.size();
    const std::string where = is_all                    ? (levels_.size() == 1 ? "" : " at each level")
                              : names.size() <= kListed ? fmt::format(" with {}", fmt::join(names, " and with "))
                                                        : fmt::format(" at {} of the levels", names.size());
    say(fmt::format("Every seed gave the same value{}{}.", where,
                    is_all ? ", so there is no interval and no test of significance" : ""));
    if (is_all) suggest_seeded_setting();
  }

  // A choice with the word `seeded` makes a part of the model follow the seed.
  void suggest_seeded_setting() {
    const bool names_group = measure_.text.find(" of ") != std::string::npos;
    for (const Level& level : experiment_.levels)
      for (const Group& group : level.scenario.groups) {
        if (names_group && measure_.text.find(" of " + group.name) == std::string::npos) continue;
        for (const Parameter& parameter : group.values.declared())
          if (parameter.type == ParameterType::choice && std::ranges::count(choice_words(parameter), "seeded") > 0 &&
              group.values.word(parameter.path) != "seeded")
            return say(fmt::format("The {1} of {0} is fixed; --set system.{0}.{1}=seeded draws it from the seed.",
                                   group.name, parameter.path));
      }
  }

  const Experiment& experiment_;
  const std::span<const LevelFigures> levels_;
  const Measure& measure_;
  wording::Sentences study_;
  std::vector<Pair> pairs_;
  std::string headline_, text_;
};

}  // namespace

std::string MeasureConclusion::brief() const { return followed_by(headline, caveats); }
std::string MeasureConclusion::text() const { return followed_by(followed_by(headline, details), caveats); }

MeasureConclusion measure_conclusion(const Experiment& experiment, const Summary& summary, std::size_t measure) {
  MeasureConclusion conclusion = Conclusion(experiment, summary, measure).parts();
  conclusion.caveats = followed_by(conclusion.caveats, left_out_text(experiment, summary, measure));
  return conclusion;
}

std::vector<std::size_t> concluded_measures(const Experiment& experiment, const Summary& summary) {
  const auto has_effect = [&](std::size_t measure) {
    if (measure < summary.effects.size() && summary.effects[measure].largest()) return true;
    return std::ranges::any_of(summary.figures[measure], [](const LevelFigures& level) {
      return std::ranges::any_of(level.comparisons, &LevelComparison::matters);
    });
  };
  std::vector<std::size_t> measures(experiment.scalar_measures());
  std::iota(measures.begin(), measures.end(), 0);
  if (const auto lead = std::ranges::find_if(measures, has_effect); lead != measures.end())
    std::rotate(measures.begin(), lead, lead + 1);
  return measures;
}

std::string answer_text(const Experiment& experiment, const Summary& summary, std::size_t measure) {
  return measure_conclusion(experiment, summary, measure).text();
}

}  // namespace orrery::experiment
