#include "parts/metrics/recovery_metric.h"

#include <algorithm>
#include <limits>

#include "base/core/check.h"
#include "parts/kit/node_kind.h"

namespace orrery {

namespace {

constexpr Metric kOfRecovery[] = {
    {.name = "time_to_recover",
     .unit = MetricUnit::duration,
     .help =
         "Time from the end of the last fault until the clients' success rate, measured each second, stays at 95% or "
         "more. For a permanent fault, timing begins when the fault starts. The value is 'never' if the rate is below "
         "95% in the final second. It is undefined if there is no fault or less than a second remains to measure",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {.better = Better::lower}},
};

}  // namespace

constinit const MetricFamily recovery_metrics{"client operations",
                                              [](const NodeKind& kind) { return kind.has_operations; }, kOfRecovery,
                                              make_measure<RecoveryMeasure>};

namespace {

constexpr Duration kSecond = Duration::seconds(1);

// At least 95%.
bool is_served(std::int64_t succeeded, std::int64_t ended) { return 20 * succeeded >= 19 * ended; }

}  // namespace

void RecoveryMeasure::on_fault(const Record& record, const FaultVictims&) {
  if (!window().contains(record.time)) return;
  fault_over_ = record.time;
  seconds_.clear();
}

void RecoveryMeasure::on_record(const Record& record) {
  if (!fault_over_ || !window().contains(record.time)) return;
  const auto second = static_cast<std::size_t>((record.time - *fault_over_) / kSecond);
  if (seconds_.size() <= second) seconds_.resize(second + 1);
  ++seconds_[second].ended;
  if (record.kind == RecordKind::ok) ++seconds_[second].succeeded;
}

std::optional<double> RecoveryMeasure::figure(std::string_view metric, std::string_view) const {
  ORRERY_CHECK(metric == "time_to_recover", "a metric of recovery");
  if (!fault_over_ || !window().contains(*fault_over_)) return std::nullopt;
  // A part of a second at the end tells too little.
  const auto whole =
      std::min(static_cast<std::size_t>(window().overlap(*fault_over_, end()) / kSecond), seconds_.size());
  if (whole == 0) return std::nullopt;
  std::size_t recovered = whole;
  while (recovered > 0 && is_served(seconds_[recovered - 1].succeeded, seconds_[recovered - 1].ended)) --recovered;
  if (recovered == whole) return std::numeric_limits<double>::infinity();
  return static_cast<double>((kSecond * static_cast<std::int64_t>(recovered)).nanoseconds());
}

// The clients may not have recovered if the hung requests, as failures, would spoil the final second.
std::optional<FigureRange> RecoveryMeasure::range(std::string_view metric, std::string_view statistic,
                                                  std::span<const OpenRequest> open) const {
  const std::int64_t hung = std::ranges::count_if(
      open, [&](const OpenRequest& request) { return request.is_hung && nodes().contains(request.client); });
  const std::optional<double> recovered = figure(metric, statistic);
  if (hung == 0 || !recovered) return std::nullopt;
  const auto whole = static_cast<std::size_t>(window().overlap(*fault_over_, end()) / kSecond);
  const Second last = whole <= seconds_.size() ? seconds_[whole - 1] : Second();
  if (is_served(last.succeeded, last.ended + hung)) return std::nullopt;
  return FigureRange{*recovered, std::numeric_limits<double>::infinity(), hung};
}

}  // namespace orrery
