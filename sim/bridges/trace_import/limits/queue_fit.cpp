#include "bridges/trace_import/limits/queue_fit.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <queue>

#include "base/core/check.h"
#include "bridges/trace_import/limits/statistics.h"

namespace orrery::trace_import {
namespace {

// Fewer waits can be one coincidence.
constexpr std::size_t kWaitersMin = 10;
// A span can end shortly after its server was released. This is a share of the time between two releases.
constexpr double kReleaseSlack = 0.02;
// Visits that arrive together can swap places. This is a share of those that wait.
constexpr double kOvertakersMax = 0.03;
// A handover is prompt within this share of the time between two releases. One in seven would be so by chance.
constexpr double kPromptHandover = 0.15;
// The work after a wait may differ by this factor from other work. A general slowdown changes it by more.
constexpr double kWorkRatioMax = 1.25;
// If ends merely follow regular arrivals, the apparent work of successive visits has a correlation of -0.5.
// Slow phases, which can resemble a queue, make it positive.
constexpr double kSuccessiveCorrelationMax = 0.2;
// Below this, work does not depend on the wait, although the medians of widely varying work can differ.
constexpr double kUnrelatedCorrelation = 0.08;
// A queue that leaves only this share of the waiting visits' spread is no slow phase.
constexpr double kSharpFit = 0.2;

using VisitGroups = std::map<std::uint64_t, std::vector<std::size_t>>;
using EarliestFirst = std::priority_queue<double, std::vector<double>, std::greater<>>;

// The positions of each queue's visits, in the order in which they are served.
VisitGroups serving_order(const std::vector<QueueVisit>& visits, ProgressSign sign) {
  std::vector<double> keys;
  keys.reserve(visits.size());
  for (const QueueVisit& visit : visits) keys.push_back(sign == ProgressSign::start ? visit.progress : visit.arrival);
  VisitGroups queues;
  for (const std::size_t i : ascending_order(keys)) queues[visits[i].queue].push_back(i);
  return queues;
}

class QueueModel {
 public:
  QueueModel(const std::vector<QueueVisit>& visits, ProgressSign sign)
      : visits_(visits), sign_(sign), queues_(serving_order(visits, sign)) {
    std::vector<double> holds;
    for (std::size_t i = 0; i < visits.size(); ++i) {
      types_[visits[i].type].push_back(i);
      delays_.push_back(visits[i].progress - visits[i].arrival);
      holds.push_back(visits[i].end - visits[i].progress);
    }
    hold_ = median_value(std::move(holds));
  }

  // Returns nothing if too many visits made progress before their turn.
  std::optional<QueueFit> replay(std::int64_t servers) const {
    QueueFit fit = {servers, 0, std::vector<double>(visits_.size())};
    const double slack = kReleaseSlack * hold_ / servers;
    double overtakers = 0;
    for (const auto& [queue, order] : queues_) {
      EarliestFirst ends;
      // A server was free if a visit that arrived after its release went first.
      double latest_arrival = -HUGE_VAL;
      for (const std::size_t i : order) {
        latest_arrival = std::max(latest_arrival, visits_[i].arrival);
        double turn = visits_[i].arrival;
        if (std::ssize(ends) == servers) {
          turn = std::max(turn, ends.top());
          ends.pop();
        }
        ends.push(std::max(turn, visits_[i].end));
        if (turn > visits_[i].progress + slack) {
          if (++overtakers > kOvertakersMax * visits_.size()) return std::nullopt;
        } else if (turn > latest_arrival + slack) {
          fit.waits[i] = std::min(delays_[i], turn - visits_[i].arrival);
          ++fit.waited;
        }
      }
    }
    if (overtakers > kOvertakersMax * fit.waited) return std::nullopt;
    return fit;
  }

  // A wrong number of servers adds the error of its waits to the work, so the right one leaves the least spread.
  std::int64_t best_servers() const {
    const std::int64_t fewest = first_from(1, [&](std::int64_t servers) { return replay(servers).has_value(); });
    if (sign_ == ProgressSign::start) return fewest;
    return first_from(fewest, [&](std::int64_t servers) {
      const std::optional<QueueFit> fit = replay(servers), next = replay(servers + 1);
      return !fit || !next || fit->waited == 0 || spread(remainders(*fit)) <= spread(remainders(*next));
    });
  }

