#include "parts/sharding/cassandra/decaying_histogram.h"

#include <algorithm>
#include <cmath>

namespace orrery::cassandra {

void DecayingHistogram::add(Duration latency) {
  while (buckets_.back().end < latency) {
    const std::int64_t last = buckets_.back().end / Duration::microseconds(1);
    buckets_.push_back({Duration::microseconds(std::max(last + 1, (last * 12 + 5) / 10))});
  }
  std::ranges::lower_bound(buckets_, latency, {}, &Bucket::end)->weight += 1;
}

void DecayingHistogram::decay(Duration elapsed) {
  constexpr Duration kStep = Duration::seconds(1);
  constexpr double kFactorPerStep = 0.9885140203528962;  // the 60th root of 1/2
  double factor = 1;
  for (remainder_ += elapsed; remainder_ >= kStep; remainder_ -= kStep) factor *= kFactorPerStep;
  for (Bucket& bucket : buckets_) bucket.weight *= factor;
}

std::optional<Duration> DecayingHistogram::quantile(Quantile quantile) const {
  std::int64_t total = 0, seen = 0;
  for (const Bucket& bucket : buckets_) total += std::llround(bucket.weight);
  for (const Bucket& bucket : buckets_) {
    seen += std::llround(bucket.weight);
    if (seen > 0 && seen * quantile.denominator >= total * quantile.numerator) return bucket.end;
  }
  return std::nullopt;
}

}  // namespace orrery::cassandra
