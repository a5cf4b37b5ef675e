// What is measured of event stores, of command handlers and of event handlers.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "kit/measure_events.h"
#include "services/data/commit_history.h"

namespace orrery {

extern const MetricFamily store_metrics, command_handler_metrics, event_handler_metrics;

// Metrics of a store that are no counts: those of what its log says.
class StoreMeasure final : public EventMeasure {
 public:
  using EventMeasure::EventMeasure;
  void on_start(const RunInfo& info) override { history_.on_start(info.nodes); }
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;

 private:
  void on_event(const Record& event, bool is_counted) override;
  CommitHistory history_{CommitHistory::Index::none};
  std::int64_t stored_ = 0, missed_ = 0;
};

// Of event handlers: what came again, and what came too late.
class HandlerMeasure final : public EventMeasure {
 public:
  using EventMeasure::EventMeasure;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;

 private:
  void on_event(const Record& event, bool is_counted) override;
  std::set<std::pair<std::int64_t, std::int64_t>> handled_;  // stream and position
  std::map<std::int64_t, std::int64_t> latest_;  // position, by stream
  std::int64_t again_ = 0, out_of_order_ = 0;
};

}  // namespace orrery
