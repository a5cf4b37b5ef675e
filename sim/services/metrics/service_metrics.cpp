#include "services/metrics/service_metrics.h"

#include <unordered_map>

#include "core/check.h"
#include "kit/measure_events.h"
#include "services/calls/call_events.h"
#include "services/protocol/service_call.h"
#include "services/protocol/service_events.h"

namespace orrery {

using namespace calls;
using namespace service;

namespace {

constexpr Metric kOfCalls[] = {
    {.name = "calls",
     .unit = MetricUnit::count,
     .help = "Number of calls started by the caller, including calls that its own policies rejected; a retried call "
             "counts once",
     .summary = "figure"},
    {.name = "call_attempts",
     .unit = MetricUnit::count,
     .help = "Number of requests sent by the caller, including retries and hedged requests but not attempts that its "
             "own policies rejected",
     .counts = {kAttempted, kHedged}},
    {.name = "attempts_per_call",
     .unit = MetricUnit::ratio,
     .help = "Retry amplification: requests sent (call_attempts) divided by calls started; undefined if there were no "
             "calls",
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "calls_refused",
     .unit = MetricUnit::count,
     .help = "Number of attempts that the caller rejected without sending, because of a circuit breaker, rate limiter, "
             "bulkhead, adaptive throttle, proxy limit or lack of healthy hosts",
     .counts = {kBreakerRefused, kRateLimitRefused, kBulkheadRefused, kThrottleRefused, kNoHost, kLimitRefused},
     .summary = "figure"},
    {.name = "shed_by_breaker",
     .unit = MetricUnit::count,
     .help = "Number of attempts rejected by the caller's circuit breaker; with per-endpoint breakers, counted only "
             "when every endpoint tried was blocked",
     .counts = {kBreakerRefused},
     .summary = "figure",
     .by_phase = "figure",
     .policy = "breaker"},
    {.name = "shed_by_rate_limit",
     .unit = MetricUnit::count,
     .help = "Number of attempts rejected by the caller's rate limiter, including those that would have waited past "
             "their deadline",
     .counts = {kRateLimitRefused},
     .by_phase = "figure",
     .policy = "rate_limit"},
    {.name = "shed_by_bulkhead",
     .unit = MetricUnit::count,
     .help = "Number of attempts rejected by the caller's bulkhead, immediately or after the maximum wait",
     .counts = {kBulkheadRefused},
     .by_phase = "figure",
     .policy = "bulkhead"},
    {.name = "shed_by_throttle",
     .unit = MetricUnit::count,
     .help = "Number of attempts rejected by the caller's adaptive throttle",
     .counts = {kThrottleRefused},
     .by_phase = "figure",
     .policy = "adaptive_throttle"},
    {.name = "retries_over_budget",
     .unit = MetricUnit::count,
     .help = "Number of retries skipped because the retry budget was exhausted",
     .counts = {kBudgetRefused},
     .by_phase = "figure",
     .policy = "retry_budget"},
    {.name = "cache_hits",
     .unit = MetricUnit::count,
     .help = "Number of calls served from the caller's cache without sending a request",
     .counts = {kCacheHit}},
    {.name = "ejections",
     .unit = MetricUnit::count,
     .help = "Number of host ejections by outlier detection; two callers that eject the same host count twice",
     .counts = {kHostEjected}},
    {.name = "calls_given_up",
     .unit = MetricUnit::count,
     .help = "Number of calls that failed with no further retry, whether or not a fallback then supplied a response",
     .counts = {kGaveUp},
     .summary = "figure"},
    {.name = "fallbacks",
     .unit = MetricUnit::count,
     .help = "Number of failed calls for which the caller used a fallback response",
     .counts = {kFellBack},
     .summary = "figure",
     .by_phase = "figure",
     .policy = "fallback"},
};

constexpr Metric kOfArrivals[] = {
    {.name = "requests",
     .unit = MetricUnit::count,
     .help = "Number of requests that arrived at a service, including retries and requests that the service rejected",
     .summary = "figure"},
    {.name = "arrival_rate",
     .unit = MetricUnit::rate,
     .help = "Requests arriving at a service per second, including retries",
     .summary = "figure",
     .by_phase = "figure"},
};

constexpr Metric kOfRequests[] = {
    {.name = "rejected",
     .unit = MetricUnit::count,
     .help =
         "Number of requests that a service rejected because its queue was full or CoDel queue management dropped them",
     .counts = {kQueueFull, kCodelDropped},
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "expired",
     .unit = MetricUnit::count,
     .help = "Number of queued requests that a service dropped because the caller's deadline had passed",
     .counts = {kRequestExpired},
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "errors",
     .unit = MetricUnit::count,
     .help = "Number of requests that a service failed because of its error_rate or an outage fault; failures of its "
             "dependencies are not counted",
     .counts = {kErrorAnswered},
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "effects",
     .unit = MetricUnit::count,
     .help =
         "Number of side effects, such as card charges, applied by services with effects: true, including duplicates",
     .counts = {kEffectApplied},
     .summary = "figure"},
    {.name = "double_effects",
     .unit = MetricUnit::count,
     .help = "Number of duplicate side effects: times a service applied a request that one of the selected instances "
             "had already applied, for example after a retry",
     .summary = "figure"},
};

constexpr Metric kOfQueues[] = {
    {.name = "waited",
     .unit = MetricUnit::count,
     .help = "Number of requests that queued for a free worker, excluding requests rejected on arrival"},
};

class CallsMeasure final : public EventMeasure {
 public:
  using EventMeasure::EventMeasure;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "calls") return static_cast<double>(calls_);
    if (metric != "attempts_per_call") return EventMeasure::figure(metric, statistic);
    return quotient_of(*EventMeasure::figure("call_attempts", {}), static_cast<double>(calls_));
  }

