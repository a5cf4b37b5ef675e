// How long clients suffer from a fault that is over.
#pragma once

#include <vector>

#include "parts/kit/measure.h"
#include "parts/metrics/open_requests.h"

namespace orrery {

class RecoveryMeasure final : public Measure, public RequestSampler {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId) const override { return ends_operation(kind); }
  bool reads_faults() const override { return true; }
  void on_record(const Record& record) override;
  void on_fault(const Record& record, const FaultVictims& victims) override;
  // Infinite where they do not recover.
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;
  std::optional<FigureRange> range(std::string_view metric, std::string_view statistic,
                                   std::span<const OpenRequest> open) const override;

 private:
  struct Second {
    std::int64_t ended = 0;
    std::int64_t succeeded = 0;
  };
  std::optional<Instant> fault_over_;
  std::vector<Second> seconds_;  // since then
};

extern const MetricFamily recovery_metrics;

}  // namespace orrery
