// Circuit breakers, at those who hold them: how often they opened, for how long, and with what reason.
#pragma once

#include <map>

#include "parts/calls/breaker/breaker_history.h"
#include "parts/kit/measure.h"

namespace orrery {

class BreakersMeasure final : public Measure {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId name) const override;
  bool reads_faults() const override { return true; }
  void on_start(const RunInfo& info) override;
  void on_record(const Record& record) override;
  void on_fault(const Record& record, const FaultVictims& victims) override;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;
  Histogram histogram(std::string_view) const override { return time_to_trip_.summary(); }

 private:
  struct InForce {
    FaultVictims victims;
    bool is_isolation = false;  // it cuts its victims off from everybody
    Instant since;
  };
  void on_trip(const BreakerPeriod& trip);
  // Whether the fault is one of whom the breaker is on, or lies between the two.
  bool concerns(const InForce& fault, const BreakerPeriod& trip) const;

  std::vector<std::uint32_t> group_of_;                      // by node
  std::map<NameId, std::vector<InForce>> faults_;            // by the fault's id, the earliest strike first
  BreakerHistory history_;
  Count trips_{window()}, false_trips_{window()}, reopened_{window()}, closed_{window()};
  Periods open_time_{window()};  // that have ended
  Samples time_to_trip_{window()};
};

extern const MetricFamily breaker_metrics;

}  // namespace orrery
