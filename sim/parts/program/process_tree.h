// What a process and its descendants are doing, according to /proc.
#pragma once

#include <sys/types.h>

namespace orrery::program {

struct ProcessTree {
  double cpu_seconds = 0;  // including children that have ended
  // One of them runs, waits for a processor or a disk, or is held by a debugger.
  bool is_busy = false;
};

ProcessTree process_tree(pid_t root);

}  // namespace orrery::program
