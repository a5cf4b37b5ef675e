// Reduces a failing run to a small scenario file that fails in the same way. After delta debugging (Zeller and
// Hildebrandt, 2002): it removes faults, then clients and time, and rounds the times.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "scenario/loader.h"
#include "study/fuzz/catalog.h"
#include "study/fuzz/failure.h"

namespace orrery::fuzz {

struct ShrinkOptions {
  std::uint64_t seed = 1;          // of the failing run; the result fails with the same seed
  std::size_t runs = kShrinkRuns;  // budget; 0: only write the run as a plain scenario
  unsigned jobs = 1;               // does not affect the result
  // Which of the run's failures to keep; unset: the first of failures_of().
  std::function<bool(const Failure&)> choose = {};
  // Whether a smaller run fails in the same way; unset: it has a failure of the same kind and name.
  std::function<bool(const Outcome&)> same = {};
  // For a failed expectation. False: only random faults and the time after the expectation's window are removed. True:
  // also scripted faults and clients, provided that the expectation holds without the faults.
  bool reduces_script = false;
  Prepare prepare = {};
  // Called after each run with the number of runs so far; false: keep the smallest case so far and end.
  std::function<bool(std::size_t runs)> goes_on = {};
  // For the title and story: the expectation is the fuzzer's recovery check; the text was made from this variant.
  bool checks_recovery = false;
  std::string variant = {};
  std::function<void(const RunResult&)> on_original = {};  // called with the run as it is, even if it has no failure
};

struct CaseSize {
  std::size_t faults = 0;  // admin commands included; a repeating fault counts once for each occurrence
  std::size_t nodes = 0;
  Duration run_for = {};
};

struct Shrunk {
  // A scenario without variants or nemesis. Relative names of data files start at `scenario.directory`, as in the
  // original; add_example() (example_file.h) adapts them.
  ScenarioText scenario = {};
  std::uint64_t seed = 1;
  Failure failure = {};  // as it occurs in this scenario
  CaseSize before = {}, after = {};
  std::size_t runs = 0;                        // that the shrinker used
  std::vector<Failure> other_violations = {};  // of invariants, in this scenario
};

// No value if the run has no such failure. The error is bad input, as text to show with its final newline.
tl::expected<std::optional<Shrunk>, std::string> shrink(const ScenarioText& text, const LoadOptions& load,
                                                        const ShrinkOptions& options = {});

}  // namespace orrery::fuzz