  bool is_convincing(const QueueFit& fit) const {
    if (!are_enough(fit.waited)) return false;
    if (!(sign_ == ProgressSign::start ? has_prompt_handovers(fit) : leaves_normal_work(fit))) return false;
    return rank_correlation(fit.waits, deviations(delays_)) * std::sqrt(visits_.size()) >= kStandardErrorsMin;
  }

  // A visit that waits for its start spends the usual delay, such as the time in transit, meanwhile.
  QueueFit without_usual_delay(QueueFit fit) const {
    if (sign_ == ProgressSign::work) return fit;
    const double usual = usual_delay(fit);
    for (std::size_t i = 0; i < delays_.size(); ++i)
      if (fit.waits[i] > 0) fit.waits[i] = std::max(0.0, delays_[i] - usual);
    return fit;
  }

 private:
  // Exponential search for the first number that passes a test which all large numbers pass.
  static std::int64_t first_from(std::int64_t low, const std::function<bool(std::int64_t)>& passes) {
    std::int64_t high = low;
    for (std::int64_t step = 1; !passes(high); step *= 2) {
      low = high + 1;
      high += step;
    }
    while (low < high) {
      const std::int64_t middle = low + (high - low) / 2;
      if (passes(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return high;
  }

  // The values of the visits that waited for more than `above` and at most `up_to`.
  static std::vector<double> with_wait(const std::vector<double>& values, const QueueFit& fit, double above,
                                       double up_to = HUGE_VAL) {
    std::vector<double> chosen;
    for (std::size_t i = 0; i < values.size(); ++i)
      if (fit.waits[i] > above && fit.waits[i] <= up_to) chosen.push_back(values[i]);
    return chosen;
  }

  // A long recording has more coincidences.
  bool are_enough(double waiters) const { return waiters >= kWaitersMin && waiters >= std::sqrt(visits_.size()) / 3; }

  // If a recording begins with a full queue, its first visits only seem not to wait.
  bool has_idle_times(const QueueFit& fit) const {
    return visits_.size() - fit.waited >= 2 * fit.servers * queues_.size() + kWaitersMin;
  }

  double usual_delay(const QueueFit& fit) const {
    return median_value(has_idle_times(fit) ? with_wait(delays_, fit, -1, 0) : remainders(fit));
  }

  std::vector<double> remainders(const QueueFit& fit) const {
    std::vector<double> rest = delays_;
    for (std::size_t i = 0; i < rest.size(); ++i) rest[i] -= fit.waits[i];
    return rest;
  }

  // Subtracts the median of its type from each time.
  std::vector<double> deviations(std::vector<double> times) const {
    for (const auto& [type, members] : types_) {
      std::vector<double> own;
      own.reserve(members.size());
      for (const std::size_t i : members) own.push_back(times[i]);
      const double median = median_value(std::move(own));
      for (const std::size_t i : members) times[i] -= median;
    }
    return times;
  }

  double spread(const std::vector<double>& times) const {
    double sum = 0;
    for (const double deviation : deviations(times)) sum += std::abs(deviation);
    return sum;
  }

  // With a coarse clock, unrelated events seem simultaneous.
  double clock_tick() const {
    const auto is_whole = [](const QueueVisit& visit) {
      return std::fmod(visit.end - visit.progress, kMillisecondInNanoseconds) == 0;
    };
    return std::ranges::all_of(visits_, is_whole) ? kMillisecondInNanoseconds : 0;
  }

  // A paired test of whether the waits explain part of the delays' spread.
  bool reduces_spread(const QueueFit& fit, const std::vector<double>& excess) const {
    const std::vector<double> raw = deviations(delays_);
    double gain = 0, squares = 0, before = 0, after = 0;
    for (std::size_t i = 0; i < raw.size(); ++i) {
      const double step = std::abs(raw[i]) - std::abs(excess[i]);
      gain += step;
      squares += step * step;
      if (fit.waits[i] == 0) continue;
      before += std::abs(raw[i]);
      after += std::abs(excess[i]);
    }
    if (after < kSharpFit * before) return gain > 0;
    return gain > kStandardErrorsMin * std::sqrt(squares) &&
           successive_correlation(excess, 1) < kSuccessiveCorrelationMax;
  }

  bool has_prompt_handovers(const QueueFit& fit) const {
    const double prompt = kPromptHandover * hold_ / fit.servers;
    // A shorter wait holds no visit up, or is followed by a prompt start in any case.
    const std::vector<double> handovers = with_wait(remainders(fit), fit, std::max(prompt, usual_delay(fit)));
    return are_enough(handovers.size()) && median_value(handovers) + clock_tick() < prompt;
  }

  bool leaves_normal_work(const QueueFit& fit) const {
    // After a pause all visits end together, which looks like one round of handovers.
    if (fit.waited < 2 * fit.servers) return false;
    const std::vector<double> work = remainders(fit), excess = deviations(work);
    if (!reduces_spread(fit, excess)) return false;
    const bool has_idle = has_idle_times(fit);
    if (!has_idle && successive_correlation(excess, fit.servers) < -kSuccessiveCorrelationMax) return false;
    if (std::abs(rank_correlation(fit.waits, excess)) < kUnrelatedCorrelation) return true;
    const double long_wait = median_value(with_wait(fit.waits, fit, 0)) - 1;
    const double typical = median_value(work) + kReleaseSlack * hold_;
    const double after_wait = typical + median_value(with_wait(excess, fit, long_wait));
    const double otherwise = typical + median_value(with_wait(excess, fit, -1, has_idle ? 0 : long_wait));
    return after_wait <= kWorkRatioMax * otherwise && otherwise <= kWorkRatioMax * after_wait;
  }

  double successive_correlation(const std::vector<double>& values, std::size_t lag) const {
    std::vector<double> earlier, later;
    for (const auto& [queue, order] : queues_) {
      for (std::size_t i = lag; i < order.size(); ++i) {
        earlier.push_back(values[order[i - lag]]);
        later.push_back(values[order[i]]);
      }
    }
    return rank_correlation(earlier, later);
  }

  const std::vector<QueueVisit>& visits_;
  ProgressSign sign_;
  VisitGroups queues_, types_;
  std::vector<double> delays_;  // from arrival to progress
  double hold_ = 0;             // the median time from progress to end
};

}  // namespace

std::optional<QueueFit> fit_queue(const std::vector<QueueVisit>& visits, ProgressSign sign) {
  for (const QueueVisit& visit : visits) {
    ORRERY_CHECK(visit.arrival <= visit.progress, "a visit arrives before it makes progress");
    ORRERY_CHECK(visit.progress <= visit.end, "a visit makes progress before it ends");
  }
  const QueueModel model(visits, sign);
  const std::optional<QueueFit> fit = model.replay(model.best_servers());
  if (!fit || !model.is_convincing(*fit)) return std::nullopt;
  return model.without_usual_delay(*fit);
}

std::optional<QueueFit> apply_queue(const std::vector<QueueVisit>& visits, ProgressSign sign, std::int64_t servers) {
  const QueueModel model(visits, sign);
  const std::optional<QueueFit> fit = model.replay(servers);
  if (!fit) return std::nullopt;
  return model.without_usual_delay(*fit);
}

std::int64_t peak_concurrency(const std::vector<QueueVisit>& visits) {
  std::size_t peak = 0;
  for (const auto& [queue, order] : serving_order(visits, ProgressSign::start)) {
    EarliestFirst ends;
    for (const std::size_t i : order) {
      while (!ends.empty() && ends.top() <= visits[i].progress) ends.pop();
      ends.push(visits[i].end);
      peak = std::max(peak, ends.size());
    }
  }
  return static_cast<std::int64_t>(peak);
}

}  // namespace orrery::trace_import
