// Recent latencies, as in Cassandra's DecayingEstimatedHistogramReservoir. Each bucket ends 20% above the previous one,
// and the weight of a sample halves every minute.
#pragma once

#include <optional>
#include <vector>

#include "base/core/quantile.h"
#include "base/core/time.h"

namespace orrery::cassandra {

class DecayingHistogram {
 public:
  void add(Duration latency);
  void decay(Duration elapsed);
  // The upper end of the quantile's bucket. Nothing if there is no recent sample.
  std::optional<Duration> quantile(Quantile quantile) const;

 private:
  struct Bucket {
    Duration end;  // included; whole microseconds
    double weight = 0;
  };
  std::vector<Bucket> buckets_{{Duration::microseconds(1), 0}};
  Duration remainder_;  // weights decay by whole seconds
};

}  // namespace orrery::cassandra
