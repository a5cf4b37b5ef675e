// How busy servers and consumers are. These metrics come from load samples, so a run file's replay has none.
#pragma once

#include <array>
#include <map>

#include "parts/kit/gauge.h"
#include "parts/kit/measure.h"
#include "parts/metrics/data_report.h"
#include "parts/metrics/open_requests.h"

namespace orrery {

class LoadMeasure final : public Measure, public RequestSampler {
 public:
  LoadMeasure(NodeSet nodes, Window window) : Measure(std::move(nodes), window), queue_(window, 0) {}

  bool reads(RecordKind kind, NameId name) const override;
  void on_record(const Record& record) override;
  bool reads_loads() const override { return true; }
  void on_load(const LoadSample& sample) override;
  void on_system(const SystemGraph& system) override { system_ = &system; }
  void on_start(const RunInfo& info) override;
  void on_finish() override;
  // A backlog says nothing if it consists of events that will never arrive.
  void read(const DataReport& report);
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;
  std::optional<FigureRange> range(std::string_view metric, std::string_view statistic,
                                   std::span<const OpenRequest> open) const override;
  std::optional<FigureRange> range_with_failures(std::string_view metric, std::string_view statistic,
                                                 std::span<const OpenRequest> open) const override;
  Histogram histogram(std::string_view) const override { return latency_; }
  double left_out(std::string_view metric) const override;

 private:
  static constexpr std::size_t kSlices = 32;

  struct Instance {
    Gauge busy, in_progress;
    std::int64_t workers = 0;  // 0: it has no limit
    std::int64_t waiting = 0, backlog = 0, unanswered = 0;

    std::int64_t queue() const { return (workers > 0 ? waiting : in_progress.value()) + backlog; }
  };
  struct Slice {
    double queued = 0;  // the integral of the queue's length, in nanoseconds
    std::int64_t arrivals = 0;
  };

  // The part of the window in which the node had an instance.
  double presence(NodeId node) const;
  void count_response(const LoadSample& sample);
  void advance_slices(Instant to);
  // Per second; 0 unless it stands out from chance. `span` is a multiple of 4.
  double growth_in_last(std::size_t span) const;

  const SystemGraph* system_ = nullptr;
  std::map<NodeId, Instance> instances_;
  std::map<NodeId, Gauge> occupied_;  // 1 or 0, of the nodes that were ever vacant
  Gauge queue_;
  std::array<Slice, kSlices> slices_{};
  Duration slice_length_;
  std::size_t slice_ = 0;
  Instant sliced_to_;
  Histogram latency_;
  std::int64_t succeeded_ = 0, failed_ = 0, abandoned_ = 0;
  bool is_queue_known_ = true;
};

extern const MetricFamily load_metrics;

}  // namespace orrery
