#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "study/experiment/analysis/wording/sentences.h"

namespace orrery::experiment::wording {

namespace {

// With one factor, its values are the levels.
class OneFactor {
 public:
  OneFactor(const Phrases& phrases, const factorial::Breakdown& breakdown)
      : say_(phrases),
        breakdown_(breakdown),
        axis_(phrases.effects.design.axes[breakdown.factor]),
        ranking_(breakdown.rankings.front()),
        better_(phrases.effects.design.better) {
    for (const std::size_t value : axis_.order)
      if (say_.levels[value].runs > 0) range_.push_back(value);
  }

  Sentences sentences() const {
    if (ranking_.size() < 2 || !say_.effects.matters(breakdown_.factor)) return {};
    const std::size_t best = ranking_.front(), worst = ranking_.back();
    if (axis_.is_numeric()) {
      if (is_turning_point(best, better_)) return {turning_point(best, better_), ties(best)};
      if (is_turning_point(worst, -better_)) return {turning_point(worst, -better_)};
      for (const int sign : {1, -1})
        if (is_trend(sign)) return {trend(sign)};
    }
    if (!say_.effects.design.has_direction) return {extremes()};
    return {winner(), ties(best)};
  }

 private:
  int direction(std::size_t anchor, std::size_t other) const {
    return anchor == other ? 0 : breakdown_.contrast(anchor, other, 0).direction();
  }
  std::string name(std::size_t value) const { return say_.value(breakdown_.factor, value); }
  std::string setting(std::size_t value) const { return say_.setting(breakdown_.factor, value); }
  double mean(std::size_t value) const { return say_.levels[value].finite_mean.value; }

  bool is_turning_point(std::size_t value, int sign) const {
    const auto at = std::ranges::find(range_, value);
    const auto is_passed = [&](std::size_t other) {
      return direction(value, other) == sign || (sign < 0 && say_.levels[other].finite == 0);
    };
    return std::any_of(range_.begin(), at, is_passed) && std::any_of(at + 1, range_.end(), is_passed);
  }

  // The ends are in this order, and no significant difference goes against it.
  bool is_trend(int sign) const {
    const bool improves = std::ranges::find(ranking_, range_.back()) < std::ranges::find(ranking_, range_.front());
    if (improves != (sign == better_) || hides_turn()) return false;
    return std::ranges::none_of(breakdown_.gaps, [&](const auto& one) {
      const bool is_later = axis_.numbers[one.first.first] > axis_.numbers[one.first.second];
      return one.second.steps.front().direction() == (is_later ? -sign : sign);
    });
  }

  // The ends leave out much of the observed range, even if that is not significant.
  bool hides_turn() const {
    constexpr double kLeastCovered = 0.75;
    return say_.levels[ranking_.back()].never == 0 &&
           std::fabs(mean(range_.back()) - mean(range_.front())) <
               kLeastCovered * std::fabs(mean(ranking_.back()) - mean(ranking_.front()));
  }

  // The test pairs the seeds that have a value at both levels, but the size must be that of the two printed means.
  factorial::Contrast of_means(std::size_t anchor, std::size_t other) const {
    factorial::Contrast contrast = breakdown_.contrast(anchor, other, 0);
    if (!contrast.has_size() || say_.levels[anchor].finite_seeds == say_.levels[other].finite_seeds) return contrast;
    const int paired_sign = contrast.sign;
    contrast.mean = mean(anchor);
    contrast.other_mean = mean(other);
    if (std::min(contrast.mean, contrast.other_mean) <= 0) contrast.scale = factorial::Scale::difference;
    const bool is_ratio = contrast.scale == factorial::Scale::ratio;
    contrast.effect = {is_ratio ? std::log(mean(anchor) / mean(other)) : mean(anchor) - mean(other), std::nullopt};
    contrast.sign = int{mean(anchor) > mean(other)} - int{mean(anchor) < mean(other)};
    contrast.is_small = are_practically_equal(mean(anchor), mean(other), say_.measure.unit == MetricUnit::percent);
    if (contrast.sign != paired_sign) contrast.p_adjusted = 1;
    return contrast;
  }

  // "44% lower than with 5ms (20 ms)"
  std::string against(std::size_t anchor, std::size_t other) const {
    const factorial::Contrast contrast = of_means(anchor, other);
    if (contrast.is_small) return (contrast.sign == 0 ? "the same as with " : "about the same as with ") + name(other);
    const bool is_complete = contrast.has_size() && say_.levels[other].never == 0;
    return fmt::format("{} than with {} ({}{})",
                       is_complete ? say_.change(contrast) : std::string(say_.comparative(better_)), name(other),
                       say_.level_value(other), is_complete && contrast.direction() == 0 ? ", within noise" : "");
  }

