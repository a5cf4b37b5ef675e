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
     .help = "calls to services that were begun, as often as `times` says; counted at the caller, at the first "
             "attempt, which a policy may have refused",
     .summary = "figure"},
    {.name = "call_attempts",
     .unit = MetricUnit::count,
     .help = "attempts at calls that were sent: retries and hedges count, what a policy refused does not; counted at "
             "the caller",
     .counts = {kAttempted, kHedged}},
    {.name = "attempts_per_call",
     .unit = MetricUnit::ratio,
     .help = "call_attempts by calls; undefined where there were no calls",
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "calls_refused",
     .unit = MetricUnit::count,
     .help = "attempts that a policy of the caller refused: breaker, rate limit, bulkhead, throttle, a proxy's limits, "
             "or no host in order; counted at the caller, as are the next four, which make it up with the attempts "
             "that a proxy's limits refused or for which no host was in order",
     .counts = {kBreakerRefused, kRateLimitRefused, kBulkheadRefused, kThrottleRefused, kNoHost, kLimitRefused},
     .summary = "figure"},
    {.name = "shed_by_breaker",
     .unit = MetricUnit::count,
     .help = "attempts that a breaker of the caller refused; with a breaker per endpoint, once all that were asked had",
     .counts = {kBreakerRefused},
     .summary = "figure",
     .by_phase = "figure",
     .policy = "breaker"},
    {.name = "shed_by_rate_limit",
     .unit = MetricUnit::count,
     .help = "attempts that a rate limit of the caller refused, or that would have waited for it to their deadline",
     .counts = {kRateLimitRefused},
     .by_phase = "figure",
     .policy = "rate_limit"},
    {.name = "shed_by_bulkhead",
     .unit = MetricUnit::count,
     .help = "attempts that a bulkhead of the caller refused, at once or when they had waited as long as they may",
     .counts = {kBulkheadRefused},
     .by_phase = "figure",
     .policy = "bulkhead"},
    {.name = "shed_by_throttle",
     .unit = MetricUnit::count,
     .help = "attempts that an adaptive throttle of the caller refused",
     .counts = {kThrottleRefused},
     .by_phase = "figure",
     .policy = "adaptive_throttle"},
    {.name = "retries_over_budget",
     .unit = MetricUnit::count,
     .help = "retries that were not made because the retry budget was used up; the call is given up",
     .counts = {kBudgetRefused},
     .by_phase = "figure",
     .policy = "retry_budget"},
    {.name = "cache_hits",
     .unit = MetricUnit::count,
     .help = "calls that the caller's cache answered; they count as calls, and make no attempt",
     .counts = {kCacheHit}},
    {.name = "ejections",
     .unit = MetricUnit::count,
     .help = "how often outlier detection of a caller ejected a host; two callers that eject the same host count twice",
     .counts = {kHostEjected}},
    {.name = "calls_given_up",
     .unit = MetricUnit::count,
     .help = "calls that failed for good, whether or not a fallback answered in their place; counted at the caller",
     .counts = {kGaveUp},
     .summary = "figure"},
    {.name = "fallbacks",
     .unit = MetricUnit::count,
     .help = "calls that a fallback answered; counted at the caller",
     .counts = {kFellBack},
     .summary = "figure",
     .by_phase = "figure",
     .policy = "fallback"},
};

constexpr Metric kOfArrivals[] = {
    {.name = "requests",
     .unit = MetricUnit::count,
     .help = "calls that arrived at a service, every attempt on its own, whatever became of them",
     .summary = "figure"},
    {.name = "arrival_rate",
     .unit = MetricUnit::rate,
     .help =
         "requests by the length of the window; of the whole run, by its length; undefined for a window of no length",
     .summary = "figure",
     .by_phase = "figure"},
};

constexpr Metric kOfRequests[] = {
    {.name = "rejected",
     .unit = MetricUnit::count,
     .help = "requests that a service sent away unserved because its queue was full, or that CoDel threw out of it",
     .counts = {kQueueFull, kCodelDropped},
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "expired",
     .unit = MetricUnit::count,
     .help = "requests that a service threw away when their turn came because their caller no longer waited; with "
             "rejected and calls_refused they are the load that was shed, each at its place",
     .counts = {kRequestExpired},
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "errors",
     .unit = MetricUnit::count,
     .help = "requests that a service answered with an error of its own, by its error_rate or in an outage; that one "
             "which it needs has failed does not count",
     .counts = {kErrorAnswered},
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "effects",
     .unit = MetricUnit::count,
     .help = "effects that services with `effects` had, each time that they had one",
     .counts = {kEffectApplied},
     .summary = "figure"},
    {.name = "double_effects",
     .unit = MetricUnit::count,
     .help = "effects that one and the same call of an operation had had before, at any instance that is counted and "
             "at any time of the run: the second and every further one",
     .summary = "figure"},
};

constexpr Metric kOfQueues[] = {
    {.name = "waited",
     .unit = MetricUnit::count,
     .help = "requests that had to wait for a worker, whatever became of them; those that were rejected as they came "
             "did not"},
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
constinit const MetricFamily arrival_metrics{"requests to serve", serves_calls, kOfArrivals,
                                             make_measure<ArrivalsMeasure>};
constinit const MetricFamily request_metrics{"requests to serve", serves_calls, kOfRequests,
                                             make_measure<RequestsMeasure>};
constinit const MetricFamily queue_metrics{"requests to serve", serves_calls, kOfQueues, make_measure<QueuesMeasure>};

}  // namespace orrery
