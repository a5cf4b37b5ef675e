// When a read asks one more replica than its level needs: Cassandra's table option speculative_retry.
#pragma once

#include <algorithm>
#include <optional>
#include <string_view>

#include "base/core/time.h"
#include "parts/sharding/cassandra/decaying_histogram.h"

namespace orrery::cassandra {

class Speculation {
 public:
  // Nothing if the text is not a valid setting.
  static std::optional<Speculation> read(std::string_view setting);

  bool asks_all() const { return asks_all_; }
  // A percentile's threshold begins at half the read timeout, and is updated once per read timeout. A node that is up
  // when the run begins stands for one with a history, so its first read already sets the threshold.
  void start(Instant now, Duration read_timeout, bool is_restart);
  // Duration::max(): never.
  Duration delay(Instant now);
  void on_read(Instant now, Duration latency);

 private:
  void update_if_due(Instant now);

  bool asks_all_ = false;
  Duration delay_ = Duration::max(), shortest_, longest_ = Duration::max();
  std::optional<Quantile> quantile_;
  DecayingHistogram latencies_;
  Duration period_;
  Instant updated_;
  bool adopts_first_read_ = false;
};

}  // namespace orrery::cassandra
