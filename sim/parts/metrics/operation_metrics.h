// Client operations: how many ended, how many of them well, how long those took, and in how many attempts.
#pragma once

#include "base/core/flat_table.h"
#include "parts/kit/measure.h"
#include "parts/metrics/open_requests.h"

namespace orrery {

class OperationsMeasure final : public Measure, public RequestSampler {
 public:
  using Measure::Measure;

  // Counts only the operations of this name; kNoName: all.
  void select(NameId operation) { operation_ = operation; }
  bool reads(RecordKind kind, NameId name) const override;
  void on_record(const Record& record) override;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;
  std::optional<FigureRange> range(std::string_view metric, std::string_view statistic,
                                   std::span<const OpenRequest> open) const override;
  std::optional<FigureRange> range_with_failures(std::string_view metric, std::string_view statistic,
                                                 std::span<const OpenRequest> open) const override;
  Histogram histogram(std::string_view) const override { return latency_.summary(); }
  double left_out(std::string_view metric) const override {
    return metric == "latency" ? quotient_of(ended_.total() - latency_.count(), ended_.total()).value_or(0) : 0;
  }

 private:
  void on_event(const Record& record);
  void on_end(const Record& record);
  std::vector<OpenRequest> selected(std::span<const OpenRequest> open) const;
  // `failed` requests count as endless.
  std::optional<FigureRange> latency_range(std::string_view statistic, std::span<const OpenRequest> open,
                                           std::int64_t failed) const;

  struct Open {
    Instant intended;         // start
    bool is_partial = false;  // a fallback makes a part of the answer
  };
  // What is invoked and not ended, from any time of the run. What was open when its client crashed never ends.
  FlatTable<Open> open_;
  NameId operation_ = kNoName;
  Count completions_{window()}, successes_{window()};  // by the time of their end, for the rates per second
  // The others are dated by Window::date_of_request.
  Count started_{window()}, retries_{window()}, redirects_{window()}, ended_{window()};
  Count partial_{window()};    // of those that succeeded
  Samples latency_{window()};  // one for each that succeeded
};

extern const MetricFamily operation_metrics;

}  // namespace orrery
