#include "services/metrics/staleness_metrics.h"

#include "core/check.h"
#include "kit/node_kind.h"

namespace orrery {

namespace {

constexpr Metric kOfStaleness[] = {
    {.name = "stale_reads",
     .unit = MetricUnit::percent,
     .help = "reads that were answered with an earlier version than somebody had been told of before they were begun, "
             "by all that were answered with a version"},
    {.name = "own_writes_missed",
     .unit = MetricUnit::percent,
     .help = "of the reads of what the client itself had written, those that were answered with an earlier version"},
    {.name = "reads_gone_back",
     .unit = MetricUnit::percent,
     .help = "reads that were answered with an earlier version than the client had read before, by all that were "
             "answered with a version: who looks again sees something older"},
    {.name = "staleness",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "how old an answer was when its read was begun: since when somebody had been told of the next version; 0 "
             "where there was none"},
    {.name = "versions_behind",
     .unit = MetricUnit::count,
     .form = MetricForm::histogram,
     .help = "how many versions lay between what a read was answered and the latest that somebody had been told of "
             "before it was begun"},
};

}  // namespace

constinit const MetricFamily staleness_metrics{
    "operations on versions",
    [](const NodeKind& kind) { return kind.has_operations && kind.parameters->find("mix") != nullptr; }, kOfStaleness,
    make_measure<StalenessMeasure>};

void StalenessMeasure::on_record(const Record& record) {
  const std::optional<ReadAge> read = reads_.follow(record);
  if (!read || !counts(record)) return;
  ++all_;
  if (read->versions > 0) ++stale_;
  versions_.add(read->versions);
  age_.add(read->age.nanoseconds());
  if (read->is_of_own) ++of_own_;
  if (read->misses_own) ++own_missed_;
  if (read->goes_back) ++gone_back_;
}

std::optional<double> StalenessMeasure::figure(std::string_view metric, std::string_view statistic) const {
  const auto share = [](std::int64_t part, std::int64_t all) {
    return all == 0 ? std::nullopt : std::optional(static_cast<double>(part) / static_cast<double>(all));
  };
  if (metric == "stale_reads") return share(stale_, all_);
  if (metric == "reads_gone_back") return share(gone_back_, all_);
  if (metric == "own_writes_missed") return share(own_missed_, of_own_);
  if (metric == "staleness") return statistic_of(age_, statistic);
  ORRERY_CHECK(metric == "versions_behind", "a metric of staleness");
  return statistic_of(versions_, statistic);
}

}  // namespace orrery
