// A change is tried in a race against the user's run and the best remedy so far. Its run stops when it has lost:
//
// - So many requests have failed that it can no longer remove a fifth of any finding.
// - Or the system has had its time to recover, the change has gained nothing so far, and it is already worse than that
//   remedy by a fifth of the harm.
//
// Only failed requests are known while a run goes on, so there is no race against any other harm.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "base/core/sink.h"
#include "parts/kit/system_graph.h"
#include "run/findings/finding.h"

namespace orrery::explain {

// The failed requests of all clients that a run may have from each time on. The first time is the start.
using FailureLimit = std::map<Duration, std::int64_t>;

bool counts_failures(const RunFinding& finding);
double failed_requests(std::span<const RunFinding> findings);

class Race {
 public:
  // `all` are the findings of the user's run. `wanted` are those of them that a change should reduce, and must count
  // failed requests. The system has had its time to recover at `judged_from`.
  Race(std::span<const RunFinding> all, std::span<const RunFinding> wanted, Duration run_for, Instant judged_from);

  // `best` are the failed requests with the best confirmed remedy.
  FailureLimit limit(std::optional<double> best) const;
  // So many failures, as a share of those that the user's run had by that time.
  double share_at(Duration time, double failures) const;

 private:
  // The failures before the end of a step of the profile.
  struct Sums {
    double all = 0, wanted = 0;
  };

  Duration step_, judged_from_;
  std::vector<Sums> sums_;  // by step; at least one, and neither sum ever falls
  double smallest_ = 0;     // the amount of the smallest wanted finding
};

// Stops a run that exceeds the limit.
class RaceWatch final : public Sink {
 public:
  RaceWatch(const SystemGraph& system, const FailureLimit& limit) : system_(system), limit_(limit) {}

  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override { stop_ = info.stop; }
  void on_batch(const RecordBatch& batch) override;

  bool has_lost() const { return has_lost_; }

 private:
  const SystemGraph& system_;
  const FailureLimit& limit_;
  std::function<void()> stop_;
  std::int64_t failures_ = 0;
  bool has_lost_ = false;
};

}  // namespace orrery::explain
