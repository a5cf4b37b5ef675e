#include "patterns/ambassador/proxy_metrics.h"

#include "kit/measure_events.h"
#include "kit/node_kind.h"
#include "patterns/ambassador/ambassador_events.h"
#include "services/calls/call_events.h"

namespace orrery {

using namespace ambassador;
using namespace calls;

namespace {

constexpr Metric kOfProxies[] = {
    {.name = "downstream_requests",
     .unit = MetricUnit::count,
     .help = "requests that came to an ambassador from its application, every attempt of the application's on its own",
     .counts = {kAccepted},
     .summary = "figure"},
    {.name = "upstream_requests",
     .unit = MetricUnit::count,
     .help = "requests that an ambassador sent to endpoints: retries and hedges count, health checks do not",
     .counts = {kAttempted, kHedged},
     .summary = "figure"},
    {.name = "upstream_ratio",
     .unit = MetricUnit::ratio,
     .help = "upstream_requests by downstream_requests; undefined where none came",
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "upstream_retries",
     .unit = MetricUnit::count,
     .help = "upstream_requests that were retries",
     .summary = "figure"},
    {.name = "proxy_overflows",
     .unit = MetricUnit::count,
     .help =
         "requests that an ambassador answered with an error because a limit of its own or a policy turned them away",
     .counts = {kProxyOverflowed},
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "proxy_timeouts",
     .unit = MetricUnit::count,
     .help = "requests that an ambassador answered with an error because the route's timeout ran out, or that of the "
             "last attempt",
     .counts = {kProxyTimedOut},
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "proxy_overhead",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "from the arrival of a request at an ambassador to its being given on: the proxy's own cost, without what "
             "its attempts then wait for a connection; of requests that were given on, at that instant",
     .samples = {kForwarded, &Record::b},
     .summary = "p50 p99"},
};

class ProxiesMeasure final : public EventMeasure {
 public:
  using EventMeasure::EventMeasure;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "upstream_retries") return static_cast<double>(retries_);
    if (metric != "upstream_ratio") return EventMeasure::figure(metric, statistic);
    return quotient_of(*EventMeasure::figure("upstream_requests", {}),
                       *EventMeasure::figure("downstream_requests", {}));
  }

 private:
  void on_event(const Record& event, bool is_counted) override {
    if (is_counted && event.name == kAttempted.id() && event.b > 1) ++retries_;
  }

  std::int64_t retries_ = 0;
};

}  // namespace

constinit const MetricFamily proxy_metrics{"requests to pass on",
                                           [](const NodeKind& kind) { return kind.pattern == "ambassador"; },
                                           kOfProxies, make_measure<ProxiesMeasure>};

}  // namespace orrery
