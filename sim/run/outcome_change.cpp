#include "run/outcome_change.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "base/core/check.h"
#include "parts/kit/captions.h"

namespace orrery {

namespace {

// Chance moves a count by so many standard deviations about once in 400 comparisons.
constexpr double kDeviations = 3;
// A count must change by this share of the larger one.
constexpr double kMaterialShare = 0.1;
// A peak or a length is a single sample, so it must change by more.
constexpr double kMaterialPeakShare = 0.2;

Trend direction_of(double change) { return change > 0 ? Trend::worse : Trend::better; }

Trend trend_of_peak(double before, double after) {
  return std::abs(after - before) > kMaterialPeakShare * std::max(before, after) ? direction_of(after - before)
                                                                                 : Trend::neutral;
}

// Compares the amounts of one cost, or of one of its parts.
class CostComparison {
 public:
  CostComparison(Cost cost, const RunOutcome& before, const RunOutcome& after)
      : cost_(cost), before_(before), after_(after) {}

  Trend of_total() const {
    if (cost_ == Cost::leadership) return trend_of_peak(before_[cost_], after_[cost_]);
    const CostPart *lag = before_.longest_lag(), *later_lag = after_.longest_lag();
    if (cost_ == Cost::behind && lag != nullptr && later_lag != nullptr)
      return trend_of_peak(lag->amount, later_lag->amount);
    return of_counts({before_[cost_], 0, chance_in(before_)}, {after_[cost_], 0, chance_in(after_)});
  }

  // Harm that only moves from one part to another has not changed.
  Trend of_parts() const {
    struct Pair {
      CaseCount before, after;
      bool is_count = true;
    };
    std::map<std::string, Pair> pairs;
    for (const auto& [outcome, side] : {std::pair(&before_, &Pair::before), std::pair(&after_, &Pair::after)})
      for (const CostPart& part : outcome->parts) {
        if (part.cost != cost_) continue;
        Pair& pair = pairs[part.group + " " + part.key];
        (pair.*side).cases += part.amount;
        (pair.*side).by_chance += part.may_be_chance ? part.amount : 0;
        pair.is_count = part.unit == MetricUnit::count || cost_ == Cost::degraded;
      }
    // Requests that no longer fail for one reason can fail for another, unnoticed among many.
    const double net = after_[cost_] - chance_in(after_) - (before_[cost_] - chance_in(before_));
    bool has_better = false, has_worse = false;
    for (const auto& [key, pair] : pairs) {
      const Trend trend =
          pair.is_count ? of_counts(pair.before, pair.after) : trend_of_peak(pair.before.cases, pair.after.cases);
      has_better |= trend == Trend::better && (net < 0 || !counts_requests(cost_) || pair.before.by_chance > 0);
      has_worse |= trend == Trend::worse;
    }
    if (has_better == has_worse) return Trend::neutral;
    const Trend trend = has_worse ? Trend::worse : Trend::better;
    return !counts_requests(cost_) || has_total_moved(trend) ? trend : Trend::neutral;
  }

 private:
  // The same failures can be blamed on other faults. Only runs of one length can be compared by their shares.
  bool has_total_moved(Trend trend) const {
    const double change =
        before_.length == after_.length ? after_.level(cost_) - before_.level(cost_) : after_[cost_] - before_[cost_];
    return change != 0 && direction_of(change) == trend;
  }

  double chance_in(const RunOutcome& outcome) const {
    double sum = 0;
    for (const CostPart& part : outcome.parts)
      if (part.cost == cost_ && part.may_be_chance) sum += part.amount;
    return std::min(sum, outcome[cost_]);
  }

  // A share of the answers becomes their number.
  CaseCount counted(const CaseCount& amount, const RunOutcome& outcome) const {
    const double scale = cost_ == Cost::degraded ? outcome.requests : 1;
    return {amount.cases * scale, outcome.requests, amount.by_chance * scale};
  }

  Trend of_counts(const CaseCount& before, const CaseCount& after) const {
    if (cost_ == Cost::degraded && std::abs(after.cases - before.cases) < kNoticeableShare) return Trend::neutral;
    // The findings do not tell the late requests of an incident in which most fail.
    const double beside = cost_ == Cost::late ? std::min(before_[Cost::failed], after_[Cost::failed]) : 0;
    const Trend of_number = trend_of(before, after, beside);
    const CaseCount earlier = counted(before, before_), later = counted(after, after_);
    if (cost_ == Cost::degraded) return trend_of(earlier, later);
    // More requests give more cases of any kind, so those must also have become more frequent.
    if (!counts_requests(cost_)) {
      const double growth = std::max(1.0, after_.requests / std::max(1.0, before_.requests));
      return of_number == Trend::worse && trend_of({before.cases * growth}, after) != Trend::worse ? Trend::neutral
                                                                                                   : of_number;
    }
    // Lengthening a run lowers a share, and that is no improvement.
    const Trend of_share = trend_of(earlier, later, beside);
    return before_.length == after_.length || of_share == of_number ? of_share : Trend::neutral;
  }

  Cost cost_;
  const RunOutcome &before_, &after_;
};

}  // namespace

Trend trend_of(const CaseCount& before, const CaseCount& after, double beside) {
  ORRERY_CHECK(before.by_chance <= before.cases && after.by_chance <= after.cases, "a part of the cases");
  const bool has_trials = before.trials > 0 && after.trials > 0;
  const double growth = has_trials ? after.trials / before.trials : 1;
  const double expected = before.cases * growth, change = after.cases - expected;
  // If both runs have the same rate, their cases split binomially. A share varies less as it approaches all trials.
  const double shared = std::min((before.cases - before.by_chance) * growth, after.cases - after.by_chance);
  const double spared = has_trials ? 1 - (before.cases + after.cases) / (before.trials + after.trials) : 1;
  const double variance =
      ((before.by_chance + after.by_chance) * growth + shared * (1 + growth)) * std::max(0.0, spared);
  const double least = kMaterialShare * (std::max(expected, after.cases) + beside);
  return std::abs(change) > std::max(least, kDeviations * std::sqrt(variance)) ? direction_of(change) : Trend::neutral;
}

Trend trend_of(Cost cost, const RunOutcome& before, const RunOutcome& after) {
  const CostComparison comparison(cost, before, after);
  const Trend total = comparison.of_total();
  return total != Trend::neutral ? total : comparison.of_parts();
}

std::vector<CostChange> compare(const RunOutcome& before, const RunOutcome& after) {
  std::vector<CostChange> changes;
  for (const Cost cost : kCosts)
    if (const Trend trend = trend_of(cost, before, after); trend != Trend::neutral) changes.push_back({cost, trend});
  return changes;
}

}  // namespace orrery