 private:
  // A call is counted with its first attempt, sent or refused, or where it comes to none: it was too late for any, or
  // the cache knew the answer.
  void on_event(const Record& event, bool is_counted) override {
    if (!is_counted) return;
    constexpr CountedEvents kAttempts{kAttempted,       kBreakerRefused,  kRateLimitRefused,
                                      kBulkheadRefused, kThrottleRefused, kNoHost};
    if ((kAttempts.contains(event.name) && event.b == 1) || (event.name == kGaveUp.id() && event.b == 0) ||
        event.name == kCacheHit.id())
      ++calls_;
  }

  std::int64_t calls_ = 0;
};

class ArrivalsMeasure final : public Measure {
 public:
  using Measure::Measure;
  std::span<const RecordKind> kinds() const override {
    static constexpr RecordKind kKinds[] = {RecordKind::delivered};
    return kKinds;
  }
  bool reads_rows() const override { return true; }
  void on_record(const Record& record) override { on_records({&record, 1}); }
  void on_records(std::span<const Record> records) override {
    for (const Record& record : records)
      if (record.kind == RecordKind::delivered && record.name == ServiceCall::name.id() && counts(record)) ++requests_;
  }
  void on_finish(Instant end) override { length_ = window().length(end); }
  std::optional<double> figure(std::string_view metric, std::string_view) const override {
    if (metric == "requests") return static_cast<double>(requests_);
    return quotient_of(static_cast<double>(requests_), length_.seconds());
  }

 private:
  Duration length_;  // of the window in this run
  std::int64_t requests_ = 0;
};

class RequestsMeasure final : public EventMeasure {
 public:
  using EventMeasure::EventMeasure;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "double_effects") return static_cast<double>(double_effects_);
    return EventMeasure::figure(metric, statistic);
  }

 private:
  void on_event(const Record& event, bool is_counted) override {
    if (event.name != kEffectApplied.id()) return;
    const bool is_double = ++had_[event.b] > 1;
    if (is_counted && is_double) ++double_effects_;
  }

  std::int64_t double_effects_ = 0;
  // How often each effect was had, by its key, from any time of the run; never walked.
  std::unordered_map<std::int64_t, std::int64_t> had_;
};

class QueuesMeasure final : public Measure {
 public:
  using Measure::Measure;
  std::span<const RecordKind> kinds() const override {
    static constexpr RecordKind kKinds[] = {RecordKind::state};
    return kKinds;
  }
  // A handler of a service takes at most one request in: where its queue is longer afterwards, that one waits.
  void on_record(const Record& record) override {
    if (counts(record) && record.name == kQueueLength.id() && record.a > record.b) ++waited_;
  }
  std::optional<double> figure(std::string_view, std::string_view) const override {
    return static_cast<double>(waited_);
  }

 private:
  std::int64_t waited_ = 0;
};

bool serves_calls(const NodeKind& kind) { return kind.serves && !can_lead(kind); }

}  // namespace

constinit const MetricFamily call_metrics{"calls to services", has_caller, kOfCalls, make_measure<CallsMeasure>, true};
constinit const MetricFamily arrival_metrics{"incoming requests", serves_calls, kOfArrivals,
                                             make_measure<ArrivalsMeasure>};
constinit const MetricFamily request_metrics{"incoming requests", serves_calls, kOfRequests,
                                             make_measure<RequestsMeasure>};
constinit const MetricFamily queue_metrics{"incoming requests", serves_calls, kOfQueues, make_measure<QueuesMeasure>};

}  // namespace orrery
