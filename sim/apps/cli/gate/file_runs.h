// The runs of one of several scenario files: their work, and what is printed about them.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "apps/cli/gate/run_checks.h"
#include "run/harm_tally.h"
#include "study/experiment/seeds.h"

namespace orrery::cli {

class FileRuns {
 public:
  // The plan must outlive this.
  explicit FileRuns(const RunPlan& plan);

  // Runs are numbered by seed, and within a seed by variant.
  std::size_t count() const { return seeds_.count() * plan_.scenarios.size(); }
  std::size_t done() const { return done_; }
  RunBody body(std::size_t number) const;
  // Takes the results in order. With --json it prints their lines.
  void take(std::size_t number, const tl::expected<RunResult, RunError>& result);

  std::vector<CheckSuite> suites() const { return checks_.suites(); }
  bool has_damage() const { return has_damage_; }
  bool is_unchecked() const { return checks_.is_unchecked(); }
  // The file's outcome so far, the first checks that did not hold, the harms, the warnings and the measures.
  std::string text(const Paint& paint) const;

 private:
  void finish_seed(std::uint64_t seed);
  void keep_warnings(const RunResult& result);
  std::string problems_text(const std::vector<CheckSuite>& suites) const;

  const RunPlan& plan_;
  experiment::Seeds seeds_;
  Outline outline_;
  RunChecks checks_;
  std::vector<RunResult> of_seed_;  // the completed variants of the current seed
  std::set<std::string> warnings_;
  HarmTally harms_;
  HarmNames names_;
  bool has_damage_ = false;
  std::size_t done_ = 0;
};

// "failed     checkout.yaml", without a newline.
std::string outcome_line(ExitCode code, const std::string& file, const Paint& paint, bool is_unchecked = false);

}  // namespace orrery::cli
