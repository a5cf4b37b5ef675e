// One variant of a scenario, prepared for fuzzing.
//
// A run has a window with random faults, often a series of outages, and a quiet tail. It ends at the first checkpoint
// of the tail at which the system has recovered; a system that has not recovered by the limit fails.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "study/fuzz/child.h"
#include "study/fuzz/outages.h"
#include "study/fuzz/recovery.h"
#include "study/fuzz/search.h"

namespace orrery::fuzz {

class Subject {
 public:
  // `original` is the variant, as loaded from the text. The error is the text to show.
  static tl::expected<std::shared_ptr<Subject>, std::string> open(const ScenarioText& text, const Scenario& original,
                                                                  const SearchOptions& options);

  const std::vector<FaultKind>& kinds() const { return kinds_; }
  VariantReport empty_report() const;
  // For launch(). The journal gets each drawn fault. The run lasts at least `least`.
  RunBody body(std::uint64_t seed, const Journal* journal = nullptr, Duration least = {}) const;
  // The report of this run alone.
  VariantReport report_of(std::uint64_t seed, const Outcome& first);
  // The run as a scenario with scripted faults. If the failure is an expectation or one of recovery, that is its only
  // expectation.
  ScenarioText script_of(std::uint64_t seed, const Failure& failure);

 private:
  // The error is that of a scenario that cannot run.
  tl::expected<void, std::string> measure();
  Outcome run_baseline(Duration length, const Journal& journal) const;
  void check_scripted_faults();
  Duration tail_after(Duration window) const;
  Instant last_period(Duration horizon) const { return Instant::at(horizon - limit_ / 4); }
  // The faults of one run.
  struct Faults;
  tl::expected<RunResult, std::string> run(std::uint64_t seed, const Journal* journal, Duration least) const;
  // The same faults in a run of the scenario's own length, which is what its expectations describe.
  Outcome run_expectations(std::uint64_t seed, const Journal* journal) const;
  // What a checker misses at the end of a run may still be on its way, so such a run is repeated with a longer tail.
  Outcome confirmed(std::uint64_t seed, const Outcome& outcome) const;
  // The run's first shortfall that a run without drawn faults does not have.
  std::optional<Shortfall> shortfall_of(const RunResult& result);

  std::string variant_;
  std::vector<HarmName> listed_;  // in the scenario's own `accept`
  bool destructive_ = false;
  Draft draft_;  // with the expectations that can accept or forbid damage
  Scenario scenario_;
  Draft judged_draft_;              // with the expectations that are not about invariants
  std::optional<Scenario> judged_;  // loaded, if the search checks them
  std::vector<Timeout> timeouts_;
  std::vector<FaultKind> kinds_;
  EventCounts usual_;
  double usual_rate_ = 1e6;  // Records per second
  std::vector<Pulse> pulses_;
  std::string why_no_recovery_;
  Duration longest_window_, scripted_end_;
  Duration quiet_from_, limit_;  // all faults but the outages are over by the first; recovery may take the second
  std::map<Instant, std::set<std::string>> steady_;  // the groups that work until then without drawn faults
};

}  // namespace orrery::fuzz
