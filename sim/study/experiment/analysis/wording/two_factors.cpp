#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "run/metrics.h"
#include "study/experiment/analysis/factorial/focus.h"
#include "study/experiment/analysis/wording/sentences.h"

namespace orrery::experiment::wording {

namespace {

using factorial::Contrast;
using factorial::Gap;
using factorial::Leader;
using factorial::Reversal;
using Steps = std::vector<std::size_t>;

template <class Test>
Steps steps_where(const Gap& gap, const Test& holds) {
  Steps steps;
  for (std::size_t step = 0; step < gap.steps.size(); ++step)
    if (holds(gap.steps[step])) steps.push_back(step);
  return steps;
}

class TwoFactors {
 public:
  TwoFactors(const Phrases& phrases, std::size_t factor, std::size_t by)
      : say_(phrases),
        breakdown_(phrases.effects.breakdown(factor, by)),
        by_(by),
        axis_(phrases.effects.design.axes[by]),
        better_(phrases.effects.design.better),
        ranking_(overall_ranking(breakdown_)) {}

  Sentences sentences() const {
    if (ranking_.size() < 2) return {};
    const std::set<std::size_t> leaders = covering_values(breakdown_, better_);
    if (leaders.empty()) return {without_leader()};
    if (ranking_.size() == 2 && !breakdown_.reversals.empty()) {
      const Reversal& first = breakdown_.reversals.front();
      return {fmt::format("{} is {}.", opening(), reversal(first)), means(first.value, first.other)};
    }
    if (leaders.size() > 1) return changing_lead(leaders);
    const std::size_t leader = *leaders.begin();
    const std::vector<std::size_t> others = rivals(leader);
    Sentences all{steady_lead(leader, others.front()), means(leader, others.front())};
    if (others.size() > 1) all.insert(all.begin() + 1, second_lead(leader, others.back()));
    if (!breakdown_.reversals.empty()) all.push_back(largest_reversal());
    return all;
  }

  std::string largest_reversal() const { return fmt::format("It is {}.", reversal(largest_of({}))); }

 private:
  // The reversal with the largest gaps on both sides, if possible of one of these values.
  Reversal largest_of(const std::set<std::size_t>& values) const {
    return std::ranges::max(breakdown_.reversals, {}, [&](const Reversal& one) {
      const auto [before, after] = extremes(one);
      return std::pair(values.contains(one.value) || values.contains(one.other),
                       std::min(breakdown_.contrast(one.value, one.other, before).size(),
                                breakdown_.contrast(one.value, one.other, after).size()));
    });
  }

  std::string name(std::size_t value) const { return say_.value(breakdown_.factor, value); }
  std::string setting(std::size_t value) const { return say_.setting(breakdown_.factor, value); }
  std::string place(std::size_t step) const { return say_.value(by_, axis_.order[step]); }
  std::string named_place(std::size_t step) const { return say_.setting(by_, axis_.order[step]); }

  // "every rate", "rate 200/s to 600/s" or "rate 200/s and 800/s"
  std::string places(const Steps& steps, bool is_named = true) const {
    const std::string first = is_named ? named_place(steps.front()) : place(steps.front());
    if (steps.size() == axis_.order.size())
      return (say_.factor(by_).ends_with('s') ? "every value of " : "every ") + say_.factor(by_);
    if (axis_.is_numeric() && steps.size() > 2 && steps.back() - steps.front() + 1 == steps.size())
      return fmt::format("{} to {}", first, place(steps.back()));
    std::vector<std::string> names;
    for (const std::size_t step : steps) names.push_back(names.empty() ? first : place(step));
    return listed(names);
  }

  // Another factor comes first if its effect is larger, as that of the load often is.
  std::string larger_effect() const {
    const std::optional<std::size_t> largest = say_.effects.largest();
    if (!largest || largest == breakdown_.factor || say_.effects.main_effect(*largest).is_small) return {};
    return say_.influence(*largest);
  }

