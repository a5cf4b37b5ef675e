#include "parts/metrics/operation_metrics.h"

#include <algorithm>
#include <cmath>
#include <iterator>

#include "base/core/check.h"
#include "base/core/statistic.h"
#include "parts/clients/client_events.h"
#include "parts/kit/node_kind.h"

namespace orrery {

using client::kRedirected;
using client::kRetried;
using client::kStartedLate;

namespace {

constexpr Metric kOfOperations[] = {
    {.name = "operations",
     .unit = MetricUnit::count,
     .help = "Number of client operations that completed with success, failure or an unknown outcome; excludes "
             "operations still in flight when the run ends or their client crashes",
     .summary = "figure",
     .caption = {"request~[ from ] completed"}},
    {.name = "success_rate",
     .unit = MetricUnit::percent,
     .help = "Percentage of completed client operations that succeeded. A fallback (a substitute response for a failed "
             "call) counts as a success. Undefined if no operation completed",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"of requests[ from ] succeed", Aggregation::trailing, Better::higher}},
    {.name = "latency",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "End-to-end response time of successful client operations, including retries and backoff. Timing begins "
             "when the operation was due to start, even if the client was paused and sent it late. A bound counts a "
             "failed operation as too slow, unless it is `for successes`",
     .summary = "p50 p99",
     .by_phase = "p99",
     .caption = {"latency[ of ]", Aggregation::trailing, Better::lower},
     .omits_failures = true},
    {.name = "attempts",
     .unit = MetricUnit::count,
     .help = "Number of attempts made by clients: the first attempt of each operation plus all retries; redirects are "
             "not counted",
     .caption = {"attempt~[ by ]", Aggregation::total, Better::lower}},
    {.name = "retries",
     .unit = MetricUnit::count,
     .help = "Number of client attempts after the first attempt of an operation",
     .summary = "figure",
     .caption = {"retry attempt~[ by ]", Aggregation::total, Better::lower}},
    {.name = "redirects",
     .unit = MetricUnit::count,
     .help = "Number of times a client followed a redirect to another server",
     .summary = "figure",
     .caption = {"redirect~ followed[ by ]", Aggregation::total, Better::lower}},
    {.name = "throughput",
     .unit = MetricUnit::rate,
     .help = "Client operations completed per second, whether successful or not, whenever they began",
     .caption = {"requests[ from ] complete", Aggregation::trailing, Better::higher}},
    {.name = "goodput",
     .unit = MetricUnit::rate,
     .help = "Client operations completed successfully per second, whenever they began",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"requests[ from ] succeed", Aggregation::trailing, Better::higher}},
    {.name = "offered_load",
     .unit = MetricUnit::rate,
     .help = "Client operations started per second, regardless of their outcome",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"requests are issued[ by ]", Aggregation::trailing}},
    {.name = "full_answer_rate",
     .unit = MetricUnit::percent,
     .help = "Percentage of completed client operations that succeeded without any fallback (a substitute response for "
             "a failed call); undefined if none completed",
     .summary = "figure",
     .caption = {"of requests[ from ] succeed without a fallback", Aggregation::trailing, Better::higher}},
    {.name = "fallback_rate",
     .unit = MetricUnit::percent,
     .help = "Percentage of completed client operations that succeeded with a fallback (a substitute response for a "
             "failed call), used by the client or by any service involved",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"of requests[ from ] get a fallback", Aggregation::trailing, Better::lower},
     .harm = Harm::mechanism,
     .finding = "{amount} of all requests from {group} got a fallback"},
    {.name = "attempts_per_operation",
     .unit = MetricUnit::ratio,
     .help = "Mean number of client attempts per operation started, excluding retries by downstream services; "
             "undefined if none started",
     .by_phase = "figure",
     .caption = {"attempts per request[ from ]", Aggregation::trailing, Better::lower}},
};

// Turns the ages of open requests into the latencies with the least standard deviation: a request that is younger than
// the resulting mean takes exactly that long.
void minimise_spread(std::vector<std::int64_t>& ages, Histogram latencies) {
  std::ranges::sort(ages, std::greater());
  for (std::int64_t& age : ages) {
    age = std::max(age, static_cast<std::int64_t>(latencies.mean()));
    latencies.add(age);
  }
}

}  // namespace

constinit const MetricFamily operation_metrics{"client operations",
                                               [](const NodeKind& kind) { return kind.has_operations; }, kOfOperations,
                                               make_measure<OperationsMeasure>};

bool OperationsMeasure::reads(RecordKind kind, NameId name) const {
  constexpr CountedEvents kRead{kStartedLate, calls::kPartAnswered, kRetried, calls::kAttempted, kRedirected};
  return is_of_operation(kind) || (kind == RecordKind::event && kRead.contains(name));
}

void OperationsMeasure::on_record(const Record& record) {
  if (operation_ != kNoName &&
      (record.kind == RecordKind::invoked ? record.name != operation_ : open_.find(operation_key(record)) == nullptr))
    return;
  switch (record.kind) {
    case RecordKind::invoked:
      open_.set(operation_key(record), {record.time});
      started_.add(record.time);
      return;
    case RecordKind::event: return on_event(record);
    default: return on_end(record);
  }
}

