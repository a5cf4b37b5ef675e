// The measure of metrics that count domain events or sample their numbers, and the frame of those that do more.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "base/core/flat_table.h"
#include "parts/kit/measure.h"

namespace orrery {

class EventMeasure : public Measure {
 public:
  // `metrics` outlives the measure.
  EventMeasure(NodeSet nodes, Window window, std::span<const Metric> metrics);

  bool reads(RecordKind kind, NameId name) const override;
  void on_record(const Record& record) override;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;
  Histogram histogram(std::string_view metric) const override;

 protected:
  // Whether on_event needs the events of this name. It also gets those that the metrics count or sample.
  virtual bool reads_event(NameId /*name*/) const { return false; }
  // Also called outside the window.
  virtual void on_event(const Record& /*event*/) {}

 private:
  struct Row {
    std::size_t metric;             // its position
    std::int64_t (*sampled)(const Record& event);  // nullptr: the event is counted
  };
  std::span<const Metric> metrics_;
  FlatTable<std::vector<Row>> rows_;  // by event
  std::vector<Count> counts_;  // by metric, as are the samples
  std::vector<Samples> samples_;
};

}  // namespace orrery
