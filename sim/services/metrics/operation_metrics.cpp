#include "services/metrics/operation_metrics.h"

#include <limits>

#include "core/check.h"
#include "kit/node_kind.h"
#include "services/clients/client_events.h"

namespace orrery {

using client::kRedirected;
using client::kRetried;
using client::kStartedLate;

namespace {

constexpr Metric kOfOperations[] = {
    {.name = "operations",
     .unit = MetricUnit::count,
     .help = "client operations that ended (ok, failed or info) in the window, whenever they began, from the start of "
             "the run on; one that is still open at the end of the run, or when its client crashes, is not counted",
     .summary = "figure"},
    {.name = "success_rate",
     .unit = MetricUnit::percent,
     .help = "of all operations that ended in the window, the share that ended ok; undefined where none ended, and "
             "then no bound holds",
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "latency",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "from the intended start of a client operation to its end, pauses and all attempts included, of "
             "operations that ended ok; counted at the client, at the instant of the end. The intended start is the "
             "invocation, or earlier by as much as the client was late because it was paused",
     .summary = "p50 p99",
     .by_phase = "p99"},
    {.name = "attempts",
     .unit = MetricUnit::count,
     .help = "requests that clients made for their operations: the first attempt of each and every retry; that a "
             "server sent the client on to another is no attempt of its own"},
    {.name = "retries",
     .unit = MetricUnit::count,
     .help = "attempts that were not the first of their operation",
     .summary = "figure"},
    {.name = "redirects",
     .unit = MetricUnit::count,
     .help = "how often a client asked another server because the one that it had asked named that one",
     .summary = "figure"},
    {.name = "throughput",
     .unit = MetricUnit::rate,
     .help = "operations by the length of the window, start-up included where the window has it; of the whole run, by "
             "its length; undefined for a window of no length"},
    {.name = "goodput",
     .unit = MetricUnit::rate,
     .help = "as throughput, of the operations that ended ok alone",
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "offered_load",
     .unit = MetricUnit::rate,
     .help = "operations that began in the window, however they ended, by its length",
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "full_answer_rate",
     .unit = MetricUnit::percent,
     .help = "of all operations that ended in the window, the share that ended ok with an answer of which no fallback "
             "made any part; undefined where none ended",
     .summary = "figure"},
    {.name = "fallback_rate",
     .unit = MetricUnit::percent,
     .help = "of all operations that ended in the window, the share that ended ok with an answer that a fallback made, "
             "wholly or in part, at whatever depth; with full_answer_rate it makes up success_rate",
     .summary = "figure",
     .by_phase = "figure"},
    {.name = "attempts_per_operation",
     .unit = MetricUnit::ratio,
     .help = "attempts by the operations that began in the window; of the client's own attempts, not of those that "
             "services make in turn; undefined where none began",
     .by_phase = "figure"},
};

}  // namespace

constinit const MetricFamily operation_metrics{"operations of clients",
                                               [](const NodeKind& kind) { return kind.has_operations; }, kOfOperations,
                                               make_measure<OperationsMeasure>};

std::span<const RecordKind> OperationsMeasure::kinds() const {
  static constexpr RecordKind kKinds[] = {RecordKind::invoked, RecordKind::ok,    RecordKind::failed,
                                          RecordKind::info,    RecordKind::event, RecordKind::crashed};
  return kKinds;
}

void OperationsMeasure::on_record(const Record& record) {
  if (!nodes().contains(record.node)) return;
  switch (record.kind) {
    case RecordKind::invoked:
      open_[{record.node, record.a}] = {record.time};
      if (counts(record)) ++attempts_;
      return;
    case RecordKind::event: return on_event(record);
    case RecordKind::crashed: return forget(record.node);
    default: return on_end(record);
  }
}

void OperationsMeasure::on_event(const Record& record) {
  if (record.name == kStartedLate.id()) {
    if (const auto late = open_.find({record.node, record.a}); late != open_.end())
      late->second.intended = late->second.intended - Duration::nanoseconds(record.b);
  } else if (record.name == calls::kPartAnswered.id()) {
    if (const auto answered = open_.find({record.node, record.a}); answered != open_.end())
      answered->second.is_partial = true;
  } else if (counts(record)) {
    if (record.name == kRetried.id() || (record.name == calls::kAttempted.id() && record.b > 1)) ++retries_;
    if (record.name == kRedirected.id()) ++redirects_;
  }
}

// What was open when its client crashed has no end.
void OperationsMeasure::forget(NodeId client) {
  constexpr auto kLeast = std::numeric_limits<std::int64_t>::min();
  constexpr auto kMost = std::numeric_limits<std::int64_t>::max();
  open_.erase(open_.lower_bound({client, kLeast}), open_.upper_bound({client, kMost}));
}

void OperationsMeasure::on_end(const Record& record) {
  const auto invoked = open_.find({record.node, record.a});
  ORRERY_CHECK(invoked != open_.end(), "an operation to be invoked before it ends, and to end once");
  if (counts(record)) {
    ++ended_;
    if (record.kind == RecordKind::ok) {
      ++succeeded_;
      if (invoked->second.is_partial) ++partial_;
      latency_.add((record.time - invoked->second.intended).nanoseconds());
    }
  }
  open_.erase(invoked);
}

void OperationsMeasure::on_finish(Instant end) { length_ = window().length(end); }

std::optional<double> OperationsMeasure::per_second(std::int64_t count) const {
  if (length_ == Duration()) return std::nullopt;
  return static_cast<double>(count) / length_.seconds();
}

std::optional<double> OperationsMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (metric == "operations") return static_cast<double>(ended_);
  if (metric == "attempts") return static_cast<double>(attempts_ + retries_);
  if (metric == "retries") return static_cast<double>(retries_);
  if (metric == "redirects") return static_cast<double>(redirects_);
  if (metric == "throughput") return per_second(ended_);
  if (metric == "goodput") return per_second(succeeded_);
  if (metric == "latency") return statistic_of(latency_, statistic);
  if (metric == "offered_load") return per_second(attempts_);
  const auto share = [](std::int64_t part, std::int64_t whole) {
    return whole == 0 ? std::nullopt : std::optional(static_cast<double>(part) / static_cast<double>(whole));
  };
  if (metric == "attempts_per_operation") return share(attempts_ + retries_, attempts_);
  if (metric == "full_answer_rate") return share(succeeded_ - partial_, ended_);
  if (metric == "fallback_rate") return share(partial_, ended_);
  ORRERY_CHECK(metric == "success_rate", "a metric of operations");
  return share(succeeded_, ended_);
}

}  // namespace orrery
