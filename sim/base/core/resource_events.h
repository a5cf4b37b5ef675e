// What the engine records about the processors and memory of a supervised process. If several nodes share a process,
// the Records are those of its owner.
#pragma once

#include "base/core/observed.h"

namespace orrery::resources {

// A running process is sampled at each multiple of this, and at the end of the run.
inline constexpr Duration kSampleInterval = Duration::milliseconds(500);

// Once in each period whose quota runs out. a: the nanoseconds until the period ends, b: the jobs that stand still.
inline constexpr DomainEvent kThrottled{"cpu_throttled", Tone::slow, Weight::detail,
                                        "has used up its CPU quota, and stands still for {a:ns}"};
// a: the bytes in use, b: the limit, c: the requests in memory.
inline constexpr DomainEvent kOutOfMemory{"out_of_memory", Tone::down, Weight::story,
                                          "exceeds its memory limit of {b:bytes}"};
// Since the previous sample; also when a process ends. a: the CPU time in nanoseconds, b: the CPU time that cores and
// limit allowed (0 without either), c: the periods of the quota in which the process had work.
inline constexpr DomainEvent kCpuSampled{"cpu_sampled", Tone::plain, Weight::detail, "has used {a:ns} of CPU time"};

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
