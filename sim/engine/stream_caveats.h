// Notes when a run depends on the model of TCP where that model is not validated, or may not be what the user means.
#pragma once

#include <string>
#include <vector>

namespace orrery {

// Times are nanoseconds.
class StreamCaveats {
 public:
  // A stream has lost a segment or waited for its window.
  void on_delay(double round_trip, double loss) {
    // The uplinks add a little to a link of 100 ms, and chances are rounded.
    constexpr double kTolerance = 1.01;
    is_long_ = is_long_ || round_trip > 200e6 * kTolerance;
    is_lossy_ = is_lossy_ || loss > 0.03 * kTolerance;
  }
  // Messages of one pair of nodes have waited so long in total for a window that others had used up. Slow start alone
  // takes fewer round trips.
  void on_shared_wait(double total, double round_trip) {
    is_shared_ = is_shared_ || (total > 1e9 && total > 20 * round_trip);
  }

  std::vector<std::string> texts() const {
    std::vector<std::string> found;
    if (is_long_) found.emplace_back("network: TCP's delays are not validated for round trips above 200 ms");
    if (is_lossy_) found.emplace_back("network: TCP's delays are not validated for loss above 3%");
    if (is_shared_)
      found.emplace_back(
          "network: concurrent messages between two nodes waited for the same congestion window; if they would use "
          "separate connections, raise network.stream.parallel_connections");
    return found;
  }

 private:
  bool is_long_ = false, is_lossy_ = false, is_shared_ = false;
};

}  // namespace orrery
