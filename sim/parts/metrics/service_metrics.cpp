#include "parts/metrics/service_metrics.h"

#include "base/core/check.h"
#include "parts/calls/call_events.h"
#include "parts/election/elected_node.h"
#include "parts/kit/node_kind.h"
#include "parts/metrics/duplicate_effects.h"
#include "parts/metrics/request_events.h"
#include "parts/protocol/service_call.h"
#include "parts/protocol/service_events.h"
#include "parts/server/lock_events.h"

namespace orrery {

using namespace calls;
using namespace service;

namespace {

constexpr Metric kOfCalls[] = {
    {.name = "calls",
     .unit = MetricUnit::count,
     .help = "Number of calls that a node started to other nodes. A retried call counts once. Calls blocked before "
             "sending, for example by a circuit breaker, also count",
     .summary = "figure",
     .caption = {"call~ made[ by ]"}},
    {.name = "call_attempts",
     .unit = MetricUnit::count,
     .help = "Number of requests that a calling node actually sent, including retries and hedged requests (duplicates "
             "of slow requests)",
     .counts = {kAttempted, kHedged},
     .caption = {"request~ sent[ by ]"}},
    {.name = "attempts_per_call",
     .unit = MetricUnit::ratio,
     .help = "Mean number of requests sent per call, which retries increase: call_attempts divided by calls. Undefined "
             "if there were no calls",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"attempts per call[ from ]", Aggregation::trailing, Better::lower}},
    {.name = "calls_refused",
     .unit = MetricUnit::count,
     .help = "Number of attempts that the calling node rejected itself instead of sending, for example because of an "
             "open circuit breaker, a rate or concurrency limit, or a lack of healthy hosts",
     .counts = {kBreakerRefused, kRateLimitRefused, kBulkheadRefused, kThrottleRefused, kNoHost, kLimitRefused,
                kNoEndpoint},
     .summary = "figure",
     .caption = {"call~[ from ] rejected before sending"}},
    {.name = "shed_by_breaker",
     .unit = MetricUnit::count,
     .help = "Number of attempts rejected by the caller's circuit breaker. If each called instance has its own "
             "breaker, an attempt counts only if it is rejected by every breaker that the caller checks",
     .counts = {kBreakerRefused},
     .summary = "figure",
     .by_phase = "figure",
     .policy = "breaker",
     .caption = {"call~[ from ] rejected by the breaker"}},
    {.name = "shed_by_rate_limit",
     .unit = MetricUnit::count,
     .help = "Number of attempts rejected by the caller's rate limiter. Includes attempts rejected because waiting for "
             "the limiter would have exceeded the call's deadline",
     .counts = {kRateLimitRefused},
     .by_phase = "figure",
     .policy = "rate_limit",
     .caption = {"call~[ from ] rejected by the rate limit"}},
    {.name = "shed_by_bulkhead",
     .unit = MetricUnit::count,
     .help = "Number of attempts rejected by the caller's bulkhead (its limit on concurrent calls), immediately or "
             "after queueing too long",
     .counts = {kBulkheadRefused},
     .by_phase = "figure",
     .policy = "bulkhead",
     .caption = {"call~[ from ] rejected by the bulkhead"}},
    {.name = "shed_by_throttle",
     .unit = MetricUnit::count,
     .help = "Number of attempts that the caller rejected itself because the target had recently accepted too few of "
             "its requests (adaptive throttling)",
     .counts = {kThrottleRefused},
     .by_phase = "figure",
     .policy = "adaptive_throttle",
     .caption = {"call~[ from ] throttled"}},
    {.name = "retries_over_budget",
     .unit = MetricUnit::count,
     .help = "Number of retries skipped because the caller had used up its retry budget (a limit on retries across all "
             "its calls to one target)",
     .counts = {kBudgetRefused},
     .by_phase = "figure",
     .policy = "retry_budget",
     .caption = {"retry attempt~[ by ] over the budget"}},
    {.name = "cache_hits",
     .unit = MetricUnit::count,
     .help = "Number of calls served from the caller's cache without sending a request",
     .counts = {kCacheHit},
     .caption = {"call~[ from ] served from the cache", Aggregation::total, Better::higher}},
    {.name = "ejections",
     .unit = MetricUnit::count,
     .help = "Number of times that a caller temporarily removed a failing host from load balancing (outlier "
             "detection); two callers that remove the same host count twice",
     .counts = {kHostEjected},
     .caption = {"host ejection~[ by ]"},
     .harm = Harm::mechanism,
     .finding = "{group} ejected a host {amount} time{s}"},
    {.name = "calls_given_up",
     .unit = MetricUnit::count,
     .help = "Number of calls that failed with no further retry, even if the caller then used a substitute response (a "
             "fallback)",
     .counts = {kGaveUp},
     .summary = "figure",
     .caption = {"call~[ from ] failed", Aggregation::total, Better::zero}},
    {.name = "fallbacks",
     .unit = MetricUnit::count,
     .help = "Number of failed calls for which the caller used a substitute response (a fallback)",
     .counts = {kFellBack},
     .summary = "figure",
     .by_phase = "figure",
     .policy = "fallback",
     .caption = {"fallback~ used[ by ]"}},
};

constexpr Metric kOfArrivals[] = {
    {.name = "requests",
     .unit = MetricUnit::count,
     .help = "Number of requests that arrived at a service, including retries and requests that the service rejected",
     .summary = "figure",
     .caption = {"request~ arrived"}},
    {.name = "arrival_rate",
     .unit = MetricUnit::rate,
     .help = "Requests arriving at a service per second, including retries",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"requests arrive", Aggregation::trailing}},
};

