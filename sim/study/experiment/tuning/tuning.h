// What a tuned batch asks for, and what its search has tried.
//
// A tuned batch is stored as an ordinary experiment without factors. Its levels are the finalists of the search, and
// its seeds are fresh ones, which the search did not use.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "parts/kit/metric.h"

namespace orrery::experiment {

inline constexpr std::uint64_t kDefaultBudget = 500, kMinBudget = 20, kMaxBudget = 100'000;  // runs
inline constexpr std::size_t kMaxObjectives = 2;

// The mean of a measure, or a cost that is computed from varied settings.
struct Objective {
  std::string text, name;  // as in Measure
  bool is_maximised = false;
  std::optional<std::size_t> measure = {};  // nothing for a cost
  std::vector<double> costs = {};           // by level; empty for a measure
  MetricUnit unit = MetricUnit::count;

  double loss(double value) const { return is_maximised ? -value : value; }
  const char* direction() const { return is_maximised ? "maximise" : "minimise"; }
};

struct TriedLevel {
  std::string name;
  std::string error = {};  // why it is invalid, or why a run was aborted or had damage
  std::uint64_t runs = 0;
  std::uint64_t aborted = 0, violations = 0, damaged = 0;  // among the runs; the last have other unaccepted damage

  bool is_invalid() const { return runs == 0; }
};

struct Tuning {
  std::vector<Objective> objectives = {};  // empty: the batch is not tuned
  std::uint64_t budget = 0;
  double combinations = 0;              // the size of the space, which can exceed 2^64
  std::vector<std::string> names = {};  // the short name of each of Experiment::paths
  std::vector<TriedLevel> tried = {};   // empty until the search has ended

  bool has_searched() const { return !tried.empty(); }
};

}  // namespace orrery::experiment
