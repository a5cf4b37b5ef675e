#include "run/findings/bursts.h"

#include <algorithm>
#include <cmath>

#include "base/core/check.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

// The logarithm of the ratio of the binomial likelihoods at the observed share and at the normal one.
double surprise_of(std::span<const Case> cases, double normal) {
  const auto harmed = static_cast<double>(count_of(cases));
  const double all = std::max(harmed, static_cast<double>(cases.back().last - cases.front().first + 1));
  const auto term = [&](double count, double share) { return count > 0 ? count * std::log(count / all / share) : 0; };
  return term(harmed, normal) + term(all - harmed, 1 - normal);
}

// Each harmed request adds 1 to a score, and each request takes `share` away. The stretch ends at the score's peak.
std::span<const Case> dense_prefix(std::span<const Case> cases, double share) {
  double harmed = 0, peak = 0;
  std::size_t length = 1;
  for (std::size_t i = 0; i < cases.size(); ++i) {
    const double before = harmed - share * static_cast<double>(cases[i].first - cases[0].first);
    if (before < 0 || before < peak - kMissingCases) break;
    harmed += static_cast<double>(cases[i].count);
    if (const double score = before + static_cast<double>(cases[i].count); score >= peak) {
      peak = score;
      length = i + 1;
    }
  }
  return cases.first(length);
}

std::int64_t quiet_gap_of(std::span<const Case> cases) {
  std::vector<std::int64_t> gaps{0};
  for (std::size_t i = 1; i < cases.size(); ++i) gaps.push_back(cases[i].first - cases[i - 1].first);
  std::ranges::sort(gaps);
  return std::max(kQuietRequests, kFewCases * gaps[(gaps.size() - 1) / 2]);
}

}  // namespace

std::int64_t count_of(std::span<const Case> cases) {
  std::int64_t count = 0;
  for (const Case& one : cases) count += one.count;
  return count;
}

std::vector<std::span<const Case>> find_bursts(std::span<const Case> cases, double normal) {
  ORRERY_CHECK(normal >= 0 && normal <= 1, "the normal level to be a share");
  ORRERY_CHECK(std::ranges::is_sorted(cases, {}, &Case::first), "cases in the order of their numbers");
  const double share =
      std::max(kMissingCases / kQuietRequests, kBurstFactor * normal / (1 + (kBurstFactor - 1) * normal));
  std::vector<std::span<const Case>> bursts;
  while (!cases.empty() && normal < 1) {
    const std::span<const Case> stretch = dense_prefix(cases, share);
    if (normal == 0 || surprise_of(stretch, normal) >= kSurprise) bursts.push_back(stretch);
    cases = cases.subspan(stretch.size());
  }
  return bursts;
}

std::vector<Episode> episodes_of(std::span<const Case> cases) {
  const std::int64_t quiet = quiet_gap_of(cases);
  std::vector<Episode> episodes;
  std::int64_t reached = 0;
  for (const Case& one : cases) {
    Episode added{one.begin, one.end, one.count, one.wait};
    bool continues = one.first - reached <= quiet || episodes.size() == kEpisodesMax;
    for (; !episodes.empty() && (continues || added.begin <= episodes.back().last); continues = false) {
      const Episode& earlier = episodes.back();
      added = {std::min(added.begin, earlier.begin), std::max(added.last, earlier.last), added.amount + earlier.amount,
               std::max(added.longest, earlier.longest)};
      episodes.pop_back();
    }
    episodes.push_back(added);
    reached = std::max(reached, one.last);
  }
  return episodes;
}

bool lasts_until(std::span<const Case> cases, Instant end) {
  ORRERY_CHECK(!cases.empty(), "a harm to have a case");
  const Episode last = episodes_of(cases).back();
  if (last.amount < kFewCases) return last.last == end;
  // Random arrivals leave a gap of kStallFactor times their mean distance in less than 1% of cases.
  return (end - last.last) / kStallFactor <= (last.last - last.begin) / last.amount;
}

}  // namespace orrery::findings