  // The subject of the verb that follows.
  std::string opening() const {
    std::vector<std::string> others;
    for (const std::size_t factor : say_.effects.factors)
      if (factor != breakdown_.factor && factor != by_) others.push_back(say_.factor(factor));
    const bool omits =
        std::ranges::any_of(say_.levels, [](const LevelFigures& one) { return one.left_out >= kNoticeableShare; });
    const std::string subject = say_.subject() + (omits ? " (without failed requests)" : "");
    if (const std::string larger = larger_effect(); !larger.empty())
      return fmt::format("The {} depends most on {}{}", subject, larger,
                         others.empty() ? ", and" : fmt::format("; averaged over {}, it", listed(others)));
    return (others.empty() ? "The " : fmt::format("Averaged over {}, the ", listed(others))) + subject;
  }

  // The steps with the largest gap on each side of the reversal.
  std::pair<std::size_t, std::size_t> extremes(const Reversal& one) const {
    const Gap gap = breakdown_.gap(one.value, one.other);
    const int first = gap.steps[one.before].direction();
    return {clearest_step(gap, first, 0, one.after).value_or(one.before),
            clearest_step(gap, -first, one.after, gap.steps.size()).value_or(one.after)};
  }

  std::string crossings(const Reversal& of) const {
    if (!axis_.is_numeric()) return "the effect reverses";
    std::vector<std::string> all;
    for (const Reversal& one : breakdown_.reversals) {
      if (one.value != of.value || one.other != of.other) continue;
      all.push_back(fmt::format("between {} and {}", place(one.before), place(one.after)));
      if (one.crossing)
        all.back() = fmt::format("near {}{} ({})", mean_text(MetricUnit::ratio, *one.crossing), axis_.unit, all.back());
    }
    return "the two cross " + listed(all, 3);
  }

  std::string reversal(const Reversal& one) const {
    const Gap gap = breakdown_.gap(one.value, one.other);
    const auto [before, after] = extremes(one);
    return fmt::format("{} with {} than with {} at {}, but {} at {}; {}", say_.change(gap.steps[before]),
                       setting(one.value), name(one.other), named_place(before), say_.change(gap.steps[after]),
                       place(after), crossings(one));
  }

  Sentences changing_lead(const std::set<std::size_t>& confirmed) const {
    std::vector<std::string> leads;
    for (const Leader& one : leaders_of(breakdown_, confirmed))
      leads.push_back(fmt::format("with {} at {}{}", leads.empty() ? setting(one.value) : name(one.value),
                                  places(one.steps, leads.empty()), doubt_of(one)));
    const std::string text = fmt::format("{} is {} {}", opening(), Phrases::superlative(better_), listed(leads));
    if (breakdown_.reversals.empty()) return {text + "."};
    const Reversal one = largest_of(confirmed);
    const Gap gap = breakdown_.gap(one.value, one.other);
    const auto [before, after] = extremes(one);
    return {fmt::format("{}; {} goes from {} than {} to {}.", text, setting(one.value), say_.change(gap.steps[before]),
                        name(one.other), say_.change(gap.steps[after])),
            fmt::format("Those gaps are at {} and {}; {}.", named_place(before), place(after), crossings(one)),
            means(one.value, one.other)};
  }

  // Empty if it is clearly better than the runner-up at some step.
  std::string doubt_of(const Leader& leader) const {
    Contrast lead;
    for (const std::size_t step : leader.steps) {
      const std::vector<std::size_t>& ranking = breakdown_.rankings[step];
      if (ranking.size() < 2) return {};
      if (breakdown_.gaps.contains({ranking[0], ranking[1]}) || breakdown_.gaps.contains({ranking[1], ranking[0]}))
        lead = breakdown_.contrast(ranking[0], ranking[1], step);
      if (lead.direction() == better_) return {};
    }
    return fmt::format(" ({})", Phrases::doubt(lead));
  }

  Steps wins(const Gap& gap) const {
    return steps_where(gap, [&](const Contrast& step) { return step.direction() == better_; });
  }

