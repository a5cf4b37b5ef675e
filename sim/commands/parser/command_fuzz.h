// The options of `orrery fuzz` and `orrery shrink`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "commands/common/console.h"
#include "core/time.h"

namespace orrery::cli {

struct FuzzOptions {
  std::string scenario;  // a name, a file, or `-`
  std::string as;        // of `-`: the file or scenario that it stands for
  std::string variant;   // empty: all
  std::vector<std::string> set;
  std::uint64_t seed = 1;  // of the first run
  unsigned jobs = 0;       // 0: one per processor
  std::string out = "failures";
  std::string junit;  // a file; empty: none
  bool json = false, quiet = false, progress = false;
  ColorChoice color = ColorChoice::automatic;
  std::string shrink_runs_text;
  std::optional<std::uint64_t> shrink_runs;

  // Of `fuzz`.
  std::string runs_text, time_text;
  std::optional<std::uint64_t> runs;
  std::optional<Duration> time;
  std::vector<std::string> kinds;
  bool first = false, destructive = false, drop_faults = false, expectations = false;
  std::string launcher, part;
  unsigned cpus_per_task = 0;  // of the launcher; 0: its default
  std::vector<std::string> merge;

  std::string invariant;            // of `shrink`; empty: the run's first failure
  bool uses_scenario_seed = false;  // of `shrink`: instead of `seed`
};

}  // namespace orrery::cli
