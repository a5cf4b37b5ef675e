// The settings of `deployment` that say how an instance starts, is probed, restarts and stops.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/core/parameters.h"
#include "parts/deployment/deployment_events.h"

namespace orrery::deployment {

// What answers a probe: the server, the kernel of its machine, or a command in its container.
enum class ProbeHandler : std::uint8_t { request, tcp, exec };

struct ProbeSettings {
  ProbeType type = ProbeType::liveness;
  ProbeHandler handler = ProbeHandler::request;
  Duration period = {}, timeout = {}, initial_delay = {};
  std::int64_t failure_threshold = 1, success_threshold = 1;
  bool is_queued = true;
  Name operation = {};  // empty: no handler runs
  std::int64_t listen_queue = 0;
  std::optional<Duration> grace = {};  // of the stop after this probe has failed; nothing: that of the process
};

struct Lifecycle {
  bool is_supervised = false;  // false: the group is only beside a supervised one
  bool is_native = false, is_same_process = false;
  Duration provision_time, start_time, sync_period;
  Duration backoff, max_backoff;
  Duration endpoint_delay, registration_delay, machine_timeout;
  Duration pre_stop, grace;
  double cold_factor = 1;
  Duration cold_for;
  std::vector<ProbeSettings> probes;
};

// A group without the section takes what concerns the whole pod from the `application` that it is beside.
Lifecycle lifecycle_of(const ParameterValues& values, const ParameterValues& application);

}  // namespace orrery::deployment
