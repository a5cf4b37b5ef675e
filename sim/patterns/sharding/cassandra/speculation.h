// When a read asks one more replica than its level needs: Cassandra's table option speculative_retry.
#pragma once

#include <algorithm>
#include <optional>
#include <string_view>

#include "core/time.h"
#include "kit/histogram.h"

namespace orrery::cassandra {

class Speculation {
 public:
  // Nothing if the text is not a valid setting.
  static std::optional<Speculation> read(std::string_view setting);

  bool asks_all() const { return asks_all_; }
  // Duration::max(): never. Cassandra's percentile is of recent reads; this one is of all since the node started.
  Duration delay() const { return std::clamp(delay_, shortest_, longest_); }
  void on_read(Duration latency);

 private:
  bool asks_all_ = false;
  Duration delay_ = Duration::max(), shortest_, longest_ = Duration::max();
  std::optional<Quantile> quantile_;
  Histogram latencies_;
};

}  // namespace orrery::cassandra
