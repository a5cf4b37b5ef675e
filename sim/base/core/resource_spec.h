// The processors and memory of one process, and what it has used of them.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/core/time.h"

namespace orrery {

// CPU amounts are in cores and memory is in bytes. A request or limit of 0 is unset.
struct ResourceSpec {
  std::int64_t cores = 0;  // 0: each job has a core of its own
  double cpu_share = 1;    // of the service time that needs a processor
  Duration cpu_period = Duration::milliseconds(100);
  double cpu_request = 0, cpu_limit = 0;
  Duration start_cpu = {};  // the CPU time that a process needs before it accepts connections
  std::int64_t memory_request = 0, memory_limit = 0;
  std::int64_t base_memory = 0, memory_per_request = 0, leak_per_request = 0;

  // The CPU time in each period; 0 without a limit. The kubelet grants at least 1 ms (MilliCPUToQuota).
  Duration cpu_quota() const {
    if (cpu_limit == 0) return {};
    return std::max(Duration::milliseconds(1), Duration::from_seconds(cpu_limit * cpu_period.seconds()));
  }
  // The cores that the process can keep busy in the long run; 0 if nothing bounds them.
  double cpu_capacity() const {
    const auto all = static_cast<double>(cores);
    const double granted =
        static_cast<double>(cpu_quota().nanoseconds()) / static_cast<double>(cpu_period.nanoseconds());
    return all > 0 && granted > 0 ? std::min(all, granted) : std::max(all, granted);
  }
  // The bytes in use while `held` requests are in memory, after `finished` others.
  double memory(std::int64_t held, std::int64_t finished) const {
    return static_cast<double>(base_memory) + static_cast<double>(memory_per_request) * static_cast<double>(held) +
           static_cast<double>(leak_per_request) * static_cast<double>(finished);
  }
  // How long a start takes that would take `least` with enough processors.
  Duration start_time(Duration least) const {
    const double usable = cpu_capacity() > 0 ? cpu_capacity() : 1;
    return std::max(least, Duration::from_seconds(start_cpu.seconds() / usable));
  }
};

struct ResourceUse {
  Duration cpu_time;        // since the start of the run; a restart does not reset it
  std::int64_t memory = 0;  // bytes in use now; 0 while the process is down
};

}  // namespace orrery
