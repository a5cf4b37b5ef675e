#include "parts/calls/breaker/breaker_state.h"

#include "base/core/check.h"

namespace orrery {

std::string_view breaker_state_text(BreakerState state) {
  switch (state) {
    case BreakerState::closed: return "closed";
    case BreakerState::open: return "open";
    case BreakerState::half_open: return "half-open";
    case BreakerState::forced_open: return "forced-open";
    case BreakerState::disabled: return "disabled";
    case BreakerState::metrics_only: return "metrics-only";
  }
  check_failed("a state of breakers", __FILE__, __LINE__);
}

}  // namespace orrery