void OperationsMeasure::on_event(const Record& record) {
  if (record.name == kStartedLate.id()) {
    if (Open* late = open_.find(operation_key(record)))
      late->intended = late->intended - kStartedLate.of(record).delay;
  } else if (record.name == calls::kPartAnswered.id()) {
    if (Open* answered = open_.find(operation_key(record))) answered->is_partial = true;
  } else if (client::is_retry(record) || record.name == kRedirected.id()) {
    const Open* open = open_.find(operation_key(record));
    (record.name == kRedirected.id() ? redirects_ : retries_)
        .add(window().date_of_request(open != nullptr ? open->intended : record.time, record.time));
  }
}

void OperationsMeasure::on_end(const Record& record) {
  const std::optional<Open> invoked = open_.take(operation_key(record));
  ORRERY_CHECK(invoked.has_value(), "an operation to be invoked before it ends, and to end once");
  const Instant date = window().date_of_request(invoked->intended, record.time);
  ended_.add(date);
  completions_.add(record.time);
  if (record.kind != RecordKind::ok) return;
  successes_.add(record.time);
  if (invoked->is_partial) partial_.add(date);
  latency_.add(date, (record.time - invoked->intended).nanoseconds());
}

std::optional<double> OperationsMeasure::figure(std::string_view metric, std::string_view statistic) const {
  const double seconds = window().length(end()).seconds();
  if (metric == "operations") return ended_.total();
  if (metric == "attempts") return started_.total() + retries_.total();
  if (metric == "retries") return retries_.total();
  if (metric == "redirects") return redirects_.total();
  if (metric == "throughput") return quotient_of(completions_.total(), seconds);
  if (metric == "goodput") return quotient_of(successes_.total(), seconds);
  if (metric == "latency") return latency_.statistic(statistic);
  if (metric == "offered_load") return quotient_of(started_.total(), seconds);
  if (metric == "attempts_per_operation") return quotient_of(started_.total() + retries_.total(), started_.total());
  if (metric == "full_answer_rate") return quotient_of(latency_.count() - partial_.total(), ended_.total());
  if (metric == "fallback_rate") return quotient_of(partial_.total(), ended_.total());
  ORRERY_CHECK(metric == "success_rate", "a metric of operations");
  return quotient_of(latency_.count(), ended_.total());
}

std::vector<OpenRequest> OperationsMeasure::selected(std::span<const OpenRequest> open) const {
  std::vector<OpenRequest> own;
  std::ranges::copy_if(open, std::back_inserter(own), [&](const OpenRequest& request) {
    return nodes().contains(request.client) && (operation_ == kNoName || request.operation == operation_);
  });
  return own;
}

// A count or a rate has no range, because it describes only what happened before the run ended.
std::optional<FigureRange> OperationsMeasure::range(std::string_view metric, std::string_view statistic,
                                                    std::span<const OpenRequest> open) const {
  const std::vector<OpenRequest> own = selected(open);
  const auto share = [&](double part) {
    return range_of_share(part, ended_.total(), std::ranges::count_if(own, &OpenRequest::may_succeed_late),
                          std::ranges::count_if(own, &OpenRequest::is_failing));
  };
  if (metric == "success_rate") return share(latency_.count());
  if (metric == "full_answer_rate") return share(latency_.count() - partial_.total());
  if (metric == "fallback_rate") return share(partial_.total());
  return metric == "latency" ? latency_range(statistic, own, 0) : std::nullopt;
}

std::optional<FigureRange> OperationsMeasure::range_with_failures(std::string_view /*metric*/,
                                                                  std::string_view statistic,
                                                                  std::span<const OpenRequest> open) const {
  return latency_range(statistic, selected(open), std::llround(ended_.total() - latency_.count()));
}

std::optional<FigureRange> OperationsMeasure::latency_range(std::string_view statistic,
                                                            std::span<const OpenRequest> open,
                                                            std::int64_t failed) const {
  const double of_ended = statistic_with_endless(latency_.summary(), statistic, failed);
  const std::int64_t late = std::ranges::count_if(open, &OpenRequest::is_late);
  if (late == 0) return failed > 0 ? std::optional(FigureRange{of_ended, of_ended, 0, failed}) : std::nullopt;
  std::vector<std::int64_t> ages, bounded_ages;
  for (const OpenRequest& request : open) {
    ages.push_back(request.age.nanoseconds());
    // A request can take arbitrarily long only if none nearly as slow has succeeded. One that is expected to fail
    // bears on a latency only where failures do.
    const bool may_be_endless = failed > 0 ? request.is_hung : request.may_succeed_late();
    if (!may_be_endless || ages.back() / 2 <= latency_.summary().maximum()) bounded_ages.push_back(ages.back());
  }
  if (statistic_named(statistic).kind == Statistic::Kind::stddev) {
    minimise_spread(ages, latency_.summary());
    minimise_spread(bounded_ages, latency_.summary());
  }
  // An age is only a lower bound of a latency, so it cannot lower the figure.
  const double low = std::max(of_ended, statistic_with_endless(latency_.with(ages), statistic, failed));
  const double high = statistic_with_endless(latency_.with(bounded_ages), statistic,
                                             failed + std::ssize(ages) - std::ssize(bounded_ages));
  const bool has_unknown = std::ranges::any_of(open, &OpenRequest::may_succeed_late);
  return FigureRange{low, ages.size() > bounded_ages.size() ? std::max(low, high) : low,
                     has_unknown ? std::ranges::count_if(open, &OpenRequest::is_hung) : late, failed};
}

}  // namespace orrery
