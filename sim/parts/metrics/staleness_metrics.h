// How old what clients and workers read is; read_ages.h defines the order of writes.
#pragma once

#include <cstdint>

#include "parts/kit/measure.h"
#include "parts/kit/system_graph.h"
#include "parts/metrics/open_requests.h"
#include "parts/metrics/read_ages.h"

namespace orrery {

class StalenessMeasure final : public Measure, public RequestSampler {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId) const override { return is_of_operation(kind); }
  void on_system(const SystemGraph& system) override;
  void on_record(const Record& record) override;
  // What others were told, or have written, decides what is old.
  bool reads_all_nodes() const override { return true; }
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;
  std::optional<FigureRange> range(std::string_view metric, std::string_view statistic,
                                   std::span<const OpenRequest> open) const override;
  Histogram histogram(std::string_view metric) const override;

 private:
  std::vector<ReadAges> histories_{1};
  std::vector<std::uint32_t> history_of_;  // by node; empty: all share one
  std::vector<bool> is_read_{true};        // by history; nobody can miss the writes of any other
  std::optional<ReadAge> latest_;          // of the latest Record
  Count stale_{window()}, of_own_{window()}, own_missed_{window()}, gone_back_{window()};
  Samples age_{window()}, versions_{window()};
};

// Whether the group is a client, consumer or job that sends `get`.
bool has_versioned_reads(const GroupSpec& group);

extern const MetricFamily staleness_metrics;

}  // namespace orrery
