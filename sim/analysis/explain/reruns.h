// The runs of one explanation. Each is made once, and the limit cuts at the same run for any number of jobs.
#pragma once

#include <map>

#include "analysis/explain/effect.h"
#include "analysis/explain/explain.h"

namespace orrery::explain {

struct Trial {
  Overrides overrides = {};
  std::uint64_t seed_offset = 0;
};

// "--set system.api.workers=96"
std::string option_of(const Overrides& overrides);
// Both lists, without repeating an override.
Overrides followed_by(Overrides first, const Overrides& second);
// Whether the path names a part of the section.
bool is_within(std::string_view path, std::string_view section);

Expectation probe_of(std::string_view metric, std::string_view statistic, const GroupSpec& group);

class Reruns {
 public:
  // `report` has the seed, and receives the number of runs. Each run measures every client's throughput and latency.
  Reruns(const ParsedScenario& parsed, const Scenario& scenario, const Request& request, Report& report)
      : parsed_(parsed), scenario_(scenario), request_(request), report_(report) {}

  // Runs the trials that are new and valid, in order, until only `reserve` runs are left.
  void run(const std::vector<Trial>& trials, std::size_t reserve = 0);
  // Makes these the first figures of RunResult::told, and repeats the unchanged run for them.
  void measure(std::vector<Expectation> gauges);
  std::size_t gauge_count() const { return gauges_.size(); }
  // nullptr if the trial has not run, or ended with an error.
  const RunResult* result(const Trial& trial = {}) const;
  // The trial must have a result.
  RunOutcome outcome(const Trial& trial) const;
  tl::expected<Scenario, Diagnostics> load(const Trial& trial) const;
  // Why the scenario does not load with the trial's changes; empty if it does.
  std::string objection(const Trial& trial) const { return loaded(trial).objection; }

  const Scenario& scenario() const { return scenario_; }
  const SystemGraph& system() const { return system_of(scenario_.groups.front().values); }
  std::size_t runs_left() const { return is_cancelled_ ? 0 : request_.runs_max - report_.runs; }
  // Of the unchanged run, or of a rerun that crashed or was killed.
  const std::optional<RunError>& error() const { return error_; }

 private:
  // A scenario is large, so only the process that runs a trial keeps it.
  struct Loaded {
    std::string objection = {};
    double capacity = 0;
  };
  const Loaded& loaded(const Trial& trial) const;
  RunBody body_of(const Trial& trial) const;

  const ParsedScenario& parsed_;
  const Scenario& scenario_;
  const Request& request_;
  Report& report_;
  std::map<std::string, std::optional<RunResult>> results_;
  mutable std::map<Overrides, Loaded> loaded_;
  std::vector<Expectation> gauges_;
  std::optional<RunError> error_;
  bool is_cancelled_ = false;
};

}  // namespace orrery::explain
