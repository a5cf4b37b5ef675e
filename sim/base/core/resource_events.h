// What the engine records about the processors and memory of a supervised process. If several nodes share a process,
// the Records are those of its owner.
#pragma once

#include <cstdint>

#include "base/core/observed.h"

namespace orrery::resources {

// A running process is sampled at each multiple of this, and at the end of the run.
inline constexpr Duration kSampleInterval = Duration::milliseconds(500);

struct CpuThrottled {
  Duration pause = {};    // until the period ends
  std::int64_t jobs = 0;  // that stand still
  ORRERY_FIELDS(_, pause, jobs, _);
};
// Once in each period whose quota runs out.
inline constexpr EventOf<CpuThrottled> kThrottled{"cpu_throttled", Tone::slow, Weight::detail,
                                                  "has used up its CPU quota, and stands still for {pause}"};

struct OutOfMemory {
  std::int64_t used_bytes = 0, limit_bytes = 0;
  std::int64_t requests = 0;  // in memory, including a consumer's events
  ORRERY_FIELDS(_, used_bytes, limit_bytes, requests);
};
inline constexpr EventOf<OutOfMemory> kOutOfMemory{"out_of_memory", Tone::down, Weight::story,
                                                   "exceeds its memory limit of {limit_bytes:bytes}"};

// Since the previous sample.
struct CpuSampled {
  Duration cpu_time = {};
  Duration allowed_cpu_time = {};  // by the cores and the limit; 0 without either
  std::int64_t periods = 0;        // of the quota, in which the process had work
  ORRERY_FIELDS(_, cpu_time, allowed_cpu_time, periods);
};
// Also when a process ends.
inline constexpr EventOf<CpuSampled> kCpuSampled{"cpu_sampled", Tone::plain, Weight::detail,
                                                 "has used {cpu_time} of CPU time"};

// From the start of a process, if they are bounded.
inline constexpr Field kCpuCapacity{"cpu_capacity_millicores"};
inline constexpr Field kMemoryLimit{"memory_limit_bytes"};

// Each of the next fields describes the interval before the latest sample.
inline constexpr Field kCpuUse{"cpu_millicores"};
// The share of the jobs' time in which they waited for a core or for the quota. Only with cores or a limit.
inline constexpr Field kCpuWait{"cpu_wait_percent"};
// The share of the interval in which the quota stopped all jobs. Only with a limit.
inline constexpr Field kCpuThrottled{"cpu_throttled_percent"};
// The peak. Only if the process uses memory; also when it starts and ends.
inline constexpr Field kMemoryUse{"memory_bytes"};

}  // namespace orrery::resources