constexpr Metric kOfRequests[] = {
    {.name = "rejected",
     .unit = MetricUnit::count,
     .help = "Number of requests that a service rejected because its queue was full, or because queueing delay stayed "
             "too high (with queue.discipline set to codel)",
     .counts = {kQueueFull, kCodelDropped},
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"request~ rejected[ by ]", Aggregation::total, Better::zero}},
    {.name = "expired",
     .unit = MetricUnit::count,
     .help = "Number of queued requests that a service dropped because the caller's deadline had passed",
     .counts = {kRequestExpired},
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"request~ expired in the queue[ of ]", Aggregation::total, Better::zero}},
    {.name = "errors",
     .unit = MetricUnit::count,
     .help = "Number of requests that a service failed because of its error_rate or an outage fault; failures of its "
             "dependencies are not counted. Each counts at the time of its response",
     .counts = {kErrorAnswered},
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"error~ returned[ by ]", Aggregation::total, Better::zero}},
    {.name = "lock_wait",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time that a request waited for the server's `lock`. Requests that did not wait, or timed out, are not "
             "counted",
     .samples = sampled<&RequestWait::wait>(kLockAwaited),
     .summary = "p99",
     .policy = "lock",
     .caption = {"wait for the lock[ of ]", Aggregation::trailing, Better::lower}},
    {.name = "lock_timeouts",
     .unit = MetricUnit::count,
     .help = "Number of requests that failed because they had waited for the server's `lock` until lock.timeout",
     .counts = {kLockTimedOut},
     .summary = "figure",
     .policy = "lock.timeout",
     .caption = {"lock wait~[ at ] timed out", Aggregation::total, Better::zero}},
    {.name = "effects",
     .unit = MetricUnit::count,
     .help = "Number of side effects, such as card charges, that services applied, including duplicates. Only services "
             "whose `effects` setting is true record them",
     .counts = {kEffectApplied},
     .summary = "figure",
     .caption = {"side effect~ applied[ by ]"}},
    {.name = "double_effects",
     .unit = MetricUnit::count,
     .help = "Number of times that a request's side effect, such as a card charge, was applied again, for example "
             "after a retry, under the same idempotency key or a new one. A repeat on another instance also counts if "
             "both instances are measured",
     .summary = "figure",
     .caption = {"side effect~ repeated[ by ]", Aggregation::total, Better::zero},
     .harm = Harm::repeated_data,
     .finding = "{group} repeated {amount} side effect{s}"},
};

constexpr Metric kOfQueues[] = {
    {.name = "waited",
     .unit = MetricUnit::count,
     .help = "Number of requests that had to queue at a service because all its workers were busy, excluding requests "
             "rejected on arrival",
     .caption = {"request~ queued", Aggregation::total, Better::lower}},
};

