// The runs of one explanation. Each is made once, and the limit cuts at the same run for any number of jobs.
#pragma once

#include <map>

#include "explain/explain.h"

namespace orrery::explain {

struct Trial {
  Overrides overrides = {};
  std::uint64_t seed_offset = 0;
  std::vector<Expectation> probes = {};  // further figures for RunResult::told, all of one window
};

Expectation probe_of(std::string_view metric, std::string_view statistic, const GroupSpec& group);

class Reruns {
 public:
  // `report` has the seed, and receives the number of runs. Each run measures every client's throughput and latency.
  Reruns(const ParsedScenario& parsed, const Scenario& scenario, const Request& request, Report& report)
      : parsed_(parsed), scenario_(scenario), request_(request), report_(report) {}

  // Runs the trials that are new and valid, in order, until only `reserve` runs are left.
  void run(const std::vector<Trial>& trials, std::size_t reserve = 0);
  // nullptr if the trial has not run, or ended with an error.
  const RunResult* result(const Trial& trial = {}) const;

  const Scenario& scenario() const { return scenario_; }
  const SystemGraph& system() const { return system_of(scenario_.groups.front().values); }
  std::size_t runs_left() const { return is_cancelled_ ? 0 : request_.runs_max - report_.runs; }
  // Of the unchanged run, or of a rerun that crashed or was killed.
  const std::optional<RunError>& error() const { return error_; }

 private:
  RunBody body_of(const Trial& trial, const Scenario& changed) const;

  const ParsedScenario& parsed_;
  const Scenario& scenario_;
  const Request& request_;
  Report& report_;
  std::map<std::string, std::optional<RunResult>> results_;
  std::optional<RunError> error_;
  bool is_cancelled_ = false;
};

// The same harm in another run; nullptr if it has none.
const RunFinding* same_harm(const RunFinding& finding, const RunResult& result);
// Without a result, or if the run cannot decide the check, the harm counts as unchanged.
double amount_in(const RunFinding& finding, const RunResult* result);
// A line that ends with the harm's figure in a rerun, which must have a result.
Line rerun_line(Line::Type type, const std::string& text, const RunFinding& finding, const Overrides& overrides,
                const Reruns& reruns);

// Shares of a harm that remain: up to the first it is nearly gone, and up to the second it is reduced.
inline constexpr double kNearlyGone = 0.1, kReduced = 0.8;

}  // namespace orrery::explain
