// How busy the network's links are. These metrics come from load samples, so a run file's replay has none.
#pragma once

#include "parts/kit/gauge.h"
#include "parts/kit/measure.h"

namespace orrery {

class LinkMeasure final : public Measure {
 public:
  using Measure::Measure;

  // Measures only the link of this name; empty: all links. Before on_start.
  void select(std::string name) { name_ = std::move(name); }
  bool reads(RecordKind, NameId) const override { return false; }
  void on_record(const Record&) override {}
  void on_start(const RunInfo& info) override;
  void on_load(const LoadSample& sample) override;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;
  Histogram histogram(std::string_view metric) const override;
  double utilisation(std::size_t link) const;  // by its number in LinkLoads; 0 if it is not selected

 private:
  struct Link {
    Gauge share;  // of continuous transfers, in billionths
    Duration busy = {};
    Histogram waits = {};
  };

  std::string name_;
  const LinkLoads* network_ = nullptr;  // valid only while the run lasts
  Instant planned_end_;
  std::vector<std::unique_ptr<Link>> links_;  // by number; nullptr if it is not selected
  std::int64_t drops_ = 0;
};

extern const MetricFamily link_metrics;

}  // namespace orrery
