// Messages and timers: what arrived, what was lost, how long it took.
#pragma once

#include "parts/kit/measure.h"

namespace orrery {

class TrafficMeasure final : public Measure {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId) const override { return is_traffic(kind); }
  bool reads_traffic() const override { return true; }
  void on_record(const Record& record) override;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;
  Histogram histogram(std::string_view) const override { return delay_.summary(); }

 private:
  Count dropped_{window()}, bytes_{window()}, timers_{window()};
  Samples delay_{window()};
};

extern const MetricFamily traffic_metrics;  // of every node

}  // namespace orrery