  std::string turning_point(std::size_t value, int sign) const {
    return fmt::format("The {} is {} inside the range, at {} ({}): {} and {}.", say_.subject(),
                       Phrases::superlative(sign), setting(value), say_.level_value(value),
                       against(value, range_.front()), against(value, range_.back()));
  }

  std::string trend(int sign) const {
    const std::size_t first = range_.front(), last = range_.back();
    const bool is_finite = say_.levels[ranking_.back()].never == 0;
    std::string size;
    if (is_finite && say_.effects.design.scale == factorial::Scale::ratio && std::min(mean(first), mean(last)) > 0)
      size = fmt::format(" by {},", say_.amount({.scale = factorial::Scale::ratio,
                                                 .mean = mean(last),
                                                 .other_mean = mean(first),
                                                 .effect = {std::log(mean(last) / mean(first)), std::nullopt},
                                                 .sign = sign}));
    return fmt::format("The {} {}{} from {} at {} to {} at {}{}.", say_.subject(), sign > 0 ? "rises" : "falls", size,
                       say_.level_value(first), setting(first), say_.level_value(last), name(last),
                       is_finite ? bend() : "");
  }

  // Names a step that has most of the change in a much smaller part of the range, or else the start of a plateau.
  std::string bend() const {
    constexpr double kMost = 0.6, kSteeper = 1.5, kNearlyAll = 0.95;
    const auto share = [&](std::size_t from, std::size_t to) {
      return (mean(to) - mean(from)) / (mean(range_.back()) - mean(range_.front()));
    };
    const auto is_steep = [&](std::size_t from, std::size_t to) {
      return share(from, to) * (axis_.numbers[range_.back()] - axis_.numbers[range_.front()]) >=
             kSteeper * (axis_.numbers[to] - axis_.numbers[from]);
    };
    for (std::size_t i = 1; i < range_.size(); ++i) {
      const std::size_t from = range_[i - 1], to = range_[i];
      if (share(from, to) >= kMost && is_steep(from, to))
        return fmt::format("; {} of the change occurs between {} and {}", percent_text(std::min(1.0, share(from, to))),
                           name(from), name(to));
      if (share(range_.front(), to) >= kNearlyAll && is_steep(range_.front(), to))
        return fmt::format("; it levels off at {} ({})", name(to), say_.level_value(to));
    }
    return {};
  }

  std::string winner() const {
    const std::size_t best = ranking_.front();
    std::vector<std::string> rivals;
    for (const std::size_t value : ranking_)
      if (value != best && (value == ranking_[1] || value == axis_.baseline || value == ranking_.back()))
        rivals.insert(rivals.begin(), against(best, value));
    return fmt::format("The {} is {} with {} ({}): {}.", say_.subject(), Phrases::superlative(better_), setting(best),
                       say_.level_value(best), listed(rivals));
  }

  std::string extremes() const {
    return fmt::format("The {} ranges from {} with {} to {} with {}.", say_.subject(),
                       say_.level_value(ranking_.front()), setting(ranking_.front()), say_.level_value(ranking_.back()),
                       name(ranking_.back()));
  }

  std::string ties(std::size_t best) const {
    std::vector<std::string> unsure, negligible;
    for (const std::size_t value : ranking_)
      if (value != best && say_.levels[value].finite > 0 && direction(best, value) == 0)
        (breakdown_.contrast(best, value, 0).tested_direction() == 0 ? unsure : negligible).push_back(name(value));
    std::string text;
    if (!unsure.empty()) text = fmt::format("These seeds cannot tell {} from {}.", name(best), listed(unsure));
    if (negligible.empty()) return text;
    return fmt::format("{}{}The lead of {} over {} is negligible.", text, text.empty() ? "" : " ", name(best),
                       listed(negligible));
  }

  const Phrases& say_;
  const factorial::Breakdown& breakdown_;
  const factorial::Axis& axis_;
  const std::vector<std::size_t>& ranking_;
  int better_;
  std::vector<std::size_t> range_;  // the values that have results, in their order
};

}  // namespace

Sentences one_factor_sentences(const Phrases& phrases, const factorial::Breakdown& breakdown) {
  return OneFactor(phrases, breakdown).sentences();
}

}  // namespace orrery::experiment::wording
