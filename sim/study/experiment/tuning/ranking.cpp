#include "study/experiment/tuning/ranking.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <tuple>

namespace orrery::experiment::tuning {

namespace {

constexpr double kInfinity = std::numeric_limits<double>::infinity();

struct Standing {
  std::size_t position = 0;
  std::size_t unusable_runs = 0;
  Losses losses = {};                                          // summed over the runs
  double mean_excess = -kInfinity, worst_excess = -kInfinity;  // of the tightest bound
  bool is_clear_miss = false;
};
using Standings = std::vector<Standing>;

Standing standing_of(std::size_t position, std::span<const Score> runs) {
  Standing standing{position};
  std::vector<double> sums;
  for (const Score& run : runs) {
    if (!run.is_usable) {
      ++standing.unusable_runs;
      continue;
    }
    for (std::size_t i = 0; i < kMaxObjectives; ++i) standing.losses[i] += run.losses[i];
    sums.resize(run.excesses.size());
    for (std::size_t i = 0; i < sums.size(); ++i) {
      sums[i] += run.excesses[i];
      standing.worst_excess = std::max(standing.worst_excess, run.excesses[i]);
    }
  }
  if (!sums.empty()) standing.mean_excess = std::ranges::max(sums) / static_cast<double>(runs.size());
  constexpr std::size_t kClearMisses = 4;
  const auto misses = [](const Score& run) { return !run.excesses.empty() && std::ranges::max(run.excesses) > 0; };
  standing.is_clear_miss = runs.size() >= kClearMisses && std::ranges::all_of(runs, misses);
  return standing;
}

// Appends a sorted front. The next member is always the one that is furthest from those already taken.
void append_spread(const Standings& front, Standings& order) {
  const auto distance = [&](const Standing& a, const Standing& b) {
    double sum = 0;
    for (std::size_t i = 0; i < kMaxObjectives; ++i)
      if (const double range = front.back().losses[i] - front.front().losses[i]; range != 0)
        sum += std::fabs((a.losses[i] - b.losses[i]) / range);
    return sum;
  };
  std::vector<double> gaps(front.size(), kInfinity);
  for (std::size_t taken = 0; taken < front.size(); ++taken) {
    const auto next = static_cast<std::size_t>(std::ranges::max_element(gaps) - gaps.begin());
    order.push_back(front[next]);
    gaps[next] = -1;
    for (std::size_t i = 0; i < front.size(); ++i) gaps[i] = std::min(gaps[i], distance(front[i], front[next]));
  }
}

// Those that meet the target, front by front, and then the others by their excess. The wider margin breaks a tie.
// With one objective, each front has one member.
Standings best_first(Standings standings, double Standing::* excess) {
  std::ranges::sort(standings, {}, [&](const Standing& one) {
    return std::tuple(std::max(one.*excess, 0.0), one.losses, one.mean_excess, one.position);
  });
  std::vector<Standings> fronts;
  auto next = standings.begin();
  for (; next != standings.end() && (*next).*excess <= 0; ++next) {
    const auto front = std::ranges::partition_point(
        fronts, [&](const Standings& members) { return members.back().losses[1] <= next->losses[1]; });
    (front == fronts.end() ? fronts.emplace_back() : *front).push_back(*next);
  }
  Standings order;
  for (const Standings& front : fronts) append_spread(front, order);
  order.insert(order.end(), next, standings.end());
  return order;
}

// `order` is the result of best_first() for the means.
Standings near_misses(const Standings& order) {
  const auto first_miss = std::ranges::find_if(order, [](const Standing& one) { return one.mean_excess > 0; });
  Standings misses(first_miss, order.end());
  std::erase_if(misses, [&](const Standing& miss) {
    return miss.is_clear_miss || std::any_of(order.begin(), first_miss, [&](const Standing& one) {
             return std::ranges::equal(one.losses, miss.losses, std::less_equal());
           });
  });
  return misses;
}

}  // namespace

std::vector<std::size_t> rank_candidates(const std::vector<std::span<const Score>>& candidates) {
  Standings usable, unusable;
  for (std::size_t i = 0; i < candidates.size(); ++i) {
    const Standing standing = standing_of(i, candidates[i]);
    (standing.unusable_runs == 0 ? usable : unusable).push_back(standing);
  }
  const Standings by_mean = best_first(usable, &Standing::mean_excess);
  const Standings by_worst = best_first(usable, &Standing::worst_excess);
  const Standings misses = near_misses(by_mean);
  std::vector<std::size_t> ranked;
  std::vector<bool> is_ranked(candidates.size());
  for (std::size_t rank = 0; rank < usable.size(); ++rank)
    for (const Standings* order : {&by_mean, &by_worst, &misses}) {
      if (rank >= order->size() || is_ranked[(*order)[rank].position]) continue;
      ranked.push_back((*order)[rank].position);
      is_ranked[ranked.back()] = true;
    }
  std::ranges::stable_sort(unusable, {}, &Standing::unusable_runs);
  for (const Standing& one : unusable) ranked.push_back(one.position);
  return ranked;
}

}  // namespace orrery::experiment::tuning
