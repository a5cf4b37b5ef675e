#include "bridges/trace_import/model/times.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "base/core/check.h"

namespace orrery::trace_import::model {

namespace {

using Points = std::vector<DraftTime::Point>;

constexpr int kOptionalPercentiles[] = {900, 990, 100, 750, 250, 950, 400, 600, 999};
// The mean distance from the recorded times, as a share of the latency. A request's errors add up, and a queue
// multiplies them.
constexpr double kDistanceMax = 0.01;
// A point that gains less than this share of the allowed distance is not worth reading.
constexpr double kGainMin = 0.4;
constexpr std::int64_t kTimeMax = Duration::seconds(86'400).nanoseconds();

// The area between the points' quantile function and the recorded one, which has a value for each per mille.
double distance(const Points& points, const Times& curve) {
  double sum = 0;
  for (std::size_t i = 1; i < points.size(); ++i) {
    const auto [from, low] = points[i - 1];
    const auto [to, high] = points[i];
    for (int at = from; at < to; ++at) sum += std::abs(low + (high - low) * (at - from) / (to - from) - curve[at]);
  }
  return sum / 1000;
}

Points with_point(Points points, int per_mille, const Times& curve) {
  const auto next = std::ranges::lower_bound(points, per_mille, {}, &DraftTime::Point::per_mille);
  if (next->per_mille != per_mille) points.insert(next, {per_mille, curve[per_mille]});
  return points;
}

Points fewest_points(const Times& curve, std::int64_t samples, double allowed) {
  Points points = {{0, curve[0]}, {500, curve[500]}, {1000, curve[1000]}};
  while (distance(points, curve) > allowed) {
    Points best;
    double least = distance(points, curve) - kGainMin * allowed;
    for (const int per_mille : kOptionalPercentiles) {
      if (samples * std::min(per_mille, 1000 - per_mille) < 1000) continue;
      Points tried = with_point(points, per_mille, curve);
      if (const double left = distance(tried, curve); left < least) {
        least = left;
        best = std::move(tried);
      }
    }
    if (best.empty()) break;
    points = std::move(best);
  }
  return points;
}

}  // namespace

Times sorted(Times times) {
  std::sort(times.begin(), times.end());
  return times;
}

std::int64_t quantile(const Times& sorted_times, int per_mille) {
  ORRERY_CHECK(!sorted_times.empty(), "a time");
  // Each time stands in the middle of its share, so that the interpolation keeps the mean.
  const std::int64_t count = std::ssize(sorted_times);
  const std::int64_t position = std::clamp<std::int64_t>(count * per_mille - 500, 0, (count - 1) * 1000);
  const std::int64_t low = sorted_times[position / 1000], high = sorted_times[(position + 999) / 1000];
  return low + static_cast<std::int64_t>(static_cast<double>(high - low) * (position % 1000) / 1000);
}

std::int64_t median(Times times) { return times.empty() ? 0 : quantile(sorted(std::move(times)), 500); }

double mean(const Times& times) {
  return times.empty() ? 0 : std::accumulate(times.begin(), times.end(), 0.0) / times.size();
}

std::int64_t rounded_time(std::int64_t time) {
  time = std::clamp<std::int64_t>(time, 0, kTimeMax);
  std::int64_t unit = 1;
  while (time / unit >= 1000) unit *= 10;
  return (time + unit / 2) / unit * unit;
}

DraftTime summarise(Times times, std::int64_t whole) {
  for (std::int64_t& time : times) time = std::clamp<std::int64_t>(time, 0, kTimeMax);
  const auto average = static_cast<std::int64_t>(mean(times));
  if (average == 0) return {};
  times = sorted(std::move(times));
  Times curve;
  for (int per_mille = 0; per_mille <= 1000; ++per_mille) curve.push_back(quantile(times, per_mille));
  const double allowed = kDistanceMax * std::max(whole, curve[500]);
  const bool is_constant = distance({{0, average}, {1000, average}}, curve) <= allowed;
  Points points = is_constant ? Points{{500, average}} : fewest_points(curve, std::ssize(times), allowed);
  for (DraftTime::Point& point : points) point.nanoseconds = rounded_time(point.nanoseconds);
  return {std::move(points)};
}

std::vector<std::size_t> ascending_order(const std::vector<std::int64_t>& keys) {
  std::vector<std::size_t> order(keys.size());
  std::iota(order.begin(), order.end(), 0);
  std::sort(order.begin(), order.end(),
            [&](std::size_t a, std::size_t b) { return keys[a] != keys[b] ? keys[a] < keys[b] : a < b; });
  return order;
}

}  // namespace orrery::trace_import::model
