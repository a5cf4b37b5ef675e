// A window that slides over a run gives the figures of one that stays in place and replays the run from its start.
#include <set>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "parts/metrics/fault_delays.h"
#include "parts/metrics/link_metrics.h"
#include "parts/metrics/load_metrics.h"
#include "patterns/registry.h"
#include "run/launch.h"
#include "run/metrics.h"
#include "run/run.h"
#include "scenario/library.h"
#include "scenario/loader.h"
#include "support/locations.h"
#include "support/suite.h"

namespace orrery::test {

namespace {

constexpr std::string_view kSharingMetrics[] = {"staleness", "projection_lag", "unrelayed_changes"};

bool can_slide(const MetricFamily* family) {
  return family != &data_metrics && family != &load_metrics && family != &event_delay_metrics &&
         family != &link_metrics;
}

std::vector<MetricQuery> every_query(const SystemGraph& system, Window window) {
  std::vector<MetricQuery> queries;
  for (const GroupSpec& group : system.groups())
    for (const MetricFamily* family : metric_families())
      if (can_slide(family) && family->concerns(*group.kind))
        for (const Metric& metric : family->metrics)
          for (const char* statistic : {"", "mean", "stddev", "p95"})
            if ((metric.form == MetricForm::histogram) == (*statistic != '\0'))
              queries.push_back({&metric, statistic, group.nodes, window, &system});
  return queries;
}

class SlidingComparison final : public Sink {
 public:
  SlidingComparison(const SystemGraph& system, std::string_view name) : system_(system), random_(1, name, "windows") {}

  void on_start(const RunInfo& info) override { info_ = &info; }
  void on_batch(const RecordBatch& batch) override {
    records_.insert(records_.end(), batch.records.begin(), batch.records.end());
    faults_.insert(faults_.end(), batch.descriptions.begin(), batch.descriptions.end());
    if (records_.size() > 60'000) info_->stop();
  }
  // The windows overlap or leave gaps, and begin and end at the times of Records.
  void on_finish(Instant) override {
    Metrics sliding(info_->nodes.size(), every_query(system_, {.begin = {}, .is_sliding = true}));
    sliding.on_start(*info_);
    for (std::size_t first = 0, fed = 0; fed < records_.size();) {
      const std::size_t count = std::min(records_.size() - fed, 1 + random_.below(1 + records_.size() / 3));
      sliding.on_batch({std::span(records_).subspan(fed, count), faults_});
      fed += count;
      first += random_.below(fed - first);
      sliding.slide_to(records_[first].time);
      sliding.on_finish(records_[fed - 1].time);
      compare(sliding, records_[first].time, std::span(records_).first(fed));
    }
    compare_shared_histories();
  }

  std::string differences;
  std::set<std::string_view> positive;  // the metrics that had a figure above 0

 private:
  // Measures of one family share their history, which must not depend on whose window ends first.
  void compare_shared_histories() {
    std::vector<MetricQuery> queries;
    for (int i = 0; i < 3; ++i) {
      const std::size_t last = random_.below(records_.size());
      for (MetricQuery& query : every_query(system_, {records_[random_.below(last + 1)].time, records_[last].time}))
        if (std::ranges::count(kSharingMetrics, query.metric->name) > 0) queries.push_back(std::move(query));
    }
    const Metrics together = measured(queries, records_);
    for (std::size_t i = 0; i < queries.size(); ++i)
      if (together.figure(i) != measured({queries[i]}, records_).figure(0))
        differences += fmt::format("{} depends on the other queries\n", queries[i].metric->name);
  }

  Metrics measured(const std::vector<MetricQuery>& queries, std::span<const Record> history) const {
    Metrics metrics(info_->nodes.size(), queries);
    metrics.on_start(*info_);
    metrics.on_batch({history, faults_});
    metrics.on_finish(history.back().time);
    return metrics;
  }

  void compare(const Metrics& sliding, Instant begin, std::span<const Record> history) {
    // It is marked as sliding only so that it dates a request by its end, too.
    const std::vector<MetricQuery> queries = every_query(system_, {.begin = begin, .is_sliding = true});
    const Metrics fixed = measured(queries, history);
    for (std::size_t i = 0; i < queries.size(); ++i) {
      if (fixed.figure(i) > 0) positive.insert(queries[i].metric->name);
      if (fixed.figure(i) != sliding.figure(i))
        differences += fmt::format("{} from {}: {} instead of {}\n", queries[i].metric->name, to_text(begin),
                                   sliding.figure(i).value_or(-1), fixed.figure(i).value_or(-1));
    }
  }

  const SystemGraph& system_;
  RandomStream random_;
  const RunInfo* info_ = nullptr;
  std::vector<Record> records_;
  std::vector<RecordBatch::Described> faults_;
};

}  // namespace

TEST_CASE("every metric has the same figure in a window that has slid as in one that began there (swept)", "[slow]") {
  std::set<std::string> positive;
  for (const LibraryEntry& entry : test::sample(library_entries(ORRERY_SOURCE_DIR "/scenarios"), 20, 2)) {
    INFO(entry.name);
    const auto scenario = load_scenario(entry.path);
    REQUIRE(scenario);
    const auto result = launch([&]() -> tl::expected<RunResult, std::string> {
      SlidingComparison comparison(system_of(scenario->groups.front().values), entry.name);
      auto run = run_scenario(*scenario, {.seed = 1, .until = {}, .sinks = {&comparison}, .measures = false});
      if (!comparison.differences.empty()) return tl::unexpected(comparison.differences);
      if (run)
        for (const std::string_view name : comparison.positive) run->metrics.push_back({std::string(name), {}, {}, 1});
      return run;
    });
    INFO((result ? std::string() : result.error().text));
    REQUIRE(result);
    for (const MetricFinding& finding : result->metrics) positive.insert(finding.name);
  }
  CHECK(positive.size() >= (test::is_quick_suite() ? 20 : 100));
}

}  // namespace orrery::test