  // First the worst value that the leader beats, and then the best of the rest.
  std::vector<std::size_t> rivals(std::size_t leader) const {
    std::vector<std::size_t> others(ranking_.rbegin(), ranking_.rend());
    std::erase(others, leader);
    const std::size_t first =
        std::ranges::max(others, {}, [&](std::size_t value) { return !wins(breakdown_.gap(leader, value)).empty(); });
    std::erase(others, first);
    return others.empty() ? std::vector{first} : std::vector{first, others.back()};
  }

  // "44% at 200/s"
  std::string lead_at(const Gap& gap, std::size_t step) const {
    const Contrast& contrast = gap.steps[step];
    if (contrast.sign == -better_) return "none at " + place(step);
    const bool is_unsure = contrast.direction() == 0 && contrast.sign != 0;
    return fmt::format("{} at {}{}", say_.amount(contrast), place(step),
                       is_unsure ? fmt::format(" ({})", Phrases::doubt(contrast)) : "");
  }

  // What the leader's gap does: "grows from 12% at 200/s to 70% at 800/s".
  std::string course(const Gap& gap) const {
    if (std::ranges::all_of(gap.steps, &Contrast::is_identical)) return "is 0";
    if (wins(gap).empty())
      return std::ranges::all_of(gap.steps, &Contrast::is_small) ? "is negligible" : "is within noise";
    const Steps leads = steps_where(gap, [&](const Contrast& one) { return one.has_size() && one.sign == better_; });
    if (leads.empty()) return "lies in the runs that give \"never\"";
    const auto size = [&](std::size_t step) {
      return std::pair(gap.steps[step].sign == better_, gap.steps[step].size());
    };
    const auto [least, most] = std::ranges::minmax(leads, {}, size);
    const Steps& turns = gap.course;
    if (axis_.is_numeric() && turns.size() == 3)
      return fmt::format("grows from {} to {}, then shrinks to {}", lead_at(gap, turns[0]), lead_at(gap, turns[1]),
                         lead_at(gap, turns[2]));
    if (least != most && say_.amount(gap.steps[least]) == say_.amount(gap.steps[most]))
      return "stays at " + say_.amount(gap.steps[most]);
    if (axis_.is_numeric() && turns.size() == 2) {
      const bool grows = size(turns[1]) > size(turns[0]);
      return fmt::format("{} from {} to {}", grows ? "grows" : "shrinks", lead_at(gap, grows ? turns[0] : most),
                         lead_at(gap, grows ? most : turns[1]));
    }
    if (least == most) return "is " + lead_at(gap, most);
    return fmt::format("ranges from {} to {}", lead_at(gap, std::min(least, most)),
                       lead_at(gap, std::max(least, most)));
  }

  // An observed loss that is not significant, but too large to leave out.
  std::string possible_loss(const Gap& gap) const {
    constexpr double kNotable = 0.1;
    const Steps losses = steps_where(gap, [&](const Contrast& one) {
      return one.sign == -better_ &&
             (one.is_by_never || std::fabs(one.mean - one.other_mean) > kNotable * one.other_mean);
    });
    if (losses.empty()) return {};
    const std::size_t step = std::ranges::max(losses, {}, [&](std::size_t one) { return gap.steps[one].size(); });
    return fmt::format("; at {} it is {}, but more seeds are needed to confirm that", place(step),
                       say_.change(gap.steps[step]));
  }

  std::string steady_lead(std::size_t leader, std::size_t other) const {
    const Gap gap = breakdown_.gap(leader, other);
    return fmt::format("{} is {} with {} than with {} at {}: the gap {}{}.", opening(), say_.comparative(better_),
                       setting(leader), name(other), places(wins(gap)), course(gap), possible_loss(gap));
  }

