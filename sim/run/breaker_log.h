// When each circuit breaker opened and why, and when it admitted all calls again.
#pragma once

#include <map>
#include <vector>

#include "base/core/sink.h"
#include "parts/calls/breaker/breaker_history.h"
#include "run/result.h"

namespace orrery {

class BreakerLog final : public Sink {
 public:
  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override { info_ = info; }
  void on_batch(const RecordBatch& batch) override;

  const std::vector<BreakerFinding>& findings() const { return findings_; }

 private:
  void list(const BreakerPeriod& ended, const BreakerPeriod& begun);

  RunInfo info_;
  BreakerHistory history_;
  std::vector<BreakerFinding> findings_;
  std::map<BreakerHistory::Key, std::size_t> latest_;  // each breaker's latest finding
};

}  // namespace orrery
