#include "patterns/ambassador/endpoint_metrics.h"

#include <algorithm>

#include "parts/calls/call_events.h"
#include "parts/kit/measure_events.h"
#include "parts/kit/node_kind.h"
#include "parts/metrics/request_events.h"
#include "patterns/ambassador/connection_events.h"

namespace orrery {

namespace {

constexpr Metric kOfEndpoints[] = {
    {.name = "endpoint_error_rate",
     .unit = MetricUnit::percent,
     .help = "Percentage of the requests to a backend that failed or timed out, as logged by the ambassadors that call "
             "it. Each retry counts separately. Undefined unless an ambassador has `upstream_log: true`",
     .caption = {"of proxied requests[ to ] fail", Aggregation::trailing, Better::zero}},
    {.name = "endpoint_latency",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Duration of the requests to a backend, including failed ones, as logged by the ambassadors that call it. "
             "Undefined unless an ambassador has `upstream_log: true`",
     .caption = {"latency of proxied requests[ to ]", Aggregation::trailing, Better::lower}},
    {.name = "endpoint_requests",
     .unit = MetricUnit::count,
     .help = "Number of attempts that callers directed to a backend, including those that got no connection. "
             "Undefined unless an ambassador has `upstream_log: true`",
     .caption = {"attempts[ to ]", Aggregation::total, Better::lower}},
};

bool begins_attempt(NameId event) { return event == calls::kAttempted.id() || event == calls::kHedged.id(); }

class EndpointMeasure final : public Measure {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId name) const override {
    return kind == RecordKind::event &&
           (name == ambassador::kUpstreamFailed.id() || name == ambassador::kUpstreamSucceeded.id() ||
            (is_logged_ && begins_attempt(name)));
  }
  bool reads_all_nodes() const override { return is_logged_; }
  void on_system(const SystemGraph& system) override {
    is_logged_ = std::ranges::any_of(system.groups(), [](const GroupSpec& group) {
      return group.kind->name == "ambassador" && group.values.boolean("upstream_log");
    });
  }
  void on_record(const Record& record) override {
    if (!is_logged_) return;
    if (begins_attempt(record.name)) {
      if (nodes().contains(record.as<calls::CallAttempt>().target)) attempts_.add(record.time);
      return;
    }
    const auto ended = record.as<ambassador::UpstreamEnded>();
    if (!nodes().contains(ended.endpoint)) return;
    const Duration latency = Duration::microseconds(ended.duration_us);
    const Instant date = date_of_ending(window(), record, latency);
    if (record.name == ambassador::kUpstreamFailed.id()) failures_.add(date);
    latency_.add(date, latency.nanoseconds());
  }
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "endpoint_latency") return latency_.statistic(statistic);
    if (metric == "endpoint_requests") return is_logged_ ? std::optional(attempts_.total()) : std::nullopt;
    return quotient_of(failures_.total(), latency_.count());
  }
  Histogram histogram(std::string_view) const override { return latency_.summary(); }

 private:
  bool is_logged_ = true;
  Count failures_{window()}, attempts_{window()};
  Samples latency_{window()};
};

}  // namespace

constinit const MetricFamily endpoint_metrics{"requests from proxies",
                                              [](const NodeKind& kind) { return kind.server.has_value(); },
                                              kOfEndpoints, make_measure<EndpointMeasure>};

}  // namespace orrery
