#include "patterns/ambassador/proxy_metrics.h"

#include "parts/calls/ambassador_events.h"
#include "parts/calls/call_events.h"
#include "parts/clients/client_events.h"
#include "parts/kit/node_kind.h"
#include "parts/metrics/request_events.h"
#include "patterns/ambassador/connection_events.h"

namespace orrery {

using namespace ambassador;
using namespace calls;

namespace {

constexpr Metric kOfProxies[] = {
    {.name = "downstream_requests",
     .unit = MetricUnit::count,
     .help =
         "Number of requests that an ambassador received from applications, including the applications' own retries",
     .counts = {kAccepted},
     .summary = "figure",
     .caption = {"request~ received by the proxy[ ]"}},
    {.name = "upstream_requests",
     .unit = MetricUnit::count,
     .help = "Number of requests that an ambassador sent to backends, including retries and hedged (duplicate) "
             "requests but not health checks",
     .counts = {kAttempted, kHedged},
     .summary = "figure",
     .caption = {"request~ sent to backends[ by ]"}},
    {.name = "upstream_ratio",
     .unit = MetricUnit::ratio,
     .help = "Number of requests that an ambassador sent to backends per request it received from applications; "
             "undefined if it received none",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"backend requests per request[ to ]", Aggregation::trailing, Better::lower}},
    {.name = "upstream_retries",
     .unit = MetricUnit::count,
     .help = "Number of retries that an ambassador sent to backends",
     .summary = "figure",
     .caption = {"retry attempt~ by the proxy[ ]", Aggregation::total, Better::lower}},
    {.name = "proxy_overflows",
     .unit = MetricUnit::count,
     .help = "Number of requests that an ambassador rejected itself, for example because too many were already waiting "
             "or its circuit breaker was open",
     .counts = {kProxyOverflowed},
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"request~ rejected by the proxy[ ]", Aggregation::total, Better::zero}},
    {.name = "proxy_timeouts",
     .unit = MetricUnit::count,
     .help = "Number of requests that timed out at an ambassador, because the time limit for the whole call or for its "
             "last attempt expired",
     .counts = {kProxyTimedOut},
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"request~ timed out at the proxy[ ]", Aggregation::total, Better::zero}},
    {.name = "proxy_overhead",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help =
         "Time from a request's arrival at an ambassador until it is forwarded, excluding any wait for a connection",
     .samples = sampled<&RequestForwarded::delay>(kForwarded),
     .summary = "p50 p99",
     .caption = {"delay added by the proxy[ ]", Aggregation::trailing, Better::lower}},
    {.name = "connections_opened",
     .unit = MetricUnit::count,
     .help = "Number of connections to backends that an ambassador with `connection_pool` or `tls` established",
     .counts = {kConnectionOpened},
     .caption = {"connection~ opened[ by ]", Aggregation::total, Better::lower}},
    {.name = "connect_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time that an ambassador took to establish a connection, including the TLS handshake. A bound counts a "
             "failed connection as too slow, unless it is `for successes`",
     .samples = sampled<&ConnectionOpened::connect_time>(kConnectionOpened),
     .caption = {"time to connect[ from ]", Aggregation::so_far, Better::lower},
     .omits_failures = true},
    {.name = "connect_failures",
     .unit = MetricUnit::count,
     .help = "Number of connections that an ambassador could not establish because of a timeout, a refusal or an "
             "expired certificate",
     .counts = {kConnectFailed},
     .caption = {"connection~[ from ] failed", Aggregation::total, Better::zero}},
    {.name = "requests_denied",
     .unit = MetricUnit::count,
     .help = "Number of requests that an ambassador denied because the caller used no mutual TLS or was not authorized",
     .counts = {kRequestDenied},
     .caption = {"request~ denied[ by ]"}},
};

class ProxiesMeasure final : public RequestEventMeasure, public RequestSampler {
 public:
  using RequestEventMeasure::RequestEventMeasure;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "upstream_retries") return retries_.total();
    if (metric != "upstream_ratio") return EventMeasure::figure(metric, statistic);
    return quotient_of(*EventMeasure::figure("upstream_requests", {}),
                       *EventMeasure::figure("downstream_requests", {}));
  }
  std::optional<FigureRange> range(std::string_view, std::string_view, std::span<const OpenRequest>) const override {
    return std::nullopt;
  }
  std::optional<FigureRange> range_with_failures(std::string_view metric, std::string_view statistic,
                                                 std::span<const OpenRequest>) const override {
    const auto failed = static_cast<std::int64_t>(EventMeasure::figure("connect_failures", {}).value_or(0));
    return range_of_unfinished(histogram(metric), statistic, {}, failed);
  }

 private:
  bool reads_event(NameId name) const override { return name == kAttempted.id(); }
  std::optional<Duration> length_of(const Record& event) const override {
    if (event.name == kForwarded.id()) return kForwarded.of(event).delay;
    if (event.name == kConnectionOpened.id()) return kConnectionOpened.of(event).connect_time;
    return std::nullopt;
  }
  bool is_beginning(const Record& event) const override { return event.name == kAccepted.id(); }
  bool is_ending(const Record& event) const override {
    return CountedEvents(kProxyTimedOut, kProxyOverflowed).contains(event.name);
  }
  void on_event(const Record& event) override {
    if (client::is_retry(event)) retries_.add(event.time);
  }

  Count retries_{window()};
};

}  // namespace

constinit const MetricFamily proxy_metrics{"requests to forward",
                                           [](const NodeKind& kind) { return kind.pattern == "ambassador"; },
                                           kOfProxies, make_measure<ProxiesMeasure>};

}  // namespace orrery
