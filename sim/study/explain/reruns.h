// The runs of one explanation. Each is made once, and the limit cuts at the same run for any number of jobs.
#pragma once

#include <limits>
#include <map>

#include "study/explain/effect.h"
#include "study/explain/explain.h"
#include "study/explain/race.h"
#include "study/trials/moments.h"
#include "study/trials/options.h"

namespace orrery::explain {

struct Rerun {
  Overrides overrides = {};
  std::uint64_t seed_offset = 0;
  FailureLimit limit = {};  // if it is in a race
};

// Of a rerun that has lost its race.
struct Loss {
  Duration stopped;
  double failures = 0;
  bool has_damage = false;
};

using trials::followed_by;
using trials::option_of;
using trials::without_faults;

// Whether the path names a part of the section.
bool is_within(std::string_view path, std::string_view section);

Expectation probe_of(std::string_view metric, std::string_view statistic, const GroupSpec& group);

class Reruns {
 public:
  // `report` has the seed, and receives the number of runs. Each run measures every client's throughput and latency.
  Reruns(const trials::Runner& runner, const Scenario& scenario, const Request& request, Report& report)
      : runner_(runner), scenario_(scenario), request_(request), report_(report) {}

  // Makes the reruns that are new and valid, in order, until only `reserve` runs are left.
  void run(const std::vector<Rerun>& batch, std::size_t reserve = 0);
  // Makes these the first figures of RunResult::told, and repeats the unchanged run for them.
  void measure(std::vector<Expectation> gauges);
  std::size_t gauge_count() const { return gauges_.size(); }
  // nullptr if the rerun has not run, has lost, or ended with an error.
  const RunResult* result(const Rerun& rerun = {}) const;
  // nullptr if it has not lost. A rerun that has lost is made again if it is later asked for without a limit.
  const Loss* loss(const Rerun& rerun) const;
  // As in RunOutcome; the rerun need not have run.
  double capacity(const Rerun& rerun) const { return loaded(rerun).capacity; }
  // The rerun must have a result.
  RunOutcome outcome(const Rerun& rerun) const;
  // Of another result of the same scenario.
  RunOutcome outcome(const Rerun& rerun, const RunResult& result) const;
  // Those of a run with these changes, from `from` on. It takes a run each time; empty if none is left.
  trials::Moments moments(const Overrides& overrides, Duration from);
  // Later runs do not count towards Request::runs_max.
  void lift_limit() { runs_max_ = std::numeric_limits<std::size_t>::max(); }
  tl::expected<Scenario, Diagnostics> load(const Rerun& rerun) const;
  // Why the scenario does not load with the rerun's changes; empty if it does.
  std::string objection(const Rerun& rerun) const { return loaded(rerun).objection; }

  const Scenario& scenario() const { return scenario_; }
  const SystemGraph& system() const { return system_of(scenario_.groups.front().values); }
  std::size_t runs_left() const { return is_cancelled_ ? 0 : runs_max_ - report_.runs; }
  std::uint64_t seed() const { return report_.seed; }
  // Of the unchanged run, or of a rerun that crashed or was killed.
  const std::optional<RunError>& error() const { return error_; }

 private:
  // A scenario is large, so only the process that runs a rerun keeps it.
  struct Loaded {
    std::string objection = {};
    double capacity = 0;
  };
  const Loaded& loaded(const Rerun& rerun) const;
  LoadOptions load_options(const Rerun& rerun) const;
  Outline outline_of(const Rerun& rerun, const Scenario& changed) const;
  trials::Task task_of(const Rerun& rerun) const;
  void keep(const Rerun& rerun, const tl::expected<nlohmann::ordered_json, RunError>& answer);

  const trials::Runner& runner_;
  const Scenario& scenario_;
  const Request& request_;
  Report& report_;
  std::map<std::string, std::optional<RunResult>> results_;
  std::map<std::string, Loss> losses_;
  mutable std::map<Overrides, Loaded> loaded_;
  std::vector<Expectation> gauges_;
  std::optional<RunError> error_;
  std::size_t runs_max_ = request_.runs_max;
  bool is_cancelled_ = false;
};

}  // namespace orrery::explain
