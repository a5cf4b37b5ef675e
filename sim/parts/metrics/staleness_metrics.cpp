#include "parts/metrics/staleness_metrics.h"

#include <algorithm>

#include "base/core/check.h"
#include "parts/kit/node_kind.h"

namespace orrery {

namespace {

constexpr Metric kOfStaleness[] = {
    {.name = "stale_reads",
     .unit = MetricUnit::percent,
     .help = "Percentage of reads that returned out-of-date data: some client had seen a newer write of the key "
             "before the read started. A put that began after another was seen is newer, whatever its version or "
             "timestamp",
     .caption = {"of reads of written keys[ by ] are stale", Aggregation::trailing, Better::zero},
     .harm = Harm::stale_reads,
     .finding = "{amount} of reads of written keys by {group} were stale"},
    {.name = "own_writes_missed",
     .unit = MetricUnit::percent,
     .help = "Percentage of reads that missed the same client's earlier write (read-your-writes violations). Only "
             "reads of keys that the client had written are considered",
     .summary = "figure",
     .caption = {"of reads of own keys[ by ] miss the reader's write", Aggregation::trailing, Better::zero},
     .harm = Harm::stale_reads,
     .finding = "{group} missed its own write in {amount} of reads",
     .is_safety = true},
    {.name = "non_monotonic_reads",
     .unit = MetricUnit::percent,
     .help = "Monotonic-reads violations: percentage of reads that returned an older write than the same client had "
             "already read",
     .caption = {"of reads[ by ] go back in time", Aggregation::trailing, Better::zero},
     .is_safety = true},
    {.name = "staleness",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "How long the value returned by a read had been out of date. Measured from when any client first saw the "
             "next version until the read started; 0 for an up-to-date read",
     .caption = {"staleness of reads[ by ]", Aggregation::trailing, Better::lower}},
    {.name = "versions_behind",
     .unit = MetricUnit::count,
     .form = MetricForm::histogram,
     .help = "Number of versions by which a read lagged behind the newest version that any client had seen before the "
             "read started",
     .caption = {"number of versions that reads[ by ] lag", Aggregation::trailing, Better::lower}},
};

bool has_mix(const NodeKind& kind) { return kind.has_operations && kind.parameters->find("mix") != nullptr; }

// Its calls are operations of its own. A server's reads are part of its client's operation.
bool is_worker(const NodeKind& kind) { return originates_requests(kind) && !kind.has_operations && !kind.server; }

}  // namespace

constinit const MetricFamily staleness_metrics{"versioned reads and writes",
                                               [](const NodeKind& kind) { return has_mix(kind) || is_worker(kind); },
                                               kOfStaleness, make_measure<StalenessMeasure>};

bool has_versioned_reads(const GroupSpec& group) {
  const auto reads = [&](const Call& call) {
    return std::ranges::count(group.kind->caller->sends(group.values, call), client_history::kGet) > 0;
  };
  return staleness_metrics.concerns(*group.kind) && std::ranges::any_of(group.values.calls(), reads);
}

void StalenessMeasure::on_system(const SystemGraph& system) {
  history_of_ = histories_of_nodes(system);
  histories_.resize(system.groups().size());
  is_read_.assign(histories_.size(), false);
  for (const GroupSpec& group : system.groups())
    if (has_versioned_reads(group)) is_read_[history_of_[index(group.nodes.front())]] = true;
}

void StalenessMeasure::on_record(const Record& record) {
  // A read that began in the window can end after it, so the history goes on.
  if (keeps_history_at(window().date_of_request(Instant::start(), record.time))) {
    const std::uint32_t history = index(record.node) < history_of_.size() ? history_of_[index(record.node)] : 0;
    latest_ = is_read_[history] ? histories_[history].follow(record) : std::nullopt;
  }
  const std::optional<ReadAge>& read = history_keeper<StalenessMeasure>().latest_;
  if (!read || !nodes().contains(record.node)) return;
  const Instant date = window().date_of_request(read->began, record.time);
  if (read->versions > 0) stale_.add(date);
  versions_.add(date, read->versions);
  age_.add(date, read->age.nanoseconds());
  if (read->is_of_own) of_own_.add(date);
  if (read->misses_own) own_missed_.add(date);
  if (read->goes_back) gone_back_.add(date);
}

std::optional<double> StalenessMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (metric == "stale_reads") return quotient_of(stale_.total(), age_.count());
  if (metric == "non_monotonic_reads") return quotient_of(gone_back_.total(), age_.count());
  if (metric == "own_writes_missed") return quotient_of(own_missed_.total(), of_own_.total());
  return statistic_of(histogram(metric), statistic);
}

Histogram StalenessMeasure::histogram(std::string_view metric) const {
  if (metric == "staleness") return age_.summary();
  ORRERY_CHECK(metric == "versions_behind", "a metric of staleness");
  return versions_.summary();
}

std::optional<FigureRange> StalenessMeasure::range(std::string_view metric, std::string_view statistic,
                                                   std::span<const OpenRequest> open) const {
  const std::int64_t hung = std::ranges::count_if(open, [&](const OpenRequest& request) {
    return request.may_succeed_late() && nodes().contains(request.client) &&
           request.operation == client_history::kGet.id();
  });
  if (metric == "stale_reads") return range_of_share(stale_.total(), age_.count(), hung);
  if (metric == "non_monotonic_reads") return range_of_share(gone_back_.total(), age_.count(), hung);
  if (metric == "own_writes_missed") return range_of_share(own_missed_.total(), of_own_.total(), hung);
  return range_of_statistic(histogram(metric), statistic, hung);
}

}  // namespace orrery