  std::string second_lead(std::size_t leader, std::size_t other) const {
    const Gap gap = breakdown_.gap(leader, other);
    const std::string rival = ranking_.size() > 3 ? "the best of the rest, " + setting(other) + "," : setting(other);
    return fmt::format("The lead over {} {}{}.", rival, course(gap), possible_loss(gap));
  }

  std::string means(std::size_t value, std::size_t other) const {
    const Gap gap = breakdown_.gap(value, other);
    const Steps sized = steps_where(gap, [](const Contrast& step) { return step.has_size(); });
    if (sized.size() < 2) return {};
    const Contrast &first = gap.steps[sized.front()], &last = gap.steps[sized.back()];
    return fmt::format("From {} to {}, it goes from {} to {} with {}, and from {} to {} with {}.",
                       named_place(sized.front()), place(sized.back()), say_.number(first.mean), say_.number(last.mean),
                       setting(value), say_.number(first.other_mean), say_.number(last.other_mean), name(other));
  }

  // The steps at which the gap is lowest and highest, in their order, without those at which it is negligible.
  static Steps span_of(const Gap& gap) {
    Steps seen = steps_where(gap, [](const Contrast& step) { return step.sign != 0 && !step.is_small; });
    if (seen.size() < 2) return seen;
    const auto [low, high] = std::ranges::minmax(
        seen, {}, [&](std::size_t step) { return std::pair(gap.steps[step].sign, gap.steps[step].effect.value); });
    return {std::min(low, high), std::max(low, high)};
  }

  // The pair of values with the largest observed gap.
  std::string observed() const {
    const auto& [values, gap] = *std::ranges::max_element(breakdown_.gaps, {}, [](const auto& one) {
      return std::ranges::max(one.second.steps, {}, &Contrast::size).size();
    });
    const Steps seen = span_of(gap);
    if (seen.empty()) return {};
    std::string text =
        fmt::format("; in these runs it is {} with {} than with {} at {}", say_.change(gap.steps[seen.front()]),
                    setting(values.first), name(values.second), named_place(seen.front()));
    if (seen.size() > 1) text += fmt::format(", and {} at {}", say_.change(gap.steps[seen.back()]), place(seen.back()));
    return text;
  }

  // No single step has a significant difference.
  std::string without_leader() const {
    const std::string factor = say_.factor(breakdown_.factor);
    const auto is_identical = [](const auto& one) {
      return std::ranges::all_of(one.second.steps, &Contrast::is_identical);
    };
    if (std::ranges::all_of(breakdown_.gaps, is_identical))
      return fmt::format("{} is identical for all values of {}, at {}.", opening(), factor, places(axis_.order));
    if (say_.effects.is_negligible(breakdown_.factor))
      return fmt::format("{} is practically the same for all values of {}.", opening(), factor);
    if (say_.effects.matters(breakdown_.factor))
      return fmt::format("{} depends on {}{}, but no single gap is significant.", opening(), factor, observed());
    if (!larger_effect().empty())
      return fmt::format("{} shows no effect of {}{}{}.", opening(), factor,
                         say_.effects.seeds < kEnoughSeeds ? " that these few seeds confirm" : "", observed());
    if (say_.effects.seeds < kEnoughSeeds)
      return fmt::format("Too few runs to tell whether the {} depends on {}{}.", say_.subject(), factor, observed());
    return fmt::format("No effect of {} on the {} was detected at any value of {}{}.", factor, say_.subject(),
                       say_.factor(by_), observed());
  }

  const Phrases& say_;
  const factorial::Breakdown& breakdown_;
  std::size_t by_;
  const factorial::Axis& axis_;  // of `by_`
  int better_;
  std::vector<std::size_t> ranking_;
};

}  // namespace

Sentences two_factor_sentences(const Phrases& phrases, std::size_t factor, std::size_t by) {
  return TwoFactors(phrases, factor, by).sentences();
}

std::string reversal_sentence(const Phrases& phrases, std::size_t factor, std::size_t by) {
  return TwoFactors(phrases, factor, by).largest_reversal();
}

}  // namespace orrery::experiment::wording
