#include "parts/metrics/fault_delays.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include "parts/kit/measure.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"

namespace orrery {

namespace {

constexpr Metric kOfWriteGaps[] = {
    {.name = "longest_write_gap",
     .unit = MetricUnit::duration,
     .help = "Longest time without a successful write by any of the clients, including the time before the first and "
             "after the last. Every operation except get, get-many and count is a write. Idle time counts too. "
             "Undefined if no write was in progress or completed",
     .caption = {"longest gap between writes[ by ]", Aggregation::so_far, Better::lower}}};

constexpr Metric kOfEventDelays[] = {
    {.name = "time_to_EVENT",
     .unit = MetricUnit::duration,
     .help = "Time from the start of the first fault or admin command until one of the nodes next records the event. "
             "Replace EVENT by its name, as in time_to_became_leader; a window selects a later fault. The value is "
             "'never' if the event does not follow, and undefined if there is no fault"}};

class WriteGapMeasure final : public Measure {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId) const override { return is_of_operation(kind); }
  void on_record(const Record& record) override {
    if (record.time >= window().end) return;
    const std::int64_t operation = record.as<records::OfOperation>().operation;
    // Only the invocation names the operation.
    const bool is_write = record.kind == RecordKind::invoked ? !is_query(record.name) && open_.insert(operation).second
                                                             : open_.erase(operation) > 0;
    if (!is_write) return;
    writes_.add(record.time);
    if (record.kind == RecordKind::ok) gaps_.add(std::exchange(since_, record.time), record.time);
  }
  std::optional<double> figure(std::string_view, std::string_view) const override {
    if (writes_.total() == 0 && open_.empty()) return std::nullopt;
    return static_cast<double>(std::max(gaps_.longest(), window().overlap(since_, end())).nanoseconds());
  }

 private:
  Instant since_;  // the latest successful write
  Periods gaps_{window()};
  std::set<std::int64_t> open_;  // writes in progress, by operation number
  Count writes_{window()};       // their starts and ends
};

class EventDelayMeasure final : public Measure {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId) const override { return kind == RecordKind::event; }
  bool reads_faults() const override { return true; }
  void on_fault(const Record& record, const FaultVictims&) override {
    if (!fault_ && record.kind == RecordKind::fault_began && window().contains(record.time)) fault_ = record.time;
  }
  void on_record(const Record& record) override {
    if (fault_ && window().contains(record.time)) delays_.try_emplace(record.name, record.time - *fault_);
  }
  std::optional<double> figure(std::string_view metric, std::string_view) const override {
    if (!fault_) return std::nullopt;
    const auto delay = delays_.find(name_id(metric.substr(kDelayPrefix.size())));
    return delay == delays_.end() ? std::numeric_limits<double>::infinity()
                                  : static_cast<double>(delay->second.nanoseconds());
  }

 private:
  std::optional<Instant> fault_;
  std::map<NameId, Duration> delays_;
};

}  // namespace

constinit const MetricFamily write_gap_metrics{"client operations",
                                               [](const NodeKind& kind) { return kind.has_operations; }, kOfWriteGaps,
                                               make_measure<WriteGapMeasure>};

constinit const MetricFamily event_delay_metrics{"events", [](const NodeKind&) { return true; }, kOfEventDelays,
                                                 make_measure<EventDelayMeasure>};

}  // namespace orrery
