#include "run/harm_metrics.h"

#include <algorithm>

#include "parts/metrics/staleness_metrics.h"
#include "patterns/registry.h"
#include "scenario/expectations/read_sentence.h"

namespace orrery {

namespace {

// The findings on leaders need no polls, because their watch knows the exact periods.
std::vector<const Metric*> harms_of(const GroupSpec& group) {
  std::vector<const Metric*> metrics;
  for (const MetricFamily* family : metric_families())
    if (family->concerns(*group.kind) && !(family->is_of_callers && group.values.calls().empty()) &&
        (family != &staleness_metrics || has_versioned_reads(group)))
      for (const Metric& metric : family->metrics)
        if (metric.harm != Harm::none && !is_of_leaders(metric.harm)) metrics.push_back(&metric);
  return metrics;
}

bool is_queue(const Metric& metric) { return metric.harm == Harm::backlog && metric.unit == MetricUnit::count; }

std::vector<MetricQuery> whole_and_sliding(std::span<const MetricQuery> queries) {
  std::vector<MetricQuery> pairs;
  for (const MetricQuery& query : queries) {
    pairs.insert(pairs.end(), 2, query);
    pairs.back().window.is_sliding = true;
  }
  return pairs;
}

}  // namespace

HarmQueries harm_queries(const SystemGraph& system) {
  HarmQueries queries;
  for (const GroupSpec& group : system.groups()) {
    const std::vector<const Metric*> metrics = harms_of(group);
    const bool has_lag = std::ranges::any_of(metrics, [](const Metric* one) { return findings::is_lag(*one); });
    // A long queue shows better as late requests or as a lag.
    const bool needs_queue = !has_lag && !group.kind->server;
    for (const Metric* metric : metrics) {
      const bool is_in_ledger = findings::is_in_ledger(*metric, group);
      if (is_queue(*metric) && !needs_queue) continue;
      const bool is_polled = has_time_series(*metric) && !metric->is_final && metric->harm != Harm::mechanism &&
                             !(is_in_ledger && metric->counts.is_empty());
      std::vector<MetricQuery>& list = is_polled ? queries.polled : queries.whole;
      list.push_back({metric, metric->form == MetricForm::histogram ? "max" : "", group.nodes, {}, &system});
    }
  }
  return queries;
}

findings::Series series_of(const MetricQuery& query, double figure) {
  return {query.metric, query.system->group_of(query.nodes.front()), figure, has_time_series(*query.metric)};
}

PolledMetrics::PolledMetrics(std::span<const MetricQuery> queries, findings::Polls polls, std::size_t node_count)
    : polls_(polls), metrics_(node_count, whole_and_sliding(queries)) {
  for (const MetricQuery& query : queries) series_.push_back(series_of(query));
}

void PolledMetrics::on_start(const RunInfo& info) {
  end_ = info.end;
  metrics_.on_start(info);
}

void PolledMetrics::on_batch(const RecordBatch& batch) {
  for (std::span<const Record> rest = batch.records; !rest.empty() && !series_.empty();) {
    // A Record at the very end must not add an empty step, in which a lag would seem to fall.
    const bool is_last = polled_ + step() == end_;
    const auto later =
        std::ranges::partition_point(rest, [&](const Record& one) { return is_last || one.time - polled_ < step(); });
    metrics_.on_batch({{rest.begin(), later}, batch.descriptions});
    rest = {later, rest.end()};
    if (!rest.empty()) poll(polled_ + step());
  }
}

void PolledMetrics::on_finish(Instant end) {
  while (end - polled_ > step()) poll(polled_ + step());
  poll(end);
  metrics_.on_finish(end);
  for (std::size_t i = 0; i < series_.size(); ++i) {
    series_[i].figure = metrics_.figure(2 * i).value_or(0);
    if (series_[i].metric->form == MetricForm::histogram)
      series_[i].events = static_cast<std::int64_t>(metrics_.histogram(2 * i).count());
  }
}

void PolledMetrics::poll(Instant now) {
  metrics_.poll(polled_, now);
  for (std::size_t i = 0; i < series_.size(); ++i)
    if (const std::optional<double> figure = metrics_.figure(2 * i + 1))
      series_[i].samples.push_back({now, *figure, step()});
  polled_ = now;
}

}  // namespace orrery
