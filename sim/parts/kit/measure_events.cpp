#include "parts/kit/measure_events.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery {

EventMeasure::EventMeasure(NodeSet nodes, Window window, std::span<const Metric> metrics)
    : Measure(std::move(nodes), window),
      metrics_(metrics),
      counts_(metrics.size(), Count(this->window())),
      samples_(metrics.size(), Samples(this->window())) {
  const auto add = [this](NameId event, Row row) {
    const auto key = static_cast<std::uint64_t>(event);
    if (!rows_.contains(key)) rows_.set(key, {});
    rows_.find(key)->push_back(row);
  };
  for (std::size_t i = 0; i < metrics.size(); ++i) {
    for (const NameId event : metrics[i].counts.ids()) add(event, {i, nullptr});
    if (metrics[i].samples.number != nullptr) add(metrics[i].samples.event.id(), {i, metrics[i].samples.number});
  }
}

bool EventMeasure::reads(RecordKind kind, NameId name) const {
  return kind == RecordKind::event && (rows_.contains(static_cast<std::uint64_t>(name)) || reads_event(name));
}

void EventMeasure::on_record(const Record& record) {
  on_event(record);
  if (!window().contains(record.time)) return;
  const std::vector<Row>* rows = rows_.find(static_cast<std::uint64_t>(record.name));
  if (rows == nullptr) return;
  for (const Row& row : *rows) {
    if (row.sampled == nullptr)
      counts_[row.metric].add(record.time);
    else
      samples_[row.metric].add(record.time, row.sampled(record));
  }
}

std::optional<double> EventMeasure::figure(std::string_view metric, std::string_view statistic) const {
  const auto row =
      std::find_if(metrics_.begin(), metrics_.end(), [&](const Metric& one) { return one.name == metric; });
  ORRERY_CHECK(row != metrics_.end(), "a metric of the family");
  const auto position = static_cast<std::size_t>(row - metrics_.begin());
  if (row->samples.number != nullptr) return samples_[position].statistic(statistic);
  ORRERY_CHECK(!row->counts.is_empty(), "a metric that is a count, or a measure that computes it");
  return counts_[position].total();
}

Histogram EventMeasure::histogram(std::string_view metric) const {
  const auto row = std::ranges::find(metrics_, metric, &Metric::name);
  ORRERY_CHECK(row != metrics_.end() && row->samples.number != nullptr, "a metric that samples an event's number");
  return samples_[static_cast<std::size_t>(row - metrics_.begin())].summary();
}

}  // namespace orrery
