#include "bridges/trace_import/limits/bursts.h"

#include <sleef.h>
#include <algorithm>

namespace orrery::trace_import {
namespace {

// A burst must be this many times as likely as chance, for each place at which it could begin.
constexpr double kBurstOddsMin = 1000;
// Smaller changes of a rate are part of normal operation.
constexpr double kBurstRateMin = 0.1, kBurstRatioMin = 3;
// Without this many events outside the bursts, nothing shows what is normal.
constexpr double kNormalEventsMin = 10;
// The rates hardly change after this many rounds.
constexpr int kTrainingRounds = 3;

double natural_log(double x) { return Sleef_cinz_logd1_u10purec(x); }

std::vector<Burst> likeliest_bursts(const std::vector<bool>& is_bad, double normal_rate, double burst_rate) {
  const double gain = natural_log(burst_rate / normal_rate), loss = natural_log((1 - burst_rate) / (1 - normal_rate));
  const double cost = natural_log(kBurstOddsMin * is_bad.size());
  std::vector<Burst> bursts;
  Burst open;
  double score = 0, best = 0;  // logarithms of the likelihood ratio since open.first
  for (std::size_t i = 0; i < is_bad.size(); ++i) {
    score += is_bad[i] ? gain : loss;
    if (score > best) {
      best = score;
      open.last = i;
    }
    if (score > std::max(0.0, best - cost) && i + 1 < is_bad.size()) continue;
    if (best >= cost) bursts.push_back(open);
    open.first = i + 1;
    score = best = 0;
  }
  return bursts;
}

// The estimate is never 0 or 1.
double smoothed_rate(double bad, double all) { return (bad + 0.5) / (all + 1); }

}  // namespace

std::vector<Burst> find_bursts(const std::vector<bool>& is_bad) {
  const double all = is_bad.size(), bad = std::count(is_bad.begin(), is_bad.end(), true);
  const double mean = smoothed_rate(bad, all);
  double normal_rate = mean / 2;
  double burst_rate = std::min((1 + mean) / 2, kBurstRatioMin * std::max(mean, kBurstRateMin));
  for (int round = 0; round < kTrainingRounds; ++round) {
    double inside = 0, bad_inside = 0;
    for (const Burst& burst : likeliest_bursts(is_bad, normal_rate, burst_rate)) {
      inside += burst.last - burst.first + 1;
      bad_inside += std::count(is_bad.begin() + burst.first, is_bad.begin() + burst.last + 1, true);
    }
    if (inside == 0 || all - inside < kNormalEventsMin) return {};
    normal_rate = smoothed_rate(bad - bad_inside, all - inside);
    burst_rate = smoothed_rate(bad_inside, inside);
    if (burst_rate <= normal_rate) return {};
  }
  if (burst_rate < std::max(kBurstRateMin, kBurstRatioMin * normal_rate)) return {};
  return likeliest_bursts(is_bad, normal_rate, burst_rate);
}

}  // namespace orrery::trace_import
