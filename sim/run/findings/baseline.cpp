#include "run/findings/baseline.h"

#include <algorithm>

#include "base/core/check.h"
#include "run/findings/bursts.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

// The most cases among so many consecutive requests.
std::int64_t most_within(std::span<const Case> cases, std::int64_t requests) {
  std::int64_t most = 0, count = 0;
  auto oldest = cases.begin();
  for (const Case& one : cases) {
    for (count += one.count; one.first - oldest->first >= requests; ++oldest) count -= oldest->count;
    most = std::max(most, count);
  }
  return most;
}

}  // namespace

// This decides for stale reads and lost writes that also occur without a fault. The fault must multiply their rate by
// kBurstFactor while it is active or recent, and add kReasonShare of their total.
const Strike* aggravating_strike(std::span<const Dose> doses, std::span<const Strike* const> suspects) {
  const Strike* found = nullptr;
  double most = 0;
  for (const Strike* strike : suspects) {
    Dose inside, outside;
    for (const Dose& dose : doses) {
      Dose& sum = dose.time > strike->begin && !strike->is_long_over(dose.time - dose.step) ? inside : outside;
      sum.step += dose.step;
      sum.amount += dose.amount;
    }
    if (outside.step == Duration()) continue;
    const double expected = outside.amount * inside.step.seconds() / outside.step.seconds();
    const double least = std::max(most, kReasonShare * (inside.amount + outside.amount));
    if (inside.amount < kBurstFactor * expected || inside.amount - expected <= least) continue;
    most = inside.amount - expected;
    found = strike;
  }
  return found;
}

double expected_cases(std::span<const Case> cases, std::span<const Case> calm, std::int64_t requests, bool is_worst) {
  ORRERY_CHECK(requests > 0, "some requests before the first fault");
  double expected = 0;
  for (const std::span<const Case> stretch : find_bursts(cases, 0)) {
    const std::int64_t length = stretch.back().last - stretch.front().first + 1;
    const std::int64_t window = is_worst ? std::min(length, requests) : requests;
    expected +=
        static_cast<double>(most_within(calm, window)) * static_cast<double>(length) / static_cast<double>(window);
  }
  return expected;
}

}  // namespace orrery::findings
