#include "patterns/ambassador/endpoint_metrics.h"

#include <algorithm>

#include "kit/measure_events.h"
#include "kit/node_kind.h"
#include "patterns/ambassador/connection_events.h"

namespace orrery {

namespace {

constexpr Metric kOfEndpoints[] = {
    {.name = "endpoint_error_rate",
     .unit = MetricUnit::percent,
     .help = "Percentage of the requests to a backend that failed or timed out, as logged by the ambassadors that call "
             "it. Each retry counts separately. Undefined unless an ambassador has `upstream_log: true`"},
    {.name = "endpoint_latency",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Duration of the requests to a backend, including failed ones, as logged by the ambassadors that call it. "
             "Undefined unless an ambassador has `upstream_log: true`"},
};

class EndpointMeasure final : public Measure {
 public:
  using Measure::Measure;

  std::span<const RecordKind> kinds() const override { return {}; }
  bool reads_rows() const override { return true; }
  void on_system(const SystemGraph& system) override {
    is_logged_ = std::ranges::any_of(system.groups(), [](const GroupSpec& group) {
      return group.kind->name == "ambassador" && group.values.boolean("upstream_log");
    });
  }
  void on_record(const Record& record) override { on_records({&record, 1}); }
  void on_records(std::span<const Record> records) override {
    if (!is_logged_) return;
    for (const Record& record : records) {
      const bool has_failed = record.name == ambassador::kUpstreamFailed.id();
      if (!has_failed && record.name != ambassador::kUpstreamSucceeded.id()) continue;
      if (record.kind != RecordKind::event || !window().contains(record.time) || !nodes().contains(record.peer))
        continue;
      ++requests_;
      failures_ += has_failed ? 1 : 0;
      latency_.add(Duration::microseconds(record.c).nanoseconds());
    }
  }
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "endpoint_latency") return statistic_of(latency_, statistic);
    return quotient_of(static_cast<double>(failures_), static_cast<double>(requests_));
  }

 private:
  bool is_logged_ = true;
  std::int64_t requests_ = 0, failures_ = 0;
  Histogram latency_;
};

}  // namespace

constinit const MetricFamily endpoint_metrics{"requests from proxies",
                                              [](const NodeKind& kind) { return kind.server.has_value(); },
                                              kOfEndpoints, make_measure<EndpointMeasure>};

}  // namespace orrery
