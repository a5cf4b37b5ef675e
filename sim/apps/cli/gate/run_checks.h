// Collects the checks and the measures of one scenario over its variants and seeds.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "apps/cli/gate/checks.h"
#include "apps/cli/gate/run_measures.h"
#include "apps/cli/run/run_plan.h"
#include "run/checks.h"

namespace orrery::cli {

// The check that fails if a run is aborted, or if its scenario cannot be loaded.
inline constexpr const char* kCompletionCheck = "the run completes";

class RunChecks final : public RunObserver {
 public:
  // The plan must outlive this.
  explicit RunChecks(const RunPlan& plan);

  void on_run(std::size_t variant, std::uint64_t seed, const tl::expected<RunResult, RunError>& result) override;
  void on_comparisons(std::uint64_t seed, const std::vector<ExpectationFinding>& comparisons) override;

  // A suite for each variant, and then one for the comparisons. A check has the worst result of its seeds.
  std::vector<CheckSuite> suites() const;
  bool is_unchecked() const { return verdict_ == Verdict::unchecked; }
  const MeasureTable& measures() const { return measures_; }

 private:
  // One check at all seeds so far.
  struct History {
    GateCheck worst;
    std::uint64_t worst_seed = 0, runs = 0, held = 0;
  };
  // By subject, position in the file and name. The completion has no subject, and so comes first.
  using Histories = std::map<std::tuple<std::optional<Check::Subject>, std::size_t, std::string>, History>;

  static void add(Histories& histories, std::optional<Check::Subject> section, std::size_t position, std::uint64_t seed,
                  const GateCheck& check);
  CheckSuite suite_of(const Histories& histories, const std::string& variant) const;

  const RunPlan& plan_;
  std::vector<Histories> variants_;
  Verdict verdict_ = Verdict::unchecked;
  Histories comparisons_;
  MeasureTable measures_;
};

}  // namespace orrery::cli
