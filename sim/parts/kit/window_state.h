// For metrics of a state, such as a backlog. Unlike an event, a state that began before a window also counts inside it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include "parts/kit/windowed.h"

namespace orrery {

// Whether the window contains any instant of a run that has reached `now`.
inline bool has_begun(const Window& window, Instant now) { return window.begin < window.end && window.begin <= now; }

// Whether the state at `now` belongs to the window. This includes a window that ends exactly then.
inline bool lasts_until(const Window& window, Instant now) { return has_begun(window, now) && now <= window.end; }

// The highest value that a non-negative number has inside a window. The window must outlive this, and may slide.
class PeakLevel {
 public:
  explicit PeakLevel(const Window& window) : window_(window), replaced_(window) {}

  // `time` must not decrease.
  void set(Instant time, std::int64_t value) {
    if (time < window_.end && value != value_) replaced_.add(time, std::exchange(value_, value));
  }
  double maximum(Instant now) const {
    return has_begun(window_, now) ? std::max(replaced_.maximum(), static_cast<double>(value_)) : 0;
  }

 private:
  const Window& window_;
  Count replaced_;  // the earlier values, each at the time when it ended
  std::int64_t value_ = 0;
};

}  // namespace orrery