class CallsMeasure final : public RequestEventMeasure {
 public:
  using RequestEventMeasure::RequestEventMeasure;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "calls") return calls_.total();
    if (metric != "attempts_per_call") return EventMeasure::figure(metric, statistic);
    return quotient_of(*EventMeasure::figure("call_attempts", {}), calls_.total());
  }

 private:
  static constexpr CountedEvents kAttempts{kAttempted,       kBreakerRefused, kRateLimitRefused, kBulkheadRefused,
                                           kThrottleRefused, kNoHost,         kNoEndpoint};

  bool reads_event(NameId name) const override {
    return kAttempts.contains(name) || name == kGaveUp.id() || name == kCacheHit.id();
  }
  // A call is counted with its first attempt, sent or refused, or where it comes to none: it was too late for any, or
  // the cache knew the answer.
  static bool begins_call(const Record& event) {
    return (kAttempts.contains(event.name) && event.as<CallAttempt>().attempt == 1) ||
           (event.name == kGaveUp.id() && kGaveUp.of(event).attempts == 0) || event.name == kCacheHit.id();
  }
  bool is_beginning(const Record& event) const override { return begins_call(event); }
  bool is_ending(const Record& event) const override { return CountedEvents(kGaveUp, kFellBack).contains(event.name); }
  void on_event(const Record& event) override {
    if (begins_call(event)) calls_.add(event.time);
  }

  Count calls_{window()};
};

class ArrivalsMeasure final : public Measure {
 public:
  using Measure::Measure;
  bool reads(RecordKind kind, NameId name) const override {
    return kind == RecordKind::delivered && name == ServiceCall::name.id();
  }
  bool reads_traffic() const override { return true; }
  void on_record(const Record& record) override { requests_.add(record.time); }
  std::optional<double> figure(std::string_view metric, std::string_view) const override {
    if (metric == "requests") return requests_.total();
    return quotient_of(requests_.total(), window().length(end()).seconds());
  }

 private:
  Count requests_{window()};
};

class RequestsMeasure final : public RequestEventMeasure {
 public:
  using RequestEventMeasure::RequestEventMeasure;
  void on_system(const SystemGraph& system) override { effects_.set_system(system); }
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric == "double_effects") return double_effects_.total();
    return EventMeasure::figure(metric, statistic);
  }

 private:
  bool reads_event(NameId name) const override { return name == kEffectApplied.id(); }
  std::optional<Duration> length_of(const Record& event) const override {
    constexpr CountedEvents kAfterWait{kCodelDropped, kRequestExpired, kLockAwaited, kLockTimedOut};
    return kAfterWait.contains(event.name) ? std::optional(event.as<RequestWait>().wait) : std::nullopt;
  }
  void on_event(const Record& event) override {
    if (event.name != kEffectApplied.id()) return;
    const SideEffect effect = kEffectApplied.of(event);
    const bool is_double = effects_.is_duplicate(event.node, {effect.client, effect.operation}, effect.idempotency_key);
    if (is_double) double_effects_.add(event.time);
  }

  Count double_effects_{window()};
  DuplicateEffects effects_;
};

class QueuesMeasure final : public Measure {
 public:
  using Measure::Measure;
  bool reads(RecordKind kind, NameId name) const override {
    return kind == RecordKind::state && name == kQueueLength.id();
  }
  // A handler of a service takes at most one request in: where its queue is longer afterwards, that one waits.
  void on_record(const Record& record) override {
    const auto length = record.as<records::State>();
    if (length.value > length.previous) waited_.add(record.time);
  }
  std::optional<double> figure(std::string_view, std::string_view) const override { return waited_.total(); }

 private:
  Count waited_{window()};
};

bool serves_calls(const NodeKind& kind) { return kind.server && !has_own_election(kind); }

}  // namespace

constinit const MetricFamily call_metrics{"calls to services", has_all_policies, kOfCalls, make_measure<CallsMeasure>,
                                          true};
constinit const MetricFamily arrival_metrics{"incoming requests", serves_calls, kOfArrivals,
                                             make_measure<ArrivalsMeasure>};
constinit const MetricFamily request_metrics{"incoming requests", serves_calls, kOfRequests,
                                             make_measure<RequestsMeasure>};
constinit const MetricFamily queue_metrics{"incoming requests", serves_calls, kOfQueues, make_measure<QueuesMeasure>};

}  // namespace orrery
