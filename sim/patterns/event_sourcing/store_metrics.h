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
  bool reads_event(NameId) const override { return true; }
  void on_event(const Record& event) override;
  // What the events that are not erased have left open.
  struct Unsettled {
    void add(const Commit& commit);
    std::int64_t coins = 0;
    std::set<std::int64_t> shipped, unshipped;  // orders
  };

  Unsettled unsettled_;
  CommitHistory history_{CommitHistory::Index::none};
  Count stored_{window()}, missed_{window()};
};

// Of event handlers: what came again, and what came too late.
class HandlerMeasure final : public EventMeasure {
 public:
  using EventMeasure::EventMeasure;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;

 private:
  bool reads_event(NameId) const override { return true; }
  void on_event(const Record& event) override;
  std::set<std::pair<std::int64_t, std::int64_t>> handled_;  // stream and position
  std::map<std::int64_t, std::int64_t> latest_;  // position, by stream
  Count again_{window()}, out_of_order_{window()};
};

}  // namespace orrery
