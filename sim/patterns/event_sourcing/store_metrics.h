// What is measured of event stores, of command handlers and of event handlers.
#pragma once

#include "parts/data/commit_history.h"
#include "parts/kit/measure_events.h"
#include "patterns/event_sourcing/log_progress.h"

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

  event_sourcing::OpenSagas sagas_;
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
  event_sourcing::HandledEvents handled_;
  Count again_{window()}, out_of_order_{window()};
};

}  // namespace orrery
