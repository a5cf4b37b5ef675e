// A health check and its response. They are messages of their own, so that no metric counts a check as a request.
#pragma once

#include <cstdint>

#include "base/core/context.h"
#include "base/core/message.h"

namespace orrery {

struct HealthProbe {
  static constexpr Name name{"HealthProbe"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  std::int64_t number = 0;  // of the one who asks; no number comes twice from one node, not even after a crash
  bool is_queued = false;   // it waits for a worker, if the server has workers
  Name operation = {};      // that a service handles for a queued probe; empty: none
  Duration timeout = Duration::max();

  void describe(Description& out) const {
    out.add("number", number);
    if (operation != Name()) out.add("operation", operation.text());
  }
};

struct HealthReport {
  static constexpr Name name{"HealthReport"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  std::int64_t number = 0;  // of the probe that is answered
  bool is_well = true;

  void describe(Description& out) const {
    out.add("number", number);
    out.add("well", is_well);
  }
};

struct CheckedHost {
  NodeId host = kNoNode;
  ORRERY_FIELDS(host, _, _, _);
};
// Enough consecutive checks of the host have failed, or have passed.
inline constexpr EventOf<CheckedHost> kCheckFailed{"health_check_failed", Tone::down, Weight::story,
                                                   "marks {host} unhealthy"};
inline constexpr EventOf<CheckedHost> kCheckPassed{"health_check_passed", Tone::serving, Weight::story,
                                                   "marks {host} healthy"};

}  // namespace orrery
